#include "analysis/rendering/short_words.h"

#include "analysis/rendering/message_words.h"
#include "analysis/rendering/words.h"
#include "analysis/text/readable.h"
#include "analysis/trace/cases.h"

namespace raft {
namespace {

std::string why_lost(trace::LossReason reason) {
  switch (reason) {
    case trace::LossReason::cut:
      return "link cut";
    case trace::LossReason::receiver_down:
      return "receiver down";
    case trace::LossReason::dropped:
      return "dropped";
    case trace::LossReason::lost:
      break;
  }
  return "lost";
}

// The servers in ranges, e.g. "S1–3 S5".
std::string ranges_of(ServerSet servers) {
  std::string text;
  for (unsigned first = 1; first <= ServerId::highest; ++first) {
    const auto in = [&](unsigned id) {
      return id <= ServerId::highest && servers.contains({static_cast<std::uint8_t>(id)});
    };
    if (!in(first)) continue;
    unsigned last = first;
    while (in(last + 1)) ++last;
    text += (text.empty() ? "S" : " S") + std::to_string(first);
    if (last > first) text += (last == first + 1 ? " S" : "–") + std::to_string(last);
    first = last;
  }
  return text;
}

std::string returned(const trace::Returned& e) {
  const std::string who = client_text(e.client, e.client_name) + ": ";
  if (e.outcome == trace::Outcome::refused) return who + "rejected";
  if (e.outcome == trace::Outcome::unknown && e.result.empty()) return who + "no response";
  return who + (e.result.empty() ? "done" : readable(e.result));
}

// Collects the notes of one step.
class Notes {
 public:
  Notes(const Step& step, const Steps& steps, ServerSet everyone)
      : step_(step), steps_(steps), everyone_(everyone) {}

  std::vector<Note> take() {
    for (std::size_t i = 0; i < step_.events.size(); ++i) {
      event_ = &step_.events[i];
      if (steps_.quiet(*event_)) continue;
      if (const auto* sent = std::get_if<trace::Sent>(&event_->what)) {
        i += departure(step_.events.subspan(i), *sent);
      } else {
        std::visit(*this, event_->what);
      }
    }
    return std::move(notes_);
  }

  void operator()(const trace::Sent&) {}
  void operator()(const trace::Delivered& e) {
    if (const Message* message = message_of(e.id)) {
      add(NoteKind::arrival, "← " + to_string(message->from) + " " + brief(*message));
    }
  }
  void operator()(const trace::Lost& e) {
    if (const Message* message = message_of(e.id)) {
      add(NoteKind::loss,
          "✗ " + to_string(message->from) + " " + brief(*message) + ", " + why_lost(e.reason));
    }
  }
  void operator()(const trace::Refused& e) {
    add(NoteKind::fault, e.other_holder ? "rejects: wrong ID" : "rejects: invalid");
  }
  void operator()(const trace::Joined&) { add(NoteKind::other, "joins"); }
  void operator()(const trace::TimedOut&) {}
  void operator()(const trace::RoleChanged& e) {
    // Chapter 1's servers know no terms, and there may be many that take writes.
    if (e.role == RoleName::leader && e.term == Term{})
      return add(NoteKind::role, "accepts writes");
    const std::string term = ", term " + to_string(e.term);
    if (e.role == RoleName::candidate) return add(NoteKind::role, "candidate" + term);
    if (e.role == RoleName::leader) return add(NoteKind::role, "leader" + term);
    if (e.leader) return add(NoteKind::role, "follows " + to_string(*e.leader));
    add(NoteKind::role, "follower" + term);
  }
  void operator()(const trace::Voted& e) {
    if (event_->server != e.candidate) add(NoteKind::vote, "votes for " + to_string(e.candidate));
  }
  void operator()(const trace::Appended& e) {
    // Chapter 1's servers execute at once what they write.
    const bool naive = !e.entries.empty() && e.entries[0].term == Term{};
    const std::string verb = naive ? "applies " : "appends ";
    if (e.entries.size() == 1) return add(NoteKind::log, verb + entry_text(e.entries[0]));
    add(NoteKind::log, "appends " + std::to_string(e.entries.size()) + " entries");
  }
  void operator()(const trace::Truncated& e) {
    add(NoteKind::log, "truncates from " + place(e.first));
  }
  void operator()(const trace::Committed& e) { add(NoteKind::log, "commits " + place(e.index)); }
  void operator()(const trace::Applied&) {}
  void operator()(const trace::MembersChanged& e) {
    if (e.index.value == 0) return;
    const std::string old = e.members.joint() ? ranges_of(e.members.outgoing) + " and " : "";
    const ServerSet learners = e.members.learners;
    add(NoteKind::log, "config " + old + ranges_of(e.members.voters) +
                           (learners.empty() ? "" : " + " + ranges_of(learners)));
  }
  void operator()(const trace::ChangeAbandoned&) { add(NoteKind::other, "aborts the change"); }
  void operator()(const trace::SnapshotTaken& e) {
    add(NoteKind::log, "takes snapshot " + place(e.snapshot.last.index));
  }
  void operator()(const trace::SnapshotInstalled& e) {
    add(NoteKind::log, "installs snapshot " + place(e.snapshot.last.index));
  }
  void operator()(const trace::Saved&) {}
  void operator()(const trace::Crashed&) { add(NoteKind::fault, "CRASH"); }
  void operator()(const trace::Stopped& e) {
    add(NoteKind::fault, (e.at_start ? "FAILS TO START: " : "STOPS: ") + readable(e.why));
  }
  void operator()(const trace::Restarted& e) {
    add(NoteKind::repair, "restarts, term " + to_string(e.term_and_vote.current_term));
  }
  void operator()(const trace::Paused&) { add(NoteKind::fault, "PAUSE"); }
  void operator()(const trace::Resumed&) { add(NoteKind::repair, "resumes"); }
  void operator()(const trace::ClockRate& e) {
    add(NoteKind::fault,
        "clock " + std::to_string(e.permille / 10) + "." + std::to_string(e.permille % 10) + "%");
  }
  void operator()(const trace::DiskChanged& e) {
    if (e.how == "well") return add(NoteKind::repair, "disk healthy");
    add(NoteKind::fault, "disk " + readable(e.how));
  }
  void operator()(const trace::Invoked& e) {
    const std::string verb = e.again ? " retries " : " sends ";
    add(NoteKind::client, client_text(e.client, e.client_name) + verb + readable(e.command));
  }
  void operator()(const trace::Returned& e) { add(NoteKind::client, returned(e)); }
  void operator()(const trace::ReadAsked& e) {
    add(NoteKind::client, "read " + command_text(e.key) + way_of_reading(e.policy));
  }
  void operator()(const trace::ReadAnswered& e) {
    add(NoteKind::client,
        e.value ? command_text(e.key) + " is " + readable(*e.value) : "rejects the read");
  }
  // These concern all, and are told across the whole picture.
  void operator()(const trace::LinkCut&) {}
  void operator()(const trace::LinkMended&) {}
  void operator()(const trace::Partitioned&) {}
  void operator()(const trace::Healed&) {}
  void operator()(const trace::Caption&) {}
  void operator()(const trace::Expectation&) {}
  void operator()(const trace::Violated&) {}

 private:
  void add(NoteKind kind, std::string text) { notes_.push_back({kind, std::move(text), event_}); }

  const Message* message_of(MessageId id) const {
    const trace::Flight* flight = steps_.flights().find(id);
    return flight ? &flight->message() : nullptr;
  }

  // Returns how many more events say the same to others.
  std::size_t departure(std::span<const TraceEvent> events, const trace::Sent& first) {
    const auto receivers = steps_.receivers(events);
    ServerSet to;
    for (const ServerId receiver : receivers) to.add(receiver);
    const bool all = to.size() > 2 && to == everyone_.without(first.message.from);
    add(NoteKind::departure, "→ " + (all ? std::string("all") : to_string(to)) + " " +
                                 brief(first.message) + (first.copy_of ? ", duplicate" : ""));
    return receivers.size() - 1;
  }

  const Step& step_;
  const Steps& steps_;
  ServerSet everyone_;
  const TraceEvent* event_ = nullptr;
  std::vector<Note> notes_;
};

}  // namespace

std::string brief(const Message& message) {
  std::string text = std::visit([](const auto& body) { return label_of(body); }, message.body);
  const std::string_view append = "append";
  const bool naive = message.term == Term{};  // chapter 1's servers know no terms and no logs
  if (naive && text.starts_with(append)) text.replace(0, append.size(), "write");
  if (message.term.value > term_colours) text += ", term " + std::to_string(message.term.value);
  return text;
}

std::vector<Note> notes_of(const Step& step, const Steps& steps, ServerSet everyone) {
  return Notes(step, steps, everyone).take();
}

}  // namespace raft
