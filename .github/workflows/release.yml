# Publishes a release for a tag that is "v" plus the version in CMakeLists.txt.
name: Release

on:
  push:
    tags: ["v[0-9]*"]

permissions:
  contents: read

jobs:
  version:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - run: .ci/release check "$GITHUB_REF_NAME"

  test:
    needs: version
    uses: ./.github/workflows/weekly.yml

  packages:
    needs: version
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    strategy:
      matrix:
        debian: [bookworm, trixie]
    container:
      image: debian:${{ matrix.debian }}
      env:
        LANG: C.UTF-8
      options: --init --shm-size=1g # for Chromium, which prints the PDF
    steps:
      - name: Install Git
        run: apt-get update && apt-get install -y --no-install-recommends ca-certificates git
      - name: Trust the checkout, which belongs to the runner's user
        run: git config --system --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: mamba-org/setup-micromamba@f457c30a868e4760d3a6fcea5f25dc655b8edf39 # v3.2.1
        with:
          init-shell: none
      - run: code/tools/learn/install_toolchain.sh
      - run: ./learn package programs library book # also builds the e-books in build/site
        env: # optional repository variables
          DEBEMAIL: ${{ vars.DEBEMAIL }}
          DEBFULLNAME: ${{ vars.DEBFULLNAME }}
          RAFT_BOOK_ADDRESS: ${{ vars.RAFT_BOOK_ADDRESS }}
      - uses: actions/upload-artifact@cf430e030ddbb5b0abf93d22962f4752f3646cd9 # v7.0.2
        with:
          name: release-${{ matrix.debian }}
          path: build/packages/*.deb
          if-no-files-found: error
      - if: matrix.debian == 'bookworm'
        uses: actions/upload-artifact@cf430e030ddbb5b0abf93d22962f4752f3646cd9 # v7.0.2
        with:
          name: release-books
          path: |
            build/site/raft-book.pdf
            build/site/raft-book.epub
            build/site/raft-book-companion.pdf
            build/site/raft-book-companion.epub
          if-no-files-found: error

  publish:
    needs: [test, packages]
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/download-artifact@9000827ccba6bdab643e8b6fd33ac0654aef8333 # v8.0.2
        with:
          pattern: release-*
          path: build/artifacts
      - run: .ci/release publish "$GITHUB_REF_NAME" build/artifacts
        env:
          GH_REPO: ${{ github.repository }}
          GH_TOKEN: ${{ github.token }}
