# shellcheck shell=bash
# ./learn package. code/packaging/ defines the packages.

do_package() { # do_package [programs] [library] [book]
  local name file
  (($# > 0)) || set -- programs library book
  for name; do
    case $name in
      programs | library | book) ;;
      *)
        usage_error \
          "./learn package $name: unknown package. Choose from programs, library and book."
        ;;
    esac
  done
  for name; do make_debian_package "$name"; done
  say "The packages are in $(user_path build/packages):"
  for file in build/packages/*.deb; do say "  ${file##*/}"; done
}

make_debian_package() { # make_debian_package programs|library|book
  local remedy="To install the programs here, use cmake --install (docs/operations/install.md)."
  require_linux "Debian packages contain Linux programs" "$remedy"
  has dpkg || fail "./learn package makes Debian packages, and this system has no dpkg." \
    "$remedy"
  [[ $1 == book ]] ||
    require_packages "${BUILD_PACKAGES[@]}" "${RAFTD_PACKAGES[@]}" "${PACKAGING_PACKAGES[@]}"
  case $1 in
    programs) build_targets "building the programs" build raft-program raftd raft-member-sim ;;
    library) build_targets "building the library" build raft-{net,store,tools,bugs} ;;
    book) do_site ;;
  esac
  lock_checkout
  required_phase "packaging the $1" "package-$1" cpack --config "build/code/packaging/$1.cmake"
  unlock_checkout
}
