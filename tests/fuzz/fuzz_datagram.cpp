// Any bytes from the network. What is accepted must be written with the same bytes again, so that
// there is one way to say each thing; and a stream must yield the same datagrams wherever it is
// cut. No allocation may be larger than a small multiple of the input (run.sh says how large).
//
// Few inputs would get past the checksum. So the input is read a second time as all that follows
// the version, with the checksum that belongs to it and with the right receiver.

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "raft/core/checksum.h"
#include "raft/core/ensure.h"
#include "raft/storage/encoding.h"
#include "raft/wire/datagram.h"
#include "raft/wire/framing.h"

namespace {

using namespace raft;
using namespace raft::wire;

constexpr storage::LogOwner me{.cluster = 1, .member = 2};

void receive(std::string_view bytes) {
  const auto datagram = decode(bytes, me);
  ensure(datagram || !datagram.error().empty(), "a sentence for a refusal");
  ensure(!datagram || encode(*datagram) == bytes, "one way to write a message");
}

// A datagram for me, whose kind, servers, sender, term and fields are the input's.
std::string sealed(storage::Decoder in) {
  std::string rest;
  storage::Encoder out(rest);
  out.u8(format_version);
  for (int i = 0; i < 3; ++i) out.u8(in.u8());
  out.u64(me.cluster);
  out.u64(in.u8());
  out.u64(me.member);
  out.bytes(in.rest());
  std::string datagram;
  storage::Encoder(datagram).u32(crc32c(rest));
  return datagram + rest;
}

// What a stream yields that arrives in two pieces.
std::vector<std::string> heard(std::string_view stream, std::size_t cut) {
  std::vector<std::string> datagrams;
  FrameReader reader(64);
  for (const std::string_view piece : {stream.substr(0, cut), stream.substr(cut)}) {
    reader.add(piece);
    auto next = reader.next();
    for (; next && *next; next = reader.next()) datagrams.emplace_back(**next);
    if (!next) return datagrams;
  }
  return datagrams;
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  const std::string_view input(reinterpret_cast<const char*>(data), size);
  receive(input);
  receive(sealed(storage::Decoder(input)));
  ensure(heard(input, size / 2) == heard(input, 0), "the same datagrams wherever a stream is cut");
  return 0;
}
