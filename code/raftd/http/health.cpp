#include "raftd/http/health.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cstddef>
#include <functional>
#include <nlohmann/json.hpp>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "raftd/base/log_line.h"

namespace raft::service {
namespace {

// Unknown parameters and excluded names are ignored, so that probes written for any etcd work.
struct HealthQuery {
  std::set<std::string, std::less<>> excluded;
  bool serializable = false;
  bool verbose = false;
};

HealthQuery parse_health_query(std::string_view query) {
  HealthQuery parsed;
  while (!query.empty()) {
    const std::string_view parameter = query.substr(0, query.find('&'));
    query.remove_prefix(std::min(parameter.size() + 1, query.size()));
    const std::string_view name = parameter.substr(0, parameter.find('='));
    const std::string_view value = parameter.substr(std::min(name.size() + 1, parameter.size()));
    if (name == "exclude") parsed.excluded.emplace(value);
    if (name == "serializable") parsed.serializable = value == "true";
    if (name == "verbose") parsed.verbose = true;
  }
  return parsed;
}

// Receives the reason for a failure, or an empty string.
using CheckCallback = std::function<void(std::string_view failure)>;

// A read of keys would wait for a leader after a restart, and so make /livez depend on the quorum.
void check_read(member::Member& member, bool linearizable, CheckCallback callback) {
  member.submit(member::InspectRequest{member::Privilege::anyone, linearizable},
                {.require_leader = linearizable},
                [callback = std::move(callback)](const member::Response& done) {
                  callback(done.result ? "" : store::describe(done.result.error()).text);
                });
}

void check_serializable_read(member::Member& member, const CheckCallback& callback) {
  check_read(member, false, callback);
}

void check_linearizable_read(member::Member& member, const CheckCallback& callback) {
  if (const auto missing = member.describe_missing_founders()) return callback(*missing);
  check_read(member, true, callback);
}

void check_corruption(member::Member& member, const CheckCallback& callback) {
  const bool corrupt = member.state().store().alarmed(store::AlarmType::corrupt);
  callback(corrupt ? "alarm activated: CORRUPT" : "");
}

void check_voter(member::Member& member, const CheckCallback& callback) {
  const bool votes = member.configuration().voters.contains(member.status().slot);
  callback(votes ? "" : "this member is a learner");
}

struct HealthCheck {
  std::string_view endpoint;
  std::string_view name;
  void (*run)(member::Member&, const CheckCallback&);
  bool only_by_name = false;
};

// Unlike etcd's learners, these serve all requests, so /readyz leaves out non_learner.
constexpr std::array health_checks = {
    HealthCheck{"/livez", "serializable_read", check_serializable_read},
    HealthCheck{"/readyz", "data_corruption", check_corruption},
    HealthCheck{"/readyz", "serializable_read", check_serializable_read},
    HealthCheck{"/readyz", "linearizable_read", check_linearizable_read},
    HealthCheck{"/readyz", "non_learner", check_voter, /*only_by_name=*/true}};

std::vector<HealthCheck> checks_at(std::string_view path, const HealthQuery& query) {
  std::vector<HealthCheck> selected;
  for (const HealthCheck& check : health_checks) {
    if (!path.starts_with(check.endpoint)) continue;
    const std::string_view rest = path.substr(check.endpoint.size());
    const bool included = rest.empty() ? !check.only_by_name && !query.excluded.contains(check.name)
                                       : rest.front() == '/' && rest.substr(1) == check.name;
    if (included) selected.push_back(check);
  }
  return selected;
}

// A request for /livez, /readyz or one of their checks.
struct CheckRun {
  std::vector<HealthCheck> checks;
  bool verbose = false;
  std::shared_ptr<HttpAnswer> answer;
  std::string report = {};
  bool failed = false;
};

void run_checks(member::Member& member, const std::shared_ptr<CheckRun>& run, std::size_t next) {
  if (next == run->checks.size()) {
    if (run->failed) return run->answer->give(503, "text/plain", run->report);
    return run->answer->give(200, "text/plain", (run->verbose ? run->report : "") + "ok\n");
  }
  run->checks[next].run(member, [&member, run, next](std::string_view failure) {
    const std::string_view name = run->checks[next].name;
    if (failure.empty()) {
      run->report += fmt::format("[+]{} ok\n", name);
    } else {
      run->report += fmt::format("[-]{} failed: {}\n", name, failure);
      run->failed = true;
      log_line(Gravity::debug, fmt::format("health check {} failed: {}", name, failure));
    }
    run_checks(member, run, next + 1);
  });
}

void check_health(member::Member& member, const HealthQuery& query,
                  const std::shared_ptr<HttpAnswer>& answer) {
  const auto respond = [answer](const std::string& reason) {
    if (!reason.empty()) log_line(Gravity::debug, "health check failed: " + reason);
    answer->give(reason.empty() ? 200 : 503, "application/json",
                 fmt::format(R"({{"health":"{}","reason":{}}})", reason.empty(),
                             nlohmann::json(reason).dump()));
  };
  for (const auto& [type, name] : {std::pair(store::AlarmType::corrupt, "CORRUPT"),
                                   std::pair(store::AlarmType::no_space, "NOSPACE")}) {
    if (member.state().store().alarmed(type) && !query.excluded.contains(name)) {
      return respond(std::string("ALARM ") + name);
    }
  }
  if (!query.serializable && member.status().leader == 0) {
    const auto missing = member.describe_missing_founders();
    return respond(missing ? "RAFT NO LEADER: " + *missing : "RAFT NO LEADER");
  }
  check_read(member, !query.serializable, [respond](std::string_view failure) {
    respond(failure.empty() ? "" : "RANGE ERROR:" + std::string(failure));
  });
}

}  // namespace

bool is_health_path(std::string_view path) {
  return path == "/health" || !checks_at(path, {}).empty();
}

void serve_health(Runtime& runtime, std::string_view path, std::string_view query,
                  const std::shared_ptr<HttpAnswer>& answer) {
  const HealthQuery parsed = parse_health_query(query);
  if (path == "/health") {
    return runtime.post(
        [parsed, answer](member::Member& member) { check_health(member, parsed, answer); });
  }
  auto run = std::make_shared<CheckRun>(CheckRun{checks_at(path, parsed), parsed.verbose, answer});
  runtime.post([run = std::move(run)](member::Member& member) { run_checks(member, run, 0); });
}

}  // namespace raft::service
