#pragma once
/// @file
/// A state machine with one of the mistakes that fuzz() must find.

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <map>
#include <memory>
#include <random>
#include <sstream>
#include <stdexcept>
#include <string>
#include <unordered_set>
#include <vector>

#include "raft/testing/fuzz.h"

namespace cluster_tests {

enum class Mistake {
  none,
  varying_snapshot,  // which is none either
  clock,
  random_number,
  address_order,
  missing_field,
  merging_restore,
  stale_index,
  changing_query,
  changing_leader,
  changing_snapshot,
  live_view,
  throwing_apply,
  throwing_snapshot,
  failing_restore,
  ungated_command,
  ungated_snapshot,
};

/// "book SEAT NAME", "cancel SEAT", "drop NAME" and "pay NAME". Version 1 adds "refund NAME".
class BoxOffice : public raft::net::StateMachine {
 public:
  explicit BoxOffice(Mistake mistake, std::uint32_t version = 0)
      : mistake_(mistake), version_(version) {}

  std::string apply(std::string_view command) override {
    std::istringstream words{std::string(command)};
    std::string verb;
    std::string first;
    std::string second;
    words >> verb >> first >> second;
    if (verb == "book") return book(first, second);
    if (verb == "cancel") return cancel(first);
    if (verb == "drop") return drop(first);
    if (verb == "pay") return pay(first);
    const bool has_refunds = has(Mistake::ungated_command) ? version_ >= 1 : context().version >= 1;
    if (verb == "refund" && has_refunds) return std::to_string(paid_.erase(first));
    if (has(Mistake::throwing_apply) && seats_.size() > 1)
      throw std::invalid_argument("no such verb");
    return "invalid";
  }

  std::string query(std::string_view name) const override {
    if (has(Mistake::changing_query)) paid_.try_emplace(std::string(name));
    const auto found = paid_.find(std::string(name));
    return std::to_string(paid_.size()) + " payers, " +
           std::to_string(found == paid_.end() ? 0 : found->second) + " paid";
  }

  std::string snapshot() const override {
    if (has(Mistake::throwing_snapshot) && !seats_.empty()) throw std::runtime_error("no room");
    std::vector<std::string> lines;
    for (const auto& [seat, booking] : seats_)
      lines.push_back("seat " + seat + " " + booking->name);
    for (const auto& [name, sum] : paid_)
      lines.push_back("paid " + name + " " + std::to_string(sum));
    if (!has(Mistake::missing_field)) lines.push_back("sales - " + std::to_string(sales_));
    if (has(Mistake::ungated_snapshot) && version_ >= 1) lines.emplace_back("format - 2");
    if (has(Mistake::varying_snapshot)) std::ranges::shuffle(lines, std::random_device());
    if (has(Mistake::changing_snapshot)) paid_.clear();
    std::string bytes;
    for (const std::string& line : lines) bytes += line + "\n";
    return bytes;
  }

  raft::net::SnapshotView snapshot_view() const override {
    if (!has(Mistake::live_view)) return StateMachine::snapshot_view();
    return [this](std::ostream& out) { out << snapshot(); };
  }

  bool restore(std::string_view snapshot) override {
    if (!has(Mistake::merging_restore)) seats_.clear();
    paid_.clear();
    std::istringstream in{std::string(snapshot)};
    for (std::string kind, key, value; in >> kind >> key >> value;) {
      if (kind == "seat") seats_[key] = std::make_unique<Booking>(Booking{key, value});
      if (kind == "paid") paid_[key] = std::stoull(value);
      if (kind == "sales") sales_ = std::stoull(value);
      if (kind == "format" && version_ < 1) return false;
    }
    by_name_.clear();
    if (has(Mistake::stale_index)) return true;
    for (const auto& [seat, booking] : seats_) by_name_[booking->name].insert(booking.get());
    return !has(Mistake::failing_restore) || paid_.size() < 2;
  }

  void leadership_changed(bool leads) override {
    if (has(Mistake::changing_leader) && leads) paid_.clear();
  }
  std::uint32_t machine_version() const override { return version_; }
  std::size_t booked() const { return seats_.size(); }

 private:
  struct Booking {
    std::string seat;
    std::string name;
  };

  bool has(Mistake mistake) const { return mistake_ == mistake; }

  std::string book(const std::string& seat, const std::string& name) {
    if (seats_.contains(seat)) return "taken";
    seats_[seat] = std::make_unique<Booking>(Booking{seat, name});
    by_name_[name].insert(seats_[seat].get());
    std::string ticket = "ticket " + std::to_string(++sales_);
    if (has(Mistake::random_number))
      ticket += " pin " + std::to_string(std::random_device()() % 10);
    if (has(Mistake::clock)) {
      const auto now = std::chrono::system_clock::now().time_since_epoch();
      ticket += " at " + std::to_string(std::chrono::floor<std::chrono::seconds>(now).count());
    }
    return ticket;
  }

  std::string cancel(const std::string& seat) {
    const auto found = seats_.find(seat);
    if (found == seats_.end()) return "free";
    by_name_[found->second->name].erase(found->second.get());
    seats_.erase(found);
    return "cancelled";
  }

  // Cancels one of a customer's seats.
  std::string drop(const std::string& name) {
    const auto& bookings = by_name_[name];
    if (bookings.empty()) return "none";
    const auto by_address = [](const Booking* one) {
      return raft::stirred(std::hash<const Booking*>()(one));
    };
    const Booking* const chosen = has(Mistake::address_order)
                                      ? std::ranges::min(bookings, {}, by_address)
                                      : std::ranges::min(bookings, {}, &Booking::seat);
    std::string seat = chosen->seat;
    cancel(seat);
    return seat;
  }

  std::string pay(const std::string& name) {
    paid_[name] += 10;
    return "ok";
  }

  Mistake mistake_;
  std::uint32_t version_;
  std::map<std::string, std::unique_ptr<Booking>> seats_;
  std::map<std::string, std::unordered_set<const Booking*>> by_name_;
  mutable std::map<std::string, std::uint64_t> paid_;
  std::uint64_t sales_ = 0;
};

inline raft::testing::FuzzOptions box_office_test(Mistake mistake) {
  const auto name = [](raft::Random& random) { return "n" + std::to_string(random.between(1, 3)); };
  const auto command = [=](raft::Random& random) {
    const std::string seat = "s" + std::to_string(random.between(1, 8));
    const std::string customer = name(random);
    const std::vector<std::string> commands{"book " + seat + " " + customer,
                                            "book " + seat + " " + customer,
                                            "cancel " + seat,
                                            "drop " + customer,
                                            "pay " + customer,
                                            "refund " + customer};
    return commands[random.between(0, commands.size() - 1)];
  };
  return {.machine = [=] { return std::make_unique<BoxOffice>(mistake); },
          .command = command,
          .query = name};
}

inline raft::testing::FuzzOptions box_office_upgrade(Mistake mistake) {
  raft::testing::FuzzOptions options = box_office_test(mistake);
  options.upgraded_machine = [=] { return std::make_unique<BoxOffice>(mistake, 1); };
  return options;
}

}  // namespace cluster_tests
