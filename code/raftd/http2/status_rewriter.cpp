#include "raftd/http2/status_rewriter.h"

namespace raft::service::http2 {
namespace {

using std::string_view_literals::operator""sv;

// The status is the first field of a response. None of these forms changes HPACK's dynamic table.
constexpr char indexed_200 = '\x88';
constexpr char indexed_400 = '\x8c';
constexpr std::string_view literal_200 = "\0\7:status\003200"sv;
constexpr std::string_view literal_415 = "\0\7:status\003415"sv;

}  // namespace

bool StatusRewriter::from_client(std::string_view bytes) {
  for (const RequestScanner::Request& request : requests_.scan(bytes)) {
    if (!request.is_grpc) waiting_.insert(request.stream);
  }
  return waiting_.size() <= max_waiting;
}

bool StatusRewriter::from_server(std::span<char> bytes) {
  bool rewritten = true;
  const auto visit = [&](const FrameHeader& frame, std::size_t offset, std::string_view part) {
    const auto start = static_cast<std::size_t>(part.data() - bytes.data());
    if (frame.type == FrameType::goaway) rewrite_goaway(offset, bytes.subspan(start, part.size()));
    if (frame.type != FrameType::headers || !waiting_.contains(frame.stream)) return;
    const bool plain = !frame.has(padded_flag) && !frame.has(priority_flag) && !part.empty();
    if (!plain || !rewrite(frame.stream, offset, bytes.subspan(start, part.size()))) {
      rewritten = false;
    }
  };
  responses_.read({bytes.data(), bytes.size()}, visit);
  return rewritten;
}

// gRPC ends its shutdown with INTERNAL_ERROR. Node's client then fails the calls that were not
// read, instead of sending them again.
void StatusRewriter::rewrite_goaway(std::size_t offset, std::span<char> part) {
  constexpr std::size_t code_offset = 7;  // the code's last byte (RFC 9113, section 6.8)
  constexpr char no_error = 0;
  constexpr char internal_error = 2;
  if (offset > code_offset || offset + part.size() <= code_offset) return;
  char& code = part[code_offset - offset];
  if (closing_gracefully_ && code == internal_error) code = no_error;
  closing_gracefully_ = code == no_error;
}

// Returns false if the status has a form that is unknown here.
bool StatusRewriter::rewrite(std::uint32_t stream, std::size_t offset, std::span<char> part) {
  if (offset == 0 && part.front() == indexed_200) {
    part.front() = indexed_400;
    waiting_.erase(stream);
    return true;
  }
  for (char& byte : part) {
    if (offset >= literal_200.size() || byte != literal_200[offset]) return false;
    byte = literal_415[offset];
    if (++offset < literal_200.size()) continue;
    waiting_.erase(stream);
    break;
  }
  return true;
}

}  // namespace raft::service::http2
