#pragma once
/// @file
/// What members say to each other, as bytes. One message is one datagram: it is read whole or not
/// at all, and stands for itself, whatever was lost before it.
///
///     datagram := checksum:u32 version:u8 kind:u8 from:u8 to:u8
///                 cluster:u64 sender:u64 receiver:u64 term:u64 poll:u64 field*
///
/// The checksum is the CRC-32C of all that follows it. It and the version stand there in every
/// version of the format, so that another version is told from damage. `kind` is the message's
/// place in Message::Body. So a new message joins at the end; one that changes, or leaves, makes
/// another version. The fields are written as wire/fields.h says.
///
/// `poll` is the number of a pre-vote, and 0 in other messages. Release 0.9 ignores these bytes and
/// writes 0, but it would reject a message with another field.
///
/// This keeps out accidents: flipped bits, an old address that now belongs to another cluster. Who
/// means harm can compute a checksum, too.

#include <cstddef>
#include <cstdint>
#include <expected>
#include <string>
#include <string_view>

#include "raft/node/any_message.h"
#include "raft/storage/segment.h"

namespace raft::wire {

/// The version of the format that this program writes and reads.
inline constexpr std::uint8_t format_version = 1;
/// What a datagram has besides the fields of its message, in bytes.
inline constexpr std::size_t header_size = 48;

/// A message, and between which members it goes. The message itself names servers, S1 to S64; these
/// are seats, and a member is who sits there: somebody with a log. Whether the sender still sits
/// where it says is for the receiver to know.
struct Datagram {
  std::uint64_t cluster = 0;   ///< of both
  std::uint64_t sender = 0;    ///< the member that speaks
  std::uint64_t receiver = 0;  ///< the member that is spoken to
  Message message = {};

  friend bool operator==(const Datagram&, const Datagram&) = default;
};

/// The datagram as bytes, after `prefix`. No field may have 4 GiB or more. O(size).
std::string encode(const Datagram& datagram, std::string prefix = {});

/// The inverse of encode. Takes any bytes, and no more memory than a small multiple of their
/// number. Whether an honest server would say this is not looked at; that is the gate's business
/// (node/gate.h).
/// @param me the member that has received the bytes
/// @return or one sentence: the bytes are damaged, of another version, not for this cluster or not
///         for this member, or no message of this program
std::expected<Datagram, std::string> decode(std::string_view bytes, const storage::LogOwner& me);

}  // namespace raft::wire
