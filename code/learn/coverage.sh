# shellcheck shell=bash
# ./learn coverage.

do_coverage() { # do_coverage [--all] [FOLDER...]: with folders, runs only their own tests
  local argument folders=() options=() status=0
  for argument; do
    if [[ $argument == --all ]]; then
      options+=("$argument")
    elif glob_matches "tests/$argument"/*_test.cpp; then
      folders+=("$argument")
    else
      usage_error "./learn coverage $argument: expected --all or a directory of C++ tests in tests/"
    fi
  done
  require_packages "${BUILD_PACKAGES[@]}" "${TEST_PACKAGES[@]}" "${COVERAGE_PACKAGES[@]}"
  if ((${#folders[@]} > 0)); then
    build_with_coverage "${folders[@]/%/-tests}"
    required_phase "testing (coverage)" test-coverage \
      tests/coverage/folders.sh build/coverage "${folders[@]}"
    say ""
    "$PYTHON" tests/coverage/table.py build/coverage/folders.json "${options[@]}" "${folders[@]}"
    return
  fi
  build_with_coverage all
  # run.py repeats only the tests whose outcome may have changed.
  phase "testing (coverage)" test-coverage tests/coverage/run.py build/coverage || {
    show_failed_tests "$LOG_DIR/test-coverage.log"
    fail "Some tests failed. Fix them, then measure coverage again."
  }
  required_phase "collecting coverage data" coverage tests/coverage/collect.sh build/coverage
  say ""
  "$PYTHON" tests/coverage/table.py build/coverage/export.json "${options[@]}" || status=$?
  say "" "Line-by-line report: $(user_path build/coverage/html/index.html)"
  return $status
}

build_with_coverage() { # build_with_coverage TARGET...
  lock_checkout
  configure coverage build/coverage
  required_phase "building (coverage)" build-coverage cmake --build --preset coverage --target "$@"
  unlock_checkout
}

show_failed_tests() { # show_failed_tests CTEST_LOG: their output, then their names
  {
    grep -aE -A40 '\*\*\*(Failed|Timeout|Exception|Not Run)' "$1" | head -n 120 |
      strip_control_characters
    sed -n '/^The following tests FAILED/,/^$/p' "$1"
    echo "Full log: $(user_path "$1")"
  } >&2 || true
}
