// Any bytes as the file in which a member keeps who it is, and what the others say of the members.
// What is accepted must say the same when it is written again.
//
// Few inputs would get past the checksum, so the input is read a second time with its own.

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

#include "raft/core/checksum.h"
#include "raft/core/ensure.h"
#include "raft/storage/encoding.h"
#include "raftd/datadir/identity.h"

namespace {

using namespace raft;
using namespace raft::service;

void read(std::string_view bytes) {
  const auto identity = decode_identity(bytes);
  if (!identity) return;
  ensure(!identity->log_folder().empty(), "a place for its log");
  ensure(identity->owner().member == identity->mine().id, "somebody whose disk it is");
  const auto again = decode_identity(encode(*identity));
  ensure(again && again->book == identity->book && again->me == identity->me,
         "the same, written again");
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  const std::string_view input(reinterpret_cast<const char*>(data), size);
  read(input);
  std::string sealed;
  storage::Encoder out(sealed);
  out.u32(crc32c(input));
  out.bytes(input);
  read(sealed);
  return 0;
}
