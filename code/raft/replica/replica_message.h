#pragma once
/// @file
/// The frames that replicas exchange after the handshake. Numbers are little-endian.
///
///     frame := 0:u8 datagram                                    (wire/datagram.h)
///            | 1:u8 request:u64 kind:u8 member:u64 bytes:byte*  (a forwarded request)
///            | 2:u8 request:u64 outcome:u8 bytes:byte*          (the leader's response)
///            | 3:u8 roster                                      (core/roster.h; from version 3)
///            | 4:u8 min_index:u64 max_index:u64 offset:u64      (a SnapshotRequest; likewise)
///            | 5:u8 index:u64                                   (a SnapshotOffer; likewise)
///            | 6:u8 request:u64 kind:u8 member:u64 timeout_ms:u32 id_lifetime_ms:u32
///                   repeat:u8 size:u8 request_id bytes:byte*    (frame 1 with options; likewise)
///            | 7:u8 version:u32                                 (a VersionFrame; likewise)
///            | 8:u8 first:u64 count:u32                         (a ChecksumRequest; likewise)
///            | 9:u8 agrees_with:u64 first:u64 checksum:u32*     (a ChecksumResponse; likewise)
///
/// `request` is an AttemptTag, which the leader copies into its response. From version 3, the high
/// four bits of `outcome` are 0, or 1 plus an Error::Cause.
///
/// A response to request 0 is a BacklogNotice. Its outcome is `retry` while the sender is
/// far behind, and its bytes are `applied` as a u64.

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "raft/core/server_set.h"
#include "raft/core/vocabulary.h"
#include "raft/net/replica_types.h"
#include "raft/replica/request.h"

namespace raft::net {

using RequestId = std::uint64_t;

/// From this version of the handshake on, a replica accepts the frames above 2, requests for a
/// transfer, and EntryKind::extension. Release 0.9 has version 2.
inline constexpr std::uint32_t extended_protocol = 3;

/// Identifies one attempt at a request, and binds it to the leader's term. It consists of a set
/// bit, the lowest 15 bits of the term, and 48 bits of the attempt's RequestId.
struct AttemptTag {
  static constexpr unsigned sequence_bits = 48;

  std::uint64_t value = 0;

  static AttemptTag make(Term term, std::uint64_t sequence) {
    return {(term.value | 0x8000U) << sequence_bits | AttemptTag{sequence}.sequence()};
  }
  bool has_term(Term term) const { return make(term, value).value == value; }
  std::uint64_t sequence() const { return value & ((std::uint64_t{1} << sequence_bits) - 1); }
};

struct RaftFrame {
  std::string_view datagram;
};

/// A follower normally needs only the leader's commit index for a read. It forwards one while its
/// state machine is far behind.
struct ForwardFrame {
  RequestId id = 0;
  Request request = {};
};

struct ResponseFrame {
  enum class Outcome : std::uint8_t { applied, rejected, unknown, retry };

  RequestId id = 0;
  Outcome outcome = Outcome::applied;
  std::string_view bytes = {};  ///< the result or the reason
  std::optional<Error::Cause> cause = {};
};

/// A replica sends these while its state machine is far behind, and one more when that ends.
struct BacklogNotice {
  LogIndex applied = {};
  bool far_behind = true;
};

/// The members that the sender knows, so that the receiver can accept their certificates.
struct MembersFrame {
  Members members = {};
};

/// Asks the leader for a chunk of a snapshot that ends within a range of entries
/// (replica/snapshot_fetcher.h). The chunk comes as an InstallSnapshot.
struct SnapshotRequest {
  LogIndex min_index = {};
  LogIndex max_index = {};
  std::uint64_t offset = 0;
};

/// The leader's response if its snapshot ends after that range.
struct SnapshotOffer {
  LogIndex index = {};
};

/// The version that the sender's state machine declares (replica/upgrades.h).
struct VersionFrame {
  std::uint32_t version = 0;
};

/// Asks a peer for the checksums of some entries' results (replica/result_comparison.h).
struct ChecksumRequest {
  LogIndex first = {};
  std::uint32_t count = 0;
};

/// Those of them that the peer has.
struct ChecksumResponse {
  ServerSet agrees_with = {};  ///< the peers that respond to the sender, and have not differed
  LogIndex first = {};         ///< if there are no checksums, the oldest entry that it could have
  std::vector<std::uint32_t> checksums = {};
};

using ReplicaFrame =
    std::variant<RaftFrame, ForwardFrame, ResponseFrame, BacklogNotice, MembersFrame,
                 SnapshotRequest, SnapshotOffer, VersionFrame, ChecksumRequest, ChecksumResponse>;

std::string encode(const RaftFrame& frame);
/// Encodes a ForwardFrame, without first copying the request into one.
/// @param timeout_ms  the time that is left; without one, the request's options are left out
std::string encode_forward(RequestId id, const Request& request,
                           std::optional<std::uint32_t> timeout_ms = std::nullopt);
std::string encode(const ResponseFrame& frame);
std::string encode(const BacklogNotice& notice);
std::string encode(const MembersFrame& frame);
std::string encode(const SnapshotRequest& request);
std::string encode(const SnapshotOffer& offer);
std::string encode(const VersionFrame& frame);
std::string encode(const ChecksumRequest& request);
std::string encode(const ChecksumResponse& response);
/// Accepts any bytes, and returns nothing if they are malformed. The result refers to `bytes`.
std::optional<ReplicaFrame> decode_replica_frame(std::string_view bytes);

}  // namespace raft::net
