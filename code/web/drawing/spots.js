/**
 * Where the servers of the ring stand, and where their logs do: beside each server as long as there
 * is room for that, else in a rack of rows under the ring, the same places one below the other.
 * In a low and wide picture the rack stands to the right of the ring.
 *
 *     const { spots, rack } = placesOf(names, { width, height }, hasLogs);
 *
 * A spot is { name, angle, x, y, above, radius, width, height, isStacked }; `rack` is
 * { x, top, pitch, room }, or null if no logs stand in one; `racked` says whether they would;
 * `ring` is the size of what is left for the servers, and `rows` the height that the rack takes
 * from it. With `inRows`, the logs are in the rack even if there is room beside the servers, the
 * rack is also to the right in any wide picture, and a large picture is magnified. A size with
 * `below` puts the rack to the right, and keeps that much height free under it. In a `magnified`
 * size, the spots are stacked: a server's words are above or below it.
 */

import { discRadius } from './ring_server.js';

const margin = 12; // around the rack

const isCrowded = (names, { width }, inRows) => inRows || names.length > (width < 480 ? 4 : 5);
const isFlat = ({ width, height }) => width >= 560 && height < 290;
const isWide = ({ width, height }) => width >= 720 && width > 1.6 * height;
const isBeside = (size, inRows) => size.below > 0 || isFlat(size) || (inRows && isWide(size));
const isTall = ({ height }) => height >= 520;
const pitchOf = (size) => (size.width < 480 || isFlat(size) ? 24 : 26); // from row to row
const rowsOf = (names, size, hasLogs) => (hasLogs ? names.length * pitchOf(size) + 2 * margin : 0);

/** The height in which the ring of these servers is round, for a page that can choose. */
export function heightFor(names, width, hasLogs, inRows = false) {
  const size = { width, height: Infinity };
  return isCrowded(names, size, inRows) ? rowsOf(names, size, hasLogs) + 260 : 350;
}

/** The size in which to draw: that of the `room`, or, where something would be cut off in it, a
 * larger one of the same shape, to be shrunk. */
export function sizeFor(names, room, hasLogs, inRows = false) {
  const zoom = Math.min(room.width / (hasLogs ? 1100 : 780), room.height / 420);
  if (inRows && zoom > 1) return scaled(room, 1 / zoom);
  const ring = names.length > 6 ? 250 : 215;
  const rows = rowsOf(names, room, hasLogs);
  const upright = isCrowded(names, room, inRows) ? ring + rows : hasLogs ? 290 : 240;
  const beside = Math.max(ring, rows + belowOf(room));
  if (room.height >= (isBeside(room, inRows) ? beside : upright)) return room;
  return sizeFor(names, scaled(room, 1.04), hasLogs, inRows);
}

const belowOf = ({ height, below = 0 }) => Math.min(below, height / 2);
const scaled = (size, factor) =>
  Object.fromEntries(Object.entries(size).map(([name, length]) => [name, length * factor]));

/** The places for servers of these names; `size` is `{ width, height }` in pixels. */
export function placesOf(names, size, hasLogs, inRows = false) {
  const racked = isCrowded(names, size, inRows) || isFlat(size);
  const beside = isBeside(size, inRows);
  const pitch = inRows ? roomyPitch(names, size, beside) : pitchOf(size);
  const tall = racked && hasLogs ? names.length * pitch + 2 * margin : 0;
  const left = tall && beside ? Math.max(340, size.width * 0.46) : 0; // of the rack
  const rows = left ? 0 : tall;
  const ring = { width: left || size.width, height: size.height - rows };
  const top = (left ? (size.height - belowOf(size) - tall) / 2 : ring.height) + 1.6 * margin;
  const room = Math.min(size.width - left - nameRoom - 2 * margin, 640);
  const x = (left + nameRoom + size.width - room) / 2;
  const rack = tall ? { x, top, pitch, room } : null;
  return { spots: spotsOf(names, ring, racked, size.magnified > 0), rack, racked, ring, rows };
}

const nameRoom = 40; // pixels for the names of the rows

// The grid's rows grow where they take nothing from the ring.
function roomyPitch(names, size, beside) {
  const height = size.height - belowOf(size);
  const spare = beside ? height - 4 * margin : isTall(size) ? height - 360 : 0;
  const most = size.width >= 840 ? 38 : size.magnified ? 35 : 30;
  return Math.max(pitchOf(size), Math.min(spare / names.length, most));
}

// The first on top, then clockwise; two above and two below if four.
function spotsOf(names, { width, height }, racked, isStacked = false) {
  const turn = names.length % 4 === 0 ? Math.PI / names.length : 0;
  const small = Math.min(width, height) < (racked && width >= 480 && names.length < 7 ? 350 : 420);
  const tight = racked && (height < 250 || (names.length > 7 && (width < 480 || height < 320)));
  const radius = tight ? 17 : small ? 21 : discRadius;
  const angles = names.map((_, i) => -Math.PI / 2 + turn + (i * 2 * Math.PI) / names.length);
  const farthest = (along) => Math.max(0.5, ...angles.map((angle) => Math.abs(along(angle))));
  const { right, down } = racked
    ? roomForWords(width, height, radius, isStacked)
    : roomForCards(width, height, radius);
  const stretch = names.length > 6 ? 2.3 : racked && !small ? 1.35 : 1.8;
  const alone = names.length === 1 ? 0 : 1;
  const rx = (alone * Math.min(right, down * stretch)) / farthest(Math.cos);
  // With no server at the very bottom, the ring can grow into that space.
  const lowest = Math.max(...angles.map(Math.sin));
  const slack = racked && [3, 5].includes(names.length) ? down * (1 - lowest) + 9 : 0;
  const wanted = down + slack / (1 + Math.abs(lowest));
  const tallest = right * (racked && small ? 1.45 : 1.25);
  const ry = (alone * Math.min(wanted, tallest)) / farthest(Math.sin);
  const middle = height / 2 + ((wanted - down) * ry) / wanted;
  const spots = new Map();
  names.forEach((name, i) => {
    const angle = angles[i];
    const x = width / 2 + rx * Math.cos(angle);
    const y = middle + ry * Math.sin(angle);
    const above = y < height / 2 - 1;
    spots.set(name, { name, angle, x, y, above, radius, width, height, isStacked });
  });
  return spots;
}

// Beside the discs stand words and strips.
const roomForCards = (width, height, radius) => ({
  right: Math.min(Math.max(width / 2 - Math.min(92, width * 0.19), 60), 270),
  down: Math.min(Math.max(height / 2 - radius - 74, 50), 250),
});

// Outside the discs stand one or two words.
const roomForWords = (width, height, radius, isStacked) => ({
  right: Math.min(Math.max(width / 2 - radius - (isStacked ? 28 : 88), 60), 270),
  down: Math.min(Math.max(height / 2 - radius - (isStacked ? 40 : 52), 40), 250),
});
