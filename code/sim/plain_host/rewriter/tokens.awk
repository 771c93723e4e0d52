# Splits the lines into token[1..tokens], without comments and preprocessor directives. Each token
# has a line_of[] and a column_of[], and an opening bracket has the position of its partner[].

function is_word(i) { return token[i] ~ /^[A-Za-z_]/ }

function add_token(text, number, column) {
  token[++tokens] = text
  line_of[tokens] = number
  column_of[tokens] = column
  if (text == "(" || text == "[" || text == "{") {
    unclosed[++nesting] = tokens
  } else if (text == ")" || text == "]" || text == "}") {
    if (!nesting || !index("() [] {}", token[unclosed[nesting]] text)) {
      fail(number, "this bracket has no partner")
    }
    partner[unclosed[nesting--]] = tokens
  }
}

# The length of the token that starts the text. Sets `terminator` if it opens a raw string.
function token_length(text) {
  if (match(text, /^(u8|[uUL])?R"[^(]*[(]/)) {
    terminator = ")" substr(text, index(text, "\"") + 1, RLENGTH - index(text, "\"") - 1) "\""
    return RLENGTH
  }
  if (match(text, /^([A-Za-z_][A-Za-z_0-9]*|[0-9][A-Za-z_0-9.']*|::|->)/)) return RLENGTH
  return match(text, /^("([^"\\]|\\.)*"|'([^'\\]|\\.)*')/) ? RLENGTH : 1
}

function tokenize_line(number,    column, rest, size) {
  for (column = 1; (rest = substr(line[number], column)) != ""; column += size) {
    if (terminator != "") {
      if (!index(rest, terminator)) return
      size = index(rest, terminator) + length(terminator) - 1
      terminator = ""
    } else if (match(rest, /^[ \t\f]+/)) {
      size = RLENGTH
    } else if (substr(rest, 1, 2) == "//") {
      return
    } else if (substr(rest, 1, 2) == "/*") {
      terminator = "*/"
      size = 2
    } else {
      size = token_length(rest)
      add_token(substr(rest, 1, size), number, column)
    }
  }
}

# Returns the directive's last line.
function skip_directive(number,    text) {
  text = line[number]
  while (sub(/\\$/, " ", text)) text = text line[++number]
  note_directive(text)
  follows_directive[tokens + 1] = 1
  return number
}

function tokenize(    number) {
  for (number = 1; number <= NR; number++) {
    if (terminator == "" && line[number] ~ /^[ \t]*#/) number = skip_directive(number)
    else tokenize_line(number)
  }
  if (nesting) fail(line_of[unclosed[nesting]], "this bracket has no partner")
}
