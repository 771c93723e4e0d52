# shellcheck shell=bash
# Provides the packages that a command needs, and has ./learn setup and ./learn doctor.

require_packages() { try_require_packages "$@" || exit "$FAILURE_CODE"; }

try_require_packages() { # try_require_packages ENTRY...: installs the missing ones, or says why not
  local missing=() required=() status=0
  read_lines missing < <(missing_packages "$@" | omit_not_offered | unique_lines)
  ((${#missing[@]} > 0)) || return 0
  read_lines required < <(required_names "${missing[@]}")
  if may_use_apt "${missing[@]}"; then
    lock_checkout
    install_with_apt "${missing[@]}" || ((${#required[@]} == 0)) || status=1
    unlock_checkout
    return $status
  elif ((${#required[@]} > 0)); then
    if has apt-get; then
      show_error "Some packages are missing. Ask an administrator to run this command:" "" \
        "  apt-get install --no-install-recommends ${required[*]}" "" \
        "To run the demos without root access, see" \
        "docs/other-systems.md (Unpacking the libraries without root)."
    else
      show_error "Some required packages are missing. Run ./learn doctor to list them."
    fi
    return 1
  fi
}

require_python() { has_python || require_packages python3:python3; }

do_setup() { # do_setup [--all | AREA...]: fails if even an optional package stays missing
  local need_list needs entries=() missing=()
  require_python
  need_list=$(test_runner needs default "$@")
  read -ra needs <<<"$need_list tutor"
  set_up_for_tests "${needs[@]}"
  read_lines entries < <(packages_for_tests "${needs[@]}")
  read_lines missing < <(
    missing_packages "${entries[@]}" | omit_not_offered | cut -d: -f1 | unique_lines
  )
  ((${#missing[@]} == 0)) || fail "These optional packages are still missing: ${missing[*]}" \
    "Install them, or run ./learn setup as root. Tests that need them are skipped."
  say "All packages are installed."
}

do_doctor() {
  reject_extra_arguments doctor "$@"
  local missing=() outdated=''
  read_lines missing < <(
    missing_packages "${BUILD_PACKAGES[@]}" "${TEST_PACKAGES[@]}" "${BOOK_PACKAGES[@]}"
  )
  if ((${#missing[@]} > 0)); then
    show_how_to_install "${missing[@]}"
    list_missing "the raft program" "${BUILD_PACKAGES[@]}"
    list_missing "the book" "${BOOK_PACKAGES[@]}"
    list_missing "exercises in C++" "${EXERCISE_PACKAGES[@]}"
  fi
  list_missing "./learn test --all and coverage (they install these)" "${COVERAGE_PACKAGES[@]}"
  list_missing "the playground (./learn play and ./learn book install these)" \
    "${PLAYGROUND_PACKAGES[@]}"
  list_missing "the own-Raft editor (./learn book installs these)" "${EDITOR_PACKAGES[@]}"
  list_missing "the website (./learn site installs these)" "${SITE_PACKAGES[@]}"
  list_missing "the Debian packages (./learn package installs these)" "${PACKAGING_PACKAGES[@]}"
  list_missing "the raftd server (./learn serve installs these)" "${RAFTD_PACKAGES[@]}"
  list_missing "the raftd tests (./learn test installs these)" "${RAFTD_TEST_PACKAGES[@]}"
  list_missing "the browser tests (./learn test installs these)" "${BROWSER_TEST_PACKAGES[@]}"
  if has g++ && has cmake; then outdated=$(outdated_tools); fi
  [[ -z $outdated ]] || say "$outdated"
  [[ ${#missing[@]} == 0 && -z $outdated ]] || exit 1
  say "All required packages are installed. (g++ $(g++ -dumpfullversion), cmake $(cmake_version))"
}

show_how_to_install() { # show_how_to_install ENTRY...
  local names=("${@%%:*}") sudo='' entry
  if has apt-get; then
    ((EUID == 0)) || sudo='sudo '
    say "Missing: ${names[*]}" "" "Run ./learn as root or with sudo rights, or install them:" \
      "  ${sudo}apt-get install --no-install-recommends ${names[*]}" ""
  else
    say "This system has no apt-get, so ./learn cannot install packages. Install the" \
      "following yourself. The Debian and Ubuntu package names are in parentheses."
    for entry; do say "  ${entry#*:}  (${entry%%:*})"; done
  fi
}

list_missing() { # list_missing PURPOSE ENTRY...
  local missing=()
  read_lines missing < <(missing_packages "${@:2}")
  ((${#missing[@]} == 0)) || say "For $1: ${missing[*]%%:*}"
}
