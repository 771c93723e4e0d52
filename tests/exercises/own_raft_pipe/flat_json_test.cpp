// The fast path of parse_json gives the same result as nlohmann's parser.

#include "flat_json.h"

#include <gtest/gtest.h>

#include "raft/core/random.h"

namespace raft::protocol {

TEST(FlatJson, lists_each_value_before_its_members) {
  const std::vector<JsonValue> expected = {
      {JsonValue::object, "", "", 0, 6}, {JsonValue::array, "a", "", 0, 3},
      {JsonValue::number, "", "", 12},   {JsonValue::boolean, "", "", 1},
      {JsonValue::string, "b", "x=1"},   {JsonValue::null, "c"}};
  EXPECT_EQ(parse_json(R"({"a":[12,true],"b":"x=1","c":null})"), expected);
  EXPECT_EQ(parse_json(R"( { "a":[1.2e1,true],"b":"x\u003d1","c":null })"
                       "\r"),
            expected);
}

TEST(FlatJson, agrees_with_the_library_on_damaged_replies) {
  const std::string replies[] = {
      R"({"state":{"role":"leader","votedFor":null,"votes":[1,2]},"wakeAt":0,"reads":[]})",
      R"({"messages": [{"to": 2, "success": false, "entries": [{"command": "x=1"}, {}]}]})",
      R"({"a":[[[[[[[[true]]]]]]]],"a":900719925474099,"":"","b":[0,10,"~"]})"};
  using namespace std::string_view_literals;
  constexpr std::string_view characters = "{}[]\",: \t\\u0199.-etfn\0\x1f\x7f\xc3\xa9"sv;
  Random random(1);
  unsigned valid = 0;
  for (int i = 0; i < 20'000; ++i) {
    std::string text = replies[i % 3];
    for (auto edits = random.between(0, 3); edits > 0; --edits) {
      const char added = characters[random.between(0, characters.size() - 1)];
      text.replace(random.between(0, text.size()), random.between(0, 2), random.between(0, 2),
                   added);
    }
    const std::vector<JsonValue> expected = parse_json_slowly(text);
    ASSERT_EQ(parse_json(text), expected) << text;
    valid += expected.empty() ? 0 : 1;
  }
  EXPECT_GT(valid, 5000u);
  EXPECT_LT(valid, 15'000u);
}

}  // namespace raft::protocol
