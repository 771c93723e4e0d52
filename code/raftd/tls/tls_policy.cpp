#include "raftd/tls/tls_policy.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <chrono>
#include <condition_variable>
#include <stop_token>
#include <utility>
#include <vector>

#include "raftd/base/log_line.h"
#include "raftd/base/throttled_warning.h"
#include "raftd/tls/caller_rules.h"

namespace raft::service {
namespace {

constexpr std::chrono::seconds tls_reload_interval{1};

std::mutex policies_mutex;
std::vector<std::weak_ptr<TlsPolicy>> policies;

const char* side_name(TlsSide side) { return side == TlsSide::client ? "client" : "peer"; }
const char* option_prefix(TlsSide side) { return side == TlsSide::client ? "--" : "--peer-"; }

}  // namespace

TlsPolicy::TlsPolicy(TlsFiles files, TlsSide side)
    : files_(std::move(files)), side_(side), rules_(std::make_shared<CallerRules>(files_)) {}

std::expected<std::shared_ptr<TlsPolicy>, std::string> TlsPolicy::shared(const TlsFiles& files,
                                                                         TlsSide side) {
  const std::lock_guard lock(policies_mutex);
  std::erase_if(policies, [](const auto& known) { return known.expired(); });
  for (const auto& known : policies) {
    auto policy = known.lock();
    if (policy && policy->side_ == side && policy->files_ == files) return policy;
  }
  std::shared_ptr<TlsPolicy> policy(new TlsPolicy(files, side));
  if (auto loaded = policy->load(); !loaded) return std::unexpected(loaded.error());
  policy->thread_ = std::jthread([self = policy.get()](const std::stop_token& stop) {
    std::mutex mutex;
    std::unique_lock waiting(mutex);
    std::condition_variable_any stopping;
    const auto stopped = [&] { return stop.stop_requested(); };
    while (!stopping.wait_for(waiting, stop, tls_reload_interval, stopped)) self->reload();
  });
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

TlsPolicy::Result TlsPolicy::load() {
  if (auto done = read_key_pair(files_, pem_); !done) return done;
  if (auto done = read_trusted(files_, pem_); !done) return done;
  auto context = make_tls_context(files_, pem_, side_, rules_);
  if (!context) return std::unexpected(context.error());
  context_ = *std::move(context);
  dates_ = CertificateDates(files_, pem_, option_prefix(side_));
  failed_ = !check_dates();
  return {};
}

TlsPolicy::Result TlsPolicy::check_dates() const {
  for (const DateProblem& problem : dates_.problems()) {
    if (problem.blocks_connections()) return std::unexpected(problem.message);
  }
  return {};
}

void TlsPolicy::reload() {
  std::string error;
  for (const Result& result : {reload_key_pair(), reload_trusted(), rules_->reload()}) {
    if (!result) error += (error.empty() ? "" : "; ") + result.error();
  }
  if (!error.empty()) {
    error = fmt::format("cannot reload the {} TLS files, so the last good ones stay in use: {}",
                        side_name(side_), error);
  } else if (const Result valid = check_dates(); !valid) {
    error = fmt::format("the {} TLS files in use are invalid: {}", side_name(side_), valid.error());
  }
  if (error != error_) {
    error_ = error;
    if (error.empty()) {
      log_line(Gravity::info, fmt::format("the {} TLS files are valid again", side_name(side_)));
    } else {
      log_line(Gravity::warning, error);
    }
  }
  failed_ = !error.empty();
}

TlsPolicy::Result TlsPolicy::reload_key_pair() {
  TlsPem next = pem_;
  if (auto done = read_key_pair(files_, next); !done || next == pem_) return done;
  if (auto done = check_private(files_.key); !done) return done;
  return replace(std::move(next), false);
}

TlsPolicy::Result TlsPolicy::reload_trusted() {
  TlsPem next = pem_;
  if (auto done = read_trusted(files_, next); !done || next == pem_) return done;
  return replace(std::move(next), true);
}

TlsPolicy::Result TlsPolicy::replace(TlsPem pem, bool trusted_changed) {
  auto context = make_tls_context(files_, pem, side_, rules_);
  if (!context) return std::unexpected(context.error());
  CertificateDates dates(files_, pem, option_prefix(side_));
  // Replacing an expired CA begins with a new CA file, while our own chain is still broken.
  const bool was_broken = std::ranges::any_of(dates_.problems(), &DateProblem::breaks_own_chain);
  for (const DateProblem& problem : dates.problems()) {
    const bool rejected = trusted_changed
                              ? problem.leaves_no_ca || (problem.breaks_own_chain && !was_broken)
                              : problem.breaks_own_chain;
    if (rejected) return std::unexpected(problem.message);
  }
  pem_ = std::move(pem);
  dates_ = std::move(dates);
  {
    const std::lock_guard lock(mutex_);
    context_.swap(*context);
  }
  log_line(Gravity::info,
           fmt::format("reloaded {} for {} connections",
                       trusted_changed ? files_.anchors() : files_.certificate, side_name(side_)));
  return {};
}

void log_tls_failure(TlsSide side, std::string_view address, std::string_view reason) {
  static std::array<ThrottledWarning, 2> warnings;
  std::string line =
      fmt::format("TLS connection from {} {} failed: {}", side_name(side), address, reason);
  if (log_enabled(Gravity::debug)) return log_line(Gravity::warning, line);
  warnings.at(static_cast<std::size_t>(side)).log(std::move(line));
}

}  // namespace raft::service
