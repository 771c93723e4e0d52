#include "raftd/http/http_interface.h"

#include <algorithm>
#include <array>
#include <utility>

#include "raftd/http/health.h"
#include "raftd/http/live_page.h"
#include "raftd/http/openapi.h"
#include "raftd/member/authorization.h"
#include "raftd/rpc/services.h"
#include "raftd/rpc/translation.h"

namespace raft::service {
namespace {

using Answer = std::shared_ptr<HttpAnswer>;

// A page on the web can send requests to this machine from the browser of whoever reads it. The
// browser says whose page it is.
bool from_another_site(const HttpRequest& request) {
  if (request.origin.empty()) return false;
  return !is_addressed_directly(request) || !request.origin.ends_with("//" + request.host);
}

void reject_method(HttpAnswer& answer, const std::string& allowed) {
  answer.allow_methods(allowed);
  answer.give(405, "text/plain", "method not allowed: use " + allowed + "\n");
}

// ---- pages about the member

void show_version(Runtime&, std::string_view, const Answer& answer) {
  const std::string version = interface_version;
  answer->give(200, "application/json",
               "{\"etcdserver\":\"" + version + "\",\"etcdcluster\":\"" +
                   version.substr(0, version.rfind('.')) + ".0\"}");
}

void show_openapi(Runtime&, std::string_view, const Answer& answer) {
  answer->give(200, "application/json", openapi());
}

struct Page {
  const char* path;
  void (*show)(Runtime& runtime, std::string_view query, const Answer& answer);
  bool for_onlookers = false;  ///< who may read all, where anybody is asked who he is
};
constexpr std::array pages = {Page{"/version", show_version}, Page{"/openapi.json", show_openapi},
                              Page{"/", show_live_page}, Page{"/members", show_members, true}};

// What has this path in the table; the end of the table, if nothing has.
auto at_path(const auto& table, std::string_view path) {
  return std::ranges::find_if(table, [&](const auto& one) { return path == one.path; });
}

}  // namespace

std::expected<std::unique_ptr<HttpInterface>, std::string> HttpInterface::open(
    const std::vector<std::string>& addresses, const TlsFiles& tls,
    std::shared_ptr<grpc::Channel> channel, Runtime& runtime, const HttpLimits& limits,
    bool insecure) {
  std::unique_ptr<HttpInterface> self(new HttpInterface(std::move(channel), runtime, insecure));
  auto listener = HttpListener::start(
      addresses, tls,
      [it = self.get()](const HttpRequest& request, const Answer& answer) {
        it->answer(request, answer);
      },
      limits);
  if (!listener) return std::unexpected(listener.error());
  self->listener_ = *std::move(listener);
  return self;
}

std::expected<void, std::string> HttpInterface::listen(const std::vector<std::string>& addresses,
                                                       const TlsFiles& tls,
                                                       const HttpLimits& limits) {
  if (addresses.empty()) return {};
  const auto serve = [this](const HttpRequest& request, const Answer& to) { answer(request, to); };
  auto listener = HttpListener::start(addresses, tls, serve, limits);
  if (!listener) return std::unexpected(listener.error());
  more_listeners_.push_back(*std::move(listener));
  return {};
}

std::expected<void, std::string> HttpInterface::listen_for_monitoring(
    const std::vector<std::string>& addresses, const TlsFiles& tls) {
  if (addresses.empty()) return {};
  const auto serve = [this](const HttpRequest& request, const Answer& answer) {
    if (!serve_monitoring(request, answer)) answer->give(404, "text/plain", "not found\n");
  };
  HttpLimits limits;
  limits.body_bytes = limits.header_bytes;
  auto listener = HttpListener::start(addresses, tls, serve, limits, "--listen-metrics-urls");
  if (!listener) return std::unexpected(listener.error());
  more_listeners_.push_back(*std::move(listener));
  return {};
}

void HttpInterface::stop_accepting() {
  listener_->stop_accepting();
  for (const auto& listener : more_listeners_) listener->stop_accepting();
}

bool HttpInterface::has_requests() {
  return listener_->has_requests() ||
         std::ranges::any_of(more_listeners_, [](const auto& one) { return one->has_requests(); });
}

bool HttpInterface::owes_responses() {
  return listener_->owes_responses() ||
         std::ranges::any_of(more_listeners_, &HttpListener::owes_responses);
}

bool HttpInterface::serve_monitoring(const HttpRequest& request, const Answer& answer) {
  const std::string_view target = request.target;
  const std::string_view path = target.substr(0, target.find('?'));
  if (path != "/metrics" && !is_health_path(path)) return false;
  if (from_another_site(request)) {
    answer->give(403, "text/plain", "cross-origin requests are not allowed\n");
  } else if (!request.reads_page()) {
    reject_method(*answer, "GET, HEAD");
  } else if (path == "/metrics") {
    metrics_.serve(answer);
  } else {
    serve_health(runtime_, path, target.substr(std::min(path.size() + 1, target.size())), answer);
  }
  return true;
}

member::RequestContext HttpInterface::context_of(const HttpRequest& request) {
  member::RequestContext context{runtime_.tokens().credentials_for(request.authorization)};
  context.connection = request.connection;
  context.connection.insecure = insecure_;
  return context;
}

void HttpInterface::answer(const HttpRequest& request, const Answer& answer) {
  if (serve_monitoring(request, answer)) return;
  const std::string_view target = request.target;
  const std::size_t end = std::min(target.find('?'), target.size());
  const std::string_view path = target.substr(0, end);
  if (path == "/trace") {
    if (request.reads_page()) return tell_run(runtime_, request, context_of(request), answer);
    if (request.method == "OPTIONS") return tell_whether_to_ask(runtime_, request, answer);
    return reject_method(*answer, "GET, HEAD, OPTIONS");
  }
  if (from_another_site(request)) {
    return answer->give(403, "text/plain", "cross-origin requests are not allowed\n");
  }
  const auto page = at_path(pages, path);
  const auto call = at_path(http_paths, current_path(path));
  if (page == pages.end() && call == http_paths.end()) {
    return give_error({grpc::StatusCode::NOT_FOUND, "Not Found"}, *answer);
  }
  if (page == pages.end() && request.method != "POST") return reject_method(*answer, "POST");
  if (page != pages.end() && !request.reads_page()) return reject_method(*answer, "GET, HEAD");
  if (page != pages.end() && page->for_onlookers) {
    const auto show = [=, this,
                       query = std::string(target.substr(end))](const member::Response& done) {
      if (!done.result) return give_error(status_of(done), *answer);
      page->show(runtime_, query, answer);
    };
    return runtime_.submit(member::InspectRequest{member::Privilege::read_all_keys},
                           context_of(request), show);
  }
  // The page needs no login, because it asks for one. A browser that cannot log in gets the reason.
  if (path == "/") {
    return runtime_.post([=, this, from = context_of(request).connection](member::Member& local) {
      if (!member::is_anonymous_remote_client(from, local.state().users())) {
        return page->show(runtime_, "", answer);
      }
      const grpc::Status refusal = status_of(store::Error::anonymous_remote_client);
      answer->give(403, "text/plain", refusal.error_message() + "\n");
    });
  }
  if (page != pages.end()) return page->show(runtime_, target.substr(end), answer);
  gateway_.call(*description_of(*call), request, answer);
}

}  // namespace raft::service
