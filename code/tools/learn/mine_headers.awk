# Lists the files that a reader's headers include with quotes, directly or not, and those headers
# themselves. The paths are relative to the reader's folder, unless an #include gives an absolute one.
#
#     cd FOLDER && awk -f mine_headers.awk ./*.h

function normalized(path,    parts, count, kept, size, i) {
  count = split(path, parts, "/")
  for (i = 1; i <= count; i++) {
    if (parts[i] == ".." && size > 0 && kept[size] != "..") size--
    else if (parts[i] != ".") kept[++size] = parts[i]
  }
  path = kept[1]
  for (i = 2; i <= size; i++) path = path "/" kept[i]
  return path
}

function visit(path,    folder, text, parts, status) {
  path = normalized(path)
  if (seen[path]++) return
  folder = path
  sub("[^/]*$", "", folder)
  while ((status = (getline text <path)) > 0) {
    if (text !~ /^[^!-~]*#[ \t]*include[ \t]*"/) continue
    split(text, parts, "\"")
    visit(parts[2] ~ /^\// ? parts[2] : folder parts[2])
  }
  close(path)
  if (status == 0) print path
}

BEGIN {
  for (argument = 1; argument < ARGC; argument++) visit(ARGV[argument])
}
