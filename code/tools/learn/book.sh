# shellcheck shell=bash
# ./learn book, play, site and refresh.

webassembly_job='' # its process ID

# Debian has packages of the own-Raft editor's libraries and of Lunr, but conda-forge does not. If
# npm fails, the book is built without the editor, and with Sphinx's simpler search.
set_up_editor() {
  local directory=build/tools/editor
  uses_environment && ! grep -qs lunr $directory/node_modules/.package-lock.json || return 0
  lock_checkout
  # CodeMirror stays at 5, which is what Debian has. Version 6 has another API.
  try_phase "installing the book's libraries" npm-editor npm install --prefix $directory \
    --no-save --ignore-scripts --no-audit --no-fund \
    codemirror@5.65.21 acorn@8.19.2 acorn-walk@8.3.5 lunr@2.3.9 || true
  unlock_checkout
}

do_book() { # do_book [--open | --serve [PORT] | epub | pdf]
  local form=${1:-} printer=() port=${2:-8000}
  [[ $form == --serve ]] || reject_extra_arguments "book${form:+ $form}" "${@:2}"
  case $form in
    '' | --open | epub) ;;
    --serve) check_port book "$port" "${@:3}" ;;
    pdf) printer=(chromium:chromium) ;;
    *) usage_error "./learn book $form: unknown argument. Use --open, --serve, epub or pdf." ;;
  esac
  [[ $form == epub || $form == pdf ]] || prefer_environment_for "${PLAYGROUND_PACKAGES[@]}"
  require_packages "${BUILD_PACKAGES[@]}" "${BOOK_PACKAGES[@]}" "${printer[@]}"
  case $form in
    epub) build_epub ;;
    pdf) build_pdf ;;
    *) build_book "$form" ;;
  esac
  if [[ $form == --serve ]]; then
    say "Serving the book at http://localhost:$port/ until you press Ctrl-C."
    serve_directory build/book/html "$port"
  fi
}

# build_book [--open | --serve]: shows the book as soon as its text is ready. If the packages for
# the live figures cannot be installed, the pages say so.
build_book() {
  local entries=("${PLAYGROUND_PACKAGES[@]}" "${EDITOR_PACKAGES[@]}" "${SEARCH_PACKAGES[@]}")
  require_packages "${entries[@]/%/?}"
  set_up_editor
  lock_checkout
  configure release build
  WAITING_FOR="Building the book" announce_wait book-text
  prepare_book
  compile_webassembly_in_background
  if ! try_phase "building the book" book cmake_build book-text; then
    stop_jobs
    exit "$FAILURE_CODE"
  fi
  show_book "$@"
  [[ -e build/book/html/_static/playground ]] || say "" \
    "You can start reading. Reload the page when the live figures are built." ""
  [[ -n $webassembly_job ]] || announce_wait book-live
  required_phase "building the live figures" book-live finish_live_figures
  unlock_checkout
}

prepare_book() { # builds all that Sphinx needs, so that only WebAssembly is compiled beside it
  local targets=(raft-record book-doxygen)
  ! has_target configure-wasm || targets+=(configure-wasm)
  # The recorder has five large units. Any further compilers would be idle.
  [[ -z $IS_TOUR ]] || ((CMAKE_BUILD_PARALLEL_LEVEL <= 5)) || targets+=(raft-run)
  required_phase "building the book's tools" book-tools cmake_build "${targets[@]}"
}

# Sphinx uses one core, and the low priority leaves that one to it. After an error here, the target
# book-live repeats the failed step and reports it.
compile_webassembly_in_background() {
  local modules=(raft logs)
  ((CMAKE_BUILD_PARALLEL_LEVEL > 1)) && has_target configure-wasm || return 0
  ! has_target own-raft-editor || modules+=(grader)
  set -m # as in `phase`
  nice -n 15 cmake --build build/wasm --target "${modules[@]}" \
    >"$LOG_DIR/wasm.log" 2>&1 </dev/null &
  set +m
  webassembly_job=$!
}

finish_live_figures() { # a phase is a subshell, which cannot `wait` for this shell's jobs
  while [[ -n $webassembly_job ]] && kill -0 "$webassembly_job" 2>/dev/null; do sleep 0.1; done
  cmake_build book-live
}

show_book() { # show_book [--open | --serve]
  local page=build/book/html/index.html
  say "The book is at $(user_path $page)"
  if [[ ${1:-} == --serve ]]; then
    return
  elif [[ ${1:-} != --open ]]; then
    say "Open that file in a browser, or run ./learn book --open."
  elif open_page $page; then
    say "Opening it in your browser."
  else
    say "To serve it over HTTP instead, run ./learn book --serve"
  fi
}

build_epub() {
  build_targets "building the e-book" book-epub book-epub
  local checker=/usr/bin/epubcheck volume
  if [[ -e $checker ]] && has java; then
    for volume in book companion; do
      required_phase "checking $volume.epub" epubcheck java -jar $checker build/book/$volume.epub
    done
  fi
  say "The e-book is at $(user_path build/book/book.epub)" \
    "The exercises, whole programs and manuals are in $(user_path build/book/companion.epub)"
}

build_pdf() {
  build_targets "building the PDF" book-pdf book-pdf
  say "The book is at $(user_path build/book/book.pdf)" \
    "The exercises, whole programs and manuals are in $(user_path build/book/companion.pdf)"
}

do_play() { # do_play [--serve [PORT]]
  local page=build/playground/playground.html port=${2:-8000}
  case ${1:-} in
    '') ;;
    --serve) check_port play "$port" "${@:3}" ;;
    *) usage_error "./learn play $1: unknown argument. The only option is --serve [PORT]." ;;
  esac
  require_packages "${BUILD_PACKAGES[@]}" "${PLAYGROUND_PACKAGES[@]}" python3:python3
  build_targets "building the playground" playground playground
  say "The playground is at $(user_path $page)"
  if [[ ${1:-} == --serve ]]; then
    say "Serving it at http://localhost:$port/playground.html until you press Ctrl-C."
  elif ! open_page $page; then
    say "To serve it over HTTP instead, run ./learn play --serve"
  fi
  say "In the page, click the leader and crash it. Then book a seat, or try a challenge."
  [[ ${1:-} != --serve ]] || serve_directory build/playground "$port"
}

do_site() { # do_site [--address URL]
  local address=${RAFT_BOOK_ADDRESS:-}
  case ${1:-} in
    --address=*) address=${1#*=} && shift ;;
    --address)
      (($# > 1)) || usage_error "./learn site --address: the URL is missing."
      address=$2 && shift 2
      ;;
  esac
  reject_extra_arguments site "$@"
  require_python
  address=$("$PYTHON" -B docs/_publish/address.py "$address") || exit
  require_packages "${BUILD_PACKAGES[@]}" "${BOOK_PACKAGES[@]}" "${PLAYGROUND_PACKAGES[@]}" \
    "${SITE_PACKAGES[@]}"
  set_up_editor
  build_targets "building the optimized playground" site-playground playground-published
  RAFT_BOOK_ADDRESS=$address build_targets "building the HTML, PDF and EPUB" site book-site
  say "The site is in $(user_path build/site). Upload it to ${address:-any static web host}" \
    "To preview it at http://localhost:8000, run:" \
    "  python3 -m http.server --bind 127.0.0.1 -d $(printf %q "$(user_path build/site)")"
}

do_refresh() {
  require_packages "${BUILD_PACKAGES[@]}" "${BOOK_PACKAGES[@]}"
  build_raft
  cd "$CALLER_DIR" || exit
  "$PYTHON" -B "$CHECKOUT/docs/_refresh/refresh.py" "$@"
}
