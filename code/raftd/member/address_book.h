#pragma once
/// @file
/// Who the members of a cluster are: their names and addresses, and the numbers by which clients
/// and logs tell them apart. Raft itself knows seats (core/roster.h).

#include <cstdint>
#include <expected>
#include <optional>
#include <string>
#include <string_view>
#include <tuple>
#include <vector>

#include "raft/core/roster.h"
#include "raft/core/server_set.h"
#include "raft/core/vocabulary.h"
#include "raft/storage/segment.h"

namespace raft::member {

/// Whom a member can reach, and where. It begins with what the member was told, and follows the
/// roster in the log. A regular value.
class AddressBook {
 public:
  /// One member.
  struct Entry {
    std::string name = {};                      ///< empty: it was added, and has not started yet
    std::vector<std::string> peer_urls = {};    ///< where the others reach it; they take the first
    std::vector<std::string> client_urls = {};  ///< as far as it has said
    std::string http_url = {};                  ///< likewise, of its pages; "": it has none
    /// Drawn when it joined, so that nobody joins in its name again.
    std::uint64_t first_start = 0;
    bool stays_learner = false;  ///< else it gets a vote as soon as it has caught up
    std::uint64_t id = 0;
    ServerId seat = {};

    /// What a roster says about it.
    static auto parts(auto& self) {
      return std::tie(self.name, self.peer_urls, self.client_urls, self.http_url, self.first_start,
                      self.stays_learner);
    }
    friend bool operator==(const Entry&, const Entry&) = default;
  };

  AddressBook() = default;
  AddressBook(std::uint64_t cluster, const Roster& roster);

  /// @param members  "a=http://127.0.0.1:2380,b=http://127.0.0.1:22380", in any order; a member
  ///                 with several addresses stands there several times
  /// @param token    whatever tells this cluster from others with the same addresses
  /// @return the same book wherever the same was said, or what is wrong with it
  static std::expected<AddressBook, std::string> parse(std::string_view members,
                                                       std::string_view token);

  std::uint64_t cluster() const { return cluster_; }
  /// In the order of their seats.
  const std::vector<AddressBook::Entry>& members() const { return members_; }
  /// None, if nobody is known there, or nobody of this name or id.
  const AddressBook::Entry* find(ServerId seat) const;
  const AddressBook::Entry* find(std::string_view name) const;
  const AddressBook::Entry* find(std::uint64_t id) const;
  /// The id of whoever sits there; 0 for nobody.
  std::uint64_t id_of(std::optional<ServerId> seat) const;
  /// As the log has it.
  Roster roster() const;

  /// Takes in, or replaces, whoever sat in its seat before it.
  void put(AddressBook::Entry member);
  /// Forgets each member whose seat the roster gives to another member, or to none.
  void retain(const Roster& roster);
  /// Takes over what the log says, but keeps whoever came to a seat after its holder there.
  /// @param spoken_to  who is not in it any more is forgotten
  void follow(const Roster& roster, ServerSet spoken_to);

  friend bool operator==(const AddressBook&, const AddressBook&) = default;

 private:
  std::uint64_t cluster_ = 0;
  std::vector<AddressBook::Entry> members_;
};

/// What a roster says about a member, and back; of other bytes, a member without name and address.
Roster::Place place_of(const AddressBook::Entry& member);
AddressBook::Entry entry_of(const Roster::Place& place);

/// "127.0.0.1:2380" of "http://127.0.0.1:2380", or what is wrong with the address.
std::expected<std::string, std::string> host_and_port(std::string_view url);

/// The parts of a list that is written with commas.
std::vector<std::string> split_at_commas(std::string_view list);

}  // namespace raft::member
