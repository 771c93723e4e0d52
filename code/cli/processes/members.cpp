#include "cli/processes/members.h"

#include <fcntl.h>
#include <fmt/format.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <csignal>
#include <cstdlib>
#include <nlohmann/json.hpp>
#include <system_error>
#include <utility>

#include "cli/files/installation.h"
#include "cli/processes/die_with_parent.h"
#include "core/ensure.h"

namespace raft {
namespace {

namespace fs = std::filesystem;

fs::path new_directory() {
  std::string name = fs::temp_directory_path() / "raft-members-XXXXXX";
  ensure(::mkdtemp(name.data()) != nullptr, "a directory for what passes");
  return name;
}

// What the process says goes to `log`. It does not outlive this one, whatever happens to that.
pid_t started(const std::vector<std::string>& command, const fs::path& directory,
              const std::string& log) {
  std::vector<char*> words;
  for (const std::string& word : command) words.push_back(const_cast<char*>(word.c_str()));
  words.push_back(nullptr);
  const pid_t starter = ::getpid();
  const pid_t process = ::fork();
  ensure(process >= 0, "a machine with room for a process");
  if (process > 0) return process;
  die_with_parent();
  const int file = ::open((directory / log).c_str(), O_CREAT | O_WRONLY | O_CLOEXEC, 0600);
  const bool ready = ::getppid() == starter && file >= 0 && ::dup2(file, 1) >= 0 &&
                     ::dup2(file, 2) >= 0 && ::chdir(directory.c_str()) == 0;
  if (ready) ::execv(words.front(), words.data());
  ::_exit(127);
}

}  // namespace

std::optional<fs::path> Members::program() {
  std::error_code ignored;
  const fs::path found = program_path().parent_path() / "raftd";
  return fs::exists(found, ignored) ? std::optional(found) : std::nullopt;
}

Members::Members(const fs::path& program) : directory_(new_directory()) {
  const auto url = [](Port port) { return fmt::format("http://127.0.0.1:{}", port); };
  std::array<Port, count> peers;
  std::string cluster;
  for (std::size_t i = 0; i < count; ++i) {
    peers[i] = ports_.another();
    cluster += fmt::format("{}{}={}", i == 0 ? "" : ",", name(i), url(peers[i]));
  }
  for (std::size_t i = 0; i < count; ++i) {
    const std::string me(1, name(i));
    members_[i].http = ports_.another();
    members_[i].process =
        started({program, "--name", me, "--initial-cluster", cluster, "--listen-peer-urls",
                 url(peers[i]), "--listen-client-urls", url(ports_.another()),
                 "--listen-client-http-urls", url(members_[i].http), "--trace", "trace"},
                directory_, me + ".log");
  }
}

Members::~Members() {
  for (std::size_t i = 0; i < count; ++i) kill(i);
  std::error_code ignored;
  fs::remove_all(directory_, ignored);
}

std::optional<std::string> Members::ask(std::size_t member, const std::string& path,
                                        const std::string& body) const {
  return post(members_[member].http, path, body);
}

std::optional<std::size_t> Members::leader() const {
  for (std::size_t i = 0; i < count; ++i) {
    if (members_[i].process == 0) continue;
    const auto answer = ask(i, "/v3/maintenance/status", "{}");
    const auto status = nlohmann::json::parse(answer.value_or(""), nullptr, false);
    if (status.is_object() && status.contains("leader") &&
        status["leader"] == status["header"]["member_id"]) {
      return i;
    }
  }
  return std::nullopt;
}

void Members::kill(std::size_t member) { end(member, SIGKILL); }

void Members::stop() {
  for (const Member& member : members_) {
    if (member.process != 0) ::kill(member.process, SIGTERM);
  }
  for (std::size_t i = 0; i < count; ++i) end(i, SIGTERM);
}

void Members::end(std::size_t member, int signal) {
  const pid_t process = std::exchange(members_[member].process, 0);
  if (process == 0) return;
  ::kill(process, signal);
  ::waitpid(process, nullptr, 0);
}

std::vector<std::string> Members::traces() const {
  std::vector<std::string> files;
  std::error_code ignored;
  for (const auto& file : fs::directory_iterator(directory_ / "trace", ignored)) {
    files.push_back(file.path());
  }
  std::ranges::sort(files);
  return files;
}

}  // namespace raft
