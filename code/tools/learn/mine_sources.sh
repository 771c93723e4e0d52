# shellcheck shell=bash
# --mine: writes the copy of the reader's code that is compiled into the simulator.

MINE_HEADERS=() # relative to the reader's folder, or absolute

find_mine_headers() {
  local file roots=()
  for file in "$MINE_FOLDER"/*.h; do
    [[ ! -f $file ]] || roots+=("./${file##*/}")
  done
  MINE_HEADERS=()
  read_lines MINE_HEADERS < <(cd "$MINE_FOLDER" &&
    LC_ALL=C awk -f "$CHECKOUT/code/tools/learn/mine_headers.awk" "${roots[@]}")
}

is_outside_mine_folder() { [[ $1 == ../* || $1 == /* ]]; }

# Any other file may be included inside a class, where its table of marks cannot go.
is_header_name() { [[ $1 =~ [.](h|hh|hpp|hxx)$ ]]; }

mine_header_paths() {
  local name
  for name in "${MINE_HEADERS[@]}"; do
    [[ $name == /* ]] || name=$MINE_FOLDER/$name
    printf '%s\n' "$name"
  done
}

report_unrecorded_files() {
  local name
  for name in "${MINE_HEADERS[@]}"; do
    if is_outside_mine_folder "$name"; then
      [[ -f $MINE_FOLDER/${name##*/} ]] || # that one forwards to it
        say "Replays and --why don't show the lines of $name, which is outside your folder." 3>&2
    elif ! is_header_name "$name"; then
      say "Replays and --why don't show the lines of $name, which is not a .h or .hpp file." 3>&2
    fi
  done
}

copy_mine_header() { # copy_mine_header FOLDER NAME DIRECTORY MARKS HEADERS
  local file name=$2 marks=$4 script scripts=()
  file=$1/$2
  if [[ $2 == */* ]]; then mkdir -p "$3/${2%/*}"; else file=$(real_file "$file"); fi
  [[ $1 == "$MINE_FOLDER" ]] || name=code/plain/$(basename "${file%/*}")/$name
  is_header_name "$name" || marks=none
  for script in code/sim/plain_host/rewriter/*.awk; do scripts+=(-f "$script"); done
  LC_ALL=C SOURCE=$file NAME=$name MARKS=$marks HEADERS=$5 RULES=$3/rules.txt RULE_NUMBERS='' \
    awk "${scripts[@]}" <"$file" >"$3/$2"
}

marked_rules() { sort -u "$1/rules.txt" | sed 's/.*/    "&",/'; } # marked_rules DIRECTORY: as C++

write_mine_sources() { # write_mine_sources DIRECTORY MARKS: fails if the code cannot be marked
  local file paths headers=(raft.h) version='bare_version<plain::Server>'
  rm -rf "$1" && mkdir -p "$1"
  : >"$1/rules.txt"
  paths=$(mine_header_paths)
  for file in "${MINE_HEADERS[@]}"; do
    is_outside_mine_folder "$file" || copy_mine_header "$MINE_FOLDER" "$file" "$1" "$2" "$paths" ||
      return
  done
  if [[ -n $COMPARED_TEST ]]; then
    write_test_source "$1"
    return
  elif is_mine_library; then
    write_library_source "$1"
    return
  fi
  if ((MINE_CHAPTER > 10)); then # the simulator has no clients for the later stores
    for file in "$CHECKOUT"/code/plain/availability/*.h; do
      [[ $file == */raft.h ]] || copy_mine_header "${file%/*}" "${file##*/}" "$1" "$2" "$paths" ||
        return
    done
  fi
  if ((MINE_CHAPTER >= 6)); then
    headers+=(replica.h storage.h)
    version='database_version<plain::Replica, plain::Storage, plain::Reader, plain::encode>'
  fi
  {
    printf '#include "%s"\n' tools/cli/mine/version.h "${headers[@]}"
    echo "raft::mine::Version raft::mine::readers_version() {"
    echo "  static_assert(check_messages<plain::Server, $MINE_CHAPTER>());"
    echo "  return $version($MINE_CHAPTER, {"
    marked_rules "$1"
    echo "  });"
    echo "}"
  } >"$1/version.cpp"
}
