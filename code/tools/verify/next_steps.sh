# shellcheck shell=bash disable=SC2154 # the script `run` sets the variables
# Leads on from a failed test: to the line of a crash, and to a run that may show the bug.
# suite.h describes that test in $work/failure.

# print_crash_lines PROGRAM STACK SIGNAL: the reader's innermost lines, and then the section that
# shows one of their functions. It runs in a subshell, because --mine's scripts set variables.
print_crash_lines() (
  # shellcheck source=code/tools/learn/output.sh
  source "$root/code/tools/learn/output.sh"
  # shellcheck source=code/tools/learn/mine_reports.sh
  source "$root/code/tools/learn/mine_reports.sh"
  MINE_RUN=$work/crash MINE_FOLDER=$folder MINE_FOLDER_NAME=$folder
  mkdir "$MINE_RUN" && ln "$1" "$MINE_RUN/raft-mine" && ln "$2" "$MINE_RUN/stack" || exit
  frames=$(mine_frames "$3" 2>/dev/null)
  lines=$(show_mine_frames "$frames")
  [[ -n $lines ]] || exit
  echo "$lines"
  functions=$(FOLDER="$folder/" awk 'index($0, ENVIRON["FOLDER"]) == 1 { print name }
    { name = $0; sub(/[[(].*/, "", name); sub(/.*[^A-Za-z_0-9]/, "", name) }' <<<"$frames")
  for function in $functions; do
    section=$(section_that_shows "$function") || continue
    echo "  Reread:   $section"
    break
  done
)

# Debug information would slow every compile, so a crashed test is built and run again.
add_crash_lines() {
  local test stack crashed lines signal=ABRT
  local debug=(-g1 "$root/exercises/tutor/crash_handler.cpp")
  grep -qE '^  Got: +(a crash|an endless loop|no memory left)' "$work/report" || return 0
  [[ $(uname) == Linux ]] && command -v addr2line >/dev/null || return 0
  ! grep -q '^  Got: *an endless loop' "$work/report" || signal=XCPU
  read -r test _ <"$work/failure"

  echo "Your code crashed or did not stop. Compiling it again, to find the line."
  compile "$program" "${debug[@]}" || return 0
  [[ ! -f client ]] || compile client "${debug[@]}" || return 0
  step env "RAFT_VERIFY_RUN=$test" "EXERCISE_STACK_FILE=$work/tests.$program.stack" "./$program"
  stack=$(find "$work" -name '*.stack' -size +0 | head -n 1)
  crashed=${stack%.stack}
  [[ -n $stack ]] && lines=$(print_crash_lines "${crashed##*.}" "$stack" "$signal") || return 0
  # The test's own section need not be about the code that crashed.
  printf '%s\n' "$(sed '/^  Reread: /,$d' "$work/report")" "$lines" >"$work/report"
}

# The first line of next_commands.txt that fits the failure, without its conditions.
next_command() {
  local test target failed heading last pattern command
  read -r test target failed heading <"$work/failure"
  while IFS='|' read -r last pattern command; do
    if [[ $last != [0-9]* ]] || ((chapter > last)); then continue; fi
    pattern=${pattern#"${pattern%%[! ]*}"}
    # shellcheck disable=SC2053 # the table has patterns
    [[ "$target $failed $heading: $test" == ${pattern%"${pattern##*[! ]}"} ]] || continue
    echo "${command# }"
    return
  done <"$tests/next_commands.txt"
}

suggest_next_command() {
  local learn command
  [[ -f $root/learn ]] || return 0 # --mine needs a clone
  learn=${name% verify}
  [[ $learn != "$name" ]] || printf -v learn %q "$root/learn"
  command=$(next_command)
  if [[ $command == none ]] || grep -q '^  Choice: ' "$work/report"; then
    printf '\n%s\n' "The simulator is unlikely to show this failure. After your next edit, run:"
    printf '  %s verify %s %q\n' "$learn" "$chapter" "$typed_folder"
  else
    printf '\n%s\n' "To look for this bug in a run, which can lead to the faulty line:"
    printf '  %s %s --mine=%q\n' "$learn" "$command" "$typed_folder"
  fi
}
