/// @file
/// Which of a reader's lines --mine names as different from the book's.

#include "tools/cli/mine/function_diff.h"

#include <gmock/gmock.h>

#include <random>
#include <string>

namespace raft::mine {
namespace {

using testing::ElementsAre;
using testing::IsEmpty;

FunctionBody body_of(std::string_view text) {
  return find_functions(tokenize_source(text, 1), "f").at(0);
}

std::vector<std::string> changes(const std::string& yours, const std::string& books) {
  const std::string left = "void f() { " + yours + "\n}";
  const std::string right = "void f() { " + books + "\n}";
  std::vector<std::string> lines;
  for (const Hunk& hunk : diff_functions(body_of(left), body_of(right))) {
    for (const unsigned line : hunk.yours) lines.push_back(std::to_string(line));
    if (hunk.yours.empty()) lines.push_back("before " + std::to_string(hunk.next_line));
  }
  return lines;
}

TEST(FunctionDiff, style_and_debug_prints_are_not_changes) {
  EXPECT_THAT(changes("int n=1'000; /* } */\nif(n)\n{\n\tputs(\"};\"); g( n ); // don't\n}",
                      "const int n = 1'000; if (n) g(n);"),
              IsEmpty());
}

TEST(FunctionDiff, names_the_line_of_the_change) {
  EXPECT_THAT(changes("a();\ng(x,\nz);", "a(); g(x, y);"), ElementsAre("3"));
  EXPECT_THAT(changes("a();\nb();", "a();\nif (c) b();"), ElementsAre("2"));
  EXPECT_THAT(changes("if (c)\na();\nb();", "if (c) { a(); b(); }"), ElementsAre("3"));
}

TEST(FunctionDiff, a_missing_statement_belongs_in_its_block) {
  const std::string yours = "if (c) {\na();\n}\nd();";
  EXPECT_THAT(changes(yours, "if (c) {\na();\nb();\n}\nd();"), ElementsAre("before 3"));
  EXPECT_THAT(changes(yours, "if (c) {\na();\n}\nb();\nd();"), ElementsAre("before 4"));
}

std::size_t naive_common_length(std::string_view a, std::string_view b) {
  if (a.empty() || b.empty()) return 0;
  if (a[0] == b[0]) return 1 + naive_common_length(a.substr(1), b.substr(1));
  return std::max(naive_common_length(a.substr(1), b), naive_common_length(a, b.substr(1)));
}

TEST(FunctionDiff, names_as_few_lines_as_a_naive_search) {
  for (unsigned seed = 1; seed <= 500; ++seed) {
    std::mt19937 random(seed);
    const auto random_code = [&](std::string& names) {
      std::string code;
      for (auto count = random() % 7; count > 0; --count) {
        names += static_cast<char>('a' + random() % 3);
        code.append(1, names.back()).append("();\n");
      }
      return code;
    };
    std::string yours;
    std::string books;
    const std::string your_code = random_code(yours);
    std::vector<std::string> named = changes(your_code, random_code(books));
    std::erase_if(named, [](const std::string& line) { return line.starts_with("before"); });
    EXPECT_EQ(named.size(), yours.size() - naive_common_length(yours, books)) << seed;
  }
}

TEST(SourceStatements, FindsAssignmentsAndNotComparisons) {
  const auto writes_x = [](const char* code) { return assigns(tokenize_source(code, 1), "x"); };
  for (const char* code : {"x = 1;", "x[a] += 1;", "++x;", "x--;", "x.reset();", "int x = 0;"}) {
    EXPECT_TRUE(writes_x(code)) << code;
  }
  for (const char* code : {"x == 1", "y = x;", "x[a] <= 1", "x.size();", "xs = 1;", "// x = 1"}) {
    EXPECT_FALSE(writes_x(code)) << code;
  }
}

TEST(SourceStatements, FindsOnlyDataMembers) {
  const SourceTokens tokens = tokenize_source(R"(struct Server {
    int a;
    std::map<int, long> b = {{1, 2}};
    struct Inner { int hidden; };
    using Alias = int;
    static constexpr int limit = 3;
    Server(int x) : a(x) { int local; }
    bool f() const { return a > 0; }
    bool c{false};
  };)",
                                              1);
  EXPECT_THAT(find_members(tokens, "Server"), ElementsAre("a", "b", "c"));
}

}  // namespace
}  // namespace raft::mine
