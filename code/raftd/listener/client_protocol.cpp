#include "raftd/listener/client_protocol.h"

namespace raft::service {

std::optional<ClientProtocol> detect_protocol(std::string_view bytes) {
  constexpr std::string_view http2_preface = "PRI * HTTP/2.0\r\n";
  static_assert(http2_preface.size() == max_detection_bytes);
  if (bytes.starts_with(http2_preface)) return ClientProtocol::grpc;
  if (http2_preface.starts_with(bytes)) return std::nullopt;
  return ClientProtocol::http;
}

}  // namespace raft::service
