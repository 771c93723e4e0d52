// What a reader writes for a disk is tried there: what is wrong is found, and told.

#include <gmock/gmock.h>

#include <fstream>
#include <iterator>

#include "log_trials.h"
#include "raft/storage/batch.h"
#include "saving_trials.h"

namespace raft::storage {
namespace {

using testing::HasSubstr;

std::string text_of(const std::string& file) {
  std::ifstream opened(RAFT_SOURCE_DIR "/exercises/07-storage/" + file);
  return {std::istreambuf_iterator<char>(opened), {}};
}

// ---- the pictures of exercise 7.2

// Ten sectors, written batch by batch, and what has become of them. They are counted from 1.
struct TenSectors {
  std::string bytes = std::string(10 * sector_size, '\0');
  BatchPlace place = {};

  explicit TenSectors(const std::vector<std::uint64_t>& batches) {
    for (const std::uint64_t sectors : batches) {
      const SealedBatch batch = seal(std::string(sectors * 500, 'x'), place);
      bytes.replace(place.offset, batch.bytes.size(), batch.bytes);
      place = {.offset = place.offset + batch.bytes.size(), .chain = batch.chain};
    }
  }
  TenSectors without(const std::vector<std::uint64_t>& sectors) && {
    for (const std::uint64_t sector : sectors) {
      bytes.replace((sector - 1) * sector_size, sector_size, sector_size, '\0');
    }
    return std::move(*this);
  }
  TenSectors with_a_flipped_bit_in(std::uint64_t sector) && {
    bytes[(sector - 1) * sector_size + 100] ^= 1;
    return std::move(*this);
  }
};

// As the exercise shows it, and what the book's recovery finds behind the last whole batch.
std::pair<std::string, FoundBatch> seen(const TenSectors& sectors) {
  std::vector<Sector> all;
  BatchPlace place = {};
  while (true) {
    FoundBatch found = find_batch(sectors.bytes, place);
    const auto* whole = std::get_if<WholeBatch>(&found);
    if (whole == nullptr) {
      std::ranges::copy(sectors_behind(sectors.bytes, place), std::back_inserter(all));
      std::string row;
      for (const char byte : picture_of(all)) row += byte == ' ' ? "  " : std::string(1, byte);
      return {row, std::move(found)};
    }
    for (std::uint64_t left = (whole->end - place.offset) / sector_size; left > 0; --left) {
      all.push_back({Content::valid, left});
    }
    place = {.offset = whole->end, .chain = whole->chain};
  }
}

TEST(SixLogs, end_as_the_exercise_says) {
  const std::string shown = text_of("02-cut-or-refuse/exercise.md");
  const std::string solution = text_of("02-cut-or-refuse/solution/answers.txt");
  const auto stands = [&](const std::string& name, const TenSectors& sectors, const char* does) {
    const auto [row, found] = seen(sectors);
    EXPECT_THAT(shown, HasSubstr("(" + name + ")      " + row + "\n"));
    EXPECT_THAT(solution, HasSubstr("(" + name + ") what does the server do = " + does + "\n"));
    return found;
  };
  EXPECT_TRUE(std::holds_alternative<NothingWritten>(stands("A", TenSectors({2, 1}), "go on")));
  const auto b = stands("B", TenSectors({2, 1, 3}).without({5}), "cut");
  EXPECT_EQ(std::get<TornBatch>(b).size, 3 * sector_size);
  const auto c = stands("C", TenSectors({2, 1, 3, 2}).without({5}), "refuse");
  EXPECT_TRUE(std::holds_alternative<DamagedBatch>(c));
  const auto d = stands("D", TenSectors({2, 1, 3}).with_a_flipped_bit_in(5), "refuse");
  EXPECT_TRUE(std::holds_alternative<DamagedBatch>(d));
  const auto e = stands("E", TenSectors({2, 1, 4}).without({4, 5, 6}), "cut");
  EXPECT_EQ(std::get<TornBatch>(e).size, 4 * sector_size);
  const auto f = stands("F", TenSectors({2, 1, 3, 1}).without({4, 5, 6}), "refuse");
  EXPECT_TRUE(std::holds_alternative<DamagedBatch>(f));
}

// ---- the end of a log

bool is_zeros(const Sector& sector) { return sector.content == Content::zeros; }

TEST(TheEndOfALog, that_is_taken_for_torn_whatever_it_is_loses_batches) {
  const EndOfLog cuts = [](std::span<const Sector> sectors) -> Finding {
    if (std::ranges::all_of(sectors, is_zeros)) return End{};
    return Torn{sectors.size()};
  };
  EXPECT_EQ(trouble_after_power_failures(cuts), "");
  EXPECT_THAT(trouble_after_damage(cuts), HasSubstr("continues with 0 of 4 batches"));
}

TEST(TheEndOfALog, that_is_taken_for_damaged_whatever_it_is_keeps_servers_from_starting) {
  const EndOfLog refuses = [](std::span<const Sector> sectors) -> Finding {
    if (std::ranges::all_of(sectors, is_zeros)) return End{};
    return Damaged{0};
  };
  EXPECT_EQ(trouble_after_damage(refuses), "");
  EXPECT_THAT(trouble_after_power_failures(refuses), HasSubstr("refuses to start"));
}

TEST(TheEndOfALog, that_is_not_cleared_away_is_in_the_way_later) {
  const EndOfLog goes_on = [](std::span<const Sector> sectors) -> Finding {
    for (const Sector& sector : sectors) {
      if (sector.content == Content::other) return Damaged{0};
    }
    return End{};
  };
  EXPECT_THAT(trouble_after_power_failures(goes_on), HasSubstr("left part of a torn batch"));
}

// ---- a file that is saved

std::vector<DiskWork> all_five(const std::string& bytes) {
  return {Create{"new", bytes.size()}, Write{"new", 0, bytes}, Sync{"new"},
          Rename{"new", "promises"}, SyncDirectory{}};
}

template <int place>
std::vector<DiskWork> all_but(const std::string& bytes) {
  std::vector<DiskWork> works = all_five(bytes);
  works.erase(works.begin() + place);
  return works;
}

TEST(AFile, is_saved_by_five_operations_of_which_none_is_needless) {
  EXPECT_EQ(trouble_without_failures(all_five), "");
  EXPECT_EQ(trouble_while_saving(all_five), "");
  EXPECT_EQ(trouble_once_saved(all_five), "");
  EXPECT_EQ(trouble_with_needless_work(all_five), "");
}

TEST(AFile, is_not_saved_by_four_of_them) {
  EXPECT_THAT(trouble_without_failures(all_but<0>), HasSubstr("rejects operation 1 of 4"));
  EXPECT_THAT(trouble_without_failures(all_but<1>), HasSubstr("zeros, zeros, zeros"));
  EXPECT_THAT(trouble_while_saving(all_but<2>), HasSubstr("promises is empty"));
  EXPECT_THAT(trouble_without_failures(all_but<3>), HasSubstr("has its old contents"));
  EXPECT_THAT(trouble_once_saved(all_but<4>), HasSubstr("has its old contents"));
}

TEST(AFile, of_one_sector_takes_one_sync) {
  const ::Saving in_place = [](const std::string& bytes) {
    return std::vector<DiskWork>{Write{"promises", 0, bytes}, Sync{"promises"}};
  };
  EXPECT_EQ(trouble_with_one_sector(in_place), "");
  EXPECT_THAT(trouble_with_one_sector(all_five), HasSubstr("2 syncs"));
  EXPECT_THAT(trouble_while_saving(in_place), HasSubstr("after operation 1 of 2 (Write promises)"));
}

TEST(AFile, may_be_synced_too_often) {
  const ::Saving save = [](const std::string& bytes) {
    std::vector<DiskWork> works = all_five(bytes);
    works.insert(works.begin() + 1, SyncDirectory{});
    return works;
  };
  EXPECT_THAT(trouble_with_needless_work(save), HasSubstr("operation 2 of 6 (SyncDirectory)"));
}

}  // namespace
}  // namespace raft::storage
