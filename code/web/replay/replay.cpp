#include "web/replay/replay.h"

#include <cerrno>
#include <fstream>
#include <system_error>

#include "web/player/player_page.h"
#include "web/replay/recorded_trace.h"

namespace raft::testing {

std::expected<void, std::string> write_replay(const Failure& failure, const std::string& path) {
  if (!failure.recording) return std::unexpected("this failure has no run; pass one from fuzz()");
  const auto page = player_page(to_trace(failure));
  if (!page) return std::unexpected(page.error());
  std::ofstream file(path, std::ios::binary);
  if (file << *page << std::flush) return {};
  return std::unexpected("cannot write " + path + ": " + std::generic_category().message(errno));
}

}  // namespace raft::testing
