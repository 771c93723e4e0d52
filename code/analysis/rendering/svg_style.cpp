/// @file
/// The style sheet of the pictures (rendering/svg.h): their colours, by day and by night.

#include "analysis/rendering/svg.h"

namespace raft {
namespace {

// The colours of terms 1 to 12, after which they begin again: told apart by colour-blind readers,
// and dark (or, on dark ground, light) enough to carry text.
constexpr const char* light =
    "--bg:#fff;--ink:#1d2329;--soft:#5d6873;--faint:#c5ccd3;--panel:#f4f6f8;--on:#fff;"
    "--bad:#ba0c3a;--good:#1a7338;--t0:#66625f;--t1:#1f5fae;--t2:#b04a00;--t3:#007585;"
    "--t4:#8b3d8f;--t5:#7a6300;--t6:#5537c8;--t7:#642d00;--t8:#001e82;--t9:#cd32a0;"
    "--t10:#7864d2;--t11:#730041;--t12:#4b376e;";
constexpr const char* dark =
    "--bg:#131416;--ink:#e3e7ea;--soft:#9aa5b0;--faint:#464e57;--panel:#1f2226;--on:#101214;"
    "--bad:#ff7b8a;--good:#6fd08c;--t0:#98a3ae;--t1:#7fb4ff;--t2:#ffa45e;--t3:#35d0d6;"
    "--t4:#e09ee2;--t5:#dfc64f;--t6:#938aff;--t7:#cd5f00;--t8:#0082e6;--t9:#c84bcd;"
    "--t10:#00917d;--t11:#7d9600;--t12:#c3f514;";

constexpr const char* rules = R"(
F{background:var(--bg);
font-family:system-ui,-apple-system,"Segoe UI",Roboto,"DejaVu Sans",sans-serif;font-size:12px}
F text{fill:var(--ink)}
F .raft-mid{text-anchor:middle}
F .raft-tick{fill:var(--soft);font-size:11px;text-anchor:end}
F .raft-head rect{fill:var(--ink)}
F .raft-head text{fill:var(--bg);font-weight:700;font-size:14px}
F .raft-t0{color:var(--t0)}F .raft-t1{color:var(--t1)}F .raft-t2{color:var(--t2)}
F .raft-t3{color:var(--t3)}
F .raft-t4{color:var(--t4)}F .raft-t5{color:var(--t5)}F .raft-t6{color:var(--t6)}
F .raft-t7{color:var(--t7)}F .raft-t8{color:var(--t8)}F .raft-t9{color:var(--t9)}
F .raft-t10{color:var(--t10)}F .raft-t11{color:var(--t11)}F .raft-t12{color:var(--t12)}
F .raft-follower{fill:currentColor}
F .raft-candidate{stroke:currentColor;stroke-width:1.5}
F .raft-hatch{stroke:currentColor;stroke-width:2}
F .raft-leader{fill:currentColor}
F .raft-down{stroke:var(--faint);stroke-width:2;stroke-dasharray:2 6}
F .raft-paused{stroke:var(--soft);stroke-width:3;stroke-dasharray:6 5}
F .raft-arrow{stroke:currentColor;stroke-width:1.8;fill:none}
F .raft-point{fill:currentColor;stroke:none}
F .raft-reply{stroke-dasharray:5 3;stroke-width:1.4}
F .raft-heartbeat{color:var(--soft);stroke-width:1}
F .raft-cross{stroke:var(--bad);stroke-width:2.4;stroke-linecap:round}
F .raft-open{fill:var(--bg);stroke:currentColor;stroke-width:1.4}
F .raft-label rect{fill:var(--bg);opacity:.93}
F .raft-label text{font-size:11px;fill:currentColor;text-anchor:middle}
F .raft-label .raft-heartbeat{fill:var(--soft)}
F .raft-pill rect{fill:var(--bg);stroke:currentColor}
F .raft-pill text{text-anchor:middle}
F .raft-won rect{fill:currentColor}F .raft-won text{fill:var(--on);font-weight:700}
F .raft-stands rect{stroke-dasharray:4 2;stroke-width:1.6}F .raft-stands text{font-weight:600}
F .raft-fault rect{fill:var(--bad);stroke:var(--bad)}
F .raft-fault text{fill:var(--on);font-weight:700}
F .raft-repair rect{stroke:var(--good);stroke-width:1.6}
F .raft-repair text{fill:var(--good);font-weight:600}
F .raft-client rect{fill:var(--panel);stroke:var(--soft)}
F .raft-quiet rect{stroke:none;fill:var(--bg)}F .raft-quiet text{fill:var(--soft);font-size:11px}
F .raft-cell text{text-anchor:middle;font-size:11px}
F .raft-cell rect{fill:var(--bg);stroke:currentColor;stroke-width:1.2}
F .raft-cell text{fill:currentColor}
F .raft-done rect{fill:currentColor;stroke:var(--bg)}F .raft-done text{fill:var(--on)}
F .raft-compacted rect{fill:var(--faint)}
F .raft-more rect{stroke:none}F .raft-more text{fill:var(--soft)}
F .raft-break{stroke:var(--soft);stroke-width:1.3;fill:none}
F .raft-gap{fill:var(--bg)}
F .raft-pause{fill:var(--soft);font-size:11px;font-style:italic}
F .raft-caption rect{fill:var(--panel)}F .raft-caption text{font-size:13.5px}
F .raft-caption .raft-bar{fill:var(--t1)}
F .raft-world rect{fill:var(--bg)}
F .raft-world text{fill:var(--bad);text-anchor:middle;font-weight:600}
F .raft-world line,F .raft-wall{stroke:var(--bad);stroke-width:1.4;stroke-dasharray:7 4}
F .raft-asked rect{fill:var(--bg)}
F .raft-asked text{fill:var(--soft);text-anchor:middle}
F .raft-healed rect{fill:var(--bg)}
F .raft-healed text{fill:var(--good);text-anchor:middle;font-weight:600}
F .raft-healed line{stroke:var(--good);stroke-width:1.4;stroke-dasharray:7 4}
F .raft-met rect,F .raft-unmet rect{fill:var(--bg)}
F .raft-met text{fill:var(--good);text-anchor:middle}
F .raft-unmet text{fill:var(--bad);text-anchor:middle;font-weight:700}
F .raft-violation rect{fill:var(--bg);stroke:var(--bad);stroke-width:2.5}
F .raft-violation text{font-size:13.5px}
F .raft-violation text.raft-first{fill:var(--bad);font-weight:700}
F .raft-word{fill:var(--soft);font-size:11px}
)";

// Replaces each var(--name) with its color in the light palette.
std::string with_light_colors(std::string css) {
  constexpr std::string_view call = "var(";
  const std::string_view palette = light;
  for (auto at = css.find(call); at != std::string::npos; at = css.find(call, at)) {
    const std::size_t name = at + call.size();
    const std::size_t end = css.find(')', name);
    const std::string key = css.substr(name, end - name) + ":";
    const std::string_view value = palette.substr(palette.find(key) + key.size());
    css.replace(at, end + 1 - at, value.substr(0, value.find(';')));
  }
  return css;
}

}  // namespace

std::string svg_style(const std::string& id) {
  const std::string figure = "#" + id;
  std::string style = figure + "{" + light + "}\n";
  style += "@media(prefers-color-scheme:dark){" + figure + "{" + dark + "}}\n";
  style += "body[data-theme=\"light\"] " + figure + "{" + light + "}\n";
  style += "body[data-theme=\"dark\"] " + figure + "{" + dark + "}\n";
  style += "@media print{" + figure + "," + "body[data-theme] " + figure + "{" + light + "}}";
  return style + rules_of_figure(rules, id);
}

std::string rules_of_figure(std::string_view rules, const std::string& id) {
  std::string text;
  for (std::size_t i = 0; i < rules.size(); ++i) {
    const std::string_view rest = rules.substr(i);
    if (rest.starts_with("F ") || rest.starts_with("F{")) {
      text += "#" + id;
    } else {
      text += rules[i];
    }
  }
  // Most viewers other than browsers lack CSS variables, and skip the @supports block.
  return with_light_colors(text) + "@supports(color:var(--bg)){" + text + "}\n";
}

}  // namespace raft
