#include "protocol_stranger.h"

#include <fmt/format.h>

#include <utility>
#include <variant>
#include <vector>

#include "analysis/text/readable.h"
#include "protocol_input.h"

namespace raft {

class ProtocolStranger final : public Stranger {
 public:
  ProtocolStranger(std::shared_ptr<Connection> connection, const Setup& setup, const Saved& saved)
      : connection_(std::move(connection)),
        server_{.setup = setup,
                .features = connection_->features(),
                .state = {.term_and_vote = saved.term_and_vote,
                          .log = saved.log,
                          .commit_index = saved.snapshot.last.index,
                          .last_applied = saved.snapshot.last.index},
                .saved = saved.term_and_vote,
                .snapshot = saved.snapshot} {
    // A host constructs a server with an empty disk before each real start. The state of such a
    // server is known without asking, so its `start` can wait until it has something to do.
    if (saved != Saved{}) start(saved);
  }

  Output step(const Figure2Input& input) override {
    if (history_.empty()) start({});
    if (std::holds_alternative<Tick>(input)) {
      ++now_;
      if (!server_.wake_at || now_ < *server_.wake_at) return {};
      server_.wake_at.reset();
    }
    Asked asked;
    if (const auto* propose = std::get_if<Propose>(&input)) {
      asked = {.kind = Asked::propose, .commands = propose->commands.size()};
    } else if (std::holds_alternative<Reconfigure>(input)) {
      asked.kind = Asked::reconfigure;
    }
    return send(protocol::step_event(input), asked).output;
  }

  Output snapshot_taken(const Snapshot& snapshot) override {
    server_.snapshot = snapshot;
    return send(protocol::snapshot_event(snapshot), {.snapshot = &snapshot}).output;
  }
  Output snapshot_arrived(ServerId from, Term term, const Snapshot& snapshot) override {
    const protocol::Event event = protocol::install_event(from, server_.setup.me, term, snapshot);
    return send(event, {.snapshot = &snapshot}).output;
  }

  // Trying the command on a copy lets one round trip both decide and deliver the result.
  std::string execute(const SessionCommand& request, KeyValueStore& store) override {
    KeyValueStore changed = store;
    std::string result = changed.apply(request.command);
    const protocol::Reply reply = send(protocol::apply_event(request, result), {Asked::apply});
    if (reply.cached_result) return *reply.cached_result;
    store = std::move(changed);
    return result;
  }

  Output read(Ticket ticket) override {
    server_.reads.push_back(ticket);
    return send(protocol::read_event(server_.reads.size())).output;
  }
  Output hear(const ReadMessage& message) override {
    return send(protocol::message_event(message)).output;
  }
  Output hear(const PreVoteMessage& message) override {
    return send(protocol::message_event(message)).output;
  }

  bool hears_of_snapshots() const override { return server_.features.snapshots; }
  bool takes_snapshots() const override { return server_.features.snapshots; }
  bool executes_once() const override { return server_.features.sessions; }
  bool answers_reads() const override { return server_.features.reads; }
  bool hears_read_messages() const override { return server_.features.reads; }
  bool hears_pre_votes() const override { return server_.features.pre_vote; }
  const Figure2& state() const override { return server_.state; }

  std::unique_ptr<Stranger> clone() const override {
    auto copy = std::make_unique<ProtocolStranger>(*this);
    copy->start_number_ = 0;
    return copy;
  }

 private:
  using Asked = protocol::Asked;

  std::uint64_t& starts() { return connection_->starts_[server_.setup.me.value]; }

  void start(const Saved& saved) {
    start_number_ = ++starts();
    exchange(protocol::start_event(server_.setup, saved), {Asked::start});
  }

  protocol::Reply send(const protocol::Event& event, const Asked& asked = {}) {
    if (history_.empty()) start({});
    // A program has one server for each ID. If that is now another one, such as the original of
    // this copy, replaying the inputs brings this one back.
    if (start_number_ != starts()) {
      start_number_ = ++starts();
      for (const std::string& input : history_) connection_->transport_.exchange(input);
    }
    return exchange(event, asked);
  }

  protocol::Reply exchange(const protocol::Event& event, const Asked& asked) {
    const std::string& input = history_.emplace_back(input_line(event, server_.setup.me, now_));
    const std::string reply = connection_->transport_.exchange(input);
    return read_reply(reply, asked, server_, connection_->fail_with(input, reply));
  }

  std::shared_ptr<Connection> connection_;
  protocol::KnownServer server_;
  std::uint64_t now_ = 0;
  std::vector<std::string> history_;  // the inputs, from `start` on
  std::uint64_t start_number_ = 0;
};

Connection::Connection(Transport transport) : transport_(std::move(transport)) {
  const std::string hello = protocol::hello_line();
  const std::string reply = transport_.exchange(hello);
  features_ = protocol::read_features(reply, fail_with(hello, reply));
}

protocol::Fail Connection::fail_with(const std::string& input, const std::string& reply) const {
  return [this, &input, &reply](const std::string& problem) {
    transport_.fail(problem_paragraph(problem) + quoted_line("Input", input) +
                    quoted_line("Reply", reply));
  };
}

std::unique_ptr<Stranger> make_protocol_stranger(std::shared_ptr<Connection> connection,
                                                 const Setup& setup, const Saved& saved) {
  return std::make_unique<ProtocolStranger>(std::move(connection), setup, saved);
}

std::string problem_paragraph(std::string_view problem) {
  constexpr std::size_t width = 78;
  std::string text;
  for (const std::string& line : wrapped(problem, width)) text += line + "\n";
  return text;
}

std::string quoted_line(std::string_view heading, std::string_view line) {
  constexpr std::size_t max_length = 1000;
  const std::string text = shortened(readable(line.substr(0, 4 * max_length + 4)), max_length);
  return fmt::format("\n{}:\n  {}\n", heading, text.empty() ? "(an empty line)" : text);
}

}  // namespace raft
