/// @file
/// The program `raftd`: one member of a cluster.

#include <absl/synchronization/mutex.h>
#include <fcntl.h>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <grpc/grpc.h>
#include <signal.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <atomic>
#include <cstdio>
#include <cstdlib>
#include <expected>
#include <string>
#include <string_view>
#include <vector>

#include "raftd/app/etcd_data.h"
#include "raftd/app/initial_cluster.h"
#include "raftd/app/process.h"
#include "raftd/app/supervisor.h"
#include "raftd/base/log_line.h"
#include "raftd/base/log_outputs.h"
#include "raftd/commands/enable_auth.h"
#include "raftd/commands/snapshot_command.h"
#include "raftd/commands/wal_command.h"
#include "raftd/datadir/new_beginning.h"
#include "raftd/listener/listen_urls.h"
#include "raftd/tls/certificates.h"

namespace raft::service {
namespace {

// Whoever wants the member to end sends it a signal; so does the member itself, if it has failed.
// No other thread takes them, as all begin after this.
sigset_t block_signals() {
  sigset_t signals;
  sigemptyset(&signals);
  sigaddset(&signals, SIGINT);
  sigaddset(&signals, SIGTERM);
  pthread_sigmask(SIG_BLOCK, &signals, nullptr);
  return signals;
}

std::string joined(const std::vector<std::string>& addresses) {
  return fmt::format("{}", fmt::join(addresses, ", "));
}

// False, if it cannot.
bool leave_cluster(const Options& options) {
  const auto left = leave_lost_cluster(options.member, options.revision_bump);
  if (!left) {
    log_line(Gravity::error, left.error());
    return false;
  }
  log_line(
      Gravity::warning,
      fmt::format(
          "forced a new one-member cluster at revision {}. Writes that reached only {} are lost. "
          "Never start those members again: delete their data directories and add new members",
          left->revision, left->others.empty() ? "others" : joined(left->others)));
  if (left->bump > 0) {
    log_line(Gravity::info,
             fmt::format("raised the revision to {} and compacted the history, so that no revision "
                         "is issued twice and watchers reload",
                         left->revision + left->bump));
  }
  return true;
}

void log_anonymous_access(const Options& options) {
  if (options.insecure) {
    log_line(Gravity::warning,
             "--insecure: other hosts may connect without verified TLS or credentials, and can "
             "then read and write all data. 'raftd certs' generates certificates");
  } else if (!options.client_tls.both_sides &&
             !std::ranges::all_of(options.client_addresses, on_this_machine)) {
    log_line(Gravity::info,
             "clients on other hosts must log in. If authentication is off, run 'raftd "
             "enable-auth' against a loopback address, or require client certificates with "
             "--trusted-ca-file");
  }
}

std::expected<void, std::string> prepare_tls(const Options& options) {
  const auto sign = [&](const TlsFiles& files, std::vector<std::string> hosts) {
    if (!files.self_signed) return std::expected<void, std::string>();
    for (std::string& host : hosts) {
      host.resize(host.rfind(':'));
      if (host.starts_with('[')) host = host.substr(1, host.size() - 2);
    }
    return make_self_signed(files, hosts, options.self_signed_years);
  };
  if (auto made = sign(options.client_tls, options.client_addresses); !made) return made;
  return sign(options.member.peer_tls, options.peer_addresses);
}

// Each client is a file to the system. By default that gives a process 1,024, and more if asked.
void take_more_files() {
  rlimit files = {};
  if (::getrlimit(RLIMIT_NOFILE, &files) != 0) return;
  files.rlim_cur = files.rlim_max;
  ::setrlimit(RLIMIT_NOFILE, &files);
}

// If a standard stream is closed, a data file would get its number, and the log would end up there.
void reserve_standard_streams() {
  for (int stream = STDIN_FILENO; stream <= STDERR_FILENO; ++stream) {
    if (::fcntl(stream, F_GETFD) < 0) ::open("/dev/null", O_RDWR);
  }
}

int run(const Options& options) {
  std::atomic<int> code = 0;
  const auto stop_after = [&](const Stopped& member) {
    log_line(Gravity::error, fmt::format("fatal error: {}", member.why));
    code = member.for_good ? 2 : 1;
    ::kill(::getpid(), SIGTERM);
  };
  ::signal(SIGPIPE, SIG_IGN);  // the log's reader may exit
  set_log_format(options.log_format);
  set_log_level(options.log_level);
  ::umask(077);  // whatever it writes has keys or values in it, a trace too
  if (const auto opened = open_log_outputs(options.log_outputs); !opened) {
    log_line(Gravity::error, opened.error());
    return 1;
  }
  const sigset_t signals = block_signals();  // only now, because opening a FIFO can block
  log_anonymous_access(options);
  for (const std::string& warning : options.warnings) log_line(Gravity::warning, warning);
  const auto ignored_cluster = initial_cluster_warning(options);
  take_more_files();
  auto ready = check_for_etcd_data(options);
  if (ready) ready = prepare_tls(options);
  if (!ready) {
    log_line(Gravity::error, ready.error());
    return 1;
  }
  if (options.leaves_lost_cluster && !leave_cluster(options)) return 1;
  auto process = Process::start(options, stop_after);
  if (!process) {
    log_line(Gravity::error, process.error());
    return 1;
  }
  if (ignored_cluster) log_line(Gravity::warning, *ignored_cluster);
  log_line(Gravity::info, fmt::format("started member {} with data directory {}",
                                      options.member.book.find(options.member.me)->name,
                                      options.member.directory));
  log_line(Gravity::info,
           fmt::format("serving client traffic on {} and peer traffic on {}",
                       joined(options.client_addresses), joined(options.peer_addresses)));
  if (!options.plaintext_client_addresses.empty()) {
    log_line(Gravity::warning, "serving client traffic without TLS or client certificates on " +
                                   joined(options.plaintext_client_addresses));
  }
  for (const auto* addresses : {&options.http_addresses, &options.plaintext_http_addresses}) {
    if (addresses->empty()) continue;
    log_line(Gravity::info, "serving HTTP traffic on " + joined(*addresses));
  }
  for (const auto* addresses : {&options.metrics_addresses, &options.metrics_tls_addresses}) {
    if (!addresses->empty()) log_line(Gravity::info, "serving metrics on " + joined(*addresses));
  }
  grpc_init();  // once more than it is shut down: it would take itself apart while the process ends
  tell_supervisor("READY=1");
  int signal = 0;
  sigwait(&signals, &signal);
  if (code == 0) log_line(Gravity::info, "received a signal; shutting down");
  process->reset();
  log_line(Gravity::info, "stopped");
  return code;
}

int perform(int count, char** words) {
  reserve_standard_streams();
  if (count > 1 && words[1] == std::string_view("certs"))
    return certs_command(count - 1, words + 1);
  if (count > 1 && words[1] == std::string_view("wal")) return wal_command(count - 1, words + 1);
  ::signal(SIGXFSZ, SIG_IGN);  // a limit on files is a disk that is full, and told as one
  // Debian's gRPC would look for a deadlock at each of its locks.
  absl::SetMutexDeadlockDetectionMode(absl::OnDeadlockCycle::kIgnore);
  ::setenv("GRPC_VERBOSITY", "NONE", 0);  // what matters of it is said in lines of our own
  if (count > 1 && words[1] == std::string_view("snapshot")) {
    return snapshot_command(words[0], count - 1, words + 1);
  }
  if (count > 1 && words[1] == std::string_view("enable-auth")) {
    return enable_auth_command(count - 1, words + 1);
  }
  const auto options = options_in(count, words);
  return options ? run(*options) : options.error();
}

}  // namespace
}  // namespace raft::service

// gRPC has threads that outlive its last user, so static objects are not destroyed under them.
int main(int count, char** words) {
  const int code = raft::service::perform(count, words);
  raft::service::flush_log_outputs();
  std::fflush(nullptr);
  std::_Exit(code);
}
