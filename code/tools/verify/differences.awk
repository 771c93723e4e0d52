# Prints the functions, types and variables of the book's file that differ in the reader's file.
# It compares tokens, so comments, spacing and the order of declarations don't matter.
#
#     awk -f differences.awk side=book BOOKS_FILE side=reader READERS_FILE

function start_declaration() {
  text = name = word = ""
  braces = parentheses = 0
}

# Overloads share a name, so each declaration is stored under its whole text.
function end_declaration() {
  name = scope[depth] (name == "" ? word : name)
  declared[side, name] = 1
  if (side == "book") {
    names[++count] = name
    texts[count] = text
  } else {
    typed[name, text] = 1
  }
  start_declaration()
}

function add_token(token) {
  if (text == "" && token == ";") return
  if (text == "" && token == "}") { depth--; return }
  if (token == ":" && text ~ /^ (public|protected|private)$/) return start_declaration()
  if (token == "{" && text ~ /^ (namespace|struct|class)( |$)/) {
    split(text, words)
    scope[depth + 1] = scope[depth] (words[1] == "namespace" ? "" : words[2] "::")
    depth++
    return start_declaration()
  }
  if (name == "" && token ~ /^[({=]$/) name = word
  if (token ~ /^[A-Za-z_]/) word = token
  if (word == "operator" && token == "[") word = "operator[]"
  text = text " " token
  braces += (token == "{") - (token == "}")
  parentheses += (token == "(") - (token == ")")
  if (braces <= 0 && parentheses <= 0 && (token == ";" || token == "}")) end_declaration()
}

FNR == 1 {
  sub(/^[^ -~]+/, "") # a byte order mark
  depth = in_comment = 0
  start_declaration()
}

!in_comment && /^[ \t]*#/ { next }

{
  for (rest = $0; rest != ""; rest = substr(rest, size + 1)) {
    if (in_comment) {
      if (!index(rest, "*/")) next
      size = index(rest, "*/") + 1
      in_comment = 0
    } else if (rest ~ /^\/\//) {
      next
    } else if (rest ~ /^\/\*/) {
      size = 2
      in_comment = 1
    } else {
      match(rest, /^([ \t\r]+|"([^"\\]|\\.)*"|'([^'\\]|\\.)*'|[0-9][0-9']*|[A-Za-z_0-9]+|.)/)
      size = RLENGTH < 1 ? 1 : RLENGTH
      if (rest !~ /^[ \t\r]/) add_token(substr(rest, 1, size))
    }
  }
}

END {
  for (i = 1; i <= count; i++) {
    if ((names[i], texts[i]) in typed || texts[i] ~ /^ using namespace /) continue
    if (!seen[names[i]]++) print names[i] (("reader", names[i]) in declared ? "" : " (missing)")
  }
}
