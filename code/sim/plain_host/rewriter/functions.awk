# Finds the function definitions, has their bodies marked, and prints a marks::Function for each.

# Parsing and checksums would bury a step's decisions, so here only functions with a rule are marked.
function is_support_file() {
  return ENVIRON["NAME"] ~ ("(^|/)(call|checks|disk|encoding|files|network|permissions|store|" \
    "terminal|text|timers|tls|voters|wal|warnings|watches)[.]h$")
}

function has_rule(first, last) {
  while (first <= last && !(first in rule_test)) first++
  return first <= last
}

function is_lookup(start, parameters,    i, found) {
  found = token[partner[parameters] + 1] == "const"
  for (i = start; i < parameters; i++) {
    if (token[i] == "bool" || token[i] == "auto") return 0
    if (token[i] == "static") found = 1
  }
  return found
}

function mark_function(name, start, parameters, body,    last, text, number) {
  first_line = line_of[start]
  last = line_of[partner[body]]
  if (is_support_file() && !has_rule(first_line, last)) return
  descriptor = "::" table "::function_" (++functions)
  mark_body(body)

  text = line[first_line]
  for (number = first_line + 1; number <= last; number++) text = text "\n" line[number]
  if (sites != "") print "inline constexpr ::raft::marks::Site sites_" functions "[] = {" sites "};"
  print "inline constexpr ::raft::marks::Function function_" functions "{" \
    quoted(ENVIRON["NAME"]) ", " quoted(name) ", " first_line ", " pairs ", " \
    (is_lookup(start, parameters) ? "true" : "false") ", " \
    (sites == "" ? "{}" : "sites_" functions) ", R\"raft_source(" text ")raft_source\"" \
    (locates_crashes() ? ", true" : "") "};"
}

# Continues a declaration after its parameters. Returns its last token.
function function_declaration(name, start, parameters,    i, in_initializers) {
  for (i = partner[parameters] + 1; i <= tokens && token[i] != ";" && token[i] != "}"; i++) {
    if (token[i] ~ /^(struct|class|namespace)$/) return i - 1 # that was a macro
    if (token[i] == ":") in_initializers = 1
    if (token[i] == "{" && !(in_initializers && (is_word(i - 1) || token[i - 1] == ">"))) {
      mark_function(name, start, parameters, i)
      return partner[i]
    }
    if (i in partner) i = partner[i]
  }
  return i
}

function operator_declaration(start, i,    name) {
  name = "operator" (is_word(i + 1) ? " " : "") token[i + 1]
  for (i += 2; i <= tokens && token[i] != "(" && token[i] != ";"; i++) name = name token[i]
  return token[i] == "(" ? function_declaration(name, start, i) : i
}

# Returns the declaration's last token, or the brace that opens a class or a namespace.
function declaration(start,    i, angles, is_scope, is_value) {
  if (token[start + 1] == ":") return start + 1 # public:
  for (i = start; i <= tokens && token[i] != ";" && token[i] != "}"; i++) {
    if (token[i] == "<") angles++
    if (token[i] == ">") angles--
    if (angles <= 0 && !is_value) {
      if (token[i] == "=" || token[i] == "enum") is_value = 1
      if (token[i] ~ /^(struct|class|union|namespace|extern)$/) is_scope = 1
      if (token[i] == "{" && is_scope) return i
      if (token[i] == "operator") return operator_declaration(start, i)
      if (token[i] == "(" && is_word(i - 1) && token[i - 1] !~ /^(decltype|alignas|requires|__.*)$/) {
        return function_declaration(token[i - 1], start, i)
      }
    }
    if (i in partner) i = partner[i]
  }
  return i
}

function mark_functions(    i) {
  # A reader's program can include one of the book's headers, with other marks than the book's copy
  # has. If the two tables had one name, the linker would keep only one of them.
  table = (ENVIRON["RULES"] == "" ? "marks_of_" : "readers_marks_of_") ENVIRON["NAME"]
  gsub(/[^A-Za-z0-9]/, "_", table)
  print "#ifndef " toupper(table) "\n#define " toupper(table) "\n#include \"analysis/trace/marks.h\""
  if (locates_crashes()) print "#include \"sim/plain_host/condition_hook.h\""
  print "namespace " table " {\nusing enum ::raft::marks::SiteKind;"
  for (i = 1; i <= tokens; i++) i = declaration(i)
  print "}\n#endif"
}
