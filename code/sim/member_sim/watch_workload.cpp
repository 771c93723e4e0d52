// Watch clients that resume as etcd's client library does, and the checks of what they receive.

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "sim/member_sim/authorization_check.h"
#include "sim/member_sim/bugs.h"
#include "sim/member_sim/request_words.h"
#include "sim/member_sim/watch_client.h"
#include "sim/member_sim/workloads.h"

namespace raft::member_sim {
namespace {

using store::Revision;
using store::WatchResponse;

class WatchWorkload final : public Workload {
 public:
  using Workload::Workload;

  void perform(Action action, Dice& dice) override {
    if (action < Action::watch || action > Action::request_progress) return;
    WatchClient& client = clients_.at(dice.number(0, clients_.size() - 1));
    if (action == Action::watch) return add_watch(client, dice);
    if (client.stream == 0) return;
    if (action == Action::reconnect_watch) {
      connect(client, dice);
      world_.note("{} reconnects to {}", client.name, client.host->name);
    } else if (action == Action::cancel_watch) {
      cancel_watch(client);
    } else {
      world_.note("{} requests progress", client.name);
      client.awaits_progress = true;
      on_stream(client, [&client](member::Member& member) {
        member.request_watch_progress(client.stream);
      });
    }
  }

  void poll() override {
    for (WatchClient& client : clients_) {
      if (client.host == nullptr) continue;
      if (client.must_reconnect || !is_connected(client)) {
        connect(client, dice_);
      } else {
        send_watches(client);
      }
    }
  }

  std::optional<std::string> unfinished() override {
    const Revision latest = world_.model().revision();
    for (const WatchClient& client : clients_) {
      bool all_started = true;
      for (const auto& [id, watch] : client.watches) {
        if (!watch.created || watch.canceling || !events_of(watch, latest).empty()) {
          return fmt::format("watch {} of {} still waits for a response", id, client.name);
        }
        if (!is_permitted(client, watch, world_.model().position())) {
          return fmt::format("watch {} of {} is still open without permission", id, client.name);
        }
        all_started = all_started && watch.request.start_revision <= latest;
      }
      if (client.awaits_progress && all_started) return client.name + " still waits for progress";
    }
    return std::nullopt;
  }

 private:
  static bool is_connected(const WatchClient& client) {
    return client.host->member && client.host->incarnation == client.incarnation;
  }

  // Calls the member, unless the client has reconnected by then.
  template <class Use>
  void on_stream(WatchClient& client, const Use& use) {
    if (!is_connected(client)) return;
    world_.cluster.input(*client.host,
                         [&client, connection = client.connection, use](member::Member& member) {
                           if (client.connection == connection) use(member);
                         });
  }

  void connect(WatchClient& client, Dice& dice) {
    if (client.stream != 0 && is_connected(client)) {
      world_.cluster.input(*client.host, [stream = client.stream](member::Member& member) {
        member.close_watch_stream(stream);
      });
    }
    client.host = &world_.any_host(dice);
    client.incarnation = client.host->incarnation;
    client.stream = 0;
    client.creating.reset();
    client.busy = client.must_reconnect = client.awaits_progress = false;
    client.read_delay = dice.chance(30) ? any_millis(dice, 50, 1500) : Millis(0);
    std::erase_if(client.watches, [](const auto& entry) { return entry.second.canceling; });
    for (auto& [id, watch] : client.watches) {
      if (watch.created) world_.count("watches resumed");
      watch.sent = watch.created = false;
      watch.fragments.clear();
    }

    const std::uint64_t connection = ++client.connection;
    member::WatchSink sink{
        [this, &client, connection](const member::Header&, std::vector<WatchResponse> responses) {
          if (client.connection == connection) receive(client, std::move(responses));
        }};
    sink.on_unavailable = [this, &client, connection](store::Error error) {
      if (!is_denial(error)) world_.count("watch streams ended by an outage");
      if (client.connection != connection) return;
      if (is_denial(error)) check_needs_login(client);
      client.must_reconnect = true;
    };
    if (dice.chance(50)) {
      sink.on_leader_lost = [this, &client, connection] {
        world_.count("streams that lost their leader");
        if (client.connection == connection) client.must_reconnect = true;
      };
    }
    on_stream(client, [this, &client, sink](member::Member& member) {
      client.stream = member.open_watch_stream(sink);
      send_watches(client);
    });
  }

  void add_watch(WatchClient& client, Dice& dice) {
    if (client.watches.size() >= 3) return;
    if (client.watches.empty()) {
      client.credentials = world_.any_caller(dice, 50);
      connect(client, dice);
    }
    auto [key, range_end] = world_.any_keys(dice);
    if (!range_end.empty() && dice.chance(5)) key.clear();
    store::WatchCreate request{.key = std::move(key),
                               .range_end = std::move(range_end),
                               .no_put = dice.chance(10),
                               .no_delete = dice.chance(10),
                               .prev_kv = dice.chance(50),
                               .progress_notify = dice.chance(50),
                               .fragment = dice.chance(40),
                               .id = ++last_id_};
    const auto distance = static_cast<Revision>(dice.number(1, 12));
    if (dice.chance(30)) {
      world_.count("watches from the past");
      request.start_revision = std::max<Revision>(1, world_.model().revision() + 1 - distance);
    } else if (dice.chance(30)) {
      world_.count("watches from the future");
      request.start_revision = world_.model().revision() + 1 + distance;
    }
    world_.note("as {}, {} at {}: watch {} of {}", describe(client.credentials),
                describe(member::Request(member::CreateWatchRequest{0, request})),
                client.host->name, request.id, client.name);
    client.watches[request.id] = {.request = request, .next = request.start_revision};
    send_watches(client);
  }

  void send_watches(WatchClient& client) {
    if (client.stream == 0 || client.creating || !is_connected(client)) return;
    for (auto& [id, watch] : client.watches) {
      if (std::exchange(watch.sent, true)) continue;
      client.creating = id;
      watch.request.start_revision = watch.next;
      watch.applied = client.host->applied_index();
      watch.position = world_.history.highest_position(*client.host);
      member::CreateWatchRequest create{client.stream, watch.request};
      if (!rule_enabled("progress-waits-for-start") && watch.next > world_.model().revision()) {
        create.watch.start_revision =
            world_.model().revision();  // receive() drops the early events
      }
      const auto created = [&client, watch_id = id, connection = client.connection](
                               const Call& call, const member::Response& response) {
        if (client.connection != connection || !response.result) return;
        Watch& accepted = client.watches.at(watch_id);
        accepted.seen = call.seen;
        accepted.compacted = call.host->member->state().store().keys().compacted();
      };
      return world_.clients.send(*client.host, std::move(create), created, {{client.credentials}});
    }
  }

  void cancel_watch(WatchClient& client) {
    for (auto& [id, watch] : client.watches) {
      if (!watch.created || std::exchange(watch.canceling, true)) continue;
      world_.note("{} cancels watch {}", client.name, id);
      return on_stream(client, [&client, watch_id = id](member::Member& member) {
        member.cancel_watch(client.stream, watch_id);
      });
    }
  }

  void receive(WatchClient& client, std::vector<WatchResponse> responses) {
    if (std::exchange(client.busy, true)) {
      world_.fail(Guarantee::driver_contract, "{} got more responses before it acknowledged.",
                  client.name);
    }
    for (WatchResponse& response : responses) {
      if (response.id != store::no_watch) {
        receive_for_watch(client, response);
      } else if (response.canceled) {
        receive_rejection(client, response.cancel_reason);
      } else {
        client.awaits_progress = false;
        for (auto& [id, watch] : client.watches) {
          if (watch.created) check_progress(client, watch, response.revision);
        }
      }
    }
    send_watches(client);
    const auto acknowledge = [this, &client, connection = client.connection] {
      if (client.connection != connection) return;
      on_stream(client, [&client](member::Member& member) {
        client.busy = false;
        member.acknowledge_watch(client.stream);
      });
    };
    if (client.read_delay == Millis(0) || world_.ending()) return acknowledge();
    world_.cluster.after(client.read_delay, acknowledge);
  }

  // etcd's clients do not retry such a watch.
  void receive_rejection(WatchClient& client, const std::string& reason) {
    if (!client.creating) {
      return world_.fail(Guarantee::watch_delivery, "{} got a rejection that it did not expect.",
                         client.name);
    }
    const auto rejected = client.watches.extract(*std::exchange(client.creating, std::nullopt));
    world_.count("watches denied");
    check_denied(client, rejected.mapped(), reason);
  }

  void receive_for_watch(WatchClient& client, WatchResponse& response) {
    const auto found = client.watches.find(response.id);
    if (found == client.watches.end() || found->second.created == response.created) {
      return world_.fail(Guarantee::watch_delivery, "{} got a response for watch {} out of order.",
                         client.name, response.id);
    }
    Watch& watch = found->second;
    if (response.created) {
      world_.clients.check_revision(*client.host, response.revision, watch.seen, "a watch");
      check_permitted(client, watch, watch.position);
      client.creating.reset();
      watch.created = true;
      if (watch.next == 0) watch.next = response.revision + 1;
    } else if (response.canceled) {
      if (response.compact_revision != 0) {
        check_compacted(client, watch, response.compact_revision);
        if (!watch.canceling) return;
      } else if (!watch.canceling) {
        world_.count("watches that lost their permission");
        check_lost_permission(client, watch, response.cancel_reason);
      }
      if (watch.canceling) world_.count("watches canceled");
      client.watches.erase(found);
    } else if (response.fragment && watch.request.fragment) {
      world_.count("watch fragments");
      watch.fragments.insert(watch.fragments.end(), response.events.begin(), response.events.end());
    } else if (response.events.empty()) {
      check_progress(client, watch, response.revision);
    } else {
      response.events.insert(response.events.begin(), watch.fragments.begin(),
                             watch.fragments.end());
      watch.fragments.clear();
      if (!rule_enabled("progress-waits-for-start")) {
        std::erase_if(response.events, [&](const store::Event& event) {
          return event.kv->mod_revision < watch.request.start_revision;
        });
      }
      check_events(client, watch, response);
    }
  }

  // What the watch has yet to receive, up to a revision.
  std::vector<store::Event> events_of(const Watch& watch, Revision last) const {
    std::vector<store::Event> events;
    const store::WatchCreate& request = watch.request;
    for (Revision at = watch.next; at <= std::min(last, world_.model().revision()); ++at) {
      for (const store::Event& event : world_.model().events_at(at)) {
        const bool filtered = event.kv->deleted() ? request.no_delete : request.no_put;
        if (filtered || !in_range(event.kv->key, request.key, request.range_end)) continue;
        events.push_back({event.kv, request.prev_kv ? event.prev_kv : std::nullopt});
      }
    }
    return events;
  }

  // Comparing whole revisions covers order, uniqueness, gaps and atomicity.
  void check_events(const WatchClient& client, Watch& watch, const WatchResponse& response) {
    std::vector<store::Event> expected = events_of(watch, response.revision);
    for (std::size_t i = 0; i < std::min(expected.size(), response.events.size()); ++i) {
      world_.count("watch events");
      const Revision revision = expected[i].kv->mod_revision;
      if (revision < client.host->member->state().store().keys().compacted()) {
        world_.count("watch events older than a compaction");
      }
      const bool may_lack_previous = revision <= world_.model().compacted();
      if (may_lack_previous && !response.events[i].prev_kv) expected[i].prev_kv.reset();
    }
    if (response.events != expected) {
      return fail(Guarantee::watch_delivery, client, watch,
                  fmt::format("received [{}] up to revision {}, instead of [{}]",
                              list(response.events), response.revision, list(expected)));
    }
    world_.clients.check_revision(*client.host, response.revision, 0, "a watch");
    if (expected.empty()) return;
    const Revision last = expected.back().kv->mod_revision;
    check_permitted(client, watch, std::max(watch.position, world_.model().position_of(last)));
    watch.next = last + 1;
  }

  // The read that requires the same permission.
  static member::Request read_of(const Watch& watch) {
    const std::string key = watch.request.key.empty() ? std::string(1, '\0') : watch.request.key;
    return member::ReadRequest{store::Range{key, watch.request.range_end}};
  }

  bool is_permitted(const WatchClient& client, const Watch& watch,
                    std::size_t first_position) const {
    return model_can_decide(world_.model(), {first_position}, client.credentials, read_of(watch),
                            std::nullopt);
  }

  void check_permitted(const WatchClient& client, const Watch& watch, std::size_t first_position) {
    if (is_permitted(client, watch, first_position)) return;
    fail(Guarantee::authorization, client, watch,
         "got a response, although " + describe(client.credentials) + " lacked permission");
  }

  bool can_be_denied(const WatchClient& client, const Watch& watch) const {
    const DecisionWindow window{world_.history.position_at(watch.applied)};
    return model_can_deny(world_.model(), window, client.credentials, read_of(watch));
  }

  void check_denied(const WatchClient& client, const Watch& watch, const std::string& reason) {
    if (can_be_denied(client, watch)) return;
    fail(Guarantee::watch_survival, client, watch, "was canceled with '" + reason + "'");
  }

  // After any other denial, the client could log in and resume the watch.
  void check_lost_permission(const WatchClient& client, const Watch& watch,
                             const std::string& reason) {
    if (reason.ends_with(store::describe(store::Error::permission_denied).text)) {
      return check_denied(client, watch, reason);
    }
    fail(Guarantee::watch_survival, client, watch,
         "was canceled with '" + reason + "', which a new login could have fixed");
  }

  void check_needs_login(const WatchClient& client) {
    world_.count("watch streams ended for a login");
    for (const auto& [id, watch] : client.watches) {
      if (watch.sent && can_be_denied(client, watch)) return;
    }
    world_.fail(Guarantee::watch_survival, "{} told {} to log in, although {} was still valid.",
                client.host->name, client.name, describe(client.credentials));
  }

  // The client would resume after this revision.
  void check_progress(const WatchClient& client, Watch& watch, Revision revision) {
    world_.count("progress notifications");
    const std::vector<store::Event> missing = events_of(watch, revision);
    if (revision + 1 < watch.next) {
      fail(Guarantee::watch_progress, client, watch,
           fmt::format("got progress at revision {}, and would resume before revision {}", revision,
                       watch.next));
    } else if (!missing.empty()) {
      fail(Guarantee::watch_progress, client, watch,
           fmt::format("got progress at revision {} before [{}]", revision, list(missing)));
    }
    world_.clients.check_revision(*client.host, revision, 0, "a watch");
    watch.next = revision + 1;
  }

  // The simulation's events are far too small to fill buffers of the default size.
  void check_compacted(const WatchClient& client, Watch& watch, Revision compacted) {
    world_.count("watches compacted");
    const Revision start = watch.request.start_revision;
    const bool started_too_late = start != 0 && start < watch.compacted;
    const bool skipped = client.host->installed_snapshot > watch.applied;
    const bool small_buffers =
        world_.plan.cluster.member.watch_buffers.total < store::WatchBufferLimits().total;
    if (!started_too_late && !skipped) world_.count("watches over a buffer limit");
    if (compacted <= watch.next || compacted > world_.model().compacted() ||
        (!started_too_late && !skipped && !small_buffers)) {
      fail(Guarantee::watch_survival, client, watch,
           fmt::format("was canceled as compacted at revision {}, although its member had every "
                       "event from revision {} on",
                       compacted, watch.next));
    }
    watch.next = compacted;
    watch.sent = watch.created = false;
  }

  static std::string list(const std::vector<store::Event>& events) {
    std::string text;
    for (const store::Event& event : events) {
      text += (text.empty() ? "" : ", ") + describe(*event.kv);
      if (event.prev_kv) text += " after " + describe(**event.prev_kv);
    }
    return text;
  }

  void fail(Guarantee guarantee, const WatchClient& client, const Watch& watch,
            const std::string& what) {
    world_.fail(guarantee, "Watch {} at {} {}.", watch.request.id, client.host->name, what);
  }

  std::array<WatchClient, 3> clients_ = {{{"watcher A"}, {"watcher B"}, {"watcher C"}}};
  store::WatchId last_id_ = 0;
  Dice dice_{world_.plan.seed};  // for reconnections that are not steps of the plan
};

}  // namespace

std::unique_ptr<Workload> watch_workload(World& world) {
  return std::make_unique<WatchWorkload>(world);
}

}  // namespace raft::member_sim
