#include "raftd/member/peer_message.h"

#include "raftd/store/fields_as_bytes.h"

namespace raft::member {

void encode_peer_message(const PeerMessage& message, std::string& out) {
  store::FieldWriter(out).add(message);
}

std::optional<PeerMessage> decode_peer_message(std::string_view bytes) {
  store::FieldReader reader(bytes);
  PeerMessage message;
  reader.take(message);
  if (!reader.at_end()) return std::nullopt;
  return message;
}

}  // namespace raft::member
