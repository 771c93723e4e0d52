#include "raft/directory/verdict_file.h"

#include "raft/directory/small_file.h"
#include "raft/storage/whole_file.h"

namespace raft::net {
namespace {

constexpr const char* verdict_file = "diverged";

}  // namespace

std::expected<void, std::string> write_verdict(const std::string& verdict,
                                               storage::FileDisk& root) {
  return replace_small_file(verdict_file, verdict + "\n", root);
}

std::expected<void, std::string> check_no_verdict(const std::string& path,
                                                  const storage::DiskReader& root) {
  const auto file = storage::read_whole_file(verdict_file, root);
  if (!file) return std::unexpected(path + ": " + file.error());
  if (!file->has_value()) return {};
  return std::unexpected(**file + "To use this state anyway, delete " + path + "/" + verdict_file);
}

}  // namespace raft::net
