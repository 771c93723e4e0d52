# Runs what a push leaves out: every share of the long tests, and every system.
name: Weekly

on:
  schedule:
    - cron: "17 3 * * 1"
  workflow_dispatch:
  workflow_call: # release.yml

permissions:
  contents: read

jobs:
  test:
    uses: ./.github/workflows/ci.yml
    with:
      all: true

  no-root: # ./learn as an ordinary user, with only micromamba
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    container:
      image: debian:bookworm
      env:
        LANG: C.UTF-8
      # The minimal root needs mounts.
      options: --init --cap-add=SYS_ADMIN --security-opt=apparmor=unconfined
    steps:
      - run: >-
          apt-get update &&
          apt-get install -y --no-install-recommends ca-certificates debootstrap git
      - run: git config --system --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: mamba-org/setup-micromamba@f457c30a868e4760d3a6fcea5f25dc655b8edf39 # v3.2.1
        with:
          init-shell: none
      - run: tests/tools/portability/no_root.sh

  archives:
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    container:
      image: debian:bookworm
      env:
        LANG: C.UTF-8
      # The minimal root needs mounts.
      options: --init --cap-add=SYS_ADMIN --security-opt=apparmor=unconfined
    steps:
      - run: >-
          apt-get update &&
          apt-get install -y --no-install-recommends ca-certificates debootstrap git qemu-user
      - run: git config --system --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: mamba-org/setup-micromamba@f457c30a868e4760d3a6fcea5f25dc655b8edf39 # v3.2.1
        with:
          init-shell: none
      - run: code/tools/learn/install_toolchain.sh
      - run: ./learn package archives
      - run: ./learn nodes # builds the native raft, for comparing traces
      - run: tests/tools/portability/archive.sh
      - run: tests/tools/portability/libcxx.sh
      - uses: actions/upload-artifact@cf430e030ddbb5b0abf93d22962f4752f3646cd9 # v7.0.2
        with:
          name: release-archives # release.yml publishes them
          path: build/packages/*.tar.gz
          if-no-files-found: error

  macos:
    runs-on: macos-15
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
          sparse-checkout: | # .ci/macos solves exercises, so it needs a checkout without my/
            /*
            !/my/
          sparse-checkout-cone-mode: false
      - uses: mamba-org/setup-micromamba@f457c30a868e4760d3a6fcea5f25dc655b8edf39 # v3.2.1
        with:
          init-shell: none
      - run: .ci/macos

  macos-archive:
    needs: archives
    runs-on: macos-15
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/download-artifact@9000827ccba6bdab643e8b6fd33ac0654aef8333 # v8.0.2
        with:
          name: release-archives
          path: build/packages
      - run: .ci/macos archive build/packages
