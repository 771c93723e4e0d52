#include "raftd/http/live_page.h"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "raftd/http/json_gateway.h"
#include "raftd/http/live_feed.h"
#include "raftd/member/authorization.h"
#include "raftd/rpc/translation.h"

namespace raft {
std::string_view live_page();  // made by code/web/live/CMakeLists.txt
}  // namespace raft

namespace raft::service {
namespace {

// As much of the log as a page has room for.
constexpr std::size_t tail = 30;

// Whether it is no page that asks, or the page of a member: that may read the answer.
bool share_with_members(const HttpRequest& request, const member::Member& member,
                        HttpAnswer& answer) {
  const std::string& site = request.origin;
  if (site.empty()) return true;
  const auto is_site = [&](const AddressBook::Entry& one) {
    return one.http_url == site || std::ranges::count(one.client_urls, site) > 0;
  };
  if (!site.ends_with("//" + request.host) &&
      std::ranges::none_of(member.book().members(), is_site)) {
    return false;
  }
  answer.share_with(site);
  return true;
}

// A browser does not say whose page asks if it takes the member for the page's own site. With TLS
// it cannot be fooled so, and with users the page lacks a token.
bool may_be_rebound(const HttpRequest& request, const member::Member& member) {
  const std::string& own = member.book().find(member.status().slot)->http_url;
  return !member.state().users().enabled() && own.starts_with("http:") &&
         own != "http://" + request.host && !is_addressed_directly(request);
}

// Like a watch, a feed may be older than the roles.
Recorder::Listener while_permitted(security::Caller caller, member::ClientConnection connection,
                                   const member::Member& member, Recorder::Listener feed) {
  return [who = std::move(caller), connection, &member,
          tell = std::move(feed)](const std::vector<Recorded>& happened) mutable {
    if (member::is_anonymous_remote_client(connection, member.state().users())) return false;
    if (auto* const known = std::get_if<security::Recognised>(&who)) {
      *known = member.state().users().again(*known).value_or(*known);
    }
    const member::InspectRequest read_all{member::Privilege::read_all_keys};
    return !member::check_privilege(who, read_all, member.state()) && tell(happened);
  };
}

}  // namespace

bool is_addressed_directly(const HttpRequest& request) {
  const std::string name = request.host.substr(0, request.host.rfind(':'));
  return name == "localhost" || name.starts_with('[') ||
         name.find_first_not_of("0123456789.") == name.npos;
}

void show_live_page(Runtime&, std::string_view, const Answer& answer) {
  const std::string_view page = live_page();
  if (page.empty()) {
    return answer->give(
        404, "text/plain",
        "this raftd was built without the status page, because esbuild was missing\n");
  }
  answer->give(200, "text/html; charset=utf-8", std::string(page));
}

void show_members(Runtime& runtime, std::string_view, const Answer& answer) {
  runtime.post([answer](member::Member& member) {
    nlohmann::json list = nlohmann::json::array();
    for (const AddressBook::Entry& one : member.book().members()) {
      list.push_back({{"seat", to_string(one.seat)},
                      {"name", one.name},
                      {"page", one.http_url},
                      {"clients", one.client_urls},
                      {"self", one.id == member.status().member}});
    }
    answer->give(200, "application/json",
                 list.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace));
  });
}

// A browser asks before it shows a member the token that another has given.
void tell_whether_to_ask(Runtime& runtime, const HttpRequest& request, const Answer& answer) {
  runtime.post([answer, request](const member::Member& member) {
    const bool shared = share_with_members(request, member, *answer);
    answer->give(shared ? 200 : 403, "text/plain", "");
  });
}

// Keys and values are in it.
void tell_run(Runtime& runtime, const HttpRequest& request, const member::RequestContext& context,
              const Answer& answer) {
  runtime.post([answer, request, context, &runtime](member::Member& member) {
    if (!share_with_members(request, member, *answer)) {
      return answer->give(403, "text/plain", "cross-origin requests are not allowed\n");
    }
    if (may_be_rebound(request, member)) {
      return answer->give(403, "text/plain",
                          "host not allowed: use this member's IP address or localhost\n");
    }
    const auto follow = [answer, context, &member, &runtime](const member::Response& done) {
      if (!done.result) return give_error(status_of(done), *answer);
      const auto& caller = std::get<security::Caller>(*done.result);
      runtime.trace(while_permitted(caller, context.connection, member, live_feed(answer)), tail);
    };
    member.submit(member::InspectRequest{member::Privilege::read_all_keys}, context, follow);
  });
}

}  // namespace raft::service
