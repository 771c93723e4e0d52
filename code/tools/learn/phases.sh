# shellcheck shell=bash
# Runs long steps with one line of progress each, stops them on Ctrl-C, and locks the checkout.

QUIET_IF_QUICK='' # if set, the next phase prints nothing if it succeeds within two seconds
PARTIAL_FILE=''   # deleted on Ctrl-C

require_writable_build() {
  if ! mkdir -p "$LOG_DIR" 2>/dev/null || [[ ! -w build || ! -w $LOG_DIR ]]; then
    fail "./learn cannot write to its build directory, $CHECKOUT/build." \
      "Copy the repository to a directory that you own, and run it there."
  fi
}

phase() { # phase TITLE LOG COMMAND...: runs the command with its output in build/logs/LOG.log
  local title=$1 log=$LOG_DIR/$2.log start now status=0 dots job ticker='' duration
  shift 2
  read_clock start
  require_writable_build
  printf -v dots '%.*s' $((44 - ${#title})) ................................................
  set -m # gives the job its own process group, which Ctrl-C can stop as a whole
  "$@" >"$log" 2>&1 </dev/null &
  set +m
  job=$!
  while [[ -n $QUIET_IF_QUICK ]] && kill -0 "$job" 2>/dev/null; do
    read_clock now
    if ((now - start < 2000000)); then sleep 0.05; else QUIET_IF_QUICK=''; fi
  done
  [[ -n $QUIET_IF_QUICK ]] || printf '  %s %s%s%s ' "$title" "$DIM" "$dots" "$PLAIN" >&3
  if [[ -z $QUIET_IF_QUICK && -n $PLAIN ]]; then
    set -m
    show_progress "$title" "$dots" "$log" &
    set +m
    ticker=$!
  fi
  wait "$job" || status=$?
  if [[ -n $ticker ]]; then
    kill -- "-$ticker" 2>/dev/null
    wait "$ticker" 2>/dev/null || true
    printf '\r\e[K  %s %s%s%s ' "$title" "$DIM" "$dots" "$PLAIN" >&3
  fi
  format_duration duration "$start"
  if ((status > 0)); then
    say "${QUIET_IF_QUICK:+  $title $dots }${RED}failed${PLAIN} after $duration"
  elif [[ -z $QUIET_IF_QUICK ]]; then
    say "$duration"
  fi
  QUIET_IF_QUICK=''
  return "$status"
}

try_phase() { # like phase, but shows the log on failure
  phase "$@" && return 0
  show_log_excerpt "$LOG_DIR/$2.log"
  return 1
}

required_phase() { try_phase "$@" || exit "$FAILURE_CODE"; }

format_duration() { # format_duration VARIABLE START: sets it to the time since read_clock START
  local now tenths
  read_clock now
  tenths=$(((now - $2) / 100000))
  if ((tenths < 600)); then
    printf -v "$1" '%d.%d s' $((tenths / 10)) $((tenths % 10))
  else
    printf -v "$1" '%d min %02d s' $((tenths / 600)) $((tenths / 10 % 60))
  fi
}

show_progress() { # show_progress TITLE DOTS LOG: redraws a phase's line until it is killed
  local start duration count
  read_clock start
  while sleep 0.2; do
    # The last count of ninja or ctest, such as ", 12/80".
    count=$(tail -c 400 "$3" | LC_ALL=C sed -nE 's|^ *\[?([0-9]+/[0-9]+)[] ].*|, \1|p' | tail -n 1)
    format_duration duration "$start"
    printf '\r\e[K  %s %s%s%s%s%s' "$1" "$DIM" "$2" "$duration" "$count" "$PLAIN" >&3
  done
}

stop_jobs() {
  local job tries=100
  for job in $(jobs -p); do
    kill -KILL "$job" || true # cmake can hang in its own signal handler
    kill -TERM -- "-$job" || true
    while kill -0 -- "-$job" && ((tries-- > 0)); do sleep 0.05; done
    kill -KILL -- "-$job" || true
  done 2>/dev/null
}

stop_jobs_and_exit() { # stop_jobs_and_exit EXIT_CODE
  trap '' INT TERM HUP
  stop_jobs
  [[ -z $PARTIAL_FILE ]] || rm -f "$PARTIAL_FILE"
  if [[ -n $PLAIN ]]; then printf '\r\e[K' >&3; else say ""; fi # ends the phase's line
  say "Interrupted. Run the same command again to resume." 3>&2
  exit "$1"
}

trap_interrupts() {
  trap 'stop_jobs_and_exit 129' HUP
  trap 'stop_jobs_and_exit 130' INT
  trap 'stop_jobs_and_exit 143' TERM
}

exec_program() { # exec_program COMMAND...: replaces this script, and handles signals itself
  trap - INT TERM HUP
  exec "$@"
}

# Only one ./learn builds at a time. It locks the checkout's directory, as the tutor does, and its
# child processes inherit the lock. Calls may be nested.
lock_depth=0

lock_checkout() {
  lock_depth=$((lock_depth + 1))
  ((lock_depth == 1)) || return 0
  local status=0
  exec 9<.
  lock_descriptor_9 try 2>/dev/null || status=$?
  ((status == 75)) || return 0
  say "Waiting for another ./learn to finish building here (Ctrl-C cancels)."
  set -m
  lock_descriptor_9 wait &
  set +m
  wait "$!"
}

unlock_checkout() {
  lock_depth=$((lock_depth - 1))
  ((lock_depth > 0)) || exec 9<&-
}
