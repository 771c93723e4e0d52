#include "raft/transport/replica_tls.h"

#include <filesystem>
#include <system_error>
#include <utility>

#include "raft/transport/tls_reloader.h"

namespace raft::net {

std::expected<ReplicaTls, std::string> ReplicaTls::load(std::optional<TlsCertificates> files) {
  ReplicaTls tls;
  if (!files) return tls;
  // The program may change its working directory later.
  for (std::string* path : {&files->certificate, &files->key, &files->trusted_ca}) {
    std::error_code error;
    const std::filesystem::path absolute = std::filesystem::absolute(*path, error);
    if (!path->empty() && !error) *path = absolute;
  }
  auto reloader = TlsReloader::load(
      {.files = *std::move(files), .option_names = {"tls.certificate", "tls.trusted_ca"}});
  if (!reloader) return std::unexpected(reloader.error());
  tls.reloader_ = std::make_shared<TlsReloader>(*std::move(reloader));
  return tls;
}

TlsProvider ReplicaTls::provider() const {
  if (!reloader_) return {};
  return [reloader = reloader_] { return reloader->context(); };
}

std::vector<std::string> ReplicaTls::poll() {
  if (!reloader_) return {};
  const auto now = std::chrono::steady_clock::now();
  if (now < next_reload_) return {};
  next_reload_ = now + tls_reload_interval;
  std::vector<std::string> lines;
  for (auto& line : reloader_->reload(CertificateDates::now())) {
    lines.push_back(std::move(line.text));
  }
  return lines;
}

}  // namespace raft::net
