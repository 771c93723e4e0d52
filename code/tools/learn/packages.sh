# shellcheck shell=bash disable=SC2034 # other files use these variables
# The packages that each command needs, and the checks for them.
#
# An entry is PACKAGE:PROBE. PACKAGE is Debian's name. PROBE is a command, a <header> or a Python
# import, which shows that the package was installed in another way. A final ? marks it as optional.

BUILD_PACKAGES=(g++:g++ cmake:cmake ninja-build:ninja 'libfmt-dev:<fmt/core.h>'
  'nlohmann-json3-dev:<nlohmann/json.hpp>' 'libcli11-dev:<CLI/CLI.hpp>'
  'libreadline-dev:<readline/readline.h>?' 'ccache:ccache?' 'esbuild:esbuild?')
BOOK_PACKAGES=(doxygen:doxygen graphviz:dot python3-sphinx:sphinx-build
  'python3-breathe:import breathe' 'python3-myst-parser:import myst_parser'
  'python3-sphinx-copybutton:import sphinx_copybutton' 'furo:import furo')
EXERCISE_PACKAGES=(python3:python3 'libgtest-dev:<gtest/gtest.h>?' 'libgmock-dev:<gmock/gmock.h>?')
SANDBOX_PACKAGES=(bubblewrap:bwrap) # for ./learn grade, on Linux
TEST_PACKAGES=('libgtest-dev:<gtest/gtest.h>' 'libgmock-dev:<gmock/gmock.h>'
  'libbenchmark-dev:<benchmark/benchmark.h>' python3:python3 make:make
  'python3-jsonschema:import jsonschema' 'python3-yaml:import yaml' xz-utils:xz cmark-gfm:cmark-gfm
  'valgrind:valgrind?' 'codespell:codespell?' 'git:git?' 'procps:ps?')
[[ $OSTYPE == darwin* ]] || TEST_PACKAGES+=("${SANDBOX_PACKAGES[@]/%/?}")
SANITIZER_PACKAGES=(clang-22:clang++-22 lld-22:ld.lld-22 libclang-rt-22-dev:)
COVERAGE_PACKAGES=("${SANITIZER_PACKAGES[@]}" llvm-22:llvm-cov-22)
# The playground is compiled to WebAssembly.
PLAYGROUND_PACKAGES=(clang-22:clang++-22 lld-22:wasm-ld-22 wasi-libc: libc++-22-dev-wasm32:
  libc++abi-22-dev-wasm32: libclang-rt-22-dev-wasm32: esbuild:esbuild)
EDITOR_PACKAGES=(libjs-codemirror: node-acorn:)
SEARCH_PACKAGES=(libjs-lunr:)
PACKAGING_PACKAGES=(dpkg-dev:dpkg-shlibdeps file:file patchelf:patchelf python3:python3
  esbuild:esbuild)
SITE_PACKAGES=(chromium:chromium zopfli:zopfli binaryen:wasm-opt "${EDITOR_PACKAGES[@]}"
  "${SEARCH_PACKAGES[@]}")
GRPC_PACKAGES=('libgrpc++-dev:<grpcpp/grpcpp.h>' protobuf-compiler-grpc:grpc_cpp_plugin
  'libprotobuf-dev:<google/protobuf/message.h>' protobuf-compiler:protoc)
BOX_OFFICE_PACKAGES=("${GRPC_PACKAGES[@]}" 'libboost-dev:<boost/asio.hpp>'
  'libssl-dev:<openssl/evp.h>' 'libcpp-httplib-dev:<httplib.h>' curl:curl openssl:openssl
  procps:ps python3:python3 'python3-grpcio:import grpc' 'python3-protobuf:import google.protobuf')
RAFTD_PACKAGES=("${GRPC_PACKAGES[@]}"
  'libboost-dev:<boost/beast.hpp>' 'libssl-dev:<openssl/evp.h>' 'libcrypt-dev:<crypt.h>'
  'libyaml-cpp-dev:<yaml-cpp/yaml.h>' 'libjose-dev:<jose/jws.h>?'
  'prometheus-cpp-dev:<prometheus/registry.h>' 'etcd-client:etcdctl?')
RAFTD_TEST_PACKAGES=('python3-etcd3:import etcd3?' 'python3-grpcio:import grpc?'
  'python3-etcd3gw:import etcd3gw?' 'curl:curl?' 'openssl:openssl?' 'systemd:systemd-analyze?'
  'python3-jwt:import jwt?' 'python3-cryptography:import cryptography?' 'jq:jq?')
CLANGD_TEST_PACKAGES=('clangd-22:clangd-22?')
TUTOR_TEST_PACKAGES=('tmux:tmux?' "${CLANGD_TEST_PACKAGES[@]}")
LOAD_GENERATOR_PACKAGES=('libnghttp2-dev:<nghttp2/nghttp2.h>')
LIBRARY_BENCH_PACKAGES=('libboost-dev:<boost/asio.hpp>' 'libssl-dev:<openssl/evp.h>'
  'libraft-dev:<raft/uv.h>' 'libuv1-dev:<uv.h>')
NODE_PACKAGES=(nodejs:node npm:npm)
BROWSER_TEST_PACKAGES=('chromium:chromium?' "${NODE_PACKAGES[@]}")

MIN_GCC=16
MIN_CMAKE=4.4
MIN_NODE=26 # only the tests need it
MIN_PYTHON=3.11

# Debian's own Python has the modules that Debian's packages install.
PYTHON=python3
[[ ! -x /usr/bin/python3 ]] || PYTHON=/usr/bin/python3

has_python() { # whether one is recent enough; sets PYTHON to it
  local program check="import sys; sys.exit(sys.version_info < (${MIN_PYTHON/./,}))"
  for program in "$PYTHON".*; do # a name such as python3.11 saves starting it
    if [[ $program -ef $PYTHON ]] && is_at_least "${program##*python}" $MIN_PYTHON; then return; fi
  done
  for program in "$PYTHON" python3; do
    if "$program" -I -S -c "$check" 2>/dev/null; then
      PYTHON=$program
      return 0
    fi
  done
  return 1
}

probe_succeeds() { # probe_succeeds PROBE
  case $1 in
    '') ! has apt-get ;; # only a package manager could tell
    \<*) g++ -E -x c++ - <<<"#include $1" >/dev/null 2>&1 ;;
    import*) "$PYTHON" -c "$1" 2>/dev/null ;;
    python3) has_python ;;
    *) has "$1" ;;
  esac
}

missing_packages() { # missing_packages ENTRY...: prints the entries that are not installed
  local entry probe installed=''
  uses_environment || ! has dpkg-query || installed=$(
    dpkg-query -W -f '${Package} ${db:Status-Status}\n' "${@%%:*}" 2>/dev/null || true
  )
  for entry; do
    probe=${entry#*:}
    if uses_environment; then
      environment_provides "${entry%%:*}" "${probe%\?}"
    else
      [[ $'\n'$installed$'\n' == *$'\n'"${entry%%:*} installed"$'\n'* ]] ||
        probe_succeeds "${probe%\?}"
    fi || echo "$entry"
  done
}

required_names() { # required_names ENTRY...: prints the names of those that are not optional
  local entry
  for entry; do [[ $entry == *\? ]] || echo "${entry%%:*}"; done
}

missing_required_names() { # missing_required_names ENTRY...
  local entry required=()
  for entry; do [[ $entry == *\? ]] || required+=("$entry"); done
  ((${#required[@]} == 0)) || missing_packages "${required[@]}" | cut -d: -f1 | unique_lines
}

unique_lines() { awk '!listed[$0]++'; } # several lists may name the same package

compiler_version() { if is_macos; then g++ -dumpversion; else g++ -dumpfullversion; fi; }
cmake_version() { cmake --version | sed -n '1s/[^0-9]*//p'; }
node_version() { node --version | tr -d v; }

outdated_compiler() { # prints a sentence if g++ is too old
  local version
  has g++ && ! is_macos || return 0 # there, g++ is Apple's clang
  version=$(compiler_version)
  is_at_least "$version" $MIN_GCC || echo "g++ $version is too old: $MIN_GCC or newer is needed"
}

outdated_tools() { # prints a sentence for each build tool that is too old
  local version
  outdated_compiler
  has cmake || return 0
  version=$(cmake_version)
  is_at_least "$version" $MIN_CMAKE ||
    echo "cmake $version is too old: $MIN_CMAKE or newer is needed"
}

outdated_node() { # prints a sentence if Node.js is too old
  local version
  has node || return 0
  version=$(node_version)
  is_at_least "$version" $MIN_NODE ||
    echo "Node.js $version is too old: $MIN_NODE or newer is needed"
}

# Debian's packages of these are too old, so no message should recommend them.
is_toolchain_package() { [[ " g++ cmake nodejs npm " == *" $1 "* ]]; }

explain_toolchain() {
  say "./learn needs g++ $MIN_GCC and CMake $MIN_CMAKE, and the tests need Node.js $MIN_NODE." \
    "To get them, see 'Getting the tools' in docs/install.md."
}
