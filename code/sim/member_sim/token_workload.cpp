// Clients that log in with simple tokens, and the checks of when their tokens expire.

#include <algorithm>
#include <cstddef>
#include <map>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "sim/member_sim/workloads.h"

namespace raft::member_sim {
namespace {

// In a healthy cluster, this is enough for the report of a use to reach the leader, and for the
// end of a session to be applied.
constexpr Millis report_delay{1000};

struct Token {
  struct Use {
    const Host* host = nullptr;
    Millis sent{0};
    Millis answered{0};
  };

  std::size_t position = 0;    // of the model, when its session was last seen
  bool stored = false;         // its session has been seen in the model
  bool ended = false;          // and has been removed
  Millis valid_until{0};       // at least
  Millis touched{0};           // the latest time at which the leader may have learned of a use
  std::vector<Use> uses = {};  // that the leader may not know of yet
};

class TokenWorkload final : public Workload {
 public:
  explicit TokenWorkload(World& world) : Workload(world) {
    world.cluster.hooks.received.emplace_back([this](const member::PeerMessage& message) {
      const auto* const used = std::get_if<member::TokensUsed>(&message);
      if (used == nullptr) return;
      for (const std::string& hash : used->hashes) tokens_[hash].touched = world_.now();
    });
  }

  void perform(Action action, Dice& dice) override {
    if (action != Action::log_in) return;
    const std::string hash = fmt::format("token-{:x}", dice.number(0, 0xffff'ffff));
    const Millis use_for = dice.chance(70) ? any_millis(dice, 1000, 10'000) : Millis(0);
    Host& host = world_.any_host(dice);
    const security::Recognised user{dice.chance(50) ? "root" : limited_user,
                                    world_.model().auth().revision};
    if (dice.chance(15)) return world_.send(host, member::LoginRequest{user});
    world_.note("log in as {} at {}, and use {} for {}", user.user, host.name, hash,
                in_seconds(use_for));
    tokens_[hash].valid_until = world_.now() + world_.at_least(ttl());
    const auto logged_in = [=, this](const Call&, const member::Response& response) {
      if (!response.result) return;
      world_.count("logins");
      use_after(Millis(0), hash, world_.now() + use_for, dice);
    };
    world_.clients.send(host, member::LoginRequest{user, hash}, logged_in, {{member::Anonymous{}}});
  }

  void poll() override {
    for (auto& [hash, token] : tokens_) {
      if (token.ended) continue;
      if (world_.model().auth().sessions.contains(hash)) {
        check_session(hash, token);
      } else if (token.stored) {
        check_end(hash, token);
      }
    }
  }

  std::optional<std::string> unfinished() override {
    const auto& sessions = world_.model().auth().sessions;
    return sessions.empty() ? std::nullopt
                            : std::optional(sessions.begin()->first + " has not expired");
  }

 private:
  Millis ttl() const { return world_.plan.cluster.member.token_ttl; }

  // The last use comes after a pause, and usually finds the token expired.
  void use_after(Millis delay, const std::string& hash, Millis until, Dice dice) {
    world_.cluster.after(delay, [=, this]() mutable {
      if (world_.ending()) return;
      use(hash, dice);
      if (world_.now() > until + ttl()) return;
      const Millis pause =
          world_.now() > until ? ttl() + Millis(1000) : any_millis(dice, 200, 1200);
      use_after(pause, hash, until, dice);
    });
  }

  void use(const std::string& hash, Dice& dice) {
    const member::ReadRequest read{store::Range{world_.any_key(dice)}, dice.chance(50)};
    const auto check = [=, this](const Call& call, const member::Response& response) {
      Token& token = tokens_[hash];
      token.touched = world_.now();
      if (response.result) {
        world_.count("token uses");
        // A member does not look at tokens while authentication is off.
        if (world_.model().auth_disabled_since(call.host_position)) return;
        token.uses.push_back({call.host, call.sent, world_.now()});
      } else if (response.result.error() == store::Error::invalid_auth_token) {
        world_.count("expired tokens rejected");
      }
    };
    world_.clients.send(world_.any_host(dice), read, check, {{member::SimpleToken{hash}}});
  }

  // A use renews the token only if its member can tell the leader.
  void check_session(const std::string& hash, Token& token) {
    const Millis now = world_.now();
    token.position = world_.model().position();
    if (!std::exchange(token.stored, true)) token.touched = now;
    std::erase_if(token.uses, [&](const Token::Use& use) {
      if (now < use.answered + report_delay) return false;
      if (world_.health.served_for(*use.host) >= now - use.sent) {
        token.valid_until = std::max(token.valid_until, use.sent + world_.at_least(ttl()));
      }
      return true;
    });
    const Millis idle = std::min(now - token.touched, world_.health.stable_for());
    if (idle <= world_.at_most(ttl()) + 2 * report_delay) return;
    world_.fail(Guarantee::token_expiry, "The leader has kept {}, unused for {}.", hash,
                in_seconds(idle));
  }

  void check_end(const std::string& hash, Token& token) {
    world_.count("tokens expired");
    token.ended = true;
    if (world_.now() >= token.valid_until || world_.model().auth_disabled_since(token.position)) {
      return;
    }
    world_.fail(Guarantee::token_validity, "The leader ended {}, which was valid until {}.", hash,
                in_seconds(token.valid_until));
  }

  std::map<std::string, Token> tokens_;  // by hash
};

}  // namespace

std::unique_ptr<Workload> token_workload(World& world) {
  return std::make_unique<TokenWorkload>(world);
}

}  // namespace raft::member_sim
