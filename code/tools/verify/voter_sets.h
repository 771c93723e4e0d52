#pragma once
// The tests' own definition of a quorum, because the reader's is under test.

#include "servers.h"

namespace chapter_tests {

inline bool has_majority(const Ids& servers, const Ids& voters) {
  std::size_t count = 0;
  for (const ServerId id : voters) count += servers.count(id);
  return 2 * count > voters.size();
}

struct VoterSets {
  Ids voters;
  Ids old_voters = {};  // empty except during joint consensus

  bool includes(ServerId id) const { return voters.contains(id) || old_voters.contains(id); }

  bool is_quorum(const Ids& servers) const {
    if (!old_voters.empty() && !has_majority(servers, old_voters)) return false;
    return has_majority(servers, voters);
  }

  std::string text() const {
    return (old_voters.empty() ? "" : Value(old_voters).text + " and ") + Value(voters).text;
  }

  // Is there a quorum without any of these servers?
  bool has_quorum_without(const Ids& servers) const {
    Ids others = subset(31);
    for (const ServerId id : servers) others.erase(id);
    return is_quorum(others);
  }

  bool overlaps(const VoterSets& other) const {
    for (unsigned bits = 0; bits < 32; ++bits) {
      const Ids servers = subset(bits);
      if (is_quorum(servers) && other.has_quorum_without(servers)) return false;
    }
    return true;
  }
};

}  // namespace chapter_tests
