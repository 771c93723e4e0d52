name: CI

on:
  push:
    branches: ["**"]
  pull_request:
  workflow_call: # weekly.yml
    inputs:
      all:
        description: Run every share of the long tests, instead of those that the change needs
        type: boolean
        required: true

permissions:
  contents: read

# A push is tested only for its own changes, so a later push must not cancel it.
concurrency:
  group: ci-${{ github.workflow }}-${{ github.event.pull_request.number || github.run_id }}
  cancel-in-progress: true

jobs:
  select:
    # A branch of this repository has already been tested when it was pushed.
    if: >-
      github.event_name != 'pull_request' ||
      github.event.pull_request.head.repo.full_name != github.repository
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    outputs:
      shares: ${{ steps.change.outputs.shares }}
      week: ${{ steps.commit.outputs.week }}
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          fetch-depth: 0 # to compare with the start of the change
          persist-credentials: false
      - id: commit
        run: git log -1 --format=week=%cd --date=format:%G-%V >>"$GITHUB_OUTPUT"
      - id: change
        run: .ci/shares
        env:
          RAFT_CI_ALL: ${{ inputs.all }}
          RAFT_CI_BASE: ${{ github.event.pull_request.base.sha || github.event.before }}

  test:
    needs: select
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    strategy:
      fail-fast: false
      matrix:
        share: ${{ fromJSON(needs.select.outputs.shares) }}
    container:
      image: debian:bookworm # the oldest supported libraries
      env:
        LANG: C.UTF-8
        CCACHE_DIR: /cache/ccache
        CCACHE_MAXSIZE: 2G
        RAFT_LINT_CACHE: /cache/lint
      # --init reaps the processes that tests kill, and Chromium needs shared memory. LeakSanitizer
      # uses ptrace. Two storage tests mount a tmpfs, which takes SYS_ADMIN and no AppArmor profile;
      # otherwise they are skipped, and a skip fails the run. The checkpoints run programs in
      # memory, which Docker's /dev/shm forbids, so they get /ram. The grader's sandbox needs
      # namespaces and a /proc of its own.
      options: >-
        --init --shm-size=1g --tmpfs=/ram:exec --cap-add=SYS_PTRACE
        --cap-add=SYS_ADMIN --security-opt=apparmor=unconfined
        --security-opt=seccomp=unconfined --security-opt=systempaths=unconfined
    steps:
      - name: Install Git
        run: apt-get update && apt-get install -y --no-install-recommends ca-certificates git
      - name: Trust the checkout, which belongs to the runner's user
        run: git config --system --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          fetch-depth: 0 # the linter reads the history to find the new files
          persist-credentials: false
      - name: Install micromamba, for the toolchain, zig and actionlint
        uses: mamba-org/setup-micromamba@f457c30a868e4760d3a6fcea5f25dc655b8edf39 # v3.2.1
        with:
          init-shell: none
      - run: code/tools/learn/install_toolchain.sh
      - id: cache
        uses: actions/cache/restore@55cc8345863c7cc4c66a329aec7e433d2d1c52a9 # v6.1.0
        with:
          path: /cache
          key: cache-${{ needs.select.outputs.week }}
          restore-keys: cache-
      - run: .ci/run "$SHARE"
        env:
          SHARE: ${{ matrix.share }}
      # A repository may have 10 GB of caches, and each lasts for a week after its last use. So only
      # the default branch saves one, once a week, and about three exist at a time.
      - if: >-
          steps.cache.outputs.cache-hit != 'true' &&
          github.ref_name == github.event.repository.default_branch
        uses: actions/cache/save@55cc8345863c7cc4c66a329aec7e433d2d1c52a9 # v6.1.0
        with:
          path: /cache
          key: ${{ steps.cache.outputs.cache-primary-key }}
      - if: failure()
        uses: actions/upload-artifact@cf430e030ddbb5b0abf93d22962f4752f3646cd9 # v7.0.2
        with:
          name: logs-${{ matrix.share }}
          path: build/logs
