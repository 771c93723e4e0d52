#include "raftd/member/address_book.h"

#include <gmock/gmock.h>

namespace raft::member {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;

constexpr const char* three =
    "a=http://127.0.0.1:2380,b=http://127.0.0.1:22380,c=http://127.0.0.1:32380";

TEST(AnAddressBook, IsTheSameInWhateverOrderItIsWritten) {
  const auto book = AddressBook::parse(three, "token");
  EXPECT_EQ(book, AddressBook::parse("c=http://127.0.0.1:32380,a=http://127.0.0.1:2380,"
                                     "b=http://127.0.0.1:22380",
                                     "token"));
  EXPECT_EQ(book->find("b")->seat, ServerId{2});
  EXPECT_EQ(book->find(book->id_of(ServerId{3}))->name, "c");
}

TEST(AnAddressBook, IsAnotherClustersIfItsTokenIs) {
  const auto one = AddressBook::parse(three, "one");
  const auto other = AddressBook::parse(three, "other");
  EXPECT_NE(one->cluster(), other->cluster());
  EXPECT_NE(one->id_of(ServerId{1}), other->id_of(ServerId{1}));
}

TEST(AnAddressBook, GathersTheAddressesOfAMember) {
  const auto book = AddressBook::parse("a=http://10.0.0.1:2380,a=http://10.1.0.1:2380", "");
  ASSERT_EQ(book->members().size(), 1u);
  EXPECT_THAT(book->find("a")->peer_urls,
              ElementsAre("http://10.0.0.1:2380", "http://10.1.0.1:2380"));
}

TEST(AnAddressBook, FollowsTheLog) {
  AddressBook book = *AddressBook::parse(three, "token");
  Roster roster = book.roster();
  EXPECT_EQ(AddressBook(book.cluster(), roster), book);
  const AddressBook::Entry moved{
      .name = "b", .peer_urls = {"http://127.0.0.1:1"}, .id = book.id_of(ServerId{2}), .seat = {2}};
  roster.give(place_of(moved));
  book.follow(roster, {ServerId{1}, ServerId{2}});
  EXPECT_EQ(*book.find(ServerId{2}), moved);
  EXPECT_EQ(book.find(ServerId{3}), nullptr);
}

TEST(AnAddressBook, KeepsWhoCameAfterWhatTheLogSays) {
  AddressBook book = *AddressBook::parse(three, "token");
  const Roster before = book.roster();
  const AddressBook::Entry later{.name = "d", .id = ~std::uint64_t{0}, .seat = {3}};
  book.put(later);
  book.follow(before, ServerSet::first(3));
  EXPECT_EQ(*book.find(ServerId{3}), later);
}

TEST(AnAddressBook, SaysWhatIsWrong) {
  const auto wrong = [](const char* members) { return AddressBook::parse(members, "").error(); };
  EXPECT_THAT(wrong(""), HasSubstr("at least one member"));
  EXPECT_THAT(wrong("http://127.0.0.1:2380"), HasSubstr("expected NAME=http://"));
  EXPECT_THAT(wrong("a=127.0.0.1:2380"), HasSubstr("expected a URL such as http://"));
  EXPECT_THAT(wrong("a=http://127.0.0.1:99999"), HasSubstr("invalid URL"));
  EXPECT_THAT(wrong("a=http://127.0.0.1:1,b=http://127.0.0.1:1"), HasSubstr("two members have"));
}

}  // namespace
}  // namespace raft::member
