# shellcheck shell=bash
# Opens pages in a browser, and serves them over HTTP.

# A port that Docker publishes does not reach the container's loopback address.
bind_address=${RAFT_BIND_ADDRESS:-127.0.0.1}

open_page() { # open_page FILE: fails if this machine has no browser or no screen
  local opener=xdg-open
  ! is_macos || opener=open
  if has $opener && [[ $opener == open || -n ${DISPLAY:-}${WAYLAND_DISPLAY:-} ]]; then
    # The browser must not keep its cache in build/, as the private environment's tools do.
    env ${USER_CACHE_HOME:+"XDG_CACHE_HOME=$USER_CACHE_HOME"} $opener "$1" \
      >/dev/null 2>&1 9<&- & # nor may it keep the checkout's lock
    return 0
  fi
  say "No browser was found. Open that file on a machine that has one."
  return 1
}

can_listen_on() { # can_listen_on PORT
  "$PYTHON" - "$1" "$bind_address" 2>/dev/null <<'END'
import socket, sys
listener = socket.socket()
listener.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)  # as http.server does
listener.bind((sys.argv[2], int(sys.argv[1])))
END
}

check_port() { # check_port COMMAND PORT [EXTRA...]: for COMMAND --serve, before a long build
  reject_extra_arguments "$1 --serve $2" "${@:3}"
  if [[ ! $2 =~ ^[0-9]{1,5}$ ]] || ((10#$2 < 1 || 10#$2 > 65535)); then
    usage_error "./learn $1 --serve $2: the port must be a number from 1 to 65535."
  fi
  require_python
  can_listen_on 0 ||
    fail "RAFT_BIND_ADDRESS is '$bind_address', not an IPv4 address of this machine." \
      "Correct it, or unset it to listen on 127.0.0.1."
  can_listen_on "$2" ||
    fail "Port $2 is already in use. Try another, as in ./learn $1 --serve 8001"
}

serve_directory() { # serve_directory DIRECTORY PORT: until Ctrl-C
  exec_program "$PYTHON" -m http.server --bind "$bind_address" --directory "$1" "$2" >/dev/null 2>&1
}
