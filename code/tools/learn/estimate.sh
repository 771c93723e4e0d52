# shellcheck shell=bash
# Tells the user roughly how long a build will take, from the steps that Ninja has left to do.

short_wait=8 # seconds

pending_steps() { # pending_steps TARGET...
  # Under its own name, a dry run of build.ninja stops at the step that might regenerate it.
  ln -sf build.ninja build/dry-run.ninja
  ninja -C build -f dry-run.ninja -n "$@" 2>/dev/null || true
}

estimated_seconds() { # estimated_seconds TARGET...: on the wall clock
  pending_steps "$@" | awk -v jobs="$CMAKE_BUILD_PARALLEL_LEVEL" '
    function add(seconds) { total += seconds; if (seconds > longest) longest = seconds }
    NR == FNR { if (/^ *[0-9]/) { cost[++rows] = $1; sub(/^ *[0-9]+ +/, ""); step[rows] = $0 } next }
    {
      listed = 0
      for (row = 1; row <= rows; ++row) if ($0 ~ step[row]) { add(cost[row]); listed = 1 }
      if (!listed && /Building CXX/) add(3)
    }
    END { print int(total / jobs > longest ? total / jobs : longest) }
  ' code/tools/learn/build_costs.txt -
}

takes_long_to_build() { # takes_long_to_build TARGET
  local seconds=$short_wait
  lock_checkout
  if [[ -f build/build.ninja ]] && is_reusable build; then seconds=$(estimated_seconds "$1"); fi
  unlock_checkout
  ((seconds >= short_wait))
}

announce_wait() { # announce_wait TARGET...: prints nothing if the build is short
  local seconds duration
  seconds=$(estimated_seconds "$@")
  if ((seconds < short_wait)); then
    return 0
  elif ((seconds < 50)); then
    duration="$(((seconds + 5) / 10))0 seconds"
  elif ((seconds < 90)); then
    duration="a minute"
  else
    duration="$(((seconds + 30) / 60)) minutes"
  fi
  say "${WAITING_FOR:-The next step} takes about $duration, and its result is reused."
  # shellcheck disable=SC2034 # phases.sh reads it
  QUIET_IF_QUICK=''
}
