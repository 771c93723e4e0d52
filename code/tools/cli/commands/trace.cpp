// `raft trace`: shows a recorded trace in another form.

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <array>
#include <expected>
#include <ranges>
#include <string>
#include <utility>
#include <vector>

#include "analysis/linearizability/client_history.h"
#include "analysis/linearizability/history_lines.h"
#include "analysis/rendering/perfetto.h"
#include "analysis/rendering/shiviz.h"
#include "analysis/rendering/svg.h"
#include "analysis/rendering/transcript.h"
#include "tools/cli/commands/command.h"
#include "tools/cli/console/run_table.h"
#include "tools/cli/files/trace_file.h"
#include "tools/cli/files/whole_file.h"
#include "web/player/player_page.h"

namespace raft {
namespace {

struct TraceOptions {
  std::vector<std::string> files = {};
  bool merge = false;
  std::string form = {};    // the name of one of the forms below
  std::string output = {};  // a file; none: standard output
  Screen screen = {};
};

using Drawn = std::expected<std::string, std::string>;
using Draw = Drawn (*)(const Trace&, const Screen&);

constexpr std::array<std::pair<const char*, Draw>, 7> forms = {{
    {"terminal",
     [](const Trace& trace, const Screen& screen) -> Drawn {
       return run_table(trace, screen, Detail::everything);
     }},
    {"transcript", [](const Trace& trace, const Screen&) -> Drawn { return transcript(trace); }},
    {"html", [](const Trace& trace, const Screen&) -> Drawn { return player_page(trace); }},
    {"svg", [](const Trace& trace, const Screen&) -> Drawn { return svg(trace); }},
    {"shiviz", [](const Trace& trace, const Screen&) -> Drawn { return shiviz(trace); }},
    {"history",
     [](const Trace& trace, const Screen&) -> Drawn {
       return to_history_lines(client_history(trace));
     }},
    {"perfetto", [](const Trace& trace, const Screen&) -> Drawn { return perfetto(trace); }},
}};

Draw find_form(std::string_view name) {
  for (const auto& [form, draw] : forms) {
    if (form == name) return draw;
  }
  return nullptr;
}

std::string choice() { return fmt::format("{}", fmt::join(forms | std::views::keys, ", ")); }

int trace_command(const TraceOptions& options) {
  const Draw draw = find_form(options.form);
  if (!draw) {
    return refuse(fmt::format("unknown format '{}'; choose from {}", options.form, choice()));
  }
  if (options.files.size() > 1 && !options.merge) {
    return refuse("got several traces; pass one, or add --merge to combine those of one cluster");
  }
  const auto trace =
      options.merge ? read_merged(options.files) : read_trace_file(options.files.front());
  if (!trace) return refuse_with_place(trace.error());
  const bool shown = options.output.empty();
  const Drawn drawn = draw(*trace, shown ? options.screen : Screen{});
  if (!drawn) return refuse(drawn.error());
  if (shown) {
    fmt::print("{}", *drawn);
    return exit_good;
  }
  const auto written = write_file(options.output, *drawn);
  return written ? exit_good : refuse(written.error());
}

// ---- its words and options

constexpr const char* trace_examples = R"(Formats:
  terminal     a table with one column per server
  transcript   one sentence per event
  html         a page that replays the run in a browser
  svg          a space-time diagram
  history      the clients' operations, as input for 'raft check'
  shiviz       a log for https://bestchai.bitbucket.io/shiviz/
  perfetto     JSON for https://ui.perfetto.dev

Examples:
  raft run diagrams/02-election/basic-election.raft --quiet --trace run.jsonl
      Record a trace.
  raft trace run.jsonl --to terminal
      Show it in the terminal.
  raft trace run.jsonl --to html -o run.html
      Convert it to a web page.
  raft trace trace/*.jsonl --merge --to html -o run.html
      Do the same for the traces of a real cluster.)";

}  // namespace

void add_trace(CLI::App& app, Chosen& chosen) {
  const auto options = std::make_shared<TraceOptions>();
  CLI::App& command = *app.add_subcommand("trace", "Convert a recorded trace to another format");
  command.footer(trace_examples);
  command.add_option("FILE", options->files, "Trace (.jsonl); - is standard input")->required();
  command.add_flag("--merge", options->merge, "Combine the members' traces from raftd --trace");
  command.add_option("--to", options->form, "Output format, from the list below (required)")
      ->type_name("FORMAT")
      ->required();
  command.add_option("-o,--output", options->output, "Output file (default: standard output)")
      ->type_name("FILE");
  choose(command, chosen, options, trace_command);
}

}  // namespace raft
