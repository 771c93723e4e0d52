#include "raftd/security/guard.h"

#include <string>
#include <variant>

namespace raft::security {

Guard::Objection Guard::objection_to(const store::Request& request) const {
  if (!users_.objection_to_root(caller_)) return std::nullopt;
  return std::visit([this](const auto& one) { return judge(one); }, request);
}

Guard::Objection Guard::objection_to(const store::Question& question) const {
  if (!users_.objection_to_root(caller_)) return std::nullopt;
  return std::visit([this](const auto& one) { return judge(one); }, question);
}

Guard::Objection Guard::judge(const store::Range& request) const {
  return judge(Access::read, {request.key, request.range_end});
}

Guard::Objection Guard::judge(const store::Put& request) const {
  const Access access = request.prev_kv ? Access::read_write : Access::write;
  if (const auto objection = judge(access, {request.key, ""})) return objection;
  return objection_to_keys_of(request.lease, Access::write);
}

Guard::Objection Guard::judge(const store::DeleteRange& request) const {
  return judge(request.prev_kv ? Access::read_write : Access::write,
               {request.key, request.range_end});
}

Guard::Objection Guard::judge(const store::Txn& request) const {
  for (const store::Compare& one : request.compare) {
    // rule: authorize-comparisons
    if (const auto objection = judge(Access::read, {one.key, one.range_end})) return objection;
  }
  for (const auto* branch : {&request.success, &request.failure}) {
    for (const store::Operation& one : *branch) {
      const auto objection =
          std::visit([this](const auto& part) { return judge(part); }, one.request);
      if (objection) return objection;
    }
  }
  return std::nullopt;
}

Guard::Objection Guard::judge(const store::LeaseRevoke& request) const {
  return objection_to_keys_of(request.id, Access::write);
}

Guard::Objection Guard::objection_to_keys_of(store::LeaseId lease, Access access) const {
  if (!users_.objection_to_root(caller_)) return std::nullopt;
  if (const auto nobody = users_.objection_to(caller_)) return nobody;
  // One check covers all keys up to the end of the permitted range. Checking each key would make
  // it quadratic to attach many keys to one lease.
  for (const std::string* key = leases_.next_key_of(lease, ""); key != nullptr;) {
    if (const auto objection = judge(access, {*key, ""})) return objection;
    const auto denied = users_.first_denied(caller_, access, *key);
    key = denied ? leases_.next_key_of(lease, *denied) : nullptr;
  }
  return std::nullopt;
}

}  // namespace raft::security
