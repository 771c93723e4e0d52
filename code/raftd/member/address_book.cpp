#include "raftd/member/address_book.h"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>
#include <map>
#include <ranges>
#include <set>
#include <utility>

#include "raft/core/digest.h"
#include "raftd/store/fields_as_bytes.h"

namespace raft::member {
namespace {

// Never 0, which stands for nobody; and with as many numbers above it for those who come later.
std::uint64_t id_from(const std::vector<std::string>& urls, std::string_view token) {
  Digest digest;
  digest.add(token);
  for (const std::string& url : urls) digest.add(std::string_view(url));
  return digest.value() >> 1 | 1;
}

std::optional<std::string> wrong_with(const std::map<std::string, std::set<std::string>>& named) {
  if (named.empty()) return "a cluster needs at least one member";
  if (named.size() > ServerId::highest) {
    return fmt::format("{} members are listed, but a cluster can have at most {}", named.size(),
                       ServerId::highest);
  }
  std::set<std::string> seen;
  for (const auto& [name, urls] : named) {
    for (const std::string& url : urls) {
      if (const auto address = host_and_port(url); !address) return address.error();
      if (!seen.insert(url).second) return fmt::format("two members have the address {}", url);
    }
  }
  return std::nullopt;
}

}  // namespace

std::vector<std::string> split_at_commas(std::string_view list) {
  std::vector<std::string> parts;
  while (!list.empty()) {
    const std::size_t comma = std::min(list.find(','), list.size());
    if (comma > 0) parts.emplace_back(list.substr(0, comma));
    list.remove_prefix(std::min(comma + 1, list.size()));
  }
  return parts;
}

std::expected<std::string, std::string> host_and_port(std::string_view url) {
  std::string_view address;
  for (const std::string_view scheme : {"http://", "https://"}) {
    if (url.starts_with(scheme)) address = url.substr(scheme.size());
  }
  const std::size_t colon = address.rfind(':');
  const std::string_view port = colon == address.npos ? "" : address.substr(colon + 1);
  std::uint16_t number = 0;
  const auto [end, error] = std::from_chars(port.data(), port.data() + port.size(), number);
  if (colon == 0 || port.empty() || error != std::errc{} || end != port.data() + port.size()) {
    return std::unexpected(
        fmt::format("invalid URL '{}': expected a URL such as http://127.0.0.1:2380", url));
  }
  return std::string(address);
}

std::expected<AddressBook, std::string> AddressBook::parse(std::string_view members,
                                                           std::string_view token) {
  std::map<std::string, std::set<std::string>> named;
  for (const std::string& member : split_at_commas(members)) {
    const std::size_t equals = member.find('=');
    if (equals == member.npos || equals == 0) {
      return std::unexpected(
          fmt::format("invalid member '{}': expected NAME=http://HOST:PORT", member));
    }
    named[member.substr(0, equals)].insert(member.substr(equals + 1));
  }
  if (auto wrong = wrong_with(named)) return std::unexpected(*std::move(wrong));
  AddressBook book;
  Digest cluster;
  for (const auto& [name, urls] : named) {
    const std::vector<std::string> peer_urls(urls.begin(), urls.end());
    const ServerId seat{static_cast<std::uint8_t>(book.members_.size() + 1)};
    book.members_.push_back(
        {.name = name, .peer_urls = peer_urls, .id = id_from(peer_urls, token), .seat = seat});
    cluster.add(book.members_.back().id);
  }
  book.cluster_ = cluster.value() | 1;
  return book;
}

AddressBook::AddressBook(std::uint64_t cluster, const Roster& roster) : cluster_(cluster) {
  for (const Roster::Place& place : roster.places()) members_.push_back(entry_of(place));
}

// ---- looking

const AddressBook::Entry* AddressBook::find(ServerId seat) const {
  const auto found = std::ranges::find(members_, seat, &AddressBook::Entry::seat);
  return found == members_.end() ? nullptr : &*found;
}

const AddressBook::Entry* AddressBook::find(std::string_view name) const {
  const auto found = std::ranges::find(members_, name, &AddressBook::Entry::name);
  return found == members_.end() ? nullptr : &*found;
}

const AddressBook::Entry* AddressBook::find(std::uint64_t id) const {
  const auto found = std::ranges::find(members_, id, &AddressBook::Entry::id);
  return found == members_.end() ? nullptr : &*found;
}

std::uint64_t AddressBook::id_of(std::optional<ServerId> seat) const {
  const AddressBook::Entry* const holder = seat ? find(*seat) : nullptr;
  return holder ? holder->id : 0;
}

Roster AddressBook::roster() const {
  Roster roster;
  for (const AddressBook::Entry& member : members_) roster.give(place_of(member));
  return roster;
}

// ---- members come and go

void AddressBook::put(AddressBook::Entry member) {
  std::erase_if(members_, [&](const AddressBook::Entry& one) { return one.seat == member.seat; });
  members_.insert(std::ranges::upper_bound(members_, member.seat, {}, &AddressBook::Entry::seat),
                  std::move(member));
}

void AddressBook::retain(const Roster& roster) {
  std::erase_if(members_, [&](const AddressBook::Entry& one) {
    return roster.holder(one.seat).value != one.id;
  });
}

void AddressBook::follow(const Roster& roster, ServerSet spoken_to) {
  for (const Roster::Place& place : roster.places()) {
    const AddressBook::Entry* const before = find(place.seat);
    if (before && before->id > place.member.value) continue;
    AddressBook::Entry now = entry_of(place);
    // The log has what it said at its first start, if anything.
    if (before && before->id == now.id && !before->client_urls.empty()) {
      now.client_urls = before->client_urls;
      now.http_url = before->http_url;
    }
    put(std::move(now));
  }
  std::erase_if(members_, [&](const AddressBook::Entry& one) {
    return !spoken_to.contains(one.seat) && roster.holder(one.seat).value >= one.id;
  });
}

Roster::Place place_of(const AddressBook::Entry& member) {
  std::string about;
  store::FieldWriter(about).add(member);
  return {member.seat, MemberId{member.id}, std::move(about)};
}

AddressBook::Entry entry_of(const Roster::Place& place) {
  AddressBook::Entry member;
  store::FieldReader reader(place.about);
  reader.take(member);
  if (!reader.at_end()) member = {};
  member.id = place.member.value;
  member.seat = place.seat;
  return member;
}

}  // namespace raft::member
