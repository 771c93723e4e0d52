// Any bytes as a snapshot's file. Whoever reads it must never trip an assertion, and must not take
// more memory than a small multiple of what is there; and what it accepts has the checksum that the
// file says. Few inputs would get past a checksum, so half of them are given the right one.

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

#include "raft/background/key_value_image.h"
#include "raft/core/checksum.h"
#include "raft/core/ensure.h"
#include "raft/storage/encoding.h"
#include "raft/storage/simulated_disk.h"
#include "raft/storage/snapshot_file.h"
#include "raft/storage/snapshot_recovery.h"

namespace {

using namespace raft;
using namespace raft::storage;

constexpr LogOwner me{.cluster = 1, .member = 2};

std::string sound_file(Decoder in) {
  Snapshot snapshot{.last = {{in.u8()}, {1}}, .members_since = {in.u8()}};
  snapshot.members = Command(in.bytes(std::min<std::size_t>(in.u8() % 64, in.rest().size())));
  const std::string_view state = in.rest();
  snapshot.size = state.size();
  snapshot.checksum = crc32c(state);
  return encode(SnapshotHeader{.owner = me, .snapshot = snapshot}) + std::string(state);
}

void lay_out(SimulatedDisk& disk, const std::string& bytes) {
  const std::string file = snapshot_name({1});
  const DiskOperations operations = {{1, Create{.file = file, .size = bytes.size()}},
                                     {2, Write{.file = file, .offset = 0, .bytes = bytes}}};
  disk.ask(operations);
  while (!disk.idle()) disk.perform_next();
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  Decoder in(std::string_view(reinterpret_cast<const char*>(data), size));
  const bool sound = in.u8() % 2 == 0;
  SimulatedDisk disk;
  lay_out(disk, sound ? sound_file(in) : std::string(in.rest()));
  RestoringOf<KeyValueStore> restoring;
  std::string state;
  const auto found = recover_snapshot(disk, me, [&](std::string_view piece) {
    state += piece;
    restoring.add(piece);
  });
  ensure(found || !sound, "a file that is sound, and read");
  if (found && found->snapshot != Snapshot{}) {
    ensure(crc32c(state) == found->snapshot.checksum, "a state as the header says");
    const auto store = restoring.finish();
    if (store) {
      RestoringOf<KeyValueStore> again;
      again.add(ImageOf<KeyValueStore>(*store).next(~std::uint64_t{0}));
      ensure(again.finish() == store, "an image that is the table's");
    }
  }
  return 0;
}
