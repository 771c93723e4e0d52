// The colours of the drawings: those of terms, of faults and of what is well are told apart and can
// be read, on light ground and on dark; the figures of the book have the same.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';

import { colours } from '../../../code/web/drawing/palette.js';

const read = (file) => readFileSync(new URL(`../../../code/${file}`, import.meta.url), 'utf8');
const style = read('web/drawing/drawing.css');
const figures = read('analysis/rendering/svg_style.cpp');

/** The palettes of a text, as maps from name to colour. */
const palettes = (text) =>
  [...text.matchAll(/--bg[^}]*?--t12: ?#\w+/g)].map(([block]) => {
    const colours = [...block.matchAll(/--(\w+): ?(#\w+)/g)];
    return new Map(colours.map(([, name, hex]) => [name, hex]));
  });

const linear = (hex) =>
  (hex.length === 4 ? [...hex.slice(1)].map((one) => one + one) : hex.slice(1).match(/../g))
    .map((part) => parseInt(part, 16) / 255)
    .map((part) => (part <= 0.04045 ? part / 12.92 : ((part + 0.055) / 1.055) ** 2.4));
const luminance = (hex) => {
  const [red, green, blue] = linear(hex);
  return 0.2126 * red + 0.7152 * green + 0.0722 * blue;
};
const contrast = (a, b) => {
  const [dark, light] = [luminance(a), luminance(b)].sort((x, y) => x - y);
  return (light + 0.05) / (dark + 0.05);
};

// CIE 1976: how different two colours look; a difference of 2 is seen side by side.
const lab = (hex) => {
  const [red, green, blue] = linear(hex);
  const root = (t) => (t > 0.008856 ? Math.cbrt(t) : 7.787 * t + 16 / 116);
  const x = root((0.4124 * red + 0.3576 * green + 0.1805 * blue) / 0.95047);
  const y = root(luminance(hex));
  const z = root((0.0193 * red + 0.1192 * green + 0.9505 * blue) / 1.08883);
  return [116 * y - 16, 500 * (x - y), 200 * (y - z)];
};
const apart = (a, b) => Math.hypot(...lab(a).map((part, i) => part - lab(b)[i]));

const terms = Array.from({ length: colours + 1 }, (_, term) => `t${term}`);
const meant = ['bad', 'good', ...terms];
for (const [ground, palette] of [
  ['light', palettes(style)[0]],
  ['dark', palettes(style)[1]],
]) {
  test(`on ${ground} ground colours that mean something are told apart, and can be read`, () => {
    for (const [i, one] of meant.entries()) {
      const readable = contrast(palette.get(one), palette.get('bg'));
      assert.ok(readable >= 4.5, `${one}: ${readable.toFixed(1)}:1`);
      for (const other of meant.slice(i + 1)) {
        const far = apart(palette.get(one), palette.get(other));
        assert.ok(far >= 25, `${one} and ${other}: ${far.toFixed(0)}`);
      }
    }
  });
}

test('the figures have the colours of the pages', () => {
  const [light, dark] = palettes(figures.replace(/"\s*"/g, ''));
  for (const name of meant) {
    assert.equal(palettes(style)[0].get(name), light.get(name), name);
    assert.equal(palettes(style)[1].get(name), dark.get(name), name);
  }
  assert.deepEqual(palettes(style)[1], palettes(style)[2], 'chosen dark is dark');
});
