# shellcheck shell=bash
# ./learn package. code/tools/packaging/ defines the Debian packages and the archives.

do_package() { # do_package [NAME...]
  local name file debian=(programs library book) archives=(linux-x86_64 linux-arm64 macos-arm64)
  local chosen_debian=() chosen_archives=()
  for name; do
    case $name in
      programs | library | book) chosen_debian+=("$name") ;;
      linux-x86_64 | linux-arm64 | macos-arm64) chosen_archives+=("$name") ;;
      archives) chosen_archives+=("${archives[@]}") ;;
      *)
        usage_error "./learn package $name: unknown package." \
          "Debian packages: ${debian[*]}" "Archives: ${archives[*]}, or archives for all"
        ;;
    esac
  done
  if (($# == 0)); then # everything that this system can make
    prefer_environment_for "${BUILD_PACKAGES[@]}" "${BOOK_PACKAGES[@]}" "${PLAYGROUND_PACKAGES[@]}"
    if can_make_debian_packages; then
      chosen_debian=("${debian[@]}")
    else
      say "Omitting the Debian packages, which need Debian with g++ $MIN_GCC and CMake $MIN_CMAKE."
    fi
    if ((${#chosen_debian[@]} == 0)) || code/tools/packaging/find_zig.sh --check >/dev/null; then
      chosen_archives=("${archives[@]}")
    else
      say "Omitting the archives, which need zig."
    fi
  fi
  for name in "${chosen_debian[@]}"; do make_debian_package "$name"; done
  ((${#chosen_archives[@]} == 0)) || make_archives "${chosen_archives[@]}"
  say "The packages are in $(user_path build/packages):"
  for file in build/packages/*.{deb,tar.gz}; do [[ ! -e $file ]] || say "  ${file##*/}"; done
}

can_make_debian_packages() {
  ! is_macos && has dpkg && ! uses_environment && [[ -z $(outdated_tools) ]]
}

make_debian_package() { # make_debian_package programs|library|book
  local remedy="To install the programs here, use cmake --install (docs/operations/setup.md)."
  require_linux "Debian packages contain Linux programs" "$remedy"
  has dpkg || fail "./learn package makes Debian packages, and this system has no dpkg." \
    "$remedy"
  ! uses_environment ||
    fail "Debian packages cannot be built in the private environment, which this checkout uses." \
      "Set RAFT_ENVIRONMENT=system, or make an archive with ./learn package archives."
  local -x RAFT_ENVIRONMENT=system # a missing or old tool must not cause a switch
  # libjose is required here, so that a package never lacks JWT.
  [[ $1 == book ]] || require_packages "${BUILD_PACKAGES[@]}" \
    "${RAFTD_PACKAGES[@]}" "${PACKAGING_PACKAGES[@]}" 'libjose-dev:<jose/jws.h>'
  local directory=build/debian
  case $1 in
    programs)
      require_raftd_dependencies
      build_for_debian programs raft-program raftd raft-member-sim
      ;;
    library) build_for_debian library raft-{net,store,tools,bugs} ;;
    book)
      do_site
      directory=build
      ;;
  esac
  lock_checkout
  required_phase "packaging the $1" "package-$1" \
    cpack --config "$directory/code/tools/packaging/$1.cmake"
  unlock_checkout
}

# The binaries in build/ contain the checkout's path, so the packages have a build of their own.
build_for_debian() { # build_for_debian PACKAGE TARGET...
  lock_checkout
  configure debian build/debian
  required_phase "building the $1" build-debian cmake --build build/debian --target "${@:2}"
  unlock_checkout
}

make_archives() { # make_archives SYSTEM...
  local system zig
  # A download must have the live figures and the editor, so their packages are not optional.
  require_packages "${BUILD_PACKAGES[@]}" "${BOOK_PACKAGES[@]}" "${PLAYGROUND_PACKAGES[@]}" \
    "${EDITOR_PACKAGES[@]}" "${SEARCH_PACKAGES[@]}"
  require_python
  set_up_editor
  lock_checkout
  zig=$(code/tools/packaging/find_zig.sh --check) || exit "$FAILURE_CODE"
  if [[ -z $zig ]]; then
    required_phase "installing zig from conda-forge" zig-install code/tools/packaging/find_zig.sh
    zig=$(code/tools/packaging/find_zig.sh)
  fi
  build_targets "building the book" book book
  for system; do
    required_phase "building raft for $system" "build-$system" cross_compile "$system" "$zig"
    required_phase "packaging raft for $system" "package-$system" \
      "$PYTHON" -B code/tools/packaging/archive.py --system "$system" --build "build/archives/$system" \
      --book build/book/html --output build/packages
  done
  unlock_checkout
}

cross_compile() { # cross_compile SYSTEM ZIG: builds build/archives/SYSTEM/bin/raft
  local directory=build/archives/$1 target
  case $1 in
    linux-x86_64) target=x86_64-linux-musl ;;
    linux-arm64) target=aarch64-linux-musl ;;
    macos-arm64) target=aarch64-macos ;;
  esac
  is_reusable "$directory" || forget_build "$directory"
  mkdir -p "$directory" && toolchain_id >"$directory/toolchain.txt" || return
  # CMake would add these options, which are meant for this machine.
  env -u CXXFLAGS -u LDFLAGS cmake -S . -B "$directory" -G Ninja -DCMAKE_BUILD_TYPE=Release \
    --toolchain "$CHECKOUT/code/tools/packaging/zig.cmake" -DZIG="$2" -DZIG_TARGET="$target" \
    -DBUILD_TESTING=OFF -DRAFT_PLAYGROUND=OFF -DRAFT_SERVICE=OFF -DRAFT_READLINE=OFF &&
    cmake --build "$directory" --target raft-program
}
