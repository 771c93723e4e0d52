# shellcheck shell=bash
# --mine: links the reader's code into raft or raft-run, and runs the result.

MINE_OPTION=''      # as the reader would type it again; empty without --mine
MINE_FOLDER=''      # an absolute path
MINE_FOLDER_NAME='' # how messages name it
MINE_RUN=''         # a temporary directory with this run's program and stack trace
MINE_CHAPTER=''
OTHER_ARGUMENTS=()

has_mine_code() { [[ -f $1/raft.h || -f $1/$LIBRARY_COPY ]]; } # has_mine_code FOLDER

take_mine_option() { # take_mine_option COMMAND ARGUMENT...: leaves the rest in OTHER_ARGUMENTS
  local argument previous='' option=''
  for argument; do
    if [[ $argument == --mine || $argument == --mine=* ]]; then
      option=$argument
    elif [[ $previous == --mine ]] && (cd "$CALLER_DIR" && has_mine_code "$argument"); then
      usage_error "To name your folder, write --mine=$(printf %q "$argument"), without a space."
    else
      OTHER_ARGUMENTS+=("$argument")
    fi
    previous=$argument
  done
  [[ -n $option ]] || return 0
  [[ $1 =~ ^(run|demo|explore|campaign|shell)$ ]] ||
    usage_error "./learn $1 has no --mine." \
      "Use it with run, demo, explore, campaign, shell or compare."
  find_mine_folder "$option"
  if [[ ! -f $MINE_FOLDER/raft.h ]]; then
    MINE_CHAPTER=$LIBRARY_CHAPTER
    require_library_command "$1"
    return
  fi
  MINE_CHAPTER=$(cd "$CALLER_DIR" &&
    RAFT_PROGRAM_NAME=$TYPED_NAME "$BASH" "$CHECKOUT/code/tools/cli/chapter_of.sh" "$MINE_FOLDER_NAME") ||
    exit
}

find_mine_folder() { # find_mine_folder OPTION
  local name=${1#--mine=}
  MINE_OPTION=--mine
  if [[ $1 != --mine ]]; then
    [[ -n $name ]] || usage_error "--mine= names no folder. Write --mine or --mine=FOLDER."
    [[ $name != \~/* ]] || name=$HOME/${name#\~/} # shells don't expand it after the =
    printf -v MINE_OPTION -- --mine=%q "$name"
  elif has_mine_code "$CALLER_DIR"; then
    name=$CALLER_DIR
  else
    name=$(user_path my/database)
  fi
  MINE_FOLDER_NAME=${name%/}
  MINE_FOLDER=$(cd "$CALLER_DIR" && CDPATH='' cd -- "$name" 2>/dev/null && pwd) || true
  [[ -z $MINE_FOLDER ]] || ! has_mine_code "$MINE_FOLDER" || return 0
  usage_error "--mine found no program: there is no $MINE_FOLDER_NAME/raft.h or $LIBRARY_COPY." \
    "Name your folder with --mine=FOLDER, or start from a copy with ./learn copy 4." \
    "For a copy of the library's node, run ./learn exercise start $LIBRARY_EXERCISE."
}

compile_new_mine_sources() { # compile_new_mine_sources PROGRAM
  local sources=build/mine/sources
  # Unchanged sources keep their dates, so that they are not compiled again.
  diff -r $sources $sources.new >/dev/null 2>&1 || { rm -rf $sources && mv $sources.new $sources; }
  # shellcheck disable=SC2034 # phases.sh reads it
  QUIET_IF_QUICK=yes
  announce_wait "$1-mine"
  phase "compiling your code" mine env LC_ALL=C cmake --build --preset release --target "$1-mine"
}

# Marks record the lines that run. Code that does not compile with them runs without them.
compile_mine() { # compile_mine PROGRAM
  local sources=build/mine/sources problem progress=3 rejected=$LOG_DIR/mine-marked.log
  if problem=$(write_mine_sources $sources.new statements 2>&1); then
    if [[ ! -f $rejected ]] || ! diff -r $sources.rejected $sources.new >/dev/null 2>&1; then
      compile_new_mine_sources "$1" && return
      progress=1 # a typo fails both times, and should be reported once
      cp "$LOG_DIR/mine.log" "$rejected"
      rm -rf $sources.rejected
      # Any other failure, such as a full disk, may not happen again.
      ! grep -aq '[0-9]: error: ' "$rejected" || cp -R $sources $sources.rejected
    fi
    problem="The marked copy does not compile. Full log: $(user_path "$rejected")"
  fi
  write_mine_sources $sources.new none
  compile_new_mine_sources "$1" >/dev/null 3>&"$progress" || {
    rm -rf $sources.rejected
    report_mine_compile_error "$LOG_DIR/mine.log"
  }
  say "Your code runs unmarked, so replays and --why show its variables but not its lines." \
    "  $problem" 3>&2
}

build_mine() { # build_mine PROGRAM: builds PROGRAM-mine
  require_writable_build
  lock_checkout
  build_program "${1%-library}" # raft-library-mine is made of raft's objects
  compile_mine "$1"
  # Another ./learn may link other code while this one runs.
  MINE_RUN=$(mktemp -d "$CHECKOUT/build/mine/run.XXXXXX")
  trap 'rm -rf "$MINE_RUN"' EXIT
  ln "build/bin/$1-mine" "$MINE_RUN/raft-mine" 2>/dev/null ||
    cp "build/bin/$1-mine" "$MINE_RUN/raft-mine"
  unlock_checkout
}

# The tutor puts this comment into a program with a hidden bug. code/tools/verify/run looks for it too.
hides_exercise_bug() {
  LC_ALL=C grep -aqs '// The bug of the exercise [0-9a-z/-]* is in ' "$MINE_FOLDER"/*.h
}

describe_mine_run() { # describe_mine_run ARGUMENT...: sets what code/tools/cli/mine/startup.cpp reads
  export RAFT_MINE_OPTION=$MINE_OPTION RAFT_MINE_FOLDER=$MINE_FOLDER_NAME
  export RAFT_MINE_BOOK=$CHECKOUT/code/plain/${PLAIN_VERSIONS[MINE_CHAPTER < 10 ? MINE_CHAPTER : 10]}
  export RAFT_MINE_COMMAND RAFT_MINE_NO_COMPARISON=''
  RAFT_MINE_COMMAND="$TYPED_NAME $(printf '%q ' "$@")$MINE_OPTION"
  if hides_exercise_bug; then
    RAFT_MINE_NO_COMPARISON="it would give away the exercise's bug"
  elif is_mine_library; then
    RAFT_MINE_NO_COMPARISON="only the plain Raft's steps can be compared"
  elif ((MINE_CHAPTER > 12)); then
    RAFT_MINE_NO_COMPARISON="the simulator has the book's Raft only up to chapter 12"
  fi
}

prepare_mine_run() { # prepare_mine_run ARGUMENT...
  # shellcheck source=code/tools/cli/plain_files.sh
  source code/tools/cli/plain_files.sh
  # shellcheck source=code/tools/learn/mine_sources.sh
  source code/tools/learn/mine_sources.sh
  find_mine_headers
  describe_mine_run "$@"
}

run_mine() { # run_mine ARGUMENT...: builds a program, runs it in the caller's directory, and exits
  prepare_mine_run "$@"
  report_replaced_settings
  report_unrecorded_files
  ! is_mine_library || try_mine raft-library "$@"
  [[ $(program_for "$@") == raft ]] || try_mine raft-run "$@"
  try_mine raft "$@"
}

try_mine() { # try_mine PROGRAM ARGUMENT...: returns only if the command needs the full program
  local status=0 program=$1
  shift
  build_mine "$program"
  trap : INT # the program handles Ctrl-C
  trap - TERM HUP
  ulimit -c 0
  cd "$CALLER_DIR" || exit
  # The redirections hide the shell's own message about a crash.
  {
    RAFT_PROGRAM_NAME=$TYPED_NAME RAFT_MINE_CRASH_FILE=$MINE_RUN/crash RAFT_MINE_SCRATCH=$MINE_RUN \
      EXERCISE_STACK_FILE=$MINE_RUN/stack "$MINE_RUN/raft-mine" "$@" 2>&4 || status=$?
  } 4>&2 2>/dev/null
  ((status <= 128)) || report_mine_crash "$(kill -l "$status")"
  [[ $status == "$NEEDS_FULL_PROGRAM" && ! $program =~ ^raft(-library)?$ ]] || exit "$status"
  rm -rf "$MINE_RUN"
  cd "$CHECKOUT" || exit
  trap_interrupts
  rewind_input
}
