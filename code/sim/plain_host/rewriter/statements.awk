# Marks the statements of one function, by adding text before[] and after[] its tokens. Expressions
# are only searched for lambdas. A parsing function takes its first token and returns its last.
#
# Statements that always run together share a mark. `current_mark` is the one that counts the next
# statement, or -1 if that needs a new one.

function new_mark() { return 2 * pairs++ }

function mark_code(mark) { return " RAFT_MARK(" descriptor ", " mark ") " }

function add_site(kind, first, last, mark) {
  sites = sites "{" kind "," (line_of[first] - first_line) "," (line_of[last] - first_line) "," \
    mark "},"
}

function locates_crashes() { return ENVIRON["MARKS"] == "statements" }

function closing(i, bracket) {
  if (token[i] != bracket) fail(line_of[i], "expected " bracket " here")
  return partner[i]
}

function exit_mark_code(mark) {
  return "const ::raft::marks::ExitMark raft_exit_mark{" descriptor ", ::raft::marks::" mark "}; "
}

function mark_body(body) {
  reject_fragments(body, partner[body])
  sites = ""
  pairs = 0
  current_mark = new_mark()
  after[body] = mark_code(current_mark)
  if (locates_crashes()) after[body] = after[body] exit_mark_code("function_exit")
  block(body)
}

function block(start,    i, last) {
  last = closing(start, "{")
  for (i = start + 1; i < last; i++) i = statement(i)
  return last
}

# Returns the mark that counts the statement, and adds the switch if the statement is a rule.
function begin_statement(i,    number, skipped) {
  if (current_mark < 0 || locates_crashes()) {
    current_mark = new_mark()
    before[i] = before[i] mark_code(current_mark)
  }
  number = line_of[i]
  if ((number in rule_test) && line_of[i - 1] < number) {
    skipped = new_mark()
    add_site("disabled", i, i, skipped)
    before[i] = before[i] "if (" rule_test[number] ") {" mark_code(skipped) "} else "
    delete rule_test[number]
  }
  return current_mark
}

# A bare statement is the body of a branch or a loop, without braces.
function statement(start, is_bare,    i, mark, jumps_before) {
  for (i = start; token[i] == "[" && token[i + 1] == "["; ) i = partner[i] + 1 # attributes
  if (token[i] == ";") return i
  if (token[i] == "{") return block(i)
  if (token[i] == "case" || (is_word(i) && token[i + 1] == ":")) return labeled_statement(i, is_bare)
  if (token[i] == "else") fail(line_of[i], "a macro or an #if hides the if of this else")

  mark = begin_statement(start)
  jumps_before = jumps
  if (token[i] == "if") i = if_statement(i, mark)
  else if (token[i] == "for" || token[i] == "while") i = loop_statement(i, mark)
  else if (token[i] == "do") i = do_statement(i, mark)
  else if (token[i] == "switch") i = statement(header(i, i + 1, mark) + 1, 1)
  else if (token[i] == "try") i = try_statement(i)
  else i = simple_statement(i, mark, is_bare)
  current_mark = (jumps == jumps_before) ? mark : -1
  return i
}

function labeled_statement(i, is_bare) {
  while (i < tokens && token[i] != ":") i++
  current_mark = -1
  return token[i + 1] == "}" ? i : statement(i + 1, is_bare)
}

# A keyword and its parentheses.
function header(start, parenthesis, mark,    last) {
  last = closing(parenthesis, "(")
  mark_expression(start, last, mark)
  return last
}

# The body of a branch or a loop, which gets braces and begins with `mark`.
function substatement(start, mark, ending,    last) {
  if (start in follows_directive) fail(line_of[start], "this statement needs braces around it")
  after[start - 1] = after[start - 1] " {" mark_code(mark)
  current_mark = mark
  last = statement(start, 1)
  after[last] = after[last] ending " }"
  return last
}

# Lets a comparison negate the condition in these parentheses, unless it may declare a variable.
function hook_condition(parenthesis,    i) {
  for (i = parenthesis + 1; i < partner[parenthesis]; i++) {
    if (token[i] == ";" || token[i] == "{" || (token[i] in macro_text)) return
    if (token[i] == "=" && token[i - 1] !~ /^[=!<>]$/ && token[i + 1] != "=") return
    if (i in partner) i = partner[i]
  }
  after[parenthesis] = after[parenthesis] "::raft::plain_host::hooked_condition(static_cast<bool>("
  before[i] = before[i] "))"
}

function if_statement(start, mark,    i, taken) {
  i = header(start, start + 1 + (token[start + 1] == "constexpr"), mark)
  if (locates_crashes() && token[start + 1] == "(") hook_condition(start + 1)
  taken = new_mark()
  add_site("branch", start, start, taken)
  i = substatement(i + 1, taken, "")
  if (token[i + 1] == "else") return substatement(i + 2, taken + 1, "")
  after[i] = after[i] " else {" mark_code(taken + 1) "}"
  return i
}

function loop_body(keyword, start, ending,    pass) {
  pass = new_mark()
  add_site("loop", keyword, keyword, pass)
  return substatement(start, pass, ending)
}

# After a pass, a crash is in the loop's header again.
function loop_statement(start, mark,    i) {
  i = header(start, start + 1, mark)
  return loop_body(start, i + 1, locates_crashes() ? mark_code(mark) : "")
}

function do_statement(start, mark,    test, last) {
  add_site("statement", start, start, mark)
  test = new_mark()
  last = loop_body(start, start + 1, mark_code(test))
  add_site("condition", last + 1, last + 1, test)
  return closing(last + 2, "(") + 1
}

function try_statement(start,    i) {
  for (i = block(start + 1); token[i + 1] == "catch"; i = block(closing(i + 2, "(") + 1)) {
    current_mark = -1
  }
  return i
}

function simple_statement(start, mark, is_bare,    i) {
  if (token[start] ~ /^(return|break|continue|goto|throw)$/) {
    jumps++
  } else if (token[start] ~ /^[A-Z]/ && token[start + 1] == "(") {
    i = partner[start + 1] + 1
    if (token[i] == "{" || is_word(i)) fail(line_of[start], "this macro hides a statement")
  }
  for (i = start; token[i] != ";"; i++) {
    if (i > tokens || token[i] == "}") fail(line_of[start], "this statement has no semicolon")
    if (i in partner) i = partner[i]
  }
  if (is_bare) require_one_statement(start, i)
  if (token[start] !~ /^(using|typedef|struct|class|enum|static_assert)$/) {
    mark_expression(start, i, mark)
  }
  return i
}

# The opening brace of the lambda that starts at token i, or 0 if none starts there.
function lambda_body(i) {
  if (token[i] != "[" || token[i - 1] !~ /^([(,={};?:]|return)$/ || token[i + 1] == "[") return 0
  if (token[i - 1] == "}" && line_of[i - 1] == line_of[i]) return 0 # a subscript
  for (; i <= tokens && token[i] != "{"; i++) {
    if (token[i] == ";" || token[i] == ")") return 0
    if (i in partner) i = partner[i]
  }
  return i
}

# The first token of the next lambda, or 0. A macro may turn its arguments into a string, so the
# lambdas there get no marks.
function next_lambda(i, last) {
  for (; i < last; i++) {
    if (lambda_body(i)) return i
    if ((token[i] in macro_text) && token[i + 1] == "(") i = partner[i + 1]
  }
  return 0
}

function mark_lambda(body) {
  current_mark = new_mark()
  if (locates_crashes()) {
    after[body] = mark_code("::raft::marks::lambda_entry") exit_mark_code("lambda_exit")
  }
  after[body] = after[body] mark_code(current_mark)
  if (line_of[body + 1] == line_of[body]) add_site("lambda", body, body, current_mark)
  return block(body)
}

# Only the tokens before the first lambda are sure to run with the statement.
function mark_expression(start, last, mark,    i) {
  i = next_lambda(start, last)
  add_site("statement", start, i ? i - (i > start) : last, mark)
  while (i) i = next_lambda(mark_lambda(lambda_body(i)) + 1, last)
}
