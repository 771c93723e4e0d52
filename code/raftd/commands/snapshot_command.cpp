#include "raftd/commands/snapshot_command.h"

#include <fcntl.h>
#include <fmt/format.h>
#include <grpcpp/client_context.h>
#include <rpc.grpc.pb.h>
#include <unistd.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <cerrno>
#include <chrono>
#include <cstdio>
#include <cstring>
#include <expected>
#include <filesystem>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "analysis/text/parse_integer.h"
#include "raft/storage/file_disk.h"
#include "raftd/base/addresses.h"
#include "raftd/commands/channel.h"
#include "raftd/commands/endpoint.h"
#include "raftd/commands/login.h"
#include "raftd/commands/shell_command.h"
#include "raftd/datadir/backup.h"
#include "raftd/datadir/data_directory.h"
#include "raftd/datadir/directories.h"
#include "raftd/datadir/new_beginning.h"
#include "raftd/datadir/restore_marker.h"
#include "raftd/datadir/revision_bump.h"
#include "raftd/rpc/current_backup.h"

namespace raft::service {
namespace {

using Done = std::expected<void, std::string>;

std::string hexadecimal(std::string_view bytes) {
  std::string digits;
  for (const char byte : bytes) digits += fmt::format("{:02x}", static_cast<unsigned char>(byte));
  return digits;
}

std::size_t keys_in(const store::Store& store) {
  std::size_t keys = 0;
  store.keys().visit({std::string_view("\0", 1), std::string_view("\0", 1)},
                     store::Keyspace::latest, [&](const auto&) { return ++keys > 0; });
  return keys;
}

Done show(const std::string& file) {
  const auto backup = read_backup(file);
  if (!backup) return std::unexpected(backup.error());
  fmt::print("revision  {}\nkeys      {}\nbytes     {}\nhash      {:08x}\nsha256    {}\n",
             backup->state.store().revision(), keys_in(backup->state.store()), backup->bytes,
             backup->state.store().hash()->hash, hexadecimal(backup->digest));
  return {};
}

// ---- save

const char* remedy_for(const grpc::Status& status, const Login& login) {
  if (status.error_message() == store::describe(store::Error::anonymous_remote_client).text) {
    return "Or save the backup on the member's host, from a loopback address.";
  }
  const bool anonymous = status.error_message() == store::describe(store::Error::user_empty).text;
  if (!anonymous && status.error_code() != grpc::StatusCode::PERMISSION_DENIED) {
    return "Check --endpoint, the TLS options, and that the member is running and has a leader.";
  }
  return login.user.empty() ? "Add --user and --password-file for a user with the root role."
                            : "Use a --user with the root role.";
}

std::unexpected<std::string> save_error(const Endpoint& endpoint, const Login& login, bool local,
                                        const grpc::Status& status) {
  const std::string& error = status.error_message();
  std::string reason = reason_of(status) + "\n" + remedy_for(status, login);
  if (error == backup_not_current || error == store::describe(store::Error::timeout).text) {
    reason = local ? "the member has not caught up with a leader since it started, so it cannot "
                     "serve its data.\nUse another member, or see docs/operations/recovery.md."
                   : backup_not_current;
  }
  return std::unexpected(fmt::format("cannot get a backup from {}: {}", endpoint.url, reason));
}

// What a member tells goes to this file, and is durable when it is all there.
Done download(const Endpoint& endpoint, const Login& login, bool local, const std::string& file) {
  const auto channel = channel_to(endpoint);
  if (!channel) return std::unexpected(channel.error());
  const auto token = log_in(*channel, login);
  if (!token) return std::unexpected(token.error());
  const auto trouble = [&](const char* what) {
    return std::unexpected(fmt::format("cannot {} {}: {}", what, file, std::strerror(errno)));
  };
  ::unlink(file.c_str());  // an existing file would keep its owner and its mode
  const storage::Descriptor out(::open(file.c_str(), O_WRONLY | O_CREAT | O_EXCL, 0600));
  if (!out.open()) return trouble("write to");
  grpc::ClientContext context;
  if (!token->empty()) context.AddMetadata("token", *token);
  const auto stub = etcdserverpb::Maintenance::NewStub(*channel);
  // Release 0.9 sends its local state if it has no leader, so do not take the member's word.
  // Listing the alarms is a linearizable read that needs no permission for any key.
  etcdserverpb::AlarmResponse current;
  if (local) {
    context.AddMetadata(local_backup_key, "true");
  } else {
    grpc::ClientContext read;
    if (!token->empty()) read.AddMetadata("token", *token);
    const grpc::Status status = stub->Alarm(&read, {}, &current);
    if (!status.ok()) return save_error(endpoint, login, local, status);
  }
  const auto pieces = stub->Snapshot(&context, {});
  etcdserverpb::SnapshotResponse piece;
  while (pieces->Read(&piece)) {
    std::string_view rest = piece.blob();
    while (!rest.empty()) {
      const ssize_t written = ::write(out.number(), rest.data(), rest.size());
      if (written < 0) return trouble("write to");
      rest.remove_prefix(static_cast<std::size_t>(written));
    }
  }
  if (const grpc::Status status = pieces->Finish(); !status.ok()) {
    return save_error(endpoint, login, local, status);
  }
  // A load balancer may have sent the two calls to different members.
  if (piece.header().revision() < current.header().revision()) {
    return save_error(endpoint, login, local,
                      {grpc::StatusCode::FAILED_PRECONDITION, backup_not_current});
  }
  return ::fsync(out.number()) == 0 ? Done{} : trouble("write to");
}

Done save(const Endpoint& endpoint, const Login& login, bool local, const std::string& file) {
  std::error_code error;
  if (local && std::filesystem::exists(file, error)) {
    return std::unexpected(
        file + " already exists, and may be newer than a local backup. Choose another name.");
  }
  const std::string unfinished = file + ".part";
  Done done = download(endpoint, login, local, unfinished);
  if (done) {
    if (auto backup = read_backup(unfinished); !backup) done = std::unexpected(backup.error());
  }
  error.clear();
  if (done) std::filesystem::rename(unfinished, file, error);
  if (error) done = std::unexpected(fmt::format("cannot write to {}: {}", file, error.message()));
  if (done) done = sync_parent_directory(file);
  if (done && local) {
    fmt::print(stderr,
               "raftd: {} is a local backup. It has only the writes that {} has applied, and may "
               "lack acknowledged ones.\n",
               file, endpoint.url);
  }
  if (done) return show(file);
  std::filesystem::remove(unfinished, error);
  return done;
}

// ---- restore

struct NewMember {
  std::string name = "default";
  std::string directory = {};
  std::string cluster = {};
  std::string token = "etcd-cluster";
  std::string peer_urls = "http://127.0.0.1:2380";
  store::Revision bump = 0;
};

// Members that were restored from different backups must not meet: each would take its own state
// for that of all. So the cluster ID depends on the backup and the bump.
std::expected<Identity, std::string> identity_of(NewMember told, const Backup& backup) {
  if (told.cluster.empty()) {
    for (const std::string& url : split_at_commas(told.peer_urls)) {
      told.cluster += told.name + "=" + url + ",";
    }
  }
  const std::string bump = told.bump == 0 ? "" : std::to_string(told.bump);
  auto book = AddressBook::parse(told.cluster, told.token + backup.digest + bump);
  if (!book) return std::unexpected("--initial-cluster: " + book.error());
  const AddressBook::Entry* const me = book->find(told.name);
  if (me == nullptr) {
    return std::unexpected(fmt::format(
        "--initial-cluster has no member '{}'; set --name to one of its members", told.name));
  }
  const ServerId seat = me->seat;
  return Identity{.book = *std::move(book), .me = seat};
}

Done restore(const std::string& file, const NewMember& told) {
  // This comes first, so that no later error leaves a directory that starts as a new member.
  auto disk = begin_restore(told.directory);
  if (!disk) return std::unexpected(disk.error());
  auto backup = read_backup(file);
  if (!backup) return std::unexpected(backup.error());
  if (auto bumped = bump_revision(backup->state, told.bump); !bumped) return bumped;
  const auto identity = identity_of(told, *backup);
  if (!identity) return std::unexpected(identity.error());
  if (auto begun = begin_log_with(backup->state, *identity, told.directory); !begun) return begun;
  if (auto kept = write_identity(*identity, *disk); !kept) return kept;
  if (auto finished = finish_restore(*disk); !finished) return finished;
  if (auto recorded = update_inventory(told.directory, *disk); !recorded) return recorded;
  fmt::print("Restored member {} into {}, at revision {}.\n", told.name, told.directory,
             backup->state.store().revision());
  if (const std::size_t size = identity->book.members().size(); size > 1) {
    fmt::print(
        "Restore all {} members from this backup, with --bump-revision {} and the same\n"
        "other options except for --name and --data-dir.\n",
        size, told.bump);
  }
  fmt::print("Start raftd with the same --name, --data-dir and --initial-cluster.\n");
  return {};
}

// Members restore separately and must agree on the bump, so no default would be right. Prints the
// user's command with a safe bump, and returns the exit status.
int ask_for_bump(const std::string& file, const std::string& directory,
                 std::vector<std::string> command) {
  // A script that ignores the exit status must not go on to start an empty member.
  const bool marked = begin_restore(directory).has_value();
  const auto backup = read_backup(file);
  if (!backup) {
    fmt::print(stderr, "raftd: {}\n", backup.error());
    return 1;
  }
  const auto bump =
      safe_revision_bump(backup->state.store().revision(), std::chrono::system_clock::now());
  if (!bump) {
    fmt::print(stderr, "raftd: restore needs --bump-revision, and {}\n", bump.error());
    return 2;
  }
  command.insert(std::ranges::find(command, "--"), {"--bump-revision", std::to_string(*bump)});
  fmt::print(stderr,
             "raftd: restore needs --bump-revision, so that no revision is issued twice.\n"
             "Nothing was restored. If the old cluster has stopped, this command is safe:\n\n"
             "  {}\n\n"
             "Every member needs the same number, so use this one on all of them. It comes\n"
             "from the clock: for a later restore, get a new one. With --bump-revision 0,\n"
             "revisions repeat, and watchers can miss writes without an error.\n",
             shell_command(command));
  if (marked) fmt::print(stderr, "Until a restore succeeds, raftd won't start in {}.\n", directory);
  return 2;
}

void add_restore_options(CLI::App& command, NewMember& member) {
  const auto text = [&](const char* name, std::string& value, const char* help, const char* type) {
    command.add_option(name, value, help)->type_name(type)->capture_default_str();
  };
  text("--name", member.name, "Name of this member in --initial-cluster", "NAME");
  text("--data-dir", member.directory, "Data directory to create (default: NAME.raft)", "DIR");
  text("--initial-cluster", member.cluster, "All members, as NAME=URL,... (default: only this one)",
       "MEMBERS");
  text("--initial-cluster-token", member.token, "Text that makes the cluster ID unique", "TEXT");
  text("--initial-advertise-peer-urls", member.peer_urls,
       "Peer URLs of this member, without --initial-cluster", "URLS");
  // CLI11's own conversion would take an empty shell variable for 0.
  const auto set_bump = [&member](const std::string& value) {
    member.bump = parse_integer(value).value_or(-1);
    if (member.bump >= 0) return;
    throw CLI::ValidationError("--bump-revision", "expected a whole number of 0 or more");
  };
  command.add_option_function<std::string>("--bump-revision", set_bump)
      ->description("Amount to add to the revision (required; omit it to see a safe one)")
      ->type_name("N");
  // Without the compaction, a watch would resume across the lost writes and never notice them.
  command.add_flag("--mark-compacted")
      ->description("Compact all history, so that watchers reload (implied by a bump above 0)");
  command.callback([&command, &member] {
    const bool no_bump = command.count("--bump-revision") > 0 && member.bump == 0;
    if (!no_bump || command.count("--mark-compacted") == 0) return;
    throw CLI::ValidationError("--mark-compacted requires a --bump-revision above 0");
  });
}

}  // namespace

int snapshot_command(const char* program, int count, char** words) {
  CLI::App app("Save, check and restore backups.", "raftd snapshot");
  app.require_subcommand(1);
  std::string file;
  const auto command = [&](const char* name, const char* help) {
    CLI::App* const made = app.add_subcommand(name, help);
    made->add_option("file", file, "Backup file")->required()->type_name("FILE");
    return made;
  };

  Endpoint endpoint;
  Login login;
  CLI::App* const saves = command("save", "Download a current backup from a running member");
  bool local = false;
  saves->add_flag("--local", local, "Save this member's own data, which may be stale (no quorum)");
  add_endpoint(*saves, endpoint);
  add_login_options(*saves, login);

  CLI::App* const shows = command("status", "Verify a backup and print its revision and size");

  NewMember told;
  CLI::App* const restores = command("restore", "Create a data directory for a new cluster");
  add_restore_options(*restores, told);

  try {
    app.parse(count, words);
  } catch (const CLI::ParseError& error) {
    return app.exit(error) == 0 ? 0 : 2;
  }
  if (told.directory.empty()) told.directory = told.name + ".raft";
  if (restores->parsed() && restores->count("--bump-revision") == 0) {
    std::vector<std::string> typed(words, words + count);
    typed.insert(typed.begin(), program);
    return ask_for_bump(file, told.directory, std::move(typed));
  }
  const Done done = saves->parsed()   ? save(endpoint, login, local, file)
                    : shows->parsed() ? show(file)
                                      : restore(file, told);
  if (done) return 0;
  fmt::print(stderr, "raftd: {}\n", done.error());
  return 1;
}

}  // namespace raft::service
