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
  find_conda >/dev/null && rm -rf "$1" && run_conda create "$@"
}

# run_conda create|install PREFIX SPEC...: runs in a subshell, which outlives an interrupted phase
# long enough to clean up.
run_conda() (
  prefix=$2
  program=$(find_conda) || exit 1
  trap 'unregister_prefix "$prefix"' EXIT
  trap 'exit 143' TERM
  XDG_CACHE_HOME=$CHECKOUT/build/cache CONDA_REGISTER_ENVS=false \
    "$program" "$1" --yes --prefix "$prefix" --override-channels --channel conda-forge "${@:3}"
)

# mamba and micromamba have no setting that keeps a prefix out of the user's list of environments.
unregister_prefix() { # unregister_prefix PREFIX
  local list=${HOME:-}/.conda/environments.txt resolved others
  resolved=$(cd -P "$1" 2>/dev/null && pwd) || resolved=$1
  [[ ! -s $list ]] || grep -qxF -e "$1" -e "$resolved" "$list" || return 0
  if others=$(grep -svxF -e "$1" -e "$resolved" "$list"); then
    printf '%s\n' "$others" >"$list"
  elif [[ -f $list ]]; then # conda creates an empty list even if it registers nothing
    rm -f "$list"
    rmdir "${list%/*}" 2>/dev/null || true
  fi
}
