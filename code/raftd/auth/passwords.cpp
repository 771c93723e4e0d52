#include "raftd/auth/passwords.h"

#include <crypt.h>
#include <openssl/crypto.h>
#include <openssl/rand.h>

#include <array>
#include <cstddef>
#include <iterator>
#include <memory>
#include <string_view>
#include <utility>
#include <vector>

#include "raft/core/ensure.h"

namespace raft::service {
namespace {

// Each waits for those before it; who is behind so many has given up before.
constexpr std::size_t most_waiting = 100;

// Nobody's: what is compared where there is no hash, so that the time does not tell who exists.
constexpr const char* nobodys = "$2b$10$CCCCCCCCCCCCCCCCCCCCC.";

std::string crypted(const std::string& password, const std::string& setting) {
  const auto work = std::make_unique<crypt_data>();
  const char* const hash = ::crypt_r(password.c_str(), setting.c_str(), work.get());
  return hash == nullptr ? "" : hash;
}

bool is_bcrypt(std::string_view hash) { return hash.starts_with("$2") && hash.size() == 60; }

}  // namespace

bool usable(const std::string& password) {
  return !password.empty() && password.size() <= 72 && password.find('\0') == password.npos;
}

std::optional<std::string> password_hash(const std::string& password, unsigned cost) {
  if (!usable(password)) return std::nullopt;
  std::array<unsigned char, 16> salt = {};
  ensure(::RAND_bytes(salt.data(), static_cast<int>(salt.size())) == 1, "a random device");
  std::array<char, CRYPT_GENSALT_OUTPUT_SIZE> setting = {};
  const char* const made = ::crypt_gensalt_rn(
      "$2b$", cost, reinterpret_cast<const char*>(salt.data()), static_cast<int>(salt.size()),
      setting.data(), static_cast<int>(setting.size()));
  ensure(made != nullptr, "a cost that bcrypt knows");
  std::string hash = crypted(password, made);
  ensure(is_bcrypt(hash), "a system with bcrypt");
  return hash;
}

bool fits(const std::string& password, const std::string& hash) {
  const bool possible = usable(password) && is_bcrypt(hash);
  const std::string& wanted = possible ? hash : nobodys;
  const std::string found = crypted(password, wanted);
  return possible && found.size() == wanted.size() &&
         ::CRYPTO_memcmp(found.data(), wanted.data(), wanted.size()) == 0;
}

PasswordThread::PasswordThread(unsigned cost) : cost_(cost), thread_([this] { work(); }) {}

PasswordThread::~PasswordThread() {
  {
    const std::lock_guard lock(mutex_);
    stopping_ = true;
  }
  changed_.notify_one();
  thread_.join();
}

bool PasswordThread::add(Job job) {
  const std::lock_guard lock(mutex_);
  if (waiting_.size() >= most_waiting) return false;
  waiting_.push_back(std::move(job));
  changed_.notify_one();
  return true;
}

void PasswordThread::work() {
  while (const std::optional<Job> job = next_job()) job->run();
}

// Returns nothing once the thread is stopping and no job is left.
std::optional<PasswordThread::Job> PasswordThread::next_job() {
  for (std::optional<Job> next;;) {
    std::unique_lock lock(mutex_);
    changed_.wait(lock, [this] { return stopping_ || !waiting_.empty(); });
    if (waiting_.empty()) return std::nullopt;
    std::vector<Job> abandoned;
    for (Job& job : std::exchange(waiting_, {})) {
      job.abandoned() ? abandoned.push_back(std::move(job)) : waiting_.push_back(std::move(job));
    }
    // If clients are timing out, the oldest one is about to, and its check would be wasted too.
    if (!waiting_.empty()) {
      const auto chosen = abandoned.empty() ? waiting_.begin() : std::prev(waiting_.end());
      next = std::move(*chosen);
      waiting_.erase(chosen);
    }
    lock.unlock();
    for (const Job& job : abandoned) job.discard();
    if (next) return next;
  }
}

}  // namespace raft::service
