#include "raftd/tls/tls_files.h"

#include <fmt/format.h>
#include <sys/stat.h>

#include <filesystem>
#include <system_error>
#include <vector>

#include "raftd/tls/caller_rules.h"
#include "raftd/tls/tls_context.h"

namespace raft::service {
namespace {

std::expected<void, std::string> verify_revocation_lists(const TlsFiles& files) {
  std::vector<std::string> paths = {files.revoked_file};
  std::error_code missing;  // the directory may appear later
  for (const auto& entry : std::filesystem::directory_iterator(files.revoked, missing)) {
    paths.push_back(entry.path());
  }
  for (const std::string& path : paths) {
    auto verified = verify_signatures(revocation_lists_in(path), path, files.trusted);
    if (!verified) return verified;
  }
  return {};
}

}  // namespace

std::expected<void, std::string> check_private(const std::string& key_file) {
  struct stat about = {};
  if (::stat(key_file.c_str(), &about) != 0 || (about.st_mode & (S_IROTH | S_IWOTH)) == 0) {
    return {};
  }
  return std::unexpected(
      fmt::format("all users can read or write the private key in {0}. Run 'chmod 600 {0}', or use "
                  "mode 640 with a group that raftd is in",
                  key_file));
}

std::expected<void, std::string> check(const TlsFiles& files) {
  const bool chooses = !files.revoked.empty() || !files.revoked_file.empty() ||
                       !files.allowed_names.empty() || !files.allowed_hosts.empty();
  if (chooses && !files.both_sides) {
    return std::unexpected(
        "a revocation list or a list of allowed names requires client certificates: set "
        "--trusted-ca-file or --peer-trusted-ca-file");
  }
  if (!files.allowed_names.empty() && !files.allowed_hosts.empty()) {
    return std::unexpected(
        "allowed common names and allowed host names cannot be combined; set only one of them");
  }
  // A self-signed certificate does not exist yet.
  const TlsFiles existing = files.self_signed ? TlsFiles{.trusted = files.trusted} : files;
  if (existing.used() || !existing.trusted.empty()) {
    if (auto loadable = check_loadable(existing); !loadable) return loadable;
  }
  if (!files.trusted.empty()) {
    if (auto verified = verify_revocation_lists(files); !verified) return verified;
  }
  if (!files.used() || files.self_signed) return {};
  if (auto kept = check_private(files.key); !kept) return kept;
  if (files.both_sides && files.trusted.empty()) {
    return std::unexpected(
        "client certificate authentication requires a CA: set --trusted-ca-file or "
        "--peer-trusted-ca-file");
  }
  if (!files.revoked_file.empty() && revocation_lists_in(files.revoked_file).empty()) {
    return std::unexpected(fmt::format(
        "{}: cannot read a certificate revocation list. Create one with 'openssl ca -gencrl'.",
        files.revoked_file));
  }
  return {};
}

}  // namespace raft::service
