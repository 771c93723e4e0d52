// Any bytes as the frames of an HTTP/2 connection, in both directions. The result must be the same
// wherever the bytes are split, and the response to a request that is not gRPC must not keep its
// status of 200.

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "raft/core/ensure.h"
#include "raftd/http2/status_rewriter.h"

namespace {

using namespace raft;
using namespace raft::service::http2;
using Requests = std::vector<RequestScanner::Request>;

Requests scan(std::string_view bytes, std::size_t chunk) {
  RequestScanner scanner;
  Requests requests;
  for (std::size_t i = 0; i < bytes.size(); i += chunk) {
    for (const auto& request : scanner.scan(bytes.substr(i, chunk))) requests.push_back(request);
  }
  return requests;
}

// Returns nothing if the rewriter closes the connection.
std::optional<std::string> rewrite(std::string_view from_client, std::string from_server,
                                   std::size_t chunk) {
  StatusRewriter rewriter;
  if (!rewriter.from_client(from_client)) return std::nullopt;
  for (std::span<char> rest = from_server; !rest.empty();) {
    const std::span<char> part = rest.first(chunk < rest.size() ? chunk : rest.size());
    if (!rewriter.from_server(part)) return std::nullopt;
    rest = rest.subspan(part.size());
  }
  return from_server;
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  const std::string frames(reinterpret_cast<const char*>(data), size);
  const std::string from_client = std::string(preface_bytes, ' ') + frames;
  const Requests requests = scan(from_client, from_client.size());
  ensure(scan(from_client, 1) == requests, "the same requests, however the bytes arrive");
  ensure(rewrite(from_client, frames, 1) == rewrite(from_client, frames, size),
         "the same responses, however the bytes arrive");

  std::string responses;
  std::string expected;
  for (const auto& [stream, is_grpc, has_grpc_agent] : requests) {
    // In HPACK, 0x88 is ":status: 200" and 0x8c is ":status: 400".
    responses += encode_frame(FrameType::headers, end_headers_flag, stream, "\x88");
    expected +=
        encode_frame(FrameType::headers, end_headers_flag, stream, is_grpc ? "\x88" : "\x8c");
  }
  const auto rewritten = rewrite(from_client, responses, 7);
  ensure(!rewritten || rewritten == expected, "status 200 for gRPC calls only");
  return 0;
}
