# The rewriter does not expand macros, so one that hides a statement could mean something else inside
# our braces. This collects the macros of all the program's headers, and rejects such uses.

function without_literals(text) {
  gsub(/"([^"\\]|\\.)*"|'([^'\\]|\\.)'/, " ", text)
  gsub(/\/[*]([^*]|[*]+[^*\/])*[*]+\//, " ", text)
  sub(/\/\/.*/, "", text)
  return text
}

function has_word(text, words) { return (" " text " ") ~ ("[^A-Za-z_0-9](" words ")[^A-Za-z_0-9]") }

function is_control(text) { return text ~ /;/ || has_word(text, "if|else|for|while|do|switch|try") }

# Text that continues or leaves open a construct around it.
function is_fragment(text) {
  if (count(text, "[({]") != count(text, "[)}]") || text ~ /^[^{]*[}]/) return 1
  return text ~ /^[ \t]*(else|case|default)([^A-Za-z_0-9]|$)/
}

function is_do_while_zero(text) {
  while (gsub(/[{][^{}]*[}]/, "@", text)) continue
  gsub(/[ \t]/, "", text)
  return text == "do@while(0)" || text == "do@while(false)"
}

# Under #if, a name can have several definitions. The worst one counts.
function note_directive(text,    name) {
  if (!sub(/^[ \t]*#[ \t]*define[ \t]+/, "", text) || !match(text, /^[A-Za-z_0-9]+/)) return
  name = substr(text, 1, RLENGTH)
  text = without_literals(substr(text, RLENGTH + 1))
  sub(/^[(][^)]*[)]/, "", text)
  gsub(/##[ \t]*__VA_ARGS__/, "", text)
  if (is_do_while_zero(text)) text = ""
  macro_text[name] = macro_text[name] " " text
  if (is_control(text) || text ~ /##|^[ \t]*[{]/) is_statement_macro[name] = 1
  if (is_fragment(text)) is_fragment_macro[name] = 1
}

function read_macros(path,    text, more) {
  while ((getline text <path) > 0) {
    if (!index(text, "#")) continue
    while (sub(/\\\r?$/, " ", text) && (getline more <path) > 0) text = text more
    sub(/\r$/, "", text)
    if (index(text, "\357\273\277") == 1) text = substr(text, 4)
    note_directive(text)
  }
  close(path)
}

# Adds each macro that uses one of the set.
function add_users(set,    name, used, grew) {
  do {
    grew = 0
    for (name in macro_text) {
      for (used in macro_text) {
        if ((used in set) && !(name in set) && has_word(macro_text[name], used)) grew = set[name] = 1
      }
    }
  } while (grew)
}

function collect_macros(    paths, i) {
  for (i = split(ENVIRON["HEADERS"], paths, "\n"); i > 0; i--) read_macros(paths[i])
  add_users(is_statement_macro)
  add_users(is_fragment_macro)
}

function reject_fragments(first, last,    i) {
  for (i = first; i <= last; i++) {
    if (token[i] in is_fragment_macro) fail(line_of[i], "this macro hides part of a statement")
  }
}

# For what looks like one simple statement, and is the body of a branch or a loop.
function require_one_statement(first, last,    i, has_macro) {
  for (i = first; i <= last; i++) {
    if (i in follows_directive) fail(line_of[i], "this statement needs braces around it")
    if (token[i] in macro_text) has_macro = 1
    if (!has_macro || i == last || token[i] ~ /^["']/) continue
    if ((token[i] in is_statement_macro) || is_control(token[i])) {
      fail(line_of[i], "this macro needs braces around it")
    }
  }
}
