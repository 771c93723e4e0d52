# shellcheck shell=bash
# Installs packages from conda-forge with micromamba, mamba or conda.

find_conda() { # prints the program. Their shell hooks set these variables, but not always PATH.
  local program
  for program in micromamba "${MAMBA_EXE:-}" mamba conda "${CONDA_EXE:-}"; do
    [[ -z $program ]] || ! type -P "$program" || return 0
  done
  return 1
}

explain_how_to_get_conda() {
  say "To install its tools without root, ./learn needs micromamba, mamba or conda." \
    "micromamba is a single file: follow 'Micromamba Installation' in mamba's manual." \
    "Put it in a directory on your PATH, and run the same command again."
}

conda_create() { # conda_create PREFIX SPEC...: replaces the directory PREFIX
  local program registry=${HOME:-}/.conda/environments.txt had_registry='' status=0
  program=$(find_conda) && rm -rf "$1" || return 1
  [[ ! -e $registry ]] || had_registry=yes
  XDG_CACHE_HOME=$CHECKOUT/build/cache CONDA_REGISTER_ENVS=false \
    "$program" create --yes --prefix "$1" --override-channels --channel conda-forge "${@:2}" ||
    status=$?
  # mamba and micromamba have no setting that keeps the prefix out of the user's list.
  if [[ -f $registry ]]; then
    remove_line "$registry" "$1" "$(cd -P "$1" 2>/dev/null && pwd)"
    if [[ -z $had_registry && ! -s $registry ]]; then
      rm -f "$registry"
      rmdir "${registry%/*}" 2>/dev/null || true
    fi
  fi
  return $status
}

remove_line() { # remove_line FILE LINE OTHER_SPELLING
  local others
  grep -qxF -e "$2" -e "${3:-$2}" "$1" || return 0
  others=$(grep -vxF -e "$2" -e "${3:-$2}" "$1") || true
  printf %s "${others:+$others$'\n'}" >"$1"
}
