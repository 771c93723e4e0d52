#include "raft/wire/datagram.h"

#include <array>
#include <utility>
#include <variant>

#include "raft/core/checksum.h"
#include "raft/node/message_fields.h"
#include "raft/storage/encoding.h"
#include "raft/wire/fields.h"

namespace raft::wire {
namespace {

constexpr std::size_t checksum_size = 4;
// Added to the kind of an InstallSnapshot for Snapshot::extended, so that release 0.9 rejects it.
constexpr std::uint8_t extended_flag = 128;
static_assert(std::variant_size_v<Message::Body> <= extended_flag, "a kind leaves the flag free");

std::string checksum_of(std::string_view datagram) {
  std::string checksum;
  storage::Encoder(checksum).u32(crc32c(datagram.substr(checksum_size)));
  return checksum;
}

std::unexpected<std::string> another_version(std::uint8_t version) {
  return std::unexpected("the message is written in version " + std::to_string(version) +
                         " of the format, and this member knows version " +
                         std::to_string(format_version) + ": run one version on all members");
}

std::unexpected<std::string> misdirected(const storage::LogOwner& meant,
                                         const storage::LogOwner& me) {
  const auto words = [](const storage::LogOwner& member) {
    return "member " + std::to_string(member.member) + " of cluster " +
           std::to_string(member.cluster);
  };
  return std::unexpected("the message is for " + words(meant) + ", and this is " + words(me) +
                         ": check the sender's peer addresses");
}

std::unexpected<std::string> unreadable(std::string_view why) {
  return std::unexpected("malformed message: " + std::string(why));
}

template <class M>
Message::Body read_as(FieldReader& in) {
  FieldsOf<M> fields;
  in.read(fields);
  return message_with<M>(std::move(fields));
}

// Null unless the message belongs to a pre-vote.
auto* poll_in(auto& body) {
  if (auto* request = std::get_if<RequestPreVote>(&body)) return &request->poll;
  auto* reply = std::get_if<RequestPreVoteReply>(&body);
  return reply != nullptr ? &reply->poll : nullptr;
}

// How each kind of message is read, in the order of the kinds.
template <class... Bodies>
constexpr auto readers_of(const std::variant<Bodies...>*) {
  return std::array{&read_as<Bodies>...};
}
constexpr auto readers = readers_of(static_cast<const Message::Body*>(nullptr));

std::uint8_t kind_of(const Message::Body& body) {
  const auto* const chunk = std::get_if<InstallSnapshot>(&body);
  const bool extended = chunk != nullptr && chunk->snapshot->extended;
  return static_cast<std::uint8_t>(body.index() + (extended ? extended_flag : 0));
}

std::expected<Message::Body, std::string> read_body(std::uint8_t kind, std::string_view fields) {
  const std::size_t index = kind % extended_flag;
  if (index >= readers.size()) return unreadable("there is no kind " + std::to_string(kind));
  FieldReader in(fields);
  Message::Body body = readers[index](in);
  if (!in.wrong().empty()) return unreadable(in.wrong());
  if (kind < extended_flag) return body;
  auto* const chunk = std::get_if<InstallSnapshot>(&body);
  if (chunk == nullptr) return unreadable("there is no kind " + std::to_string(kind));
  Snapshot snapshot = *chunk->snapshot;
  snapshot.extended = true;
  chunk->snapshot = std::move(snapshot);
  return body;
}

}  // namespace

std::string encode(const Datagram& datagram, std::string prefix) {
  const Message& message = datagram.message;
  const std::size_t start = prefix.size();
  std::string bytes = std::move(prefix);
  bytes.reserve(2 * header_size);  // more than most messages need
  storage::Encoder out(bytes);
  out.u32(0);  // the checksum, once the rest is there
  out.u8(format_version);
  out.u8(kind_of(message.body));
  out.u8(message.from.value);
  out.u8(message.to.value);
  out.u64(datagram.cluster);
  out.u64(datagram.sender);
  out.u64(datagram.receiver);
  out.u64(message.term.value);
  const std::uint64_t* poll = poll_in(message.body);
  out.u64(poll != nullptr ? *poll : 0);
  std::visit([&](const auto& body) { FieldWriter(bytes).write(body.fields()); }, message.body);
  bytes.replace(start, checksum_size, checksum_of(std::string_view(bytes).substr(start)));
  return bytes;
}

std::expected<Datagram, std::string> decode(std::string_view bytes, const storage::LogOwner& me) {
  if (bytes.size() <= checksum_size || !bytes.starts_with(checksum_of(bytes))) {
    return std::unexpected("the message has a checksum mismatch");
  }
  storage::Decoder in(bytes.substr(checksum_size));
  if (const std::uint8_t version = in.u8(); version != format_version) {
    return another_version(version);
  }
  if (bytes.size() < header_size) return unreadable("it ends too early");
  const std::uint8_t kind = in.u8();
  const ServerId from{in.u8()};
  const ServerId to{in.u8()};
  Datagram datagram{.cluster = in.u64(), .sender = in.u64(), .receiver = in.u64()};
  const Term term{in.u64()};
  const std::uint64_t poll = in.u64();
  if (const storage::LogOwner meant{datagram.cluster, datagram.receiver}; meant != me) {
    return misdirected(meant, me);
  }
  auto body = read_body(kind, in.rest());
  if (!body) return std::unexpected(body.error());
  if (std::uint64_t* field = poll_in(*body)) {
    *field = poll;
  } else if (poll != 0) {
    return unreadable("it has a poll number, but is not part of a pre-vote");
  }
  datagram.message = {.from = from, .to = to, .term = term, .body = std::move(*body)};
  return datagram;
}

}  // namespace raft::wire
