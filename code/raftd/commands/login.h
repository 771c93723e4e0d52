#pragma once
/// @file
/// Logging in to a member from one of raftd's subcommands.

#include <grpcpp/channel.h>

#include <expected>
#include <memory>
#include <string>

namespace CLI {
class App;
}

namespace raft::service {

/// The values of --user, --password and --password-file.
struct Login {
  std::string user = {};  ///< NAME or NAME:PASSWORD; empty for no login
  std::string password = {};
  std::string password_file = {};
};

/// @return the first line of `file`, without its line ending; or the error
std::expected<std::string, std::string> read_password(const std::string& file);

void add_login_options(CLI::App& command, Login& login);

/// @return a token, which is empty without a user or if authentication is disabled; or the error
std::expected<std::string, std::string> log_in(const std::shared_ptr<grpc::Channel>& channel,
                                               const Login& login);

}  // namespace raft::service
