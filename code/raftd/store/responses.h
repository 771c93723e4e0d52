#pragma once
/// @file
/// What a store answers.

#include <cstdint>
#include <expected>
#include <optional>
#include <tuple>
#include <variant>
#include <vector>

#include "raft/core/shared.h"
#include "raftd/store/error.h"
#include "raftd/store/key_value.h"
#include "raftd/store/requests.h"

namespace raft::store {

struct RangeResponse {
  std::vector<Shared<KeyValue>> kvs = {};
  bool more = false;       ///< the limit has cut some off
  std::int64_t count = 0;  ///< how many keys there are in the range, whatever was shown

  static auto parts(auto& self) { return std::tie(self.kvs, self.more, self.count); }
  friend bool operator==(const RangeResponse&, const RangeResponse&) = default;
};

struct PutResponse {
  std::optional<Shared<KeyValue>> prev_kv = {};

  static auto parts(auto& self) { return std::tie(self.prev_kv); }
  friend bool operator==(const PutResponse&, const PutResponse&) = default;
};

struct DeleteRangeResponse {
  std::int64_t deleted = 0;  ///< how many keys
  std::vector<Shared<KeyValue>> prev_kvs = {};

  static auto parts(auto& self) { return std::tie(self.deleted, self.prev_kvs); }
  friend bool operator==(const DeleteRangeResponse&, const DeleteRangeResponse&) = default;
};

/// A template for the reason for which TxnOf is one.
template <class Response>
struct TxnResponseOf {
  bool succeeded = false;  ///< the conditions held
  std::vector<Response> responses = {};

  static auto parts(auto& self) { return std::tie(self.succeeded, self.responses); }
  friend bool operator==(const TxnResponseOf&, const TxnResponseOf&) = default;
};

struct LeaseGrantResponse {
  LeaseId id = 0;
  std::int64_t ttl = 0;  ///< in seconds

  static auto parts(auto& self) { return std::tie(self.id, self.ttl); }
  friend bool operator==(const LeaseGrantResponse&, const LeaseGrantResponse&) = default;
};

/// The alarms that were raised or cleared; none, if nothing changed.
struct AlarmResponse {
  std::vector<Alarm> alarms = {};

  static auto parts(auto& self) { return std::tie(self.alarms); }
  friend bool operator==(const AlarmResponse&, const AlarmResponse&) = default;
};

/// To Compact, LeaseRevoke and LeaseCheckpoint there is nothing more to say than the revision.
struct Done {
  static auto parts(auto&) { return std::tie(); }
  friend bool operator==(const Done&, const Done&) = default;
};

/// An answer, and the revision of the store when it was given: that of the change, if it was one.
/// The parts of a transaction have theirs.
struct Response {
  Revision revision = 0;
  std::variant<Done, RangeResponse, PutResponse, DeleteRangeResponse, TxnResponseOf<Response>,
               LeaseGrantResponse, AlarmResponse>
      body = {};

  static auto parts(auto& self) { return std::tie(self.revision, self.body); }
  friend bool operator==(const Response&, const Response&) = default;
};
using TxnResponse = TxnResponseOf<Response>;

/// An error changes nothing, except for Error::response_too_large (see ExecuteOptions).
using Answer = std::expected<Response, Error>;

}  // namespace raft::store
