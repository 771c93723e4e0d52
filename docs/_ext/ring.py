"""The ring of servers at one moment of a recorded run, as a picture for where no script draws it:
until a page's script is there, in a browser without one, in an e-book, and where somebody has put
a link to the book. On the pages `code/web/drawing/ring.js` draws the same.

    drawn(servers)      # SVG, of servers as replay.py has them
    painted(servers)    # PNG, by Graphviz
"""

import math
import subprocess
from html import escape

COLOURS = ["#66625f", "#1f5fae", "#b04a00", "#007585"]  # of the terms 0 to 3, as in drawing.css
WIDTH, HEIGHT, RADIUS = 480, 400, 28


def places(servers):
    """Each server with the middle of its disc: the first on top, the others clockwise."""
    for i, server in enumerate(servers):
        angle = 2 * math.pi * i / len(servers) - math.pi / 2
        yield (server, WIDTH / 2 + 158 * math.cos(angle) / math.cos(math.pi / 10),
               HEIGHT / 2 + 98 * math.sin(angle))


# ---- in a page

def drawn(servers):
    """Its classes are those of ring.js, so that a page may colour it in the same way."""
    spots = list(places(servers))
    lines = "".join(f'<line class="link" x1="{x:.0f}" y1="{y:.0f}" x2="{u:.0f}" y2="{v:.0f}" '
                    'stroke="#c5ccd3"/>'
                    for i, (_, x, y) in enumerate(spots) for _, u, v in spots[i + 1:])
    return ('<svg xmlns="http://www.w3.org/2000/svg" class="ring" role="img" '
            f'viewBox="0 0 {WIDTH} {HEIGHT}" '
            f'aria-label="{escape(in_words(servers))}" font-family="sans-serif" font-size="13">'
            + lines + "".join(disc(*spot) for spot in spots) + "</svg>")


def disc(server, x, y):
    colour, leads = COLOURS[server.term], server.says == "leader"
    away = -1 if y < HEIGHT / 2 else 1
    dashes = "" if server.up else ' stroke-dasharray="2 5"'
    look = f"t{server.term} {server.role if server.up else 'down'}"
    return (f'<g class="server {look}" text-anchor="middle">'
            f'<circle class="face" cx="{x:.0f}" cy="{y:.0f}" r="{RADIUS}" stroke-width="2.5" '
            f'stroke="{colour}" fill="{colour if leads else "#fff"}"{dashes}/>'
            f'<text class="name" x="{x:.0f}" y="{y + 6:.0f}" font-weight="700" '
            f'fill="{"#fff" if leads else colour}">{server.name}</text>'
            f'<text class="role" x="{x:.0f}" y="{y + away * 55 + 4.5:.0f}">'
            f"{role_text(server)}</text>"
            + strip(server.log, x, y + away * 68 - (20 if away < 0 else 0)) + "</g>")


def role_text(server):
    return f"{server.says}, term {server.term}" if server.up else server.says


def strip(log, x, y):
    widths = [max(26, 6.1 * len(command) + 9) for _, command in log]
    cells, left = "", x - sum(widths) / 2
    for (term, command), width in zip(log, widths):
        cells += (f'<g class="cell done t{term}"><rect x="{left:.1f}" y="{y}" width="{width:.1f}" '
                  f'height="20" fill="{COLOURS[term]}" stroke="#fff"/>'
                  f'<text x="{left + width / 2:.1f}" y="{y + 14}" fill="#fff" font-size="11">'
                  f"{escape(command)}</text></g>")
        left += width
    return cells


def in_words(servers):
    def holds(server):
        return ", ".join(command for _, command in server.log if command != "-") or "nothing"

    return " ".join(f"{server.name}: {role_text(server)}, its log holds {holds(server)}."
                    for server in servers)


# ---- for a link

def painted(servers, title, words):
    """A picture of 1200 by 630 pixels for sites that cannot draw SVG: the title and the words, and
    the ring beside them."""
    spots = [(server, 670 + (x - WIDTH / 2) * 0.98, 236 - (y - HEIGHT / 2) * 1.15)
             for server, x, y in places(servers)]
    rows = [f'<font point-size="31"><b>{escape(title)}</b></font>', " ",
            *(f'<font point-size="19">{escape(line)}</font>' for line in words)]
    letters = "".join(f'<tr><td width="400" align="text">{row}<br align="left"/></td></tr>'
                      for row in rows)
    graph = ['graph { graph [bgcolor="#fdfcfa" pad=0 dpi=96] edge [color="#c5ccd3" penwidth=2]',
             'node [shape=plain fontname="DejaVu Sans" fontcolor="#1d2329"]',
             'left [label="" pos="0,0"] right [label="" pos="900,472.5"]',
             f'words [pos="245,236" label=<<table border="0" '
             f'cellspacing="0">{letters}</table>>]',
             *(node(*spot) for spot in spots)]
    graph += [f"{a.name} -- {b.name}" for i, (a, *_) in enumerate(spots) for b, *_ in spots[i + 1:]]
    return subprocess.run(["dot", "-Kneato", "-n2", "-Tpng"], capture_output=True, check=True,
                          input="\n".join([*graph, "}"]).encode()).stdout


def node(server, x, y):
    colour, leads = COLOURS[server.term], server.says == "leader"
    return (f'{server.name} [shape=circle fixedsize=true width=0.85 penwidth=3 fontsize=18 '
            f'style="filled{"" if server.up else ",dashed"}" pos="{x:.0f},{y:.0f}" '
            f'color="{colour}" '
            f'fillcolor="{colour if leads else "#ffffff"}" '
            f'fontcolor="{"#ffffff" if leads else colour}" label=<<b>{server.name}</b>>]')
