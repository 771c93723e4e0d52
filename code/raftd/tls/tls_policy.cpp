#include "raftd/tls/tls_policy.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <stop_token>
#include <utility>
#include <vector>

#include "raftd/base/log_line.h"
#include "raftd/base/sleep.h"
#include "raftd/base/throttled_warning.h"
#include "raftd/tls/caller_rules.h"

namespace raft::service {
namespace {

std::mutex policies_mutex;
std::vector<std::weak_ptr<TlsPolicy>> policies;

const char* side_name(TlsSide side) { return side == TlsSide::client ? "client" : "peer"; }

}  // namespace

TlsPolicy::TlsPolicy(TlsFiles files, TlsSide side, std::shared_ptr<CallerRules> rules,
                     net::TlsReloader reloader)
    : files_(std::move(files)),
      side_(side),
      rules_(std::move(rules)),
      reloader_(std::move(reloader)) {
  reload();  // reports the dates at once
  thread_ = std::jthread([this](const std::stop_token& stop) {
    while (sleep_unless_stopped(stop, net::tls_reload_interval)) reload();
  });
}

std::expected<std::shared_ptr<TlsPolicy>, std::string> TlsPolicy::shared(const TlsFiles& files,
                                                                         TlsSide side) {
  const std::lock_guard lock(policies_mutex);
  std::erase_if(policies, [](const auto& known) { return known.expired(); });
  for (const auto& known : policies) {
    auto policy = known.lock();
    if (policy && policy->side_ == side && policy->files_ == files) return policy;
  }
  const auto rules = std::make_shared<CallerRules>(files);
  const auto make_context = [=](const net::TlsCertificates&, const net::TlsPem& pem) {
    return make_tls_context(files, pem, side, rules);
  };
  auto reloader = net::TlsReloader::load({.files = context_files(files),
                                          .option_names = dated_options(files, side),
                                          .side = side_name(side),
                                          .make_context = make_context,
                                          .check_key = check_private});
  if (!reloader) return std::unexpected(reloader.error());
  std::shared_ptr<TlsPolicy> policy(new TlsPolicy(files, side, rules, *std::move(reloader)));
  policies.push_back(policy);
  return policy;
}

bool TlsPolicy::reload_failed(TlsSide side) {
  const std::lock_guard lock(policies_mutex);
  return std::ranges::any_of(policies, [&](const auto& known) {
    const auto policy = known.lock();
    return policy && policy->side_ == side && policy->failed_;
  });
}

TlsContext TlsPolicy::context() const {
  const std::lock_guard lock(mutex_);
  return context_;
}

void TlsPolicy::reload() {
  const auto lines = reloader_.reload(net::CertificateDates::now(), rules_->reload());
  {
    const std::lock_guard lock(mutex_);
    context_ = reloader_.context();
  }
  for (const auto& line : lines) {
    log_line(line.warning ? Gravity::warning : Gravity::info, line.text);
  }
  failed_ = reloader_.failed();
}

void log_tls_failure(TlsSide side, std::string_view address, std::string_view reason) {
  static std::array<ThrottledWarning, 2> warnings;
  std::string line =
      fmt::format("TLS connection from {} {} failed: {}", side_name(side), address, reason);
  if (log_enabled(Gravity::debug)) return log_line(Gravity::warning, line);
  warnings.at(static_cast<std::size_t>(side)).log(std::move(line));
}

}  // namespace raft::service
