#include "sim/scenario/file_statements.h"

#include <fmt/format.h>

#include <cstddef>
#include <optional>

#include "sim/simulation/file_fault.h"

namespace raft {
namespace {

std::optional<FileSet> take_file_set(ScenarioLine& line) {
  for (std::size_t i = 0; i < file_set_words.size(); ++i) {
    if (line.take_word(file_set_words[i])) return static_cast<FileSet>(i);
  }
  return line.expected("'segment', 'segments', 'snapshot', 'manifest' or 'all'", line.form());
}

std::string file_fault_text(const FileFault& fault) {
  return fmt::format("{} {}", fault.rolls_back ? "reverts" : "loses",
                     file_set_words[static_cast<std::size_t>(fault.files)]);
}

}  // namespace

bool take_file_words(ScenarioLine& line, action::ChangeDisk& disk) {
  if (line.take_word("backup")) {
    disk.backs_up = true;
    return true;
  }
  const bool rolls_back = line.next_is_word("reverts");
  if (!rolls_back && !line.next_is_word("loses")) return false;
  if (disk.file_fault) {
    line.fail("a statement can have only one 'loses' or 'reverts'", "use one line for each");
    return true;
  }
  line.take();
  if (const auto files = take_file_set(line)) disk.file_fault = FileFault{*files, rolls_back};
  return true;
}

std::string file_words_text(const action::ChangeDisk& disk) {
  const std::string text = disk.backs_up ? " backup" : "";
  return disk.file_fault ? text + " " + file_fault_text(*disk.file_fault) : text;
}

StatementOutcome perform_file_words(const action::ChangeDisk& disk, ServerId server, Stage& stage) {
  const std::string name = to_string(server);
  if (disk.file_fault && stage.running(server)) {
    return failed(name + " is running, and only a crashed server can lose files",
                  fmt::format("'crash {}' first", name));
  }
  if (disk.backs_up) stage.back_up_disk(server);
  if (!disk.file_fault) return {};
  const auto done = stage.damage_files(server, *disk.file_fault, file_fault_text(*disk.file_fault));
  if (done) return {};
  return failed(fmt::format("the disk of {} {}", name, done.error()),
                disk.file_fault->rolls_back
                    ? fmt::format("'disk {} backup' makes the copy to revert to", name)
                    : "let the server write the file first");
}

}  // namespace raft
