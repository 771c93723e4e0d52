#pragma once
// Every pair of short logs. A test that tries them all cannot miss a boundary.

#include "servers.h"

namespace chapter_tests {

using Terms = std::vector<Term>;

inline Terms slice(const Terms& terms, Index after, Index last) {
  return {terms.data() + after, terms.data() + last};
}

inline std::string log_text(const Terms& terms) {
  const Unrecorded unrecorded;
  return terms_of(server_with(terms));
}

inline Index common_prefix(const Terms& a, const Terms& b) {
  Index length = 0;
  while (length < a.size() && length < b.size() && a[length] == b[length]) ++length;
  return length;
}

// One leader creates all the entries of a term, so logs share no term after they diverge.
inline bool can_coexist(const Terms& a, const Terms& b) {
  for (Index i = common_prefix(a, b); i < a.size(); ++i) {
    for (Index j = common_prefix(a, b); j < b.size(); ++j) {
      if (a[i] == b[j]) return false;
    }
  }
  return true;
}

// The logs have up to three entries, with the terms 1 to 3.
inline void for_each_pair_of_logs(void (*check)(const Terms& leader, const Terms& follower)) {
  std::vector<Terms> logs(1);
  for (std::size_t i = 0; logs[i].size() < 3; ++i) {
    for (Term term = i == 0 ? 1 : logs[i].back(); term <= 3; ++term) {
      logs.push_back(logs[i]);
      logs.back().push_back(term);
    }
  }
  for (const Terms& leader : logs) {
    for (const Terms& follower : logs) {
      if (!can_coexist(leader, follower)) continue;
      situation = "the leader's log has " + log_text(leader);
      situation += ", and the follower's has " + log_text(follower);
      check(leader, follower);
    }
  }
}

}  // namespace chapter_tests
