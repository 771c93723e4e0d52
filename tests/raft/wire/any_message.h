#pragma once
// Messages with any values, the extreme ones most of all, also such as no server would send.

#include <cstdint>
#include <limits>
#include <string>
#include <vector>

#include "raft/core/random.h"
#include "raft/node/message_fields.h"
#include "raft/wire/datagram.h"

namespace raft::wire {

class AnyValues {
 public:
  explicit AnyValues(std::uint64_t seed) : random_(seed) {}

  void fill(bool& flag) { flag = random_.next() % 2 == 0; }
  void fill(std::uint64_t& number) {
    constexpr std::uint64_t extremes[] = {0, 1, 255, 256,
                                          std::numeric_limits<std::uint64_t>::max()};
    const std::uint64_t choice = random_.between(0, 9);
    number = choice < 5 ? extremes[choice] : random_.next();
  }
  void fill(std::uint32_t& number) { number = static_cast<std::uint32_t>(random_.next()); }
  void fill(std::uint8_t& number) { number = static_cast<std::uint8_t>(random_.next()); }
  void fill(Term& term) { fill(term.value); }
  void fill(LogIndex& index) { fill(index.value); }
  void fill(ServerId& server) { fill(server.value); }
  void fill(LogPosition& position) { fill(position.term), fill(position.index); }
  void fill(std::string& bytes) {
    bytes.resize(random_.between(0, 1) * random_.between(0, 40));
    for (char& byte : bytes) byte = static_cast<char>(random_.next());
  }
  void fill(Command& command) {
    std::string bytes;
    fill(bytes);
    command = Command(bytes);
  }
  void fill(Entry& entry) {
    fill(entry.term), fill(entry.command);
    entry.kind = static_cast<EntryKind>(random_.between(0, 2));
  }
  void fill(Entries& entries) {
    std::vector<Entry> several(random_.between(0, 3));
    for (Entry& entry : several) fill(entry);
    entries = Entries(std::move(several));
  }
  void fill(Snapshot& snapshot) {
    fill(snapshot.last), fill(snapshot.members_since), fill(snapshot.members);
    fill(snapshot.size), fill(snapshot.checksum);
  }

  template <class M>
  Datagram datagram_with() {
    FieldsOf<M> fields;
    each_named<M>(fields, [&](std::string_view, auto& field) { fill(field); });
    Datagram datagram{.message = {.body = message_with<M>(std::move(fields))}};
    fill(datagram.cluster), fill(datagram.sender), fill(datagram.receiver);
    if constexpr (requires { M::poll; }) fill(std::get<M>(datagram.message.body).poll);
    fill(datagram.message.from), fill(datagram.message.to), fill(datagram.message.term);
    return datagram;
  }

 private:
  Random random_;
};

}  // namespace raft::wire
