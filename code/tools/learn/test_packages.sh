# shellcheck shell=bash
# Provides the `needs` of the areas in tests/repository/runner/areas.toml.

packages_for_need() { # packages_for_need NEED: prints entries as in packages.sh
  local entries=()
  case $1 in
    book) entries=("${BOOK_PACKAGES[@]}" "${SEARCH_PACKAGES[@]/%/?}") ;;
    clang) entries=("${SANITIZER_PACKAGES[@]}") ;;
    service) entries=("${RAFTD_PACKAGES[@]}" "${RAFTD_TEST_PACKAGES[@]}") ;;
    box-office) entries=("${BOX_OFFICE_PACKAGES[@]}") ;;
    openssl) entries=('libssl-dev:<openssl/evp.h>' openssl:openssl) ;;
    boost) entries=('libboost-dev:<boost/asio.hpp>') ;;
    load) entries=("${LOAD_GENERATOR_PACKAGES[@]}") ;;
    libraft) entries=("${LIBRARY_BENCH_PACKAGES[@]}") ;;
    playground) entries=("${PLAYGROUND_PACKAGES[@]/%/?}") ;;
    browser) entries=("${BROWSER_TEST_PACKAGES[@]}" "${EDITOR_PACKAGES[@]/%/?}") ;;
    node | node-client) entries=("${NODE_PACKAGES[@]}") ;;
    tutor) entries=("${TUTOR_TEST_PACKAGES[@]}") ;;
    clangd) entries=("${CLANGD_TEST_PACKAGES[@]}") ;;
    epubcheck) entries=(epubcheck:/usr/bin/epubcheck default-jre-headless:java) ;;
    go) entries=(golang-go:go) ;;
    java) entries=(default-jdk-headless:javac) ;;
    awks) entries=('original-awk:original-awk?') ;; # the awk of macOS
    zsh) entries=(zsh:zsh) ;;
    package) entries=("${PACKAGING_PACKAGES[@]}") ;;
    publish) entries=("${PLAYGROUND_PACKAGES[@]}" "${SITE_PACKAGES[@]}") ;;
    etcd | linters | patroni | kubernetes | prometheus) return 0 ;;
    *) fail "Add the need '$1' of areas.toml to code/tools/learn/test_packages.sh." ;;
  esac
  printf '%s\n' "${entries[@]}"
}

packages_for_tests() { # packages_for_tests NEED...
  local need
  printf '%s\n' "${BUILD_PACKAGES[@]}" "${TEST_PACKAGES[@]}"
  for need; do packages_for_need "$need"; done
}

# Needs that only Debian may be able to meet. Without one, its tests are skipped.
is_debian_need() {
  [[ " clang epubcheck go java libraft linters load package publish zsh " == *" $1 "* ]]
}

missing_for_need() { # missing_for_need NEED: prints what keeps its areas from running
  local entries=()
  is_debian_need "$1" || return 0
  if [[ $1 == linters ]]; then # tests/repository/lint/ installs them itself, with apt-get
    if uses_environment || ! has apt-get; then echo "Debian's linters"; fi
    return 0
  fi
  read_lines entries < <(packages_for_need "$1")
  missing_required_names "${entries[@]}"
}

install_for_tests() { # install_for_tests NEED...
  local list entries=() need essential=() status=0
  list=$(packages_for_tests "$@")
  read_lines entries <<<"$list"
  [[ $list != *nodejs:* ]] || uses_environment || require_recent_node
  if uses_environment; then
    require_packages "${BUILD_PACKAGES[@]}" # a test that lacks another tool reports that itself
    return
  fi
  install_with_apt "${entries[@]}" || status=$?
  ((status == APT_CANNOT_HELP)) || return $status
  [[ $APT_OBSTACLE != *" is too old"* ]] || replace_outdated_tools "$APT_OBSTACLE"
  for need; do is_debian_need "$need" || essential+=("$need"); done
  read_lines entries < <(packages_for_tests "${essential[@]}")
  prefer_environment_for "${entries[@]}"
  uses_environment || require_packages "${entries[@]}"
}

set_up_for_tests() { # set_up_for_tests NEED...
  local need
  install_for_tests "$@"
  for need; do
    case $need in
      book) set_up_editor ;;
      browser) set_up_npm tests/web/browser ;;
      node-client) set_up_npm tests/raftd/service/node_client ;;
      package) set_up_host_libraries ;;
      etcd) set_up_etcd ;;
      patroni) set_up_patroni ;;
      kubernetes) set_up_kubernetes ;;
      prometheus) set_up_prometheus ;;
    esac
  done
}

set_up_npm() { # set_up_npm DIRECTORY: if this fails, the tests in that directory are skipped
  if has npm && [[ $1/package-lock.json -nt $1/node_modules/.package-lock.json ]]; then
    try_phase "npm ci in $1" npm-ci \
      npm ci --prefix "$1" --ignore-scripts --no-audit --no-fund || true
  fi
}

# For tests/tools/package/host_test.py. Installing these packages would remove their other versions.
set_up_host_libraries() {
  [[ -d build/tools/other-boost ]] ||
    unpack_with_apt libboost1.81-dev "unpacking Boost 1.81 into build/tools" other-boost \
      extract_package libboost1.81-dev usr/include build/tools/other-boost
  [[ -d build/tools/debian-libcxx ]] ||
    unpack_with_apt libc++-22-dev "unpacking libc++ into build/tools" libcxx \
      extract_package libc++-22-dev usr/lib build/tools/debian-libcxx
}

# etcd, Prometheus, Patroni and PostgreSQL are only unpacked, because installing their packages
# would start system services.

set_up_etcd() { # tests/raftd/service/cluster.py finds it, to compare raftd with it
  if has etcd || [[ -x build/tools/etcd ]]; then return 0; fi
  unpack_with_apt etcd-server "unpacking etcd-server into build/tools" etcd \
    extract_package etcd-server usr/bin/etcd build/tools/etcd
}

set_up_prometheus() { # for tests/raftd/service/alerts_test.py
  [[ -d build/tools/prometheus ]] ||
    unpack_with_apt prometheus "unpacking Prometheus into build/tools" prometheus \
      extract_package prometheus usr/bin build/tools/prometheus
}

set_up_patroni() { # for tests/raftd/service/patroni_test.py
  local libraries=()
  [[ -d build/tools/patroni ]] ||
    unpack_with_apt patroni "unpacking Patroni and PostgreSQL" patroni extract_patroni
  [[ -d build/tools/patroni ]] || return 0
  read_lines libraries <build/tools/patroni/libraries
  require_packages "${libraries[@]}"
}

extract_patroni() { # also lists the packages that it depends on, in build/tools/patroni/libraries
  local work=build/tools/patroni-packages server package
  server=$(apt-cache depends postgresql | grep -oE 'postgresql-[0-9]+' | head -n 1)
  rm -rf $work && mkdir -p $work &&
    (cd $work && apt-get download patroni "$server" "${server/-/-client-}") || return 1
  for package in "$work"/*.deb; do
    dpkg -x "$package" $work || return 1
    dpkg -f "$package" Depends | tr , '\n' >>$work/depends
  done
  # Takes the first of each group of alternatives. LLVM is only for PostgreSQL's JIT compiler.
  awk '$1 ~ /^(lib|python3-|tzdata)/ && $1 !~ /^libllvm/ { print $1 ":?" }' $work/depends \
    >$work/libraries && rm $work/*.deb && mv $work build/tools/patroni
}

set_up_kubernetes() { # Debian has no kube-apiserver; without conda, its test is skipped
  local prefix=$CHECKOUT/build/tools/kubernetes
  if [[ -x $prefix/bin/kube-apiserver ]] || ! find_conda >/dev/null; then return 0; fi
  lock_checkout
  try_phase "installing kube-apiserver into build/tools" kubernetes \
    conda_create "$prefix" kubernetes-server=1.34 || true
  unlock_checkout
}
