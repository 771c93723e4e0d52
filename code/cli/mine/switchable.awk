# Copies a reader's header for raft-mine, and puts each statement that is marked "// rule: NAME"
# under a run-time switch. Errors and stack traces still name the original file and line.
#
# SOURCE is the header's absolute path. The rules' names are appended to the file RULES.

function count(text, pattern) { return gsub(pattern, "", text) }

# A reader may have reworded or split the line, and the switch must not change what it means.
function is_whole_statement(code) {
  if (code !~ /[;}]$/ || code ~ /^(else|case|default)[^a-z_0-9]/) return 0
  if (previous !~ /([;{})]|else)$/ || code !~ /^([A-Za-z_]|[+][+]|--)/) return 0
  if (count(code, "[(]") != count(code, "[)]") || count(code, "[{]") != count(code, "[}]")) return 0
  if (code ~ /;$/ && count(code, ";") > 1) return 0
  return code ~ /^return/ || code !~ /^[A-Za-z_0-9:<>&*]+ +[&*]?[A-Za-z_]/ # not a declaration
}

BEGIN {
  folder = quoted = ENVIRON["SOURCE"]
  sub(/[^\/]*$/, "", folder)
  gsub(/[\\"]/, "\\\\&", quoted)
  print "#line 1 \"" quoted "\""
}

NR == 1 { sub(/^\357\273\277/, "") }
{ sub(/\r$/, "") }

# Only the folder's own *.h files are copied.
/^ *# *include *"/ && !/"[^\/"]*[.]h"/ && !/"\// {
  start = index($0, "\"")
  $0 = substr($0, 1, start) folder substr($0, start + 1)
}

{
  code = $0
  sub(/\/\/.*/, "", code)
  gsub(/^[ \t]+|[ \t]+$/, "", code)
  if (match($0, /\/\/ *rule: *[a-z-]+/) && is_whole_statement(code)) {
    rule = substr($0, RSTART, RLENGTH)
    sub(/.*: */, "", rule)
    print rule >>ENVIRON["RULES"]
    $0 = "if (::raft::mine::is_disabled(\"" rule "\")) {} else " $0
  }
  if (code != "" && code !~ /^(#|\/[*])|[*]\/$/) previous = code
  print
}
