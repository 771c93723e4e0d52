// Datagrams come out of a stream as they went in, wherever the network cuts it.

#include "raft/wire/framing.h"

#include <gtest/gtest.h>

#include <vector>

namespace raft::wire {
namespace {

const std::vector<std::string> said{"one", "", std::string(300, 'x'), "the last"};

std::string stream_of(const std::vector<std::string>& datagrams) {
  std::string stream;
  for (const std::string& datagram : datagrams) frame(datagram, stream);
  return stream;
}

void take_all(FrameReader& reader, std::vector<std::string>& heard) {
  while (const auto datagram = reader.next().value()) heard.emplace_back(*datagram);
}

TEST(AStream, MayBeCutAnywhere) {
  const std::string stream = stream_of(said);
  for (std::size_t piece = 1; piece <= stream.size(); ++piece) {
    FrameReader reader(300);
    std::vector<std::string> heard;
    for (std::size_t at = 0; at < stream.size(); at += piece) {
      reader.add(std::string_view(stream).substr(at, piece));
      take_all(reader, heard);
    }
    ASSERT_EQ(heard, said) << "in pieces of " << piece;
  }
}

TEST(AStream, HandsOutNothingBeforeItIsWhole) {
  const std::string stream = stream_of({"whole"});
  FrameReader reader(300);
  for (const char byte : stream) {
    EXPECT_EQ(reader.next().value(), std::nullopt);
    reader.add({&byte, 1});
  }
  EXPECT_EQ(reader.next().value(), "whole");
  EXPECT_EQ(reader.next().value(), std::nullopt);
}

TEST(AStream, MayBeReadLaterThanItArrives) {
  FrameReader reader(300);
  reader.add(stream_of(said));
  EXPECT_EQ(reader.next().value(), "one");
  reader.add(stream_of(said));
  std::vector<std::string> heard{"one"};
  take_all(reader, heard);
  EXPECT_EQ(heard.size(), 2 * said.size());
}

TEST(AStream, ThatAnnouncesTooMuchIsRefusedForGood) {
  FrameReader reader(299);
  reader.add(stream_of(said));
  EXPECT_EQ(reader.next().value(), "one");
  EXPECT_EQ(reader.next().value(), "");
  const std::string refusal =
      "a message of 300 bytes is announced, and the longest may have 299: is the sender a member?";
  EXPECT_EQ(reader.next().error(), refusal);
  reader.add("more");
  EXPECT_EQ(reader.next().error(), refusal);
}

}  // namespace
}  // namespace raft::wire
