#include "sim/member_sim/request_words.h"

#include <fmt/format.h>

#include <array>
#include <cstddef>
#include <variant>
#include <vector>

#include "raftd/security/words.h"
#include "raftd/store/words.h"

namespace raft::member_sim {
namespace {

struct Words {
  template <class Item>
  std::string list(const std::vector<Item>& items) const {
    std::string text;
    for (const Item& item : items) text += (text.empty() ? "" : ", ") + (*this)(item);
    return text.empty() ? "nothing" : text;
  }

  std::string operator()(const store::Put& put) const {
    const std::string value =
        put.value.size() > 100 ? fmt::format("({} bytes)", put.value.size()) : put.value;
    return "put " + put.key + (put.ignore_value ? "" : "=" + value) +
           (put.lease == 0 ? "" : " with " + describe_lease(put.lease));
  }
  std::string operator()(const store::DeleteRange& request) const {
    return "delete " + describe_keys(request.key, request.range_end);
  }
  std::string operator()(const store::Range& range) const {
    return "get " + describe_keys(range.key, range.range_end) +
           (range.revision == 0 ? "" : " as of revision " + std::to_string(range.revision));
  }
  std::string operator()(const store::Compare& compare) const {
    constexpr std::array targets{"version", "create", "mod", "value", "lease"};
    constexpr std::array results{"=", ">", "<", "!="};
    const bool of_value = compare.target == store::CompareTarget::value;
    return fmt::format("{}({}) {} {}", targets.at(static_cast<std::size_t>(compare.target)),
                       describe_keys(compare.key, compare.range_end),
                       results.at(static_cast<std::size_t>(compare.result)),
                       of_value ? compare.value : std::to_string(compare.number));
  }
  std::string operator()(const store::Operation& operation) const {
    return std::visit(*this, operation.request);
  }
  std::string operator()(const store::Txn& txn) const {
    if (txn.compare.empty()) return "txn (" + list(txn.success) + ")";
    return "if " + list(txn.compare) + " then (" + list(txn.success) + ") else (" +
           list(txn.failure) + ")";
  }
  std::string operator()(const store::LeaseGrant& grant) const {
    return fmt::format("grant {} for {} s", grant.id == 0 ? "a lease" : describe_lease(grant.id),
                       grant.ttl);
  }
  std::string operator()(const store::LeaseRevoke& revoke) const {
    return "revoke " + describe_lease(revoke.id);
  }
  std::string operator()(const store::Compact& request) const { return store::in_words(request); }
  std::string operator()(const store::LeaseCheckpoint&) const { return "checkpoint leases"; }
  std::string operator()(const store::RaiseAlarm&) const { return "raise an alarm"; }
  std::string operator()(const store::ClearAlarm&) const { return "disarm an alarm"; }

  std::string operator()(const member::WriteRequest& write) const {
    return std::visit(*this, write.request);
  }
  std::string operator()(const member::ReadRequest& read) const {
    return (read.serializable ? "serializable " : "") + std::visit(*this, read.question);
  }
  std::string operator()(const member::AuthRequest& auth) const {
    if (const auto* const grant = std::get_if<security::GrantPermission>(&auth.request)) {
      constexpr std::array verbs{"read", "write", "read and write"};
      const auto& [access, key, range_end] = grant->permission;
      return fmt::format("let role {} {} {}", grant->role,
                         verbs.at(static_cast<std::size_t>(access)), describe_keys(key, range_end));
    }
    return security::command_in_words(
        security::signed_by(security::Nobody{}, security::encoded(auth.request)));
  }
  std::string operator()(const member::LoginRequest& login) const {
    return fmt::format("log in as {} with {}", login.user.user,
                       login.token_hash.empty() ? "a JWT" : login.token_hash);
  }
  std::string operator()(const member::KeepAliveRequest& request) const {
    return "renew " + describe_lease(request.lease);
  }
  std::string operator()(const member::TimeToLiveRequest& request) const {
    return "get the TTL of " + describe_lease(request.lease);
  }
  std::string operator()(const member::MemberChangeRequest& request) const {
    constexpr std::array verbs{"add", "remove", "update", "promote", "start"};
    return verbs.at(static_cast<std::size_t>(request.change.kind)) + std::string(" a member");
  }
  std::string operator()(const member::MoveLeaderRequest&) const { return "move the leader"; }
  std::string operator()(const member::CreateWatchRequest& create) const {
    const store::Revision start = create.watch.start_revision;
    return "watch " + describe_keys(create.watch.key, create.watch.range_end) +
           (start == 0 ? "" : " from revision " + std::to_string(start));
  }
  std::string operator()(const member::HashRequest&) const { return "hash the keys"; }
  std::string operator()(const member::BackupRequest&) const { return "take a backup"; }
  std::string operator()(const member::InspectRequest& inspect) const {
    constexpr std::array objects{"the health", "the status", "all users", "the live page",
                                 "all leases", "the user ",  "the role "};
    const bool has_name = inspect.privilege >= member::Privilege::root_or_user;
    return fmt::format("get {}{}", objects.at(static_cast<std::size_t>(inspect.privilege)),
                       has_name ? inspect.name : "");
  }

  std::string operator()(const member::Anonymous&) const { return "an anonymous client"; }
  std::string operator()(const member::SimpleToken& token) const { return token.hash; }
  std::string operator()(const member::SignedToken& token) const {
    return token.user ? token.user->user + " with a JWT" : "a client with an expired JWT";
  }
  std::string operator()(const member::CommonName& certificate) const { return certificate.name; }
  std::string operator()(const member::Internal&) const { return "a member"; }

  std::string operator()(const Shared<store::KeyValue>& kv) const { return describe(*kv); }
  std::string operator()(const store::Response& response) const {
    return std::visit(*this, response.body);
  }
  std::string operator()(const store::Done&) const { return "ok"; }
  std::string operator()(const store::AlarmResponse&) const { return "ok"; }
  std::string operator()(const store::RangeResponse& range) const {
    return fmt::format("{} (count {})", list(range.kvs), range.count);
  }
  std::string operator()(const store::PutResponse& put) const {
    return put.prev_kv ? "replaced " + describe(**put.prev_kv) : "ok";
  }
  std::string operator()(const store::DeleteRangeResponse& response) const {
    return fmt::format("{} deleted", response.deleted);
  }
  std::string operator()(const store::TxnResponse& txn) const {
    return (txn.succeeded ? "then (" : "else (") + list(txn.responses) + ")";
  }
  std::string operator()(const store::LeaseGrantResponse& grant) const {
    return fmt::format("{} for {} s", describe_lease(grant.id), grant.ttl);
  }
};

}  // namespace

std::string describe(const member::Request& request) { return std::visit(Words{}, request); }

std::string describe(const store::Answer& answer) {
  if (!answer) return std::string(store::describe(answer.error()).text);
  return fmt::format("revision {}: {}", answer->revision, Words{}(*answer));
}

std::string describe(const member::Response& response) {
  if (!response.result) return std::string(store::describe(response.result.error()).text);
  if (const auto* stored = std::get_if<store::Response>(&*response.result)) {
    return describe(store::Answer(*stored));
  }
  const auto* const lease = std::get_if<member::LeaseStatus>(&*response.result);
  return fmt::format("revision {}: {}", response.header.revision,
                     lease != nullptr ? "TTL " + std::to_string(lease->ttl) : "ok");
}

std::string describe(const member::Credentials& credentials) {
  return std::visit(Words{}, credentials);
}

std::string describe(const store::KeyValue& kv) {
  return fmt::format("{}@{}", kv.deleted() ? "delete " + kv.key : kv.key + "=" + kv.value,
                     kv.mod_revision);
}

std::string describe_keys(const std::string& key, const std::string& range_end) {
  if (range_end.empty()) return key;
  return (key.starts_with('\0') ? "" : key) + ".." + (range_end.front() == '\0' ? "" : range_end);
}

std::string describe_lease(store::LeaseId id) {
  return "lease " + fmt::format("{:x}", id).substr(0, 4);
}

}  // namespace raft::member_sim
