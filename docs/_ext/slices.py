"""A picture that is taller than a sheet of paper, cut into pieces for the printed book. A cut goes
through lines and arrows, and never through words; each piece begins with the names of the servers.
"""

import re
from xml.etree import ElementTree

SHEET = 960  # the most that fits, in units of the picture, of which 720 are its width
SHRUNK = 1080  # what is no taller is shrunk to fit
SLACK = 80  # how much a piece may be taller than the others
HEADS = 34  # the height of the names of the servers
REACH = 20  # how far a letter or a curve can extend beyond its coordinates

ROOT = re.compile(r'<svg [^>]*id="([^"]+)"[^>]*viewBox="0 0 (\d+) (\d+)"[^>]*>')
WORDS = re.compile(r'<text [^>]*?y="(-?\d+)"')
BOX = re.compile(r'<rect [^>]*?y="(-?\d+)"[^>]*? height="(\d+)"')
MOVED = re.compile(r'<g transform="translate\(\d+,(\d+)\)">')


def occupied(picture):
    """From where to where there are words, or boxes around words."""
    places = [(int(y) - 13, int(y) + 5) for y in WORDS.findall(picture)]
    places += [(int(y) - 13, int(y) + 8) for y in MOVED.findall(picture)]  # the legend
    return places + [(int(y) - 1, int(y) + int(height) + 1) for y, height in BOX.findall(picture)
                     if int(height) < SHEET // 3]


def cuts(picture, height):
    """Where the pieces begin, and where the last one ends."""
    taken = occupied(picture)
    room = SHEET - HEADS
    equal = height // -(-height // room)
    found = [0]
    while height - found[-1] > room:
        lowest = found[-1] + min(room, equal + SLACK)
        free = (y for y in range(lowest, found[-1] + SHEET // 3, -1)
                if not any(begin < y < end for begin, end in taken))
        found.append(next(free, lowest))
    return found + [height]


def heights(element, offset=0.0):
    """The y coordinates of an element and of its descendants."""
    if moved := re.match(r"translate\([^,]*,([^)]*)", element.get("transform", "")):
        offset += float(moved[1])
    found = [float(element.get(name)) for name in ("y", "y1", "y2", "cy") if element.get(name)]
    found += [found[0] + float(element.get("height"))] if found and element.get("height") else []
    found += map(float, re.findall(r",(-?[\d.]+)", element.get("points", "")))
    found += map(float, re.findall(r"M[^ ]+ (-?[\d.]+)", element.get("d", "")))
    return [y + offset for y in found] + [y for child in element for y in heights(child, offset)]


def window(shapes, width, begin, end, top):
    """The strip from `begin` to `end`, placed at `top`. It has only the shapes that reach into it,
    because a browser prints the clipped ones too, which takes minutes and gigabytes."""
    visible = "".join(text for ys, text in shapes if min(ys) - REACH < end and
                      max(ys) + REACH > begin)
    return (f'<svg y="{top}" viewBox="0 {begin} {width} {end - begin}" width="{width}" '
            f'height="{end - begin}">{visible}</svg>')


def piece(shapes, width, begin, end):
    above = HEADS if begin else 0
    heads = window(shapes, width, 0, above, 0) if above else ""
    return (f'<svg class="raft-figure" viewBox="0 0 {width} {above + end - begin}" width="100%" '
            f'aria-hidden="true">{heads}{window(shapes, width, begin, end, above)}</svg>')


def sliced(picture):
    """The picture for paper: as it is, or in pieces."""
    root = ROOT.search(picture)
    if not root or int(root[3]) <= SHRUNK:
        return picture
    name, width, height = root[1], int(root[2]), int(root[3])
    shared, shapes = "", []
    for element in ElementTree.fromstring(re.sub(r' xmlns="[^"]*"', "", picture)):
        text = ElementTree.tostring(element, encoding="unicode")
        if element.tag in ("title", "desc", "style", "defs"):
            shared += text
        else:
            shapes.append((heights(element) or [0, height], text))
    places = cuts(picture, height)
    pieces = "".join(piece(shapes, width, *ends) for ends in zip(places, places[1:]))
    # The picture's style rules select its ID, so the element around the pieces takes that ID.
    return (f'<div id="{name}" role="img" aria-labelledby="{name}-title {name}-desc">'
            f'<div class="whole-picture"><svg>{shared}</svg></div>{pieces}</div>')
