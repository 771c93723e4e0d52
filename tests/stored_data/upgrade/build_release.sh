#!/bin/sh
# Builds an earlier release from Git, as raftd, counting-replica and key-list in DIRECTORY/bin.
#
#   build_release.sh COMMIT DIRECTORY
set -eu
commit=$1 directory=$2
here=$(cd "$(dirname "$0")" && pwd)
root=$here/../../..

if ! git -C "$root" cat-file -e "$commit^{commit}"; then
  echo "Release $commit is not in this checkout. Use a full Git clone." >&2
  exit 1
fi
mkdir -p "$directory/source"
git -C "$root" archive "$commit" | tar -x -C "$directory/source"
# Unoptimized code compiles faster. It would turn on assertions that a release does not have.
cmake -G Ninja -S "$directory/source" -B "$directory" -DBUILD_TESTING=OFF -DRAFT_PLAYGROUND=OFF \
  -DCMAKE_BUILD_TYPE=None \
  -DCMAKE_CXX_FLAGS="-DNDEBUG -D_GLIBCXX_NO_ASSERTIONS -w" \
  -DCMAKE_PROJECT_INCLUDE="$here/replicas.cmake"
cmake --build "$directory" --parallel "${CMAKE_BUILD_PARALLEL_LEVEL:-2}" \
  --target raftd counting-replica key-list
