#pragma once
/// @file
/// Datagrams on a stream of bytes, as TCP has it, which knows no ends: before each stands its size.
///
///     stream := { size:u32 datagram }

#include <cstddef>
#include <cstdint>
#include <expected>
#include <optional>
#include <string>
#include <string_view>

namespace raft::wire {

/// Appends a datagram to what is to be sent on a stream.
void frame(std::string_view datagram, std::string& stream);

/// Finds the datagrams in a stream, however its bytes arrive. It keeps what has arrived and was not
/// handed out, so whoever calls next() until there is none makes it keep less than one datagram.
/// Nothing is allocated because a size was announced.
class FrameReader {
 public:
  /// @param longest how long a datagram may be, in bytes
  explicit FrameReader(std::uint32_t longest) : longest_(longest) {}

  /// The next bytes of the stream have arrived.
  void add(std::string_view bytes);
  /// The next datagram, valid until more is added; none if it has not arrived whole. An error if it
  /// would be too long: then nothing behind it can be found either, and the stream is to be closed.
  std::expected<std::optional<std::string_view>, std::string> next();

  /// Changes the limit, starting with the next datagram.
  void set_longest(std::uint32_t longest) { longest_ = longest; }
  /// The bytes that next() has not returned yet. Valid until more are added.
  std::string_view unread() const { return std::string_view(arrived_).substr(taken_); }

 private:
  std::uint32_t longest_;
  std::string arrived_;
  std::size_t taken_ = 0;  // of them, from the front
};

}  // namespace raft::wire
