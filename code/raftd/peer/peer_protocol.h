#pragma once
/// @file
/// What raftd sends over the peer transport (transport/peer_transport.h). Structs are encoded as in
/// store/fields_as_bytes.h.
///
///     hello payload := Greeting
///     frame         := 0:u8 trace_id:u64 trace_clock:u64 datagram  (wire/datagram.h)
///                    | 1:u8 message                                (member/peer_message.h)
///
/// A connection that opens with a JoinRequest carries a single frame, the JoinResponse.

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <tuple>
#include <variant>

#include "raftd/member/address_book.h"
#include "raftd/member/peer_message.h"

namespace raft::service {

/// The reason for rejecting a JoinRequest from a member that has not been added.
inline constexpr const char* not_added = "no member has these peer URLs";

/// A running member describes itself.
struct Introduction {
  member::AddressBook::Entry member = {};
  std::uint64_t unused = 0;  ///< a hello has the same layout in every version

  static auto parts(auto& self) {
    return std::tie(self.member.seat.value, self.member.id, self.member, self.unused);
  }
};

/// A member that was added starts for the first time, and asks for its identity.
struct JoinRequest {
  member::AddressBook::Entry member = {};  ///< its name, URLs and `first_start`

  static auto parts(auto& self) { return std::tie(self.member); }
};

using Greeting = std::variant<Introduction, JoinRequest>;

struct JoinResponse {
  std::string error = {};  ///< empty on success
  bool permanent = false;  ///< asking again, or asking another member, will not help
  std::uint64_t cluster = 0;
  std::uint64_t member = 0;
  std::string roster = {};  ///< see core/roster.h

  static auto parts(auto& self) {
    return std::tie(self.error, self.permanent, self.cluster, self.member, self.roster);
  }
};

/// A Raft message, with its ID and send time (in microseconds) for traces.
struct TracedDatagram {
  std::uint64_t trace_id = 0;
  std::uint64_t trace_clock = 0;
  std::string_view datagram = {};
};

using PeerFrame = std::variant<TracedDatagram, member::PeerMessage>;

std::string encode_greeting(const Greeting& greeting);
std::string encode_join_response(const JoinResponse& response);
/// The bytes that precede the datagram in its frame.
std::string encode_datagram_header(std::uint64_t trace_id, std::uint64_t trace_clock);
std::string encode_peer_frame(const member::PeerMessage& message);

/// The decoders accept any bytes, and return nothing if they are malformed.
std::optional<Greeting> decode_greeting(std::string_view bytes);
std::optional<JoinResponse> decode_join_response(std::string_view bytes);
/// A datagram in the result refers to `bytes`.
std::optional<PeerFrame> decode_peer_frame(std::string_view bytes);

}  // namespace raft::service
