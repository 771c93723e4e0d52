/// @file
/// The entries and snapshots of a replica that uses request IDs or versions.

#include "raft/wire/extension.h"

#include <gtest/gtest.h>

#include <string>

#include "raft/storage/snapshot_file.h"
#include "raft/wire/datagram.h"

namespace raft::wire::extension_test {
namespace {

using namespace std::string_literals;

TEST(AnExtension, has_the_documented_bytes) {
  const std::string identified = "\0\1\0\0\0\0\0\0\0\2\0\0\0\3\0\0\0\0\0\0\0\2idadd"s;
  EXPECT_EQ(encode(IdentifiedCommand{1, 2, 3, "id", "add"}).bytes(), identified);
  EXPECT_EQ(encode(std::get<IdentifiedCommand>(decode_extension(identified).value())).bytes(),
            identified);
  EXPECT_EQ(encode(VersionChange{7}).bytes(), "\1\7\0\0\0"s);
  EXPECT_EQ(std::get<VersionChange>(decode_extension("\1\7\0\0\0"s).value()).version, 7U);
  for (const std::string& wrong : {""s, "\2"s, "\1\7"s, "\1\7\0\0\0\0"s, identified.substr(0, 23),
                                   identified.substr(0, 21) + '\0'}) {
    EXPECT_FALSE(decode_extension(wrong));
  }
}

// Release 0.9 rejects the kind of message and the version of the file.
TEST(AnExtendedSnapshot, is_marked_in_messages_and_files) {
  for (const bool extended : {false, true}) {
    const Snapshot snapshot{.last = {{1}, {2}}, .extended = extended};
    const Datagram sent{.message = {.body = InstallSnapshot{.snapshot = snapshot}}};
    const std::string bytes = encode(sent);
    EXPECT_EQ(static_cast<unsigned char>(bytes[5]), extended ? 132 : 4);
    EXPECT_EQ(decode(bytes, {}), sent);
    const std::string header = storage::encode(storage::SnapshotHeader{.snapshot = snapshot});
    EXPECT_EQ(header[8], extended ? 2 : 1);
    EXPECT_EQ(storage::decode_snapshot_header(header).value().snapshot, snapshot);
  }
}

}  // namespace
}  // namespace raft::wire::extension_test
