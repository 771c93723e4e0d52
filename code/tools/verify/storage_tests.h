#pragma once
// Chapter 7: the write-ahead log.

#include "programs.h"
#include "replicas.h"
#include "short_logs.h"

namespace chapter_tests {

// A file of three records, which add the entries 1, 2 and 3.
inline MemoryDisk disk_with_three_records() {
  MemoryDisk disk;
  Storage storage = storage_on(disk);
  Server server = new_server();
  for (Index index = 0; index < 3; ++index) {
    reply_to(server, 1, append_after(index, index == 0 ? 0 : 1, {1}));
    storage.save(server);
  }
  return disk;
}

SECTION(7, "Finding the changes");

TEST(a_save_writes_only_what_has_changed) {
  MemoryDisk disk;
  Storage storage = storage_on(disk);
  Server server = server_with(std::vector<Term>(200, 1));
  storage.save(server);
  disk.bytes_written = 0;
  reply_to(server, 1, append_after(200, 1, {1}));
  storage.save(server);
  expect_between("the bytes written to add one entry to 200", disk.bytes_written, 1, 200);
}

DIRECT_TEST(every_repair_of_a_short_log_is_saved) {
  for_each_pair_of_logs([](const Terms& leader, const Terms& follower) {
    MemoryDisk disk;
    Storage storage = storage_on(disk);
    Server server = server_with(follower);
    storage.save(server);
    reply_to(server, 10, append_after(0, 0, leader));
    for (int i = 0; i < 2; ++i) storage.save(server);
    const Server loaded = after_power_failure(disk);
    expect("the follower's log after a repair and a restart", terms_of(loaded), terms_of(server));
    expect("its term", loaded.current_term, 10);
    expect_between("the commands in its file, if none is there twice", count_in(disk.data(), "x=1"),
                   0, follower.size() + leader.size() - common_prefix(leader, follower));
  });
}

SECTION(7, "Writing records");

CHOICE_TEST(a_record_is_a_line_that_starts_with_its_crc_32) {
  book_choice = "A record is its payload's CRC-32 in decimal, a space, the payload and a newline.";
  expect("checksum(\"123456789\")", checksum("123456789"), 0xcbf43926);
  expect("make_record(\"123456789\")", make_record("123456789"), "3421780262 123456789\n");
}

DIRECT_TEST(an_appended_record_survives_a_power_failure) {
  expect("the terms in the log after three saves and a power failure",
         terms_of(after_power_failure(disk_with_three_records())), "1 1 1");
}

SECTION(7, "Recovery");

TEST(a_server_recovers_from_a_torn_record_and_saves_again) {
  MemoryDisk disk = disk_with_three_records();
  disk.data().resize(disk.data().size() - 3);
  Server server = new_server();
  Storage storage = storage_on(disk);
  expect("the error for a file whose last record is cut short", storage.load(server), "none");
  expect("the terms in the recovered log", terms_of(server), "1 1");
  reply_to(server, 2, append_after(2, 1, {2}));
  storage.save(server);
  expect("the terms after another save and restart", terms_of(after_power_failure(disk)), "1 1 2");
}

SECTION(7, "Torn writes and corruption");

DIRECT_TEST(a_server_does_not_start_with_a_corrupt_record) {
  MemoryDisk disk = disk_with_three_records();
  disk.data()[disk.data().rfind("x=1")] = 'y';
  expect("whether a server accepts a file in which x=1 became y=1", can_load(disk), false);
}

TEST(zeros_before_the_last_record_are_corruption) {
  const std::string record = make_record("entry 2 1 3:x=1");
  for (std::size_t position = 0; position + 2 < record.size(); ++position) {
    for (const std::string& last : {record, record.substr(0, 1)}) {
      std::string file = record + record + last;
      file.replace(record.size() + position, 2, 2, '\0');
      expect("the corrupt line that read_records finds (? is a zero byte) in:\n" + file,
             read_records(file).second, 2);
    }
  }
}

TEST(every_flipped_bit_is_corruption_in_its_line) {
  std::string file;
  std::vector<std::size_t> line_of_byte;
  std::size_t line = 0;
  for (const char* payload : {"server 1 term 0 vote 0", "entry 1 1 0:", "entry 2 1 3:x=1"}) {
    file += make_record(payload);
    line_of_byte.resize(file.size(), ++line);
  }
  for (std::size_t bit = 0; bit < 8 * file.size(); ++bit) {
    std::string damaged = file;
    damaged[bit / 8] = static_cast<char>(damaged[bit / 8] ^ (1 << bit % 8));
    expect("the corrupt line that read_records finds in:\n" + damaged, read_records(damaged).second,
           line_of_byte[bit / 8]);
  }
}

// With sectors of four bytes, a short record covers every position of a boundary.
TEST(every_torn_record_is_dropped_and_the_earlier_ones_stay) {
  constexpr std::size_t sector = 4;
  for (std::size_t offset = 0; offset < sector; ++offset) {
    std::string first = "a";
    while (make_record(first).size() % sector != offset) first += "a";  // checksums vary in length
    const std::string synced = make_record(first);
    const std::string whole = synced + make_record("entry 2 1 3:x=1");
    const std::size_t first_sector = synced.size() / sector;
    for (unsigned lost = 0; lost < 1U << (whole.size() / sector + 1 - first_sector); ++lost) {
      std::string file = whole;
      for (std::size_t i = synced.size(); i < file.size(); ++i) {
        if ((lost >> (i / sector - first_sector) & 1) != 0) file[i] = '\0';
      }
      for (; file.size() >= synced.size(); file.pop_back()) {
        const auto [payloads, corrupt_line] = read_records(file);
        const std::string where = " that read_records finds (? is a zero byte) in:\n" + file;
        expect("the corrupt line" + where, corrupt_line, "none");
        expect("the payloads" + where, payloads,
               " " + first + (file == whole ? " entry 2 1 3:x=1" : ""));
      }
    }
  }
}

SECTION(7, "Group commit");

TEST(the_entries_of_one_turn_share_a_sync) {
  MemoryDisk disk;
  Storage storage = storage_on(disk);
  Server server = new_leader();
  storage.save(server);
  disk.syncs = 0;
  for (int i = 0; i < 5; ++i) server.propose("x=1");
  storage.save(server);
  expect("the syncs for a save of five entries", disk.syncs, 1);
}

}  // namespace chapter_tests
