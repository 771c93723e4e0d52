#include "raftd/tracing/trace_file.h"

#include <fmt/format.h>

#include <algorithm>
#include <cerrno>
#include <chrono>
#include <cstdint>
#include <filesystem>
#include <fstream>
#include <memory>
#include <system_error>
#include <utility>
#include <vector>

#include "analysis/text/readable.h"
#include "analysis/trace/json_lines.h"

namespace raft::service {
namespace {

// A member's name may be any text, but must become a single short path component.
std::string as_file_name(const std::string& name) {
  std::string text = shortened(readable(name), 56);  // at most 224 of a file name's 255 bytes
  std::ranges::replace(text, '/', '_');
  return text;
}

}  // namespace

std::expected<Recorder::Listener, std::string> trace_file(const std::string& directory,
                                                          const std::string& name, ServerId me) {
  std::error_code ignored;  // opening the file tells it
  std::filesystem::create_directories(directory, ignored);
  const auto now = std::chrono::system_clock::now().time_since_epoch();
  const std::string path =
      fmt::format("{}/{}-{}.jsonl", directory, as_file_name(name),
                  std::chrono::duration_cast<std::chrono::milliseconds>(now).count());
  const auto file = std::make_shared<std::ofstream>(path, std::ios::binary);
  if (!*file) {
    return std::unexpected(fmt::format("cannot write the trace to {}: {}", path,
                                       std::generic_category().message(errno)));
  }
  *file << to_json(TraceHeader{
               .title = "member " + name, .node = {.name = "raftd"}, .servers = ServerSet{me}})
        << std::endl;  // even who is killed now leaves a whole file
  return [file, count = std::uint64_t{0}](const std::vector<Recorded>& happened) mutable {
    for (const Recorded& one : happened) {
      TraceEvent event = one.event;
      event.sequence = ++count;
      *file << to_json(event) << '\n';
    }
    file->flush();
    return file->good();
  };
}

}  // namespace raft::service
