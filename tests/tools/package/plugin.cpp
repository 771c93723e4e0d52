// A shared library that contains raft::net, as a plugin or a Python module would.

#include <cstddef>
#include <string>
#include <string_view>

#include "raft/net/replica.h"

namespace {

class Text : public raft::net::StateMachine {
 public:
  std::string apply(std::string_view command) override { return text_ += command; }
  std::string query(std::string_view) const override { return text_; }
  std::string snapshot() const override { return text_; }
  bool restore(std::string_view snapshot) override {
    text_ = snapshot;
    return true;
  }

 private:
  std::string text_;
};

}  // namespace

/// Runs a cluster of one for one command. Returns the length of the text, or 0 after an error.
extern "C" std::size_t append_text(const char* directory, const char* address, const char* text) {
  Text machine;
  raft::net::ReplicaOptions options{.id = 1, .members = {{1, address}}, .directory = directory};
  options.request_timeout *= 12;  // for a busy machine
  const auto replica = raft::net::Replica::start(options, machine);
  return replica ? (*replica)->propose(text).value_or("").size() : 0;
}
