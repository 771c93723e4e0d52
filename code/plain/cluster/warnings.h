#pragma once
// Warns the operator when a server may have lost its data.

#include <err.h>
#include <unistd.h>

#include <set>
#include <string>

namespace plain {

// We can't tell a new server from one that has lost its file, but the user can.
inline void warn_if_missing(const std::string& file) {
  const bool exists = access(file.c_str(), F_OK) == 0;
  if (!exists) warnx("found no %s, so starting empty; is this the right directory?", file.c_str());
}

// Warns once about each of these followers, for as long as its problem lasts.
inline void warn_about_lost_entries(const std::set<unsigned>& followers) {
  static std::set<unsigned> reported;
  for (const unsigned follower : followers) {
    if (reported.contains(follower)) continue;
    warnx("S%u has lost entries that it acknowledged; restart it with its own data file", follower);
  }
  reported = followers;
}

}  // namespace plain
