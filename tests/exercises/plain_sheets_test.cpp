// Runs the files and commands that two exercises show through the plain program, and compares the
// results with the solutions.

#include <gtest/gtest.h>

#include <fstream>
#include <string>
#include <vector>

#include "plain/storage/storage.h"
#include "plain/store/store.h"

namespace {

using Strings = std::vector<std::string>;

// The page's lines that start with `prefix`, from `column` on.
Strings rows_of(const std::string& exercise, const std::string& prefix, std::size_t column) {
  std::ifstream page(RAFT_SOURCE_DIR "/exercises/" + exercise + "/exercise.md");
  Strings rows;
  for (std::string line; std::getline(page, line);) {
    if (line.starts_with(prefix)) rows.push_back(line.substr(column));
  }
  return rows;
}

Strings answers_of(const std::string& exercise) {
  std::ifstream sheet(RAFT_SOURCE_DIR "/exercises/" + exercise + "/solution/answers.txt");
  Strings answers;
  for (std::string line; std::getline(sheet, line);) {
    answers.push_back(line.substr(line.find(" = ") + 3));
  }
  return answers;
}

std::string starts(const std::string& file) {
  return plain::read_records(file).second ? "no" : "yes";
}

plain::PersistentState recovered(const std::string& file) {
  const plain::Server fresh(2, {1, 2, 3}, 1);
  const std::string items =
      "entry 0" + plain::encode(fresh.log[0]) + plain::read_records(file).first;
  plain::Reader in{items};
  plain::PersistentState state = plain::read_state(in);
  EXPECT_TRUE(in.ok) << items;
  return state;
}

std::string zeroed(std::string file, std::size_t start, std::size_t count) {
  file.replace(start, count, count, '\0');
  return file;
}

TEST(FiveFiles, recover_as_the_exercise_says) {
  const std::string exercise = "07-storage/11-five-files";
  std::string file;
  std::vector<std::size_t> offset = {0, 0};  // of each line; the page starts at line 2
  for (const std::string& record : rows_of(exercise, "line ", 9)) {
    offset.push_back(file.size());
    file += record + "\n";
  }
  ASSERT_EQ(recovered(file).log.back().command, "y=1");

  const std::string cut = file.substr(0, file.find(" entry 4"));
  const std::string flipped = file.substr(0, file.find("y=1")) + "y=3\n";
  const std::string erased = zeroed(file, offset.at(4), file.size() - offset.at(4));
  const bool forgets_vote = recovered(erased).voted_for != recovered(file).voted_for;
  EXPECT_EQ(starts(cut), "yes");
  EXPECT_EQ(answers_of(exercise),
            (Strings{std::to_string(recovered(cut).log.at(3).term),
                     starts(zeroed(file, offset.at(5), 8)), starts(zeroed(file, offset.at(4), 8)),
                     starts(flipped), starts(erased), forgets_vote ? "c" : "a"}));
}

TEST(TwoLockHolders, get_what_the_exercise_says) {
  const std::string exercise = "11-store/07-two-lock-holders";
  plain::Store store;
  Strings results = {""};  // entries start at 1
  Strings holders = {""};
  for (const std::string& command : rows_of(exercise, "entry ", 20)) {
    results.push_back(store.apply(command));
    holders.push_back(store.find("lock").value);
  }
  const std::string event = store.next_change("lock", 1).value_or("");
  EXPECT_EQ(answers_of(exercise),
            (Strings{holders.at(6), event.substr(event.rfind(' ') + 1),
                     results.at(10) == "ok" ? "yes" : "no",
                     std::to_string(store.find("lock").revision), store.find("report").value}));
}

}  // namespace
