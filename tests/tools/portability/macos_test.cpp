// The branches that only macOS uses, run on Linux with fake_macos.h.

#include <fcntl.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <poll.h>
#include <signal.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cerrno>
#include <filesystem>
#include <fstream>
#include <optional>

#include "child_process.h"
#include "raft/storage/file_disk_system.h"
#include "raft/storage/temporary_directory.h"
#include "tools/cli/console/line_reader.h"
#include "tools/cli/files/installation.h"
#include "tools/portability/fake_macos.h"

namespace raft {
namespace {

namespace fs = std::filesystem;
using testing::ElementsAre;

constexpr int long_wait_ms = 60'000;

// Returns nothing on a timeout, and an empty text at the end of the stream.
std::optional<std::string> read_within(int descriptor, int milliseconds) {
  pollfd event = {descriptor, POLLIN, 0};
  if (::poll(&event, 1, milliseconds) != 1) return std::nullopt;
  char buffer[256];
  const ssize_t size = ::read(descriptor, buffer, sizeof buffer);
  return std::string(buffer, size > 0 ? static_cast<std::size_t>(size) : 0);
}

bool read_until(int descriptor, std::string_view wanted, int milliseconds = long_wait_ms) {
  std::string text;
  while (!text.contains(wanted)) {
    const std::string more = read_within(descriptor, milliseconds).value_or("");
    if (more.empty()) return false;
    text += more;
  }
  return true;
}

void write_text(int descriptor, std::string_view text) {
  ASSERT_EQ(::write(descriptor, text.data(), text.size()), std::ssize(text));
}

// ---- Files

class MacosFiles : public testing::Test {
 protected:
  MacosFiles() { fake_macos = {}; }
  ~MacosFiles() override {
    ::close(file_);
    ::close(directory_);
  }

  const storage::TemporaryDirectory temporary_;
  const fs::path folder_ = fs::canonical(temporary_.path());
  const fs::path path_ = folder_ / "file";
  const int file_ = ::open(path_.c_str(), O_RDWR | O_CREAT, 0600);
  const int directory_ = ::open(folder_.c_str(), O_RDONLY);
};

TEST_F(MacosFiles, syncs_flush_the_cache_of_the_drive) {
  EXPECT_TRUE(storage::sync_file_data(file_));
  EXPECT_TRUE(storage::sync_directory_entries(directory_));
  EXPECT_THAT(fake_macos.fully_synced, ElementsAre(path_, folder_));
}

TEST_F(MacosFiles, a_failed_flush_is_an_error) {
  fake_macos.file_error = EIO;
  EXPECT_FALSE(storage::sync_file_data(file_));
  EXPECT_EQ(errno, EIO);
  EXPECT_FALSE(storage::sync_directory_entries(directory_));
}

TEST_F(MacosFiles, allocation_reserves_blocks_and_extends_the_file) {
  EXPECT_TRUE(storage::allocate_file_space(file_, 5000));
  EXPECT_EQ(fake_macos.reserved_bytes, 5000);
  EXPECT_EQ(fs::file_size(path_), 5000u);
}

TEST_F(MacosFiles, allocation_reports_a_full_disk) {
  fake_macos.file_error = ENOSPC;
  EXPECT_FALSE(storage::allocate_file_space(file_, 5000));
  EXPECT_EQ(errno, ENOSPC);
}

TEST_F(MacosFiles, a_file_is_extended_where_blocks_cannot_be_reserved) {
  fake_macos.file_error = ENOTSUP;
  EXPECT_TRUE(storage::allocate_file_space(file_, 5000));
  EXPECT_EQ(fs::file_size(path_), 5000u);
}

TEST_F(MacosFiles, the_plain_database_flushes_the_cache_of_the_drive) {
  replace_file_on_plain_disk(path_);
  EXPECT_THAT(fake_macos.fully_synced, ElementsAre(folder_ / "file.new", fs::current_path()));
}

TEST_F(MacosFiles, the_path_of_the_program_is_resolved) {
  fs::create_symlink(path_, folder_ / "link");
  fake_macos.executable_path = folder_ / "." / "link";
  EXPECT_EQ(program_path(), path_);
}

// ---- Processes

int wait_status_of(const ChildProcess& child) {
  const std::string bytes = read_within(child.status(), long_wait_ms).value_or("");
  int status = -1;
  bytes.copy(reinterpret_cast<char*>(&status), sizeof status);
  return status;
}

TEST(MacosChildProcess, reports_an_exit_code_or_a_signal) {
  EXPECT_EQ(wait_status_of(ChildProcess("sleep 600 & exit 3")), W_EXITCODE(3, 0));
  EXPECT_EQ(wait_status_of(ChildProcess("kill -TERM $$")), W_EXITCODE(0, SIGTERM));
}

TEST(MacosChildProcess, kills_an_orphan_in_its_process_group) {
  std::optional<ChildProcess> child("sleep 600 &");
  ASSERT_EQ(wait_status_of(*child), 0);
  const int output = ::dup(child->output());  // only the orphan has the other end
  ASSERT_EQ(read_within(output, 0), std::nullopt);
  child.reset();
  EXPECT_EQ(read_within(output, long_wait_ms), "");
  ::close(output);
}

TEST(MacosChildProcess, does_not_keep_the_pipes_of_another_open) {
  std::optional<ChildProcess> first("cat");
  const int output = ::dup(first->output());
  const ChildProcess second("echo started; cat");
  ASSERT_TRUE(read_until(second.output(), "started"));
  first.reset();
  EXPECT_EQ(read_within(output, long_wait_ms), "");
  ::close(output);
}

TEST(MacosChildProcess, counts_the_memory_of_a_grandchild) {
  const ChildProcess child("(text=$(printf %8000000s .); echo full; read line); true");
  ASSERT_TRUE(read_until(child.output(), "full"));
  EXPECT_GT(child.usage().resident_bytes, 8'000'000u);
}

// ---- The shell without GNU Readline

[[noreturn]] void echo_typed_lines(const char* terminal_name) {
  ::setsid();
  const int terminal = ::open(terminal_name, O_RDWR);
  if (terminal < 0) ::_exit(1);
  for (const int stream : {STDIN_FILENO, STDOUT_FILENO}) ::dup2(terminal, stream);
  LineReader reader("ready>", nullptr);
  while (const auto line = reader.next()) std::printf("[%s]\n", line->c_str());
  ::_exit(0);
}

TEST(AShellWithoutReadline, discards_a_line_on_ctrl_c_and_ends_on_ctrl_d) {
  EXPECT_FALSE(LineReader::has_completion());
  const int terminal = ::posix_openpt(O_RDWR | O_NOCTTY);
  ASSERT_EQ(::unlockpt(terminal), 0);
  std::fflush(stdout);
  const pid_t shell = ::fork();
  if (shell == 0) echo_typed_lines(::ptsname(terminal));
  ASSERT_TRUE(read_until(terminal, "ready>"));

  // The prompt is repeated only if the signal interrupts the read, which may not have begun.
  bool prompted_again = false;
  for (int attempt = 0; attempt < 600 && !prompted_again; ++attempt) {
    write_text(terminal, "discarded\x03");
    prompted_again = read_until(terminal, "ready>", 100);
  }
  EXPECT_TRUE(prompted_again);
  write_text(terminal, "kept\n\x04");
  EXPECT_TRUE(read_until(terminal, "[kept]"));
  int status = -1;
  ::waitpid(shell, &status, 0);
  EXPECT_EQ(status, 0);
  ::close(terminal);
}

}  // namespace
}  // namespace raft
