/// @file
/// A table as bytes, and a table of bytes.

#include "raft/background/key_value_image.h"

#include <gtest/gtest.h>

#include <optional>
#include <string>

namespace raft {
namespace {

KeyValueStore table(int keys) {
  KeyValueStore store;
  for (int i = 0; i < keys; ++i) store.apply("key" + std::to_string(i) + "=" + std::to_string(i));
  return store;
}

std::optional<KeyValueStore> restored(const std::string& bytes, std::size_t cut = 1000) {
  RestoringOf<KeyValueStore> restoring;
  for (std::size_t at = 0; at < bytes.size(); at += cut) restoring.add(bytes.substr(at, cut));
  return restoring.finish();
}

std::string all_of(ImageOf<KeyValueStore> image, std::uint64_t most) {
  std::string all;
  for (std::string piece = image.next(most); !piece.empty(); piece = image.next(most)) {
    EXPECT_LE(piece.size(), most);
    all += piece;
  }
  return all;
}

TEST(AnImage, becomes_the_same_table_again_however_it_is_cut) {
  for (const int keys : {0, 1, 40}) {
    const KeyValueStore store = table(keys);
    const ImageOf<KeyValueStore> image(store);
    for (const std::uint64_t most : {1u, 7u, 4096u}) {
      const std::string bytes = all_of(image, most);
      EXPECT_EQ(bytes.size(), image.size());
      EXPECT_EQ(restored(bytes, most), store);
    }
  }
}

TEST(AnImage, is_of_one_moment) {
  KeyValueStore store = table(3);
  ImageOf<KeyValueStore> image(store);
  const std::string first = image.next(5);
  store.apply("key0=other");
  store.apply("del key2");
  EXPECT_EQ(restored(first + all_of(image, 5)), table(3));
}

TEST(Bytes, that_are_no_image_become_no_table) {
  EXPECT_FALSE(restored("x=1")) << "a line that has not ended";
  EXPECT_FALSE(restored("x\n"));
  EXPECT_FALSE(restored("get x\n")) << "a command that is no line of an image";
  EXPECT_FALSE(restored("add x 1\n"));
  EXPECT_FALSE(restored("x=1\n\n"));
}

}  // namespace
}  // namespace raft
