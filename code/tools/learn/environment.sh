# shellcheck shell=bash
# The private environment: the packages of environment.yml, from conda-forge, in build/environment.
# ./learn uses it from the first time that a tool is too old, or apt-get cannot install something.

environment_link=build/environment
environment_mode=system # or conda
environment_prefix=''   # its real path, once it is active
# Debian packages for which the environment has no substitute.
not_in_environment=' binaryen chromium default-jdk-headless dpkg-dev golang-go '
not_in_environment+='libclang-rt-22-dev libraft-dev llvm-22 zopfli '

uses_environment() { [[ $environment_mode == conda ]]; }
environment_is_active() { [[ -n $environment_prefix ]]; }
may_switch_to_environment() { ! uses_environment && [[ ${RAFT_ENVIRONMENT:-} != system ]]; }

environment_lacks_any() { # environment_lacks_any DEBIAN_PACKAGE...
  local name
  for name; do [[ $not_in_environment != *" $name "* ]] || return 0; done
  return 1
}

choose_environment() { # at startup; it installs nothing
  case ${RAFT_ENVIRONMENT:-} in
    system) ;;
    conda) environment_mode=conda ;;
    '') if [[ -e $environment_link || -L $environment_link ]]; then environment_mode=conda; fi ;;
    *)
      usage_error "RAFT_ENVIRONMENT is '$RAFT_ENVIRONMENT'. Set it to conda or system, or unset it."
      ;;
  esac
  if uses_environment && environment_is_current; then activate_environment; fi
}

environment_specs() { # prints the dependencies in environment.yml that apply to this system
  local line number=0 in_list='' spec
  local item='^ *- +([^#]*[^#[:space:]])' selector='# *\[([a-z0-9]+)\][[:space:]]*$'
  while IFS= read -r line || [[ -n $line ]]; do
    number=$((number + 1))
    case $line in
      dependencies:*) in_list=yes ;;
      [a-z]*) in_list='' ;;
    esac
    [[ -n $in_list && $line =~ $item ]] || continue
    spec=${BASH_REMATCH[1]}
    [[ $spec == [a-z_]* && $spec != *:* ]] ||
      fail "environment.yml:$number: '$spec' is not a package of conda-forge." \
        "Write a name and an optional version, as in: - cmake>=4.4"
    if [[ $line =~ $selector ]]; then
      case ${BASH_REMATCH[1]} in
        linux) ! is_macos ;;
        linux64) ! is_macos && [[ $HOSTTYPE == x86_64 ]] ;;
        osx) is_macos ;;
        *) fail "environment.yml:$number: unknown system [${BASH_REMATCH[1]}]." \
          "Use [linux], [linux64] or [osx]." ;;
      esac || continue
    fi
    echo "$spec"
  done <environment.yml
}

# Programs in an environment contain its absolute path, so a moved checkout needs a new one.
environment_description() { echo "$CHECKOUT" && environment_specs; }

# The description is saved last, so an interrupted installation never counts as complete.
environment_is_current() {
  local saved=$environment_link/created-from.txt
  [[ -f $saved && $(<"$saved") == "$(environment_description 2>/dev/null)" ]]
}

is_safe_prefix() { [[ $1 != *[][:space:]\'\"\`\\\$\&\|\;\<\>\(\)\{\}\*\?\!\#%,:=[]* ]]; }

external_name() { printf 'environment-%s' "$(cksum <<<"$CHECKOUT" | cut -d' ' -f1)"; }

external_environment() { # prints the target of the link, if this checkout has created it
  local target
  target=$(readlink $environment_link) && [[ $target == */"$(external_name)" ]] && echo "$target"
}

# conda-forge's compiler and scripts contain their prefix without quotes. If the checkout's path
# would break them, the environment goes into the user's cache, and build/environment is a link.
environment_location() {
  if is_safe_prefix "$CHECKOUT"; then
    echo "$CHECKOUT/$environment_link"
  else
    external_environment || echo "${XDG_CACHE_HOME:-$HOME/.cache}/raft-book/$(external_name)"
  fi
}

delete_external_environment() {
  local target
  target=$(external_environment) || return 0
  rm -rf "$target" && say "Deleted $target."
}

# shellcheck disable=SC2034 # other files read PYTHON, USER_CXX and USER_CACHE_HOME
activate_environment() {
  local cache=$CHECKOUT/build/cache
  environment_prefix=$(environment_location)
  export RAFT_ENVIRONMENT=conda CONDA_PREFIX=$environment_prefix
  export PATH=$environment_prefix/bin:$PATH CMAKE_PREFIX_PATH=$environment_prefix
  export PKG_CONFIG_PATH=$environment_prefix/lib/pkgconfig
  PYTHON=$environment_prefix/bin/python3
  # Settings for the system's tools, or for another environment, would mix two sets of libraries.
  export PYTHONNOUSERSITE=1
  USER_CXX=${CXX:-}
  unset PYTHONHOME PYTHONPATH CC CXX CFLAGS CPPFLAGS CXXFLAGS LDFLAGS LD_LIBRARY_PATH
  unset CPATH C_INCLUDE_PATH CPLUS_INCLUDE_PATH LIBRARY_PATH
  # Keeps the caches of ccache, npm, zig and fontconfig out of the home directory.
  USER_CACHE_HOME=${XDG_CACHE_HOME:-${HOME:-}/.cache}
  export XDG_CACHE_HOME=$cache CCACHE_DIR=${CCACHE_DIR:-$cache/ccache} npm_config_cache=$cache/npm
  export NODE_DISABLE_COMPILE_CACHE=1 # or npm leaves one in the temporary directory
}

# try_use_environment [REASON]: creates or updates the environment if necessary, and activates it.
# REASON is a line that says why the system's packages do not suffice.
try_use_environment() {
  ! environment_is_active || return 0
  local status=0
  lock_checkout
  environment_is_current || create_environment "$@" || status=1
  unlock_checkout
  ((status == 0)) || return 1
  environment_mode=conda
  activate_environment
}

create_environment() { # create_environment [REASON]
  local list specs=() prefix title="creating the environment"
  [[ -f environment.yml ]] || fail "environment.yml is missing from $CHECKOUT. Restore it with git."
  list=$(environment_specs) || exit "$FAILURE_CODE"
  [[ -n $list ]] || fail "environment.yml lists no packages. Restore it with git."
  read_lines specs <<<"$list"
  if ! find_conda >/dev/null; then
    (($# == 0)) || show_error "$1"
    explain_how_to_get_conda 3>&2
    return 1
  fi
  if is_macos && ! xcode-select -p >/dev/null 2>&1; then
    fail "Apple's compiler is not installed. Run xcode-select --install, and then try again."
  fi
  prefix=$(environment_location)
  is_safe_prefix "$prefix" ||
    fail "conda-forge's tools do not work in $prefix, because of a space or punctuation in it." \
      "Set XDG_CACHE_HOME to a directory with a plain path, or move the repository to one."
  require_writable_build
  [[ ! -f $environment_link/created-from.txt ]] || title="updating the environment"
  say "$@" "Installing the packages in environment.yml from conda-forge, without root, into" \
    "  $prefix"
  # Starting afresh also drops the packages that are no longer listed. It downloads only those that
  # are not in the package cache.
  rm -f "$prefix/created-from.txt"
  rm -rf $environment_link
  [[ $prefix == "$CHECKOUT/$environment_link" ]] || ln -s "$prefix" $environment_link
  if ! try_phase "$title" environment conda_create "$prefix" "${specs[@]}"; then
    show_error "The environment is incomplete. Run the same command again to resume."
    return 1
  fi
  environment_description >$environment_link/created-from.txt
}

# Needs no compiler or Python, which would take seconds for each list.
environment_provides() { # environment_provides PACKAGE PROBE: as in packages.sh
  case $1 in
    clang-22 | lld-22 | wasi-libc | *-wasm32) has zig ;; # the playground's compiler here
    libjs-codemirror | node-acorn | libjs-lunr) has npm ;;
    *)
      case $2 in
        '') false ;;
        \<*) [[ -f $environment_prefix/include/${2//[<>]/} ]] ;;
        'import '*)
          local module=${2#import } file
          for file in "$environment_prefix"/lib/python3*/site-packages/"${module//.//}"{,.py}; do
            [[ ! -e $file ]] || return 0
          done
          return 1
          ;;
        *) has "$2" ;;
      esac
      ;;
  esac
}

toolchain_id() { # changes whenever a build directory's compiler or libraries may have changed
  if ! uses_environment; then
    echo system
  elif environment_is_active; then
    printf '%s\n' "$environment_prefix"/conda-meta/*.json | cksum
  fi
}
