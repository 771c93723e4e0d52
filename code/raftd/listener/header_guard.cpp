// gRPC 1.51, which Debian has, holds each frame of a header against the limit and never their sum.
// Whoever sends CONTINUATION frames for ever fills the memory, and no service, option or statistic
// knows of it. So this program defines two of the library's own functions, which the dynamic linker
// then prefers, and they call the real ones. That rests on one version's private names: this file
// is compiled for that version only (RAFT_GRPC_HEADER_GUARD), and header_probe.h checks at
// startup whether it works.
//
// The rule is that a header must end in its first frame, which has room for twice our limit.

#include <absl/status/status.h>
#include <dlfcn.h>

#include <cstdint>
#include <utility>

#include "raft/core/ensure.h"
#include "raftd/listener/complaint.h"

#define BEGIN_FRAME                                                        \
  "_ZN9grpc_core11HPackParser10BeginFrameEP19grpc_metadata_batchjNS0_8Bou" \
  "ndaryENS0_8PriorityENS0_7LogInfoE"
#define PERFORM_READ "_Z24grpc_chttp2_perform_readP21grpc_chttp2_transportRK10grpc_slice"

namespace raft::service {

enum class Boundary : std::uint8_t { none, end_of_header };

// A frame of a header begins. The last two arguments are only passed on.
void begin_frame(void* parser, void* header, std::uint32_t limit, Boundary boundary,
                 std::uint8_t priority, std::uint64_t for_the_log) asm(BEGIN_FRAME);
// Bytes have arrived, and the frames in them are read. An error ends the connection.
absl::Status perform_read(void* connection, const void* bytes) asm(PERFORM_READ);

namespace {

thread_local bool header_goes_on = false;  // in the bytes that this thread is reading

template <class Function>
Function* of_the_library(const char* name) {
  void* const found = ::dlsym(RTLD_NEXT, name);
  ensure(found != nullptr,
         "the gRPC that this program was built with, or a build with -DRAFT_GRPC_HEADER_GUARD=OFF");
  return reinterpret_cast<Function*>(found);
}

int file_of(void* connection) {
  static const auto endpoint =
      of_the_library<void*(void*)>("_Z27grpc_transport_get_endpointP14grpc_transport");
  static const auto file = of_the_library<int(void*)>("_Z20grpc_endpoint_get_fdP13grpc_endpoint");
  return file(endpoint(connection));
}

}  // namespace

void begin_frame(void* parser, void* header, std::uint32_t limit, Boundary boundary,
                 std::uint8_t priority, std::uint64_t for_the_log) {
  static const auto real = of_the_library<decltype(begin_frame)>(BEGIN_FRAME);
  // Of a header that it skips gRPC keeps nothing but an unfinished field. So there may be none.
  if (header == nullptr) boundary = Boundary::end_of_header;
  header_goes_on |= boundary == Boundary::none;
  real(parser, header, limit, boundary, priority, for_the_log);
}

absl::Status perform_read(void* connection, const void* bytes) {
  static const auto real = of_the_library<decltype(perform_read)>(PERFORM_READ);
  absl::Status status = real(connection, bytes);
  if (!std::exchange(header_goes_on, false)) return status;
  complain_of(file_of(connection));  // or it would be back at once, with another handshake
  return absl::ResourceExhaustedError("a header must end in its first frame");
}

}  // namespace raft::service
