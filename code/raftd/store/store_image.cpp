#include "raftd/store/store_image.h"

#include <tuple>
#include <utility>

#include "raftd/store/fields_as_bytes.h"

namespace raft::store {
namespace {

struct Head {
  Revision revision = 0;
  Revision compacted = 0;
  std::uint64_t leases_chosen = 0;
  std::vector<Lease> leases = {};
  std::vector<Alarm> alarms = {};
  std::uint64_t changes = 0;

  static auto parts(auto& self) {
    return std::tie(self.revision, self.compacted, self.leases_chosen, self.leases, self.alarms,
                    self.changes);
  }
};

Head head_of(const Store& store) {
  return {.revision = store.revision(),
          .compacted = store.keys().compacted(),
          .leases_chosen = store.leases().chosen(),
          .leases = {store.leases().all().begin(), store.leases().all().end()},
          .alarms = store.alarms(),
          .changes = store.keys().history().size()};
}

}  // namespace
}  // namespace raft::store

namespace raft {

ImageOf<store::Store>::ImageOf(const store::Store& state) : history_(state.keys().history()) {
  if (state.has_backlog()) {
    *this = ImageOf(state.without_backlog());
    return;
  }
  std::string head;
  store::FieldWriter(head).add(store::head_of(state));
  store::FieldWriter(begun_).add(head.size());
  begun_ += head;
  left_ = begun_.size() + state.keys().bytes();
}

std::string ImageOf<store::Store>::next(std::uint64_t most) {
  if (begun_.size() - given_ < most) begin_more(most);
  std::string bytes = begun_.substr(given_, most);
  given_ += bytes.size();
  left_ -= bytes.size();
  return bytes;
}

void ImageOf<store::Store>::begin_more(std::uint64_t enough) {
  begun_.erase(0, std::exchange(given_, 0));
  store::FieldWriter writer(begun_);
  for (; begun_.size() < enough && next_ != history_.end(); ++next_) writer.add(**next_);
}

void RestoringOf<store::Store>::add(std::string_view piece) {
  bytes_ += piece;
  if (!has_head_ && !take_head()) return;
  std::string_view rest = bytes_;
  while (changes_left_ > 0 && take_change(rest)) --changes_left_;
  bytes_.erase(0, bytes_.size() - rest.size());
}

bool RestoringOf<store::Store>::take_head() {
  store::FieldReader reader(bytes_);
  std::uint64_t size = 0;
  reader.take(size);
  if (!reader.sound() || reader.rest().size() < size) return false;
  store::FieldReader head_reader(reader.rest().substr(0, size));
  store::Head head;
  head_reader.take(head);
  sound_ = head_reader.at_end();
  has_head_ = true;
  changes_left_ = head.changes;
  keys_ = store::Keyspace(head.revision, head.compacted);
  leases_ = store::Leases(head.leases, head.leases_chosen);
  alarms_ = std::move(head.alarms);
  bytes_.erase(0, sizeof size + size);
  return true;
}

// False, if it is not there whole.
bool RestoringOf<store::Store>::take_change(std::string_view& rest) {
  store::FieldReader reader(rest);
  store::KeyValue change;
  reader.take(change);
  if (!reader.sound()) return false;
  rest = reader.rest();
  const store::Revision last = keys_.history().empty() ? 1 : keys_.history().back()->mod_revision;
  sound_ = sound_ && change.mod_revision >= last && change.mod_revision <= keys_.revision();
  if (!sound_) return true;
  const Shared<store::KeyValue> kept = std::move(change);
  const store::Keyspace::Before before = keys_.restore(kept);
  leases_.move(kept->key, before ? (*before)->lease : 0, kept->lease);
  return true;
}

std::optional<store::Store> RestoringOf<store::Store>::finish() const {
  if (!has_head_ && bytes_.empty()) return store::Store{};
  if (!has_head_ || !sound_ || changes_left_ > 0 || !bytes_.empty()) return std::nullopt;
  return store::Store(keys_, leases_, alarms_);
}

}  // namespace raft
