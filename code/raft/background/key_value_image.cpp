#include "raft/background/key_value_image.h"

namespace raft {

std::uint64_t ImageOf<KeyValueStore>::size() const {
  std::uint64_t size = line_.size();
  for (const auto& [key, value] : values_) size += key.size() + value.size() + 2;
  return size;
}

std::string ImageOf<KeyValueStore>::next(std::uint64_t most) {
  while (line_.size() < most && !values_.empty()) {
    const auto first = values_.extract(values_.begin());
    line_ += first.key() + "=" + first.mapped() + "\n";
  }
  std::string bytes = line_.substr(0, most);
  line_.erase(0, bytes.size());
  return bytes;
}

void RestoringOf<KeyValueStore>::add(std::string_view piece) {
  for (const char byte : piece) {
    if (byte != '\n') {
      line_ += byte;
      continue;
    }
    sound_ = sound_ && store_.apply(line_) == "ok" && line_.find(' ') == std::string::npos;
    line_.clear();
  }
}

std::optional<KeyValueStore> RestoringOf<KeyValueStore>::finish() const {
  if (!sound_ || !line_.empty()) return std::nullopt;
  return store_;
}

}  // namespace raft
