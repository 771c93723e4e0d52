#pragma once
/// @file
/// What a store can be asked, with the fields and the meaning that etcd gives them. What changes
/// something is a Request, and becomes a command in the log (store/encoding.h). What only reads is
/// a Question, and needs no entry.
///
/// `key` and `range_end` together name one key or many: see KeyRange (store/key_value.h).

#include <cstdint>
#include <string>
#include <tuple>
#include <variant>
#include <vector>

#include "raftd/store/key_value.h"

namespace raft::store {

enum class SortOrder : std::uint8_t { none, ascend, descend };
constexpr SortOrder last_of(SortOrder) { return SortOrder::descend; }
enum class SortTarget : std::uint8_t { key, version, create, mod, value };
constexpr SortTarget last_of(SortTarget) { return SortTarget::value; }

/// Reads keys in one state, that of a revision.
struct Range {
  std::string key = {};
  std::string range_end = {};
  std::int64_t limit = 0;                  ///< at most so many keys; 0: all
  Revision revision = 0;                   ///< in the state after this one; 0: in the latest
  SortOrder sort_order = SortOrder::none;  ///< none: ascending
  SortTarget sort_target = SortTarget::key;
  bool keys_only = false;   ///< without the values
  bool count_only = false;  ///< how many there are, and none of them
  // Each 0: no bound. They choose what is shown, not what is counted.
  Revision min_mod_revision = 0;
  Revision max_mod_revision = 0;
  Revision min_create_revision = 0;
  Revision max_create_revision = 0;

  static auto parts(auto& self) {
    return std::tie(self.key, self.range_end, self.limit, self.revision, self.sort_order,
                    self.sort_target, self.keys_only, self.count_only, self.min_mod_revision,
                    self.max_mod_revision, self.min_create_revision, self.max_create_revision);
  }
  friend bool operator==(const Range&, const Range&) = default;
};

struct Put {
  std::string key = {};
  std::string value = {};
  LeaseId lease = 0;          ///< the key ends with it; it is taken from the lease that it had
  bool prev_kv = false;       ///< answer with what was there before
  bool ignore_value = false;  ///< keep the value; the key must be there
  bool ignore_lease = false;  ///< keep the lease; the key must be there

  static auto parts(auto& self) {
    return std::tie(self.key, self.value, self.lease, self.prev_kv, self.ignore_value,
                    self.ignore_lease);
  }
  friend bool operator==(const Put&, const Put&) = default;
};

struct DeleteRange {
  std::string key = {};
  std::string range_end = {};
  bool prev_kv = false;  ///< answer with what was there before

  static auto parts(auto& self) { return std::tie(self.key, self.range_end, self.prev_kv); }
  friend bool operator==(const DeleteRange&, const DeleteRange&) = default;
};

enum class CompareResult : std::uint8_t { equal, greater, less, not_equal };
constexpr CompareResult last_of(CompareResult) { return CompareResult::not_equal; }
enum class CompareTarget : std::uint8_t { version, create, mod, value, lease };
constexpr CompareTarget last_of(CompareTarget) { return CompareTarget::lease; }

/// A condition. It must hold for each key in the range. If there is none, it is asked of a key of
/// which everything is 0; but a value that is not there compares to nothing.
struct Compare {
  CompareResult result = CompareResult::equal;
  CompareTarget target = CompareTarget::version;
  std::string key = {};
  std::string range_end = {};
  std::int64_t number = 0;  ///< to compare with, unless the target is the value
  std::string value = {};   ///< to compare with, if it is

  static auto parts(auto& self) {
    return std::tie(self.result, self.target, self.key, self.range_end, self.number, self.value);
  }
  friend bool operator==(const Compare&, const Compare&) = default;
};

/// `success`, if all of `compare` hold, and `failure` otherwise; all of it or nothing. Transactions
/// in it choose their branch by the state before the whole, too. A template only since Operation
/// has it as a member.
template <class Operation>
struct TxnOf {
  std::vector<Compare> compare = {};
  std::vector<Operation> success = {};
  std::vector<Operation> failure = {};

  static auto parts(auto& self) { return std::tie(self.compare, self.success, self.failure); }
  friend bool operator==(const TxnOf&, const TxnOf&) = default;
};

/// What a transaction is made of.
struct Operation {
  std::variant<Range, Put, DeleteRange, TxnOf<Operation>> request;

  static auto parts(auto& self) { return std::tie(self.request); }
  friend bool operator==(const Operation&, const Operation&) = default;
};
using Txn = TxnOf<Operation>;

/// Forgets what was superseded before `revision`. No state before it can be read any more.
struct Compact {
  Revision revision = 0;

  static auto parts(auto& self) { return std::tie(self.revision); }
  friend bool operator==(const Compact&, const Compact&) = default;
};

/// Makes a lease. Its keys end when it is revoked, and it is revoked when its time has passed;
/// who decides that is the leader (store/lease_deadlines.h).
struct LeaseGrant {
  LeaseId id = 0;        ///< 0: the store chooses one that was never there
  std::int64_t ttl = 0;  ///< time to live, in seconds; less than 1 counts as 1

  static auto parts(auto& self) { return std::tie(self.id, self.ttl); }
  friend bool operator==(const LeaseGrant&, const LeaseGrant&) = default;
};

/// Ends a lease, and deletes its keys, all in one revision.
struct LeaseRevoke {
  LeaseId id = 0;

  static auto parts(auto& self) { return std::tie(self.id); }
  friend bool operator==(const LeaseRevoke&, const LeaseRevoke&) = default;
};

/// How much time a lease has left; the leader writes it into the log now and then.
struct RemainingTime {
  LeaseId id = 0;
  std::int64_t ttl = 0;  ///< in seconds; 0: all that it was granted

  static auto parts(auto& self) { return std::tie(self.id, self.ttl); }
  friend bool operator==(const RemainingTime&, const RemainingTime&) = default;
};

/// So that the next leader does not begin to count from the start.
struct LeaseCheckpoint {
  std::vector<RemainingTime> remaining = {};

  static auto parts(auto& self) { return std::tie(self.remaining); }
  friend bool operator==(const LeaseCheckpoint&, const LeaseCheckpoint&) = default;
};

enum class AlarmType : std::uint8_t { none, no_space, corrupt };
constexpr AlarmType last_of(AlarmType) { return AlarmType::corrupt; }

/// An alarm that a member has raised. While there is one, all members refuse what it forbids.
struct Alarm {
  std::uint64_t member = 0;
  AlarmType type = AlarmType::none;

  static auto parts(auto& self) { return std::tie(self.member, self.type); }
  friend auto operator<=>(const Alarm&, const Alarm&) = default;
};
struct RaiseAlarm {
  Alarm alarm = {};

  static auto parts(auto& self) { return std::tie(self.alarm); }
  friend bool operator==(const RaiseAlarm&, const RaiseAlarm&) = default;
};
struct ClearAlarm {
  Alarm alarm = {};

  static auto parts(auto& self) { return std::tie(self.alarm); }
  friend bool operator==(const ClearAlarm&, const ClearAlarm&) = default;
};

/// What goes through the log.
using Request = std::variant<Put, DeleteRange, Txn, Compact, LeaseGrant, LeaseRevoke,
                             LeaseCheckpoint, RaiseAlarm, ClearAlarm>;
/// What does not. The transaction must only read: see only_reads() (store/request_check.h).
using Question = std::variant<Range, Txn>;

}  // namespace raft::store
