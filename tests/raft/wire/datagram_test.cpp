// Every message comes back as it was sent, and what was damaged, misdirected or made up is refused.

#include "raft/wire/datagram.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "raft/core/checksum.h"
#include "raft/storage/encoding.h"
#include "raft/wire/any_message.h"

namespace raft::wire {
namespace {

using testing::HasSubstr;
using testing::StartsWith;

storage::LogOwner receiver_of(const Datagram& datagram) {
  return {.cluster = datagram.cluster, .member = datagram.receiver};
}

// The bytes with the checksum that they would have if they had been sent like this.
std::string sealed(std::string bytes) {
  std::string checksum;
  storage::Encoder(checksum).u32(crc32c(std::string_view(bytes).substr(4)));
  return bytes.replace(0, 4, checksum);
}

template <class M>
class EveryDatagram : public testing::Test {};
template <class Body>
struct TypesIn;
template <class... Bodies>
struct TypesIn<std::variant<Bodies...>> {
  using type = testing::Types<Bodies...>;
};
TYPED_TEST_SUITE(EveryDatagram, TypesIn<Message::Body>::type);

TYPED_TEST(EveryDatagram, ComesBackWhateverItsValues) {
  AnyValues values(1);
  for (int i = 0; i < 1000; ++i) {
    const Datagram sent = values.datagram_with<TypeParam>();
    const auto received = decode(encode(sent), receiver_of(sent));
    ASSERT_TRUE(received) << received.error();
    ASSERT_EQ(*received, sent);
  }
}

TYPED_TEST(EveryDatagram, IsRefusedWithAnyBitFlipped) {
  AnyValues values(2);
  for (int i = 0; i < 10; ++i) {
    const Datagram sent = values.datagram_with<TypeParam>();
    std::string bytes = encode(sent);
    for (std::size_t bit = 0; bit < bytes.size() * 8; ++bit) {
      const auto flip = [&] { bytes[bit / 8] = static_cast<char>(bytes[bit / 8] ^ 1 << bit % 8); };
      flip();
      ASSERT_FALSE(decode(bytes, receiver_of(sent))) << "bit " << bit;
      flip();
    }
  }
}

// Also if somebody has computed the checksum anew.
TYPED_TEST(EveryDatagram, IsRefusedIfItIsNotWhole) {
  const Datagram sent = AnyValues(3).datagram_with<TypeParam>();
  const std::string whole = encode(sent);
  for (std::size_t size = 0; size < whole.size(); ++size) {
    const std::string cut = whole.substr(0, size);
    ASSERT_FALSE(decode(cut, receiver_of(sent))) << size;
    if (size < 4) continue;
    ASSERT_FALSE(decode(sealed(cut), receiver_of(sent))) << size;
  }
  EXPECT_FALSE(decode(whole + '\0', receiver_of(sent)));
  EXPECT_FALSE(decode(sealed(whole + '\0'), receiver_of(sent)));
}

TYPED_TEST(EveryDatagram, MayBeAnyBytes) {
  AnyValues values(4);
  Random random(4);
  for (int i = 0; i < 2000; ++i) {
    const Datagram sent = values.datagram_with<TypeParam>();
    std::string bytes = encode(sent);
    for (std::uint64_t changes = random.between(1, 4); changes > 0; --changes) {
      bytes[random.between(7, bytes.size() - 1)] = static_cast<char>(random.next());
    }
    bytes = sealed(bytes);
    const auto received = decode(bytes, receiver_of(sent));
    if (received) {
      ASSERT_EQ(encode(*received), bytes);
    }
  }
}

// ---- the format

template <class M>
std::uint32_t fingerprint_of() {
  AnyValues values(5);
  std::uint32_t fingerprint = 0;
  for (int i = 0; i < 20; ++i) fingerprint = crc32c(encode(values.datagram_with<M>()), fingerprint);
  return fingerprint;
}
template <class... Bodies>
std::vector<std::uint32_t> fingerprints(const std::variant<Bodies...>*) {
  return {fingerprint_of<Bodies>()...};
}

// Members that are one version apart must not misread each other. If this fails, a message is
// written in another way than before, or has moved in Message::Body: add one to format_version, and
// put here what the failure shows. A new message at the end changes nothing for the others.
TEST(TheFormat, IsThatOfItsVersion) {
  const std::vector<std::uint32_t> version_1{
      1611477640, 185355486,  974771820, 2267423882, 2091073367, 4184077228, 1683541162,
      1186094969, 3097447465, 883902756, 726965019,  4290176217, 1861426315};
  ASSERT_EQ(format_version, 1);
  std::vector<std::uint32_t> now = fingerprints(static_cast<const Message::Body*>(nullptr));
  ASSERT_GE(now.size(), version_1.size());
  now.resize(version_1.size());
  EXPECT_EQ(now, version_1);
}

// Release 0.9 rejects a longer message. It ignores the last 8 bytes of the header, and writes 0.
TEST(TheFormat, HasThePollNumberInTheHeader) {
  const auto expect_only_header_differs = [](auto body) {
    std::string expected = encode({.message = {.body = body}});
    ASSERT_EQ(expected.substr(40, 8), std::string(8, '\0'));
    expected[40] = 7;
    body.poll = 7;
    EXPECT_EQ(encode({.message = {.body = body}}), sealed(expected));
  };
  expect_only_header_differs(RequestPreVote{});
  expect_only_header_differs(RequestPreVoteReply{.vote_granted = true});
}

// docs/formats.md says so.
TEST(TheFormat, IsShort) {
  const auto size_of = [](const Message::Body& body) {
    return encode({.message = {.body = body}}).size();
  };
  EXPECT_EQ(size_of(TimeoutNow{}), header_size);
  EXPECT_EQ(size_of(RequestVoteReply{}), 49u);
  EXPECT_EQ(size_of(AppendEntries{}), 76u);
  EXPECT_EQ(size_of(AppendEntries{.entries = Entries({Entry{.command = Command("x=1")}})}), 92u);
}

// ---- what is said to whom

const storage::LogOwner me{.cluster = 7, .member = 2};

Datagram vote_for(ServerId candidate) {
  return {.cluster = 7,
          .sender = 1,
          .receiver = 2,
          .message = {candidate, ServerId{2}, Term{3}, RequestVoteReply{.vote_granted = true}}};
}

std::string refusal(std::string_view bytes) { return decode(bytes, me).error(); }

// The vote of vote_for(S1), with another byte in this place.
std::string with_byte(std::size_t at, char byte) {
  std::string bytes = encode(vote_for(ServerId{1}));
  bytes.at(at) = byte;
  return bytes;
}

TEST(ADatagram, ThatIsDamagedIsTold) {
  EXPECT_EQ(refusal(""), "the message has a checksum mismatch");
  EXPECT_EQ(refusal(with_byte(30, 'x')), "the message has a checksum mismatch");
  EXPECT_EQ(refusal(with_byte(4, 2)), "the message has a checksum mismatch");
}

TEST(ADatagram, OfAnotherVersionIsNotDamaged) {
  EXPECT_EQ(refusal(sealed(with_byte(4, 2))),
            "the message is written in version 2 of the format, and this member knows version 1: "
            "run one version on all members");
  EXPECT_THAT(refusal(sealed(std::string("\0\0\0\0\x09", 5))), HasSubstr("in version 9"));
}

TEST(ADatagram, ForSomebodyElseIsRefused) {
  Datagram datagram = vote_for(ServerId{1});
  datagram.cluster = 8;
  EXPECT_EQ(refusal(encode(datagram)),
            "the message is for member 2 of cluster 8, and this is member 2 of cluster 7: "
            "check the sender's peer addresses");
  datagram.cluster = 7;
  datagram.receiver = 5;
  EXPECT_THAT(refusal(encode(datagram)), StartsWith("the message is for member 5 of cluster 7"));
}

TEST(ADatagram, ThatNoProgramWroteIsRefused) {
  EXPECT_EQ(refusal(sealed(with_byte(5, 99))), "malformed message: there is no kind 99");
  EXPECT_THAT(refusal(sealed(with_byte(40, 1))), HasSubstr("is not part of a pre-vote"));
  EXPECT_THAT(refusal(sealed(with_byte(header_size, 2))),
              HasSubstr("a flag is neither yes nor no"));
  EXPECT_THAT(refusal(sealed(encode(vote_for(ServerId{1})) + "x")),
              HasSubstr("something stands behind its last field"));
}

// A few bytes cannot make their reader allocate much.
TEST(ADatagram, CannotAnnounceMoreThanItBrings) {
  Datagram datagram = vote_for(ServerId{1});
  datagram.message.body = AppendEntries{.entries = Entries({Entry{.term = {1}}, Entry{}})};
  std::string bytes = encode(datagram);
  const std::size_t count = header_size + 16;
  ASSERT_EQ(bytes.at(count), 2);
  bytes.replace(count, 4, "\xff\xff\xff\xff");
  EXPECT_THAT(refusal(sealed(bytes)), HasSubstr("more entries are announced than fit"));
  bytes = encode(datagram);
  bytes.at(count + 4 + 8) = 4;
  EXPECT_THAT(refusal(sealed(bytes)), HasSubstr("an entry is of no kind that there is"));
}

}  // namespace
}  // namespace raft::wire
