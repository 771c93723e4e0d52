#pragma once
/// @file
/// Instantiates the plain Raft's hosts with a reader's types. code/tools/learn/mine.sh generates
/// the source file that includes this header and the reader's.

#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>
#include <vector>

#include "sim/plain_host/database_version.h"
#include "sim/plain_host/plain_host.h"
#include "tools/cli/mine/disabled_rules.h"
#include "tools/cli/mine/message_check.h"
#include "tools/cli/mine/server_state.h"

namespace raft::mine {

/// A reader's program. A rule's number is its position in `rules`.
struct Version {
  unsigned chapter = 0;
  std::vector<std::string_view> rules;  ///< those that the reader has marked with a comment
  std::unique_ptr<Host> (*make_host)(const Setup& setup, RuleSet disabled) = nullptr;
  plain_host::MakeDatabase make_database = nullptr;  ///< from chapter 6 on
  StateAccess access = {};
  std::string_view note = {};  ///< lines to print before the first run
};

/// Defined by the generated source file.
Version readers_version();

/// The reader's Storage on the simulated disk, which does not derive from the reader's Disk.
template <class Storage>
class StorageAdapter final : std::remove_pointer_t<decltype(Storage::disk)> {
 public:
  StorageAdapter(plain_host::DatabaseDisk* simulated, const std::string& name) : disk(simulated) {
    storage_.name = name;
  }

  std::optional<std::string> load(auto& server) {
    storage_.disk = this;
    return storage_.load(server);
  }
  void save(const auto& server) {
    storage_.disk = this;
    storage_.save(server);
  }

  plain_host::DatabaseDisk* disk;

 private:
  std::optional<std::string> read(const std::string& name) override { return disk->read(name); }
  void create(const std::string& name) override { disk->create(name); }
  void write(const std::string& bytes) override { disk->write(bytes); }
  void sync() override { disk->sync(); }
  void rename(const std::string& name) override { disk->rename(name); }
  void sync_directory() override { disk->sync_directory(); }

  Storage storage_ = {};
};

/// The program of chapters 2 to 5.
template <class Server>
Version bare_version(unsigned chapter, const std::vector<std::string_view>& rules) {
  const auto make_host = [](const Setup& setup, RuleSet disabled) -> std::unique_ptr<Host> {
    const plain_host::ServerCall call(disabled);
    return std::make_unique<plain_host::PlainHost<Server>>(setup, disabled);
  };
  return {.chapter = chapter,
          .rules = rules,
          .make_host = make_host,
          .access = {.read_host = read_host<Server>}};
}

/// The program of chapter 6 or a later one.
template <class Replica, class Storage, class Reader, plain_host::EncodeMessage<Replica> encode>
Version database_version(unsigned chapter, const std::vector<std::string_view>& rules) {
  using Database = plain_host::DatabaseVersion<Replica, StorageAdapter<Storage>, encode, Reader>;
  Version version = bare_version<decltype(Replica::raft)>(chapter, rules);
  version.make_database = [](const Setup& setup,
                             RuleSet disabled) -> std::unique_ptr<plain_host::Database> {
    const plain_host::ServerCall call(disabled);
    return std::make_unique<Database>(setup, disabled);
  };
  version.access.read_database = read_database<Database>;
  return version;
}

}  // namespace raft::mine
