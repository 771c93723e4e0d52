#include "frame.h"
#include "storage.h"

namespace plain {
namespace {

constexpr const char* data_file = "server2.data";

using Files = std::map<std::string, std::string>;  // the contents, by name

// A power failure loses unsynced contents, and may or may not lose an unsynced name.
struct MemoryDisk : Disk {
  using Names = std::map<std::string, std::size_t>;  // positions in `cached` and `synced`
  Names names, synced_names;
  std::vector<std::string> cached, synced;
  std::string open_file;        // empty unless `create` opened it
  std::string operations;       // such as " write sync"
  std::vector<Files> outcomes;  // whatever a power failure could have left so far

  explicit MemoryDisk(const Files& files) {
    for (const auto& [name, contents] : files) {
      names[name] = cached.size();
      cached.push_back(contents);
    }
    synced = cached;
    synced_names = names;
  }

  Files durable_files() const { return files_with(synced_names, synced_names); }

  Files files_with(const Names& for_data_file, const Names& for_others) const {
    Files files;
    for (const auto& [name, position] : for_others) files[name] = synced[position];
    files.erase(data_file);
    if (for_data_file.contains(data_file)) files[data_file] = synced[for_data_file.at(data_file)];
    return files;
  }

  void record(const char* operation) {
    operations += operation;
    outcomes.push_back(files_with(names, names));
    outcomes.push_back(files_with(names, synced_names));
    outcomes.push_back(files_with(synced_names, names));
  }

  std::optional<std::string> read(const std::string& name) override {
    open_file.clear();
    if (!names.contains(name)) return std::nullopt;
    return cached[names[name]];
  }
  void create(const std::string& name) override {
    open_file = name;
    names[name] = cached.size();
    cached.emplace_back();
    synced.emplace_back();
    record(" create");
  }
  void write(const std::string& bytes) override {
    ASSERT_FALSE(open_file.empty()) << "A write followed a read, so no file was open for writing.";
    cached[names[open_file]] += bytes;
    record(" write");
  }
  void sync() override {
    if (!open_file.empty()) synced[names[open_file]] = cached[names[open_file]];
    record(" sync");
  }
  void rename(const std::string& name) override {
    const std::size_t position = names[open_file];
    names.erase(open_file);
    names[name] = position;
    open_file = name;
    record(" rename");
  }
  void sync_directory() override {
    synced_names = names;
    record(" sync_directory");
  }
};

// S2, from its start on these files to the end of its first turn.
struct Process {
  MemoryDisk disk;
  Server raft{2, {1, 2, 3}, 1};
  Storage storage{&disk, data_file};
  std::optional<std::string> error = storage.load(raft);

  explicit Process(const Files& files = {}) : disk(files) {
    if (!error) storage.save(raft);
  }

  void vote_for_s1() {
    raft.receive({1, 2, 1, RequestVote{0, 0}});
    storage.save(raft);
  }
};

Files without_data_file(Files files) {
  files.erase(data_file);
  return files;
}

TEST(AServerThatLostItsFile, refuses_to_start) {
  Process s2;
  ASSERT_FALSE(s2.error) << "A new server can't start: " << s2.error.value_or("");
  s2.vote_for_s1();
  const Files files = s2.disk.files_with(s2.disk.names, s2.disk.names);
  ASSERT_TRUE(Process(without_data_file(files)).error)
      << "S2 voted in term 1, lost its file, and started as a new server that can vote again.";
}

TEST(TheMarker, is_durable_after_the_first_save) {
  const Process s2;
  ASSERT_TRUE(Process(without_data_file(s2.disk.durable_files())).error)
      << "The power failed just after S2's first save, and S2 was no longer protected.";
}

TEST(ARefusal, changes_nothing_on_the_disk) {
  const Process s2(without_data_file(Process().disk.durable_files()));
  ASSERT_TRUE(s2.disk.operations.empty()) << "The failed load caused:" << s2.disk.operations;
}

TEST(ARestartedServer, has_everything_that_it_saved) {
  Process first;
  first.vote_for_s1();
  Process second(first.disk.durable_files());
  ASSERT_TRUE(second.raft.voted_for == 1u) << "S2 saved its vote for S1, but not in its data file.";
  second.raft.start_election();
  second.storage.save(second.raft);
  ASSERT_TRUE(Process(second.disk.durable_files()).raft.current_term == 2)
      << "S2 restarted and saved term 2, but not in its data file.";
}

TEST(APowerFailure, never_locks_out_a_new_server) {
  const Process s2;
  for (const Files& files : s2.disk.outcomes) {
    const std::optional<std::string> error = Process(files).error;
    ASSERT_FALSE(error) << "The power failed during S2's first start, before it had promised "
                        << "anything, and now it can never start: " << error.value_or("");
  }
}

TEST(AnExistingServer, gains_the_protection) {
  const Process s2(
      Files{{data_file, make_record("server 2 term 1 vote 1 entry 0 0 voters { 1 2 3 } { }")}});
  ASSERT_TRUE(!s2.error && s2.raft.voted_for == 1u) << "A file without a marker should load.";
  ASSERT_TRUE(Process(without_data_file(s2.disk.durable_files())).error)
      << "S2 started on an old file and saved, but it didn't notice when the file was lost.";
}

TEST(ALaterSave, still_takes_one_write_and_one_sync) {
  Process s2;
  s2.disk.operations.clear();
  s2.vote_for_s1();
  ASSERT_TRUE(s2.disk.operations == " write sync") << "Saving a vote took:" << s2.disk.operations;
  s2.disk.operations.clear();
  s2.storage.save(s2.raft);
  ASSERT_TRUE(s2.disk.operations.empty()) << "A save with no changes took:" << s2.disk.operations;
}

TEST(TheMarker, is_named_after_the_data_file) {
  for (const auto& [name, contents] : Process().disk.durable_files()) {
    ASSERT_TRUE(name.starts_with(data_file)) << "rm server*.data* would leave " << name << ".";
  }
}

}  // namespace
}  // namespace plain
