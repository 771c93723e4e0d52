#pragma once
/// @file
/// The page that shows the running cluster (code/web/live), and what it asks for. It is one page of
/// one member, and hears all of them: so it goes on when the member is killed that it came from.

#include <memory>
#include <string_view>

#include "raftd/http/http_listener.h"
#include "raftd/runtime/runtime.h"

namespace raft::service {

using Answer = std::shared_ptr<HttpAnswer>;

/// Whether the member is addressed by a number or as localhost. Any other name may be one that a
/// site on the web has given to this machine (DNS rebinding).
bool is_addressed_directly(const HttpRequest& request);

void show_live_page(Runtime& runtime, std::string_view query, const Answer& answer);
/// Who the members are, and where a browser reaches them.
void show_members(Runtime& runtime, std::string_view query, const Answer& answer);
/// Whether the page of another member may ask for that, with a token.
void tell_whether_to_ask(Runtime& runtime, const HttpRequest& request, const Answer& answer);
/// What happens here, for as long as the client listens and may. Pages of other members can ask.
void tell_run(Runtime& runtime, const HttpRequest& request, const member::RequestContext& context,
              const Answer& answer);

}  // namespace raft::service
