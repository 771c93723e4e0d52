#include "raftd/security/guarded_image.h"

#include <utility>

#include "raftd/store/fields_as_bytes.h"

namespace raft {

ImageOf<security::GuardedStore>::ImageOf(const security::GuardedStore& machine)
    : store_(machine.store()) {
  std::string users;
  store::FieldWriter(users).add(machine.users().state());
  store::FieldWriter(users_).add(users.size());
  users_ += users;
}

std::string ImageOf<security::GuardedStore>::next(std::uint64_t most) {
  if (given_ == users_.size()) return store_.next(most);
  std::string bytes = users_.substr(given_, most);
  given_ += bytes.size();
  return bytes;
}

void RestoringOf<security::GuardedStore>::add(std::string_view piece) {
  bytes_ += piece;
  if (!users_ && !take_users()) return;
  has_more_ = has_more_ || !bytes_.empty();
  store_.add(std::exchange(bytes_, {}));
}

// False, if they are not there whole.
bool RestoringOf<security::GuardedStore>::take_users() {
  store::FieldReader reader(bytes_);
  std::uint64_t size = 0;
  reader.take(size);
  if (!reader.sound() || reader.rest().size() < size) return false;
  store::FieldReader of_users(reader.rest().substr(0, size));
  security::UsersState state;
  of_users.take(state);
  sound_ = of_users.at_end();
  users_.emplace(state);
  bytes_.erase(0, sizeof size + size);
  return true;
}

std::optional<security::GuardedStore> RestoringOf<security::GuardedStore>::finish() const {
  if (!users_ && bytes_.empty()) return security::GuardedStore{};
  auto store = store_.finish();
  if (!has_more_ || !sound_ || !store) return std::nullopt;
  return security::GuardedStore(*std::move(store), *users_);
}

}  // namespace raft
