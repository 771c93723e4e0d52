#include "raft/wire/framing.h"

#include "raft/core/ensure.h"
#include "raft/storage/encoding.h"

namespace raft::wire {

void frame(std::string_view datagram, std::string& stream) {
  const auto size = static_cast<std::uint32_t>(datagram.size());
  ensure(size == datagram.size(), "a datagram of less than 4 GiB");
  storage::Encoder out(stream);
  out.u32(size);
  out.bytes(datagram);
}

void FrameReader::add(std::string_view bytes) {
  arrived_.erase(0, taken_);
  taken_ = 0;
  arrived_ += bytes;
}

std::expected<std::optional<std::string_view>, std::string> FrameReader::next() {
  storage::Decoder in(std::string_view(arrived_).substr(taken_));
  const std::uint32_t size = in.u32();
  if (size > longest_) {
    return std::unexpected("a message of " + std::to_string(size) +
                           " bytes is announced, and the longest may have " +
                           std::to_string(longest_) + ": is the sender a member?");
  }
  const std::string_view datagram = in.bytes(size);
  if (in.failed()) return std::nullopt;
  taken_ = arrived_.size() - in.rest().size();
  return datagram;
}

}  // namespace raft::wire
