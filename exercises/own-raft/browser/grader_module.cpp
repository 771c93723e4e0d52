// The grader as a WebAssembly module. grader.js runs it, and plays the reader's program. Like
// `raft own-raft`, an instance performs one task: it grades one level, or replays one scenario.

#include <cstddef>
#include <cstring>
#include <memory>
#include <nlohmann/json.hpp>
#include <string>
#include <string_view>
#include <utility>

#include "analysis/text/lines.h"
#include "battery.h"
#include "checked_run.h"
#include "own_host.h"
#include "program_pool.h"
#include "raft/core/ensure.h"
#include "sim/campaign/draw.h"
#include "sim/simulation/serving_host.h"
#include "verdict_json.h"
#include "web/player/player_page.h"

#define RAFT_IMPORT(name) extern "C" __attribute__((import_module("page"), import_name(#name)))
#define RAFT_EXPORT(name) extern "C" __attribute__((export_name(#name)))

// Evaluates the reader's file again, and returns the number of that copy.
RAFT_IMPORT(start) int page_start(bool quiet);
RAFT_IMPORT(stop) void page_stop(int program);
// Leaves the reply in the input buffer.
RAFT_IMPORT(exchange) void page_exchange(int program, const char* line, std::size_t size);
// Throws a JavaScript exception, after which the instance is discarded.
RAFT_IMPORT(fail) void page_fail(const char* report, std::size_t size);
RAFT_IMPORT(begin) void page_begin(const char* run_name, std::size_t size);
RAFT_IMPORT(finish) void page_finish(const char* result, std::size_t size);

namespace raft {
namespace {

using Json = nlohmann::json;

// The simulator makes servers with a plain function, so what that function needs is global.
struct Session {
  std::string input;
  std::string player_template;
  std::unique_ptr<ProgramPool> pool;
  const void* own_host_vtable = nullptr;
};
Session& session() {
  static Session state;
  return state;
}

class PageProgram {
 public:
  explicit PageProgram(bool quiet) : number_(page_start(quiet)) {}
  PageProgram(const PageProgram&) = delete;
  PageProgram& operator=(const PageProgram&) = delete;
  ~PageProgram() { page_stop(number_); }

  std::string exchange(const std::string& line) const {
    page_exchange(number_, line.data(), line.size());
    return session().input;
  }

 private:
  int number_;
};

Transport start_program(bool quiet) {
  const auto program = std::make_shared<PageProgram>(quiet);
  return {[program](const std::string& line) { return program->exchange(line); },
          [](const std::string& report) { page_fail(report.data(), report.size()); }};
}

// In clang's ABI, an object with virtual functions begins with the address of its class's vtable.
const void* vtable_of(const Host* host) {
  const void* vtable = nullptr;
  std::memcpy(static_cast<void*>(&vtable), static_cast<const void*>(host), sizeof vtable);
  return vtable;
}

std::unique_ptr<Stranger> make_server(const Setup& setup, const Saved& saved) {
  return session().pool->make_server(setup, saved);
}

std::unique_ptr<Host> make_host(const Setup& setup) {
  auto host = host_of(make_server, setup);
  session().own_host_vtable = vtable_of(host.get());
  return host;
}

// Reads the task from the input buffer, and prepares the programs for its level.
Json begin_task() {
  Json task = Json::parse(session().input);
  const unsigned level = task["level"]["number"];
  session().pool = std::make_unique<ProgramPool>(start_program, level == persistence_level);
  return task;
}

void finish_task(const std::string& result) { page_finish(result.data(), result.size()); }

Level level_from(const Json& json) {
  Level level{.number = json["number"],
              .chapter = json["chapter"],
              .seeds = json["seeds"],
              .campaign = json["campaign"],
              .shrink_steps = program_shrink_steps};
  for (const Json& scenario : json["scenarios"]) {
    level.scenarios.push_back({scenario["file"], scenario["text"]});
  }
  return level;
}

Json grade_level(const Level& level) {
  if (auto skipped = skipped_json(level, make_server, false)) return *std::move(skipped);
  ProgramPool& pool = *session().pool;
  // As in the terminal, the first run and the last are checked for determinism.
  bool first_run_checked = false;
  const auto before_run = [&](const BatteryRun& run) {
    if (!first_run_checked) first_run_checked = pool.check_determinism();
    pool.begin_run();
    page_begin(run.name.data(), run.name.size());
  };
  const LevelVerdict verdict = judge_level(level, own_node_type(make_host), before_run);
  pool.check_determinism();
  return verdict_json(verdict);
}

std::string replay_page(std::string text) {
  const NodeType node = own_node_type(make_host);
  if (text.empty()) text = text_of(draw_run(node, 1).lines);
  auto scenario = parse_scenario(text, "replay");
  ensure(scenario.has_value(), "a scenario that the grader wrote");
  const CheckedRun checked(*std::move(scenario), {.node = &node, .go_on = true}, level_in(text));
  return player_page(checked.run().stage().trace()).value_or("");
}

}  // namespace

// This module also links the host of the library's Raft.
ServingHost* serving_without_rtti(Host* host) {
  if (vtable_of(host) != session().own_host_vtable) return nullptr;
  return static_cast<ServingHost*>(host);  // NOLINT(*-static-cast-downcast): checked above
}

std::string_view player_template() { return session().player_template; }

// Resizes the input buffer, for JavaScript to fill.
RAFT_EXPORT(input) char* grader_input(std::size_t size) {
  session().input.resize(size);
  return session().input.data();
}

// The input is {level}, and the result is the verdict.
RAFT_EXPORT(grade) void grader_grade() {
  finish_task(grade_level(level_from(begin_task()["level"])).dump());
}

// The input is {level, scenario, template}, and the result is the player's page. An empty scenario
// stands for the fuzzer's first run.
RAFT_EXPORT(replay) void grader_replay() {
  const Json task = begin_task();
  session().player_template = task["template"];
  finish_task(replay_page(task["scenario"]));
}

}  // namespace raft
