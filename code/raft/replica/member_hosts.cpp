#include "raft/replica/member_hosts.h"

#include <algorithm>
#include <ranges>

#include "raft/coordination/change_queue.h"
#include "raft/replica/certificate_names.h"
#include "raft/replica/replica_membership.h"

namespace raft::net {

bool names_a_host(const std::vector<std::string>& names, const Members& members) {
  return std::ranges::any_of(std::views::values(members), [&](const std::string& address) {
    return is_named(names, address.substr(0, address.rfind(':')));
  });
}

Members without_removed(Members members, const Configuration& committed) {
  std::erase_if(members, [&](const auto& member) {
    return coordination::was_removed(slot_of(member.first), {member.first}, committed);
  });
  return members;
}

bool ReportedMembers::vouch_for(const std::vector<std::string>& names,
                                const Configuration& committed) const {
  return std::ranges::any_of(std::views::values(reports_), [&](const Members& members) {
    return names_a_host(names, without_removed(members, committed));
  });
}

}  // namespace raft::net
