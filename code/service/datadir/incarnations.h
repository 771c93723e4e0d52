#pragma once
/// @file
/// How a member is found out that has lost its log. It has forgotten its votes and the entries that
/// it has acknowledged, and cannot notice: to itself it looks like a member on its first day.
///
/// So a member draws a number whenever it begins a log, its incarnation, and says it to whomever it
/// calls. The other makes the number durable before it listens. Whoever has ever counted on a
/// member therefore knows it from a successor of the same name.

#include <cstdint>
#include <expected>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "core/vocabulary.h"
#include "service/datadir/identity.h"
#include "storage/file_disk.h"

namespace raft::service {

/// What such a successor is told. It begins with etcd's words, which people will search for.
inline constexpr const char* already_bootstrapped =
    "the member has already been bootstrapped with another data directory, which holds its votes "
    "and log. Start it with that directory (--data-dir), or remove the member from the cluster and "
    "add a new one";

/// The file's name.
inline constexpr const char* incarnations_file = "incarnations";

/// Those that one member knows, in the file `incarnations`.
class Incarnations {
 public:
  struct Incarnation {
    std::uint64_t member = 0;
    std::uint64_t number = 0;  ///< 0: the member is of a version that draws none
  };

  using Known = std::map<ServerId, Incarnation>;  ///< of the latest holder of each seat

  /// As the file has them: checksum:u32 (seat:u8 member:u64 number:u64)...
  static std::string encode(const Known& known);
  /// None, if the bytes are corrupt.
  static std::optional<Known> decode(std::string_view bytes);
  /// Reads the file without changing anything. Empty if there is no such file.
  static std::expected<Known, std::string> read(const storage::FileDisk& disk);
  /// Keeps only the entry of `me`. A new cluster may give a slot to a member with a lower ID than
  /// the one recorded for it, and admit() would not record that member.
  static std::expected<void, std::string> forget_others(ServerId me, storage::FileDisk& disk);

  /// To be called before the folder of the log is made.
  /// @param disk  the member's directory
  static std::expected<Incarnations, std::string> open(const Identity& identity,
                                                       storage::FileDisk disk);

  std::uint64_t mine() const { return mine_; }
  /// The member's directory, which this object keeps locked.
  storage::FileDisk& directory() { return disk_; }
  /// Waits for the disk, the first time that a member calls.
  /// @return or why it must not be listened to
  std::expected<void, std::string> admit(ServerId seat, Incarnation caller);

 private:
  explicit Incarnations(storage::FileDisk disk) : disk_(std::move(disk)) {}
  std::expected<void, std::string> keep(ServerId seat, Incarnation incarnation);

  std::uint64_t mine_ = 0;
  storage::FileDisk disk_;
  Known known_;
};

}  // namespace raft::service
