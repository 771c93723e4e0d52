# shellcheck shell=bash disable=SC2034 # mine.sh and its helpers read the variables
# --mine with exercise 15c's folder, which has a copy of the library's Raft.

LIBRARY_CHAPTER=15
LIBRARY_EXERCISE=15c
LIBRARY_COPY=library_raft.h

is_mine_library() { [[ $MINE_CHAPTER == "$LIBRARY_CHAPTER" ]]; }

require_library_command() { # require_library_command COMMAND
  local reason
  case $1 in
    demo) reason='demos 2 to 10 run the plain Raft' ;;
    explore) reason='the model checker would not notice the fields that you add' ;;
    *) return 0 ;;
  esac
  usage_error "./learn $1 cannot use $MINE_FOLDER_NAME/$LIBRARY_COPY: $reason." \
    "Use it with run, campaign or shell."
}

write_library_source() { # write_library_source DIRECTORY
  {
    printf '#include "%s"\n' tools/cli/mine/library_node.h $LIBRARY_COPY
    echo "raft::ReadersNode raft::readers_node() {"
    echo "  return describe_node<mine::Raft>({"
    marked_rules "$1"
    echo "  });"
    echo "}"
  } >"$1/node.cpp"
}
