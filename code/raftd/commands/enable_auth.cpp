#include "raftd/commands/enable_auth.h"

#include <fcntl.h>
#include <fmt/format.h>
#include <grpcpp/client_context.h>
#include <openssl/evp.h>
#include <openssl/rand.h>
#include <rpc.grpc.pb.h>
#include <signal.h>
#include <sys/stat.h>
#include <unistd.h>

#include <CLI/CLI.hpp>
#include <array>
#include <cerrno>
#include <chrono>
#include <cstring>
#include <expected>
#include <fstream>
#include <functional>
#include <memory>
#include <string>

#include "raft/core/ensure.h"
#include "raftd/commands/login.h"
#include "raftd/commands/channel.h"
#include "raftd/commands/endpoint.h"
#include "raftd/datadir/directories.h"
#include "raft/storage/file_disk.h"
#include "raftd/store/error.h"

namespace raft::service {
namespace {

using Auth = etcdserverpb::Auth;

// Members that start at the same time need some seconds to find each other.
constexpr std::chrono::seconds patience{60};

// 24 letters, none of which a shell or a URL takes for anything else.
std::string drawn_password() {
  std::array<unsigned char, 18> drawn = {};
  ensure(RAND_bytes(drawn.data(), static_cast<int>(drawn.size())) == 1, "a random device");
  std::array<unsigned char, 4 * drawn.size() / 3 + 1> text = {};
  const int size = EVP_EncodeBlock(text.data(), drawn.data(), static_cast<int>(drawn.size()));
  std::string password(text.begin(), text.begin() + size);
  for (char& letter : password) letter = letter == '+' ? '-' : letter == '/' ? '_' : letter;
  return password;
}

// What a start that was interrupted has left counts.
std::expected<std::string, std::string> password_in(const std::string& path) {
  std::string password;
  if (std::ifstream(path) >> password) return read_password(path);
  const storage::Descriptor file(::open(path.c_str(), O_WRONLY | O_CREAT | O_TRUNC, 0600));
  password = drawn_password();
  const std::string line = password + "\n";
  const bool kept = file.open() && ::fchmod(file.number(), 0600) == 0 &&
                    ::write(file.number(), line.data(), line.size()) == std::ssize(line) &&
                    ::fsync(file.number()) == 0;
  if (!kept) return std::unexpected(fmt::format("cannot write {}: {}", path, std::strerror(errno)));
  if (auto synced = sync_parent_directory(path); !synced) return std::unexpected(synced.error());
  return password;
}

// Asks a member, and waits until there is one.
class Administrator {
 public:
  explicit Administrator(const std::shared_ptr<grpc::Channel>& channel)
      : auth_(Auth::NewStub(channel)) {}

  template <class Request, class Response>
  grpc::Status ask(auto method, const Request& request, Response&& response) {
    grpc::ClientContext context;
    context.set_wait_for_ready(true);
    context.set_deadline(until_);
    return std::invoke(method, *auth_, &context, request, &response);
  }

  /// Whether users are enabled. Without a leader nobody can say.
  grpc::Status ask_whether_enabled(bool& enabled) {
    etcdserverpb::AuthStatusResponse told;
    grpc::Status status;
    do {
      status = ask(&Auth::Stub::AuthStatus, etcdserverpb::AuthStatusRequest(), told);
    } while (status.error_code() == grpc::StatusCode::UNAVAILABLE &&
             std::chrono::system_clock::now() < until_);
    enabled = told.enabled();
    return status;
  }

  grpc::Status enable(const std::string& password) {
    etcdserverpb::AuthUserAddRequest root;
    root.set_name("root");
    root.set_password(password);
    // If he is there already, by a start that was interrupted, he gets the password that is kept.
    etcdserverpb::AuthUserChangePasswordRequest changed;
    changed.set_name("root");
    changed.set_password(password);
    etcdserverpb::AuthUserGrantRoleRequest everything;
    everything.set_user("root");
    everything.set_role("root");
    ask(&Auth::Stub::UserAdd, root, etcdserverpb::AuthUserAddResponse());
    grpc::Status done = ask(&Auth::Stub::UserChangePassword, changed,
                            etcdserverpb::AuthUserChangePasswordResponse());
    if (done.ok()) {
      done = ask(&Auth::Stub::UserGrantRole, everything, etcdserverpb::AuthUserGrantRoleResponse());
    }
    if (!done.ok()) return done;
    return ask(&Auth::Stub::AuthEnable, etcdserverpb::AuthEnableRequest(),
               etcdserverpb::AuthEnableResponse());
  }

 private:
  std::unique_ptr<Auth::Stub> auth_;
  std::chrono::system_clock::time_point until_ = std::chrono::system_clock::now() + patience;
};

std::expected<void, std::string> enable_auth(const Endpoint& endpoint, const std::string& file) {
  const auto channel = channel_to(endpoint);
  if (!channel) return std::unexpected(channel.error());
  Administrator administrator(*channel);
  bool enabled = false;
  grpc::Status status = administrator.ask_whether_enabled(enabled);
  if (status.ok() && enabled) {
    fmt::print("Authentication is already enabled.\n");
    return {};
  }
  if (status.ok()) {
    const auto password = password_in(file);
    if (!password) return std::unexpected(password.error());
    status = administrator.enable(*password);
    if (status.ok()) {
      fmt::print("Authentication is enabled. The password for root is {} (saved in {}).\n",
                 *password, file);
      return {};
    }
  }
  if (status.error_message() == store::describe(store::Error::anonymous_remote_client).text) {
    return std::unexpected(
        "cannot enable authentication: raftd serves anonymous clients only on loopback.\nRun this "
        "on a member's host, with an --endpoint on 127.0.0.1 that its --listen-client-urls cover.");
  }
  return std::unexpected(fmt::format(
      "cannot enable authentication: {}\nCheck --endpoint and that a majority of the members is "
      "running, then try again.",
      reason_of(status)));
}

}  // namespace

int enable_auth_command(int count, char** words) {
  ::signal(SIGINT, SIG_DFL);  // a shell that has started it in the background ignores it
  CLI::App app(
      "Create the user root and enable authentication, unless it is already enabled.\n"
      "Waits up to 60 seconds for the cluster to elect a leader.",
      "raftd enable-auth");
  Endpoint endpoint;
  std::string file = "root.password";
  app.add_option("FILE", file, "Password file; if missing, created with a random password")
      ->type_name("")
      ->capture_default_str();
  add_endpoint(app, endpoint);
  try {
    app.parse(count, words);
  } catch (const CLI::ParseError& error) {
    return app.exit(error) == 0 ? 0 : 2;
  }
  const auto done = enable_auth(endpoint, file);
  if (done) return 0;
  fmt::print(stderr, "raftd: {}\n", done.error());
  return 1;
}

}  // namespace raft::service
