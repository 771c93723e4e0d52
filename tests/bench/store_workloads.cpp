#include "bench/store_workloads.h"

#include <algorithm>
#include <cstdint>
#include <numeric>
#include <utility>
#include <variant>

#include "raft/core/ensure.h"
#include "raft/core/random.h"
#include "raftd/security/guard.h"
#include "raftd/security/users.h"
#include "raftd/store/store.h"
#include "raftd/store/store_image.h"
#include "raftd/store/watches.h"

namespace raft::bench {
namespace {

using store::Store;

constexpr const char* prefix = "/registry/pods/";
constexpr const char* prefix_end = "/registry/pods0";
constexpr std::size_t value_bytes = 100;

std::string key_name(std::size_t number) { return prefix + std::to_string(100'000'000 + number); }

std::vector<std::size_t> shuffled(std::size_t size, std::uint64_t seed) {
  std::vector<std::size_t> numbers(size);
  std::iota(numbers.begin(), numbers.end(), std::size_t{0});
  Random random(seed);
  for (std::size_t i = 1; i < size; ++i) std::swap(numbers[i], numbers[random.between(0, i)]);
  return numbers;
}

void apply(Store& store, const store::Request& request) {
  ensure(store.execute(request).has_value(), "a request that succeeds");
}

void put(Store& store, std::string key, store::LeaseId lease = 0) {
  apply(store,
        store::Put{.key = std::move(key), .value = std::string(value_bytes, 'v'), .lease = lease});
}

store::RangeResponse get(const Store& store, const store::Range& range) {
  return std::get<store::RangeResponse>(store.read(range).value().body);
}

// Measures `operation(i)` for each i below `count`, in steps of 1,000.
template <class Operation>
void repeat(const Measure& measure, const char* phase, std::size_t count, Operation operation) {
  std::size_t i = 0;
  measure(phase, [&] {
    for (const std::size_t end = std::min(count, i + 1'000); i < end; ++i) operation(i);
    return i < count;
  });
}

template <class Operation>
void once(const Measure& measure, const char* phase, Operation operation) {
  repeat(measure, phase, 1, [&](std::size_t) { operation(); });
}

// Compacts everything, and tidies until only `remaining` changes and one marker are left.
void compact(const Measure& measure, const char* phase, Store& store, std::size_t remaining) {
  put(store, "marker");
  measure(phase, [&] {
    if (store.keys().compacted() < store.revision()) {
      apply(store, store::Compact{.revision = store.revision()});
    } else {
      store.tidy();
    }
    return store.keys().history().size() > remaining + 1;
  });
}

void paginate(const Measure& measure, const char* phase, const Store& store,
              store::Revision revision, std::size_t keys) {
  store::Range page{.key = prefix, .range_end = prefix_end, .limit = 500, .revision = revision};
  measure(phase, [&] {
    const store::RangeResponse response = get(store, page);
    ensure(std::cmp_equal(response.count, keys), "the number of remaining keys");
    keys -= response.kvs.size();
    page.key = response.kvs.back()->key + '\0';
    return response.more;
  });
}

void many_keys(std::size_t size, const Measure& measure) {
  Store store;
  const auto writes = shuffled(size, 1);
  const auto reads = shuffled(size, 2);
  repeat(measure, "put", size, [&](std::size_t i) { put(store, key_name(writes[i])); });
  repeat(measure, "get", size, [&](std::size_t i) {
    ensure(get(store, {.key = key_name(reads[i])}).count == 1, "a key that exists");
  });
  const store::Range first{.key = prefix, .range_end = prefix_end, .limit = 1};
  repeat(measure, "limit_1", size / 100, [&](std::size_t) {
    ensure(std::cmp_equal(get(store, first).count, size), "the number of keys");
  });
  paginate(measure, "paginate", store, 0, size);
  once(measure, "keys_only", [&] {
    const auto all = get(store, {.key = prefix, .range_end = prefix_end, .keys_only = true});
    ensure(all.kvs.size() == size, "all keys");
  });

  // Replaces a tenth of the keys, so that nearly every part of the index differs from the past.
  const store::Revision past = store.revision();
  for (std::size_t i = 0; i < size / 10; ++i) {
    apply(store, store::DeleteRange{.key = key_name(reads[i])});
    put(store, key_name(reads[size - 1 - i]) + "-new");
  }
  paginate(measure, "paginate_past", store, past, size);

  once(measure, "delete_prefix",
       [&] { apply(store, store::DeleteRange{.key = prefix, .range_end = prefix_end}); });
  repeat(measure, "limit_1_deleted", size / 100,
         [&](std::size_t) { ensure(get(store, first).count == 0, "no keys"); });
  compact(measure, "compact", store, 0);
}

void one_key(std::size_t size, const Measure& measure) {
  Store store;
  repeat(measure, "overwrite_one_key", size, [&](std::size_t) { put(store, key_name(0)); });
  compact(measure, "compact_one_key", store, 1);
}

// A single revision writes all keys, and later ones overwrite them in another order.
void one_revision(std::size_t size, const Measure& measure) {
  store::Keyspace keys;
  for (const std::size_t number : shuffled(size, 1)) keys.put(key_name(number), "old", 0);
  keys.commit();
  Store store(std::move(keys), {}, {});
  for (const std::size_t number : shuffled(size, 2)) put(store, key_name(number));
  compact(measure, "compact_one_revision", store, size);
}

// A user with limited permissions attaches all keys to one lease.
void one_lease(std::size_t size, const Measure& measure) {
  const security::Users users(security::UsersState{
      .enabled = true,
      .users = {{.name = "app", .roles = {"app"}}},
      .roles = {
          {.name = "app", .permissions = {{security::Access::read_write, prefix, prefix_end}}}}});
  const security::Caller caller = security::Recognised{"app", users.revision()};
  Store store;
  apply(store, store::LeaseGrant{.id = 1, .ttl = 10});
  const auto order = shuffled(size, 1);
  repeat(measure, "attach_to_lease", size, [&](std::size_t i) {
    const store::Request request = store::Put{.key = key_name(order[i]), .lease = 1};
    ensure(!security::Guard(caller, users, store.leases()).objection_to(request), "permission");
    apply(store, request);
  });

  ImageOf<Store> image(store);
  RestoringOf<Store> restoring;
  measure("snapshot_and_restore", [&] {
    restoring.add(image.next(64 << 10));
    return image.size() > 0;
  });
  ensure(restoring.finish() == store, "the same store");
  once(measure, "revoke_lease", [&] { apply(store, store::LeaseRevoke{.id = 1}); });
}

// One stream watches every tenth key, alternately as a single key and as a prefix.
void many_watches(std::size_t size, const Measure& measure) {
  Store store;
  for (std::size_t i = 0; i < size; ++i) put(store, key_name(i));
  store::Watches watches;
  const std::size_t count = size / 10;
  const auto watch_all = [&](store::StreamId stream, store::Revision start) {
    for (std::size_t i = 0; i < count; ++i) {
      const std::string key = key_name(10 * i);
      const std::string end = i % 2 == 0 ? "" : key_name(10 * i + 1);
      watches.create(stream, {.key = key, .range_end = end, .start_revision = start}, store);
    }
  };
  watch_all(1, 0);
  apply(store, store::DeleteRange{.key = prefix, .range_end = prefix_end});
  once(measure, "notify_watches", [&] {
    watches.applied(store);
    std::size_t events = 0;
    while (const auto response = watches.next(1, store)) events += response->events.size();
    ensure(events == count, "one event for each watch");
  });
  watch_all(2, 1);
  repeat(measure, "cancel_watches", count,
         [&](std::size_t i) { watches.cancel(2, static_cast<store::WatchId>(i)); });
  ensure(watches.size() == count, "only the first stream's watches");
}

// Each of size / 10 users gets a role of their own and logs in.
void many_users(std::size_t size, const Measure& measure) {
  security::Users users(security::UsersState{.enabled = true});
  const auto execute = [&](const security::Caller& caller, const security::UsersRequest& request) {
    ensure(users.execute(caller, request).has_value(), "a request that succeeds");
  };
  repeat(measure, "add_users", size / 10, [&](std::size_t i) {
    const std::string name = std::to_string(i);
    const security::Caller admin = security::TheCluster{};
    execute(admin, security::AddUser{.name = name});
    execute(admin, security::AddRole{.name = name});
    execute(admin, security::GrantRole{.user = name, .role = name});
    execute(admin, security::GrantPermission{.role = name, .permission = {.key = key_name(i)}});
    execute(security::Recognised{name, users.revision()},
            security::KeepSession{.token_hash = name, .now = 1, .until = 2});
  });
}

}  // namespace

const std::vector<StoreWorkload>& store_workloads() {
  static const std::vector<StoreWorkload> workloads = {
      {many_keys,
       {"put", "get", "limit_1", "paginate", "keys_only", "paginate_past", "delete_prefix",
        "limit_1_deleted", "compact"}},
      {one_key, {"overwrite_one_key", "compact_one_key"}},
      {one_revision, {"compact_one_revision"}},
      {one_lease, {"attach_to_lease", "snapshot_and_restore", "revoke_lease"}},
      {many_watches, {"notify_watches", "cancel_watches"}},
      {many_users, {"add_users"}}};
  return workloads;
}

}  // namespace raft::bench
