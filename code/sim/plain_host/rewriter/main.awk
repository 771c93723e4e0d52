# Copies a header of the plain Raft, the book's or a reader's, from standard input. The copy has a
# run-time switch on each statement that is marked "// rule: NAME", and marks that report which
# lines run (trace/marks.h). Errors and stack traces still name the original file and line.
#
# Run it with LC_ALL=C, a -f for each file in this directory, and this environment:
#
#   SOURCE        the header's absolute path
#   NAME          its path in a replay
#   MARKS         "blocks", or "statements" to locate a crash too, or "none"
#   RULE_NUMBERS  for the book: the names of all rules, in the order of their numbers
#   RULES         for a reader: the file to which the names of the rules are appended
#   HEADERS       for a reader: the path of each file that may define a macro, one per line
#
# Exits with 3 if it cannot follow the code. A reader's header never fails with MARKS=none.

function fail(number, problem) {
  print ENVIRON["NAME"] ":" number ": " problem | "cat >&2"
  close("cat >&2")
  exit 3
}

function quoted(text,    result) {
  result = ""
  while (match(text, /["\\]/)) {
    result = result substr(text, 1, RSTART - 1) "\\" substr(text, RSTART, 1)
    text = substr(text, RSTART + 1)
  }
  return "\"" result text "\""
}

function leaves_folder(path,    parts, size, depth, i) {
  depth = count(ENVIRON["NAME"], "/")
  size = split(path, parts, "/")
  for (i = 1; i < size && depth >= 0; i++) {
    if (parts[i] != ".") depth += parts[i] == ".." ? -1 : 1
  }
  return depth < 0
}

# Only the files in the reader's folder are copied, so other includes must point at the originals.
function with_absolute_include(text,    parts, folder, start) {
  if (text !~ /^[ \t]*#[ \t]*include[ \t]*"/) return text
  split(text, parts, "\"")
  if (!leaves_folder(parts[2])) return text
  folder = ENVIRON["SOURCE"]
  sub("[^/]*$", "", folder)
  start = index(text, "\"")
  return substr(text, 1, start) folder substr(text, start + 1)
}

function insert(number, position, text) {
  line[number] = substr(line[number], 1, position - 1) text substr(line[number], position)
}

# Goes backward, so that an insertion does not move the columns of those still to come.
function apply_insertions(    i) {
  for (i = tokens; i > 0; i--) {
    if (i in after) insert(line_of[i], column_of[i] + length(token[i]), after[i])
    if (i in before) insert(line_of[i], column_of[i], before[i])
  }
}

function print_copy(    number) {
  for (number = 1; number <= NR; number++) {
    if (number in rule_test) insert(number, 1, "if (" rule_test[number] ") {} else ")
    print with_absolute_include(line[number])
  }
}

NR == 1 && index($0, "\357\273\277") == 1 { $0 = substr($0, 4) }

{
  sub(/\r$/, "")
  line[NR] = $0
}

END {
  find_rules()
  if (ENVIRON["MARKS"] != "none" && (rules > 0 || !is_support_file())) {
    tokenize()
    collect_macros()
    mark_functions()
    apply_insertions()
  }
  print "#line 1 " quoted(ENVIRON["SOURCE"])
  print_copy()
}
