#include "raftd/commands/login.h"

#include <fmt/format.h>
#include <grpcpp/client_context.h>
#include <rpc.grpc.pb.h>

#include <CLI/CLI.hpp>
#include <array>
#include <chrono>
#include <cstddef>
#include <fstream>

#include "raftd/commands/channel.h"
#include "raftd/store/error.h"

namespace raft::service {
namespace {

constexpr std::chrono::seconds login_timeout{30};

// As in etcdctl, a name may contain a colon if the password is given separately.
std::expected<etcdserverpb::AuthenticateRequest, std::string> login_request(const Login& login) {
  etcdserverpb::AuthenticateRequest request;
  request.set_name(login.user);
  if (!login.password_file.empty()) {
    const auto password = read_password(login.password_file);
    if (!password) return std::unexpected(password.error());
    request.set_password(*password);
  } else if (!login.password.empty()) {
    request.set_password(login.password);
  } else if (const std::size_t colon = login.user.find(':'); colon != std::string::npos) {
    request.set_name(login.user.substr(0, colon));
    request.set_password(login.user.substr(colon + 1));
  } else {
    return std::unexpected("--user needs a password: add --password-file or --password");
  }
  return request;
}

}  // namespace

std::expected<std::string, std::string> read_password(const std::string& file) {
  std::array<char, 1024> line = {};
  if (!std::ifstream(file).getline(line.data(), line.size())) {
    return std::unexpected("cannot read a password from the first line of " + file);
  }
  std::string password = line.data();
  if (password.ends_with('\r')) password.pop_back();
  if (password.starts_with("\xEF\xBB\xBF")) password.erase(0, 3);  // a byte order mark
  if (password.empty()) return std::unexpected("put the password on the first line of " + file);
  return password;
}

void add_login_options(CLI::App& command, Login& login) {
  CLI::Option* const user = command.add_option("--user", login.user, "User with the root role")
                                ->type_name("NAME[:PASSWORD]");
  CLI::Option* const password =
      command.add_option("--password", login.password, "Password (visible in the process list)")
          ->type_name("TEXT")
          ->needs(user);
  command.add_option("--password-file", login.password_file, "File with the password")
      ->type_name("FILE")
      ->needs(user)
      ->excludes(password);
}

std::expected<std::string, std::string> log_in(const std::shared_ptr<grpc::Channel>& channel,
                                               const Login& login) {
  if (login.user.empty()) return "";
  const auto request = login_request(login);
  if (!request) return std::unexpected(request.error());
  grpc::ClientContext context;
  context.set_deadline(std::chrono::system_clock::now() + login_timeout);
  etcdserverpb::AuthenticateResponse response;
  const grpc::Status status =
      etcdserverpb::Auth::NewStub(channel)->Authenticate(&context, *request, &response);
  if (status.ok()) return response.token();
  if (status.error_message() == store::describe(store::Error::auth_not_enabled).text) return "";
  return std::unexpected(
      fmt::format("cannot log in as '{}': {}", request->name(), reason_of(status)));
}

}  // namespace raft::service
