#include "raft/transport/tls_reloader.h"

#include <algorithm>
#include <filesystem>
#include <system_error>
#include <utility>

#include "raft/transport/openssl_use.h"

namespace raft::net {
namespace {

// A pipe can deliver a key once, but opening it again would block.
std::expected<std::string, std::string> reread_pem_file(const std::string& path) {
  if (std::error_code ignored; std::filesystem::is_other(path, ignored)) {
    return std::unexpected(path + " is not a regular file, so it is read only at startup");
  }
  return read_pem_file(path);
}

}  // namespace

std::expected<TlsReloader, std::string> TlsReloader::load(Options options) {
  auto pem = read_pem_files(options.files);
  if (!pem) return std::unexpected(pem.error());
  TlsReloader reloader(std::move(options), *std::move(pem));
  if (!reloader.current_.context) return std::unexpected(reloader.current_.context.error());
  return reloader;
}

TlsReloader::TlsReloader(Options options, TlsPem pem)
    : options_(std::move(options)), current_(parse(std::move(pem))) {}

TlsReloader::Version TlsReloader::parse(TlsPem pem) const {
  auto context = options_.make_context(options_.files, pem);
  CertificateDates dates(options_.files, pem, options_.option_names);
  return {std::move(pem), std::move(context), std::move(dates)};
}

std::vector<TlsReloader::LogLine> TlsReloader::reload(Time now, const Result& other_files) {
  const OpenSslUse use;
  if (!use) return {};
  std::vector<LogLine> lines;
  std::string error;
  for (const Result& result :
       {reload_key_pair(now, lines), reload_trusted_ca(now, lines), other_files}) {
    if (!result) error += (error.empty() ? "" : "; ") + result.error();
  }
  report(std::move(error), now, lines);
  warn_of_expiry(now, lines);
  return lines;
}

TlsReloader::Result TlsReloader::reload_key_pair(Time now, std::vector<LogLine>& lines) {
  auto certificate = reread_pem_file(options_.files.certificate);
  if (!certificate) return std::unexpected(certificate.error());
  auto key = reread_pem_file(options_.files.key);
  if (!key) return std::unexpected(key.error());
  if (*certificate == current_.pem.certificate && *key == current_.pem.key) return {};
  if (options_.check_key) {
    if (Result checked = options_.check_key(options_.files.key); !checked) return checked;
  }
  return replace(Part::key_pair,
                 {*std::move(certificate), *std::move(key), current_.pem.trusted_ca}, now, lines);
}

TlsReloader::Result TlsReloader::reload_trusted_ca(Time now, std::vector<LogLine>& lines) {
  if (options_.files.trusted_ca.empty()) return {};
  auto trusted_ca = reread_pem_file(options_.files.trusted_ca);
  if (!trusted_ca) return std::unexpected(trusted_ca.error());
  if (*trusted_ca == current_.pem.trusted_ca) return {};
  return replace(Part::trusted_ca,
                 {current_.pem.certificate, current_.pem.key, *std::move(trusted_ca)}, now, lines);
}

TlsReloader::Result TlsReloader::replace(Part part, TlsPem pem, Time now,
                                         std::vector<LogLine>& lines) {
  if (!rejected_.contains(part) || rejected_.at(part).pem != pem) {
    rejected_.insert_or_assign(part, parse(std::move(pem)));
  }
  Version& next = rejected_.at(part);
  if (!next.context) return std::unexpected(next.context.error());
  // Replacing an expired CA begins with a new CA file, while our own chain is still broken.
  const bool was_broken =
      std::ranges::any_of(current_.dates.problems(now), &DateProblem::breaks_own_chain);
  for (const DateProblem& problem : next.dates.problems(now)) {
    const bool rejected = part == Part::trusted_ca
                              ? problem.leaves_no_ca || (problem.breaks_own_chain && !was_broken)
                              : problem.breaks_own_chain;
    if (rejected) return std::unexpected(problem.message);
  }
  current_ = std::move(next);
  rejected_.erase(part);
  const TlsCertificates& files = options_.files;
  lines.push_back({"reloaded " + (part == Part::trusted_ca ? files.trusted_ca : files.certificate) +
                   " for " + options_.side + " connections"});
  return {};
}

void TlsReloader::report(std::string error, Time now, std::vector<LogLine>& lines) {
  const std::string files = "the " + options_.side + " TLS files";
  if (!error.empty()) {
    error = "cannot reload " + files + ", so the last good ones stay in use: " + error;
  }
  // A rejected renewal must not hide that the certificate in use has expired since.
  const std::vector<DateProblem> problems = current_.dates.problems(now);
  const auto blocking = std::ranges::find_if(problems, &DateProblem::blocks_connections);
  if (blocking != problems.end()) {
    error += (error.empty() ? "" : "; ") + files + " in use are invalid: " + blocking->message;
  }
  if (error == error_) return;
  error_ = std::move(error);
  lines.push_back({.text = failed() ? error_ : files + " are valid again", .warning = failed()});
}

void TlsReloader::warn_of_expiry(Time now, std::vector<LogLine>& lines) {
  std::map<std::string, Time> warned;
  for (const auto& [message, repeat_after] : current_.dates.expiry_warnings(now)) {
    const auto last = warned_.find(message);
    // The clock may have been set back.
    const bool due = last == warned_.end() || std::chrono::abs(now - last->second) >= repeat_after;
    if (due) lines.push_back({.text = message, .warning = true});
    warned.emplace(message, due ? now : last->second);
  }
  warned_ = std::move(warned);
}

}  // namespace raft::net
