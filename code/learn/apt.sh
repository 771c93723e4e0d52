# shellcheck shell=bash
# Installs and unpacks Debian packages. An ENTRY is as in packages.sh.

not_offered=$LOG_DIR/packages-not-offered # saved, so that the next run does not ask apt again
package_list_updated=''

may_use_apt() { # may_use_apt ENTRY...: asks for a password only if one of them is required
  has apt-get || return 1
  ((EUID == 0)) && return 0
  has sudo || return 1
  sudo -n true 2>/dev/null || { [[ -t 0 && -n $(required_names "$@") ]] && sudo -v; }
}

as_root() {
  local sudo=()
  ((EUID == 0)) || sudo=(sudo)
  "${sudo[@]}" env DEBIAN_FRONTEND=noninteractive "$@"
}

update_package_list() {
  [[ -z $package_list_updated ]] || return 0
  try_phase "updating the package list" apt-update as_root apt-get update &&
    package_list_updated=yes
}

offered_entries() { # offered_entries ENTRY...: omits optional ones that this release lacks
  local entry name
  for entry; do
    name=${entry%%:*}
    if [[ $entry != *\? || $(LC_ALL=C apt-cache policy "$name") == *'Candidate: '[0-9]* ]]; then
      echo "$entry"
    else
      say "  ($name is optional and not available here; continuing without it)"
      echo "$entry" >>"$not_offered"
    fi
  done
}

omit_not_offered() { # filters out the entries that offered_entries has omitted before
  if [[ -s $not_offered ]]; then grep -vxFf "$not_offered" || true; else cat; fi
}

run_apt_install() {
  as_root dpkg --configure -a || true # finishes an interrupted installation
  as_root apt-get install -y --no-install-recommends "$@"
}

install_with_apt() { # install_with_apt ENTRY...
  local names=()
  read_lines names < <(printf '%s\n' "${@%%:*}" | unique_lines)
  say "Installing these missing packages with apt-get:" "$(indented_list "${names[@]}")"
  update_package_list || return 1
  read_lines names < <(offered_entries "$@" | cut -d: -f1 | unique_lines)
  local title="installing ${#names[@]} packages"
  ((${#names[@]} != 1)) || title=${title%s}
  ((${#names[@]} == 0)) || try_phase "$title" apt-install run_apt_install "${names[@]}"
}

# unpack_with_apt PACKAGE TITLE LOG COMMAND...: a phase that calls apt-get download. If it fails,
# the tests that need the package are skipped.
unpack_with_apt() {
  has apt-get || return 0
  lock_checkout
  if ! apt-cache show "$1" >/dev/null 2>&1 && may_use_apt "$1:?"; then
    update_package_list || true
  fi
  try_phase "${@:2}" || true
  unlock_checkout
}

extract_package() { # extract_package PACKAGE FILE DESTINATION: takes one file or directory from it
  local work=build/tools/$1-package
  rm -rf "$work" && mkdir -p "$work" && (cd "$work" && apt-get download "$1") &&
    dpkg -x "$work"/*.deb "$work" && mv "$work/$2" "$3" && rm -rf "$work"
}
