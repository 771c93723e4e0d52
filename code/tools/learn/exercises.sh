# shellcheck shell=bash
# ./learn exercise, ./learn grade, ./learn copy and ./learn verify.

do_exercise() { # the tutor builds what each check needs, through build_for_tutor
  reserve_stdout
  if [[ ${1:-} == run || ${1:-} == watch || ${1:-} == check ]] && ! asks_for_help "$@"; then
    require_packages "${BUILD_PACKAGES[@]}" "${EXERCISE_PACKAGES[@]}"
  fi
  require_python
  export RAFT_CALLED_FROM=$CALLER_DIR RAFT_LEARN=$CHECKOUT/learn
  exec_program "$PYTHON" -B "$CHECKOUT/exercises/tutor/main.py" "$@"
}

do_grade() {
  reserve_stdout
  # shellcheck disable=SC2034 # output.sh reads it
  FAILURE_CODE=4 # the grader exits with 1 if students lost points
  (($# > 0)) ||
    usage_error "./learn grade: the folder is missing. Run ./learn grade --help for usage."
  require_packages "${BUILD_PACKAGES[@]}" "${EXERCISE_PACKAGES[@]}"
  # Without bubblewrap, the grader refuses to run, and explains the alternatives.
  is_macos || [[ " $* " == *" --no-sandbox "* ]] || asks_for_help "$@" || uses_environment ||
    try_require_packages "${SANDBOX_PACKAGES[@]}" || true
  build_raft
  require_python
  cd "$CALLER_DIR" || exit
  exec_program "$PYTHON" -B "$CHECKOUT/exercises/grader/grade.py" "$@"
}

do_copy() {
  cd "$CALLER_DIR" || exit
  export RAFT_PROGRAM_NAME="$TYPED_NAME copy"
  exec_program "$BASH" "$CHECKOUT/code/tools/cli/copy.sh" "$@"
}

do_verify() {
  cd "$CALLER_DIR" || exit
  export RAFT_PROGRAM_NAME="$TYPED_NAME verify"
  ! environment_is_active || export CXX=$USER_CXX # the reader may need it to find OpenSSL
  exec_program "$BASH" "$CHECKOUT/code/tools/verify/run" "$@"
}
