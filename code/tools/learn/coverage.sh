# shellcheck shell=bash
# ./learn coverage.

do_coverage() { # do_coverage [FOLDER...]: with folders, runs and reports only those
  local folder path program build=build/coverage programs=() sources=()
  for folder; do
    path=$(tested_folder "$folder") || usage_error \
      "./learn coverage $folder: expected a folder with C++ tests, such as node or raft/node"
    programs+=("$build/bin/${path##*/}-tests")
    sources+=("$path")
  done
  require_packages "${BUILD_PACKAGES[@]}" "${TEST_PACKAGES[@]}" "${COVERAGE_PACKAGES[@]}"
  if (($# > 0)); then build_with_coverage "${programs[@]##*/}"; else build_with_coverage all; fi

  rm -rf "$build/profiles" "$build/html"
  if (($# > 0)); then
    for program in "${programs[@]}"; do
      LLVM_PROFILE_FILE=$CHECKOUT/$build/profiles/%c%m.profraw \
        required_phase "running ${program##*/} (coverage)" test-coverage "$program"
    done
  else
    phase "testing (coverage)" test-coverage ctest --preset coverage || {
      show_failed_tests "$LOG_DIR/test-coverage.log"
      fail "Some tests failed. Fix them, then measure coverage again."
    }
    programs=("$build/bin/raft" "$build"/bin/*-tests)
    sources=(code)
  fi

  # Most tests run a rewritten copy of code/plain/, so its own figures would mislead.
  local inputs=("--instr-profile=$build/all.profdata" --ignore-filename-regex=code/plain/
    "${programs[@]/#/--object=}" --sources "${sources[@]}")
  required_phase "merging coverage data" coverage \
    llvm-profdata-22 merge --sparse -o "$build/all.profdata" "$build"/profiles/*.profraw
  required_phase "writing the report" coverage llvm-cov-22 show --format=html \
    --output-dir="$build/html" --show-directory-coverage --show-branches=count \
    --show-instantiations=false "${inputs[@]}"
  say ""
  llvm-cov-22 report --show-region-summary=false "${inputs[@]}"
  say "" "Line-by-line report: $(user_path "$build/html/index.html")"
}

tested_folder() { # tested_folder [WING/]FOLDER: prints its path in code/, if it has C++ tests
  local path
  for path in code/*/*; do
    if [[ /$path == */"${1%/}" ]] && glob_matches "tests/${path#code/}"/*_test.cpp; then
      echo "$path"
      return
    fi
  done
  return 1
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
