// The two volumes of the PDF and the EPUB: their pages, and the references within and between them.
// The tests read the HTML that the files are made from.

import assert from 'node:assert/strict';
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { test } from 'node:test';
import { fileURLToPath, pathToFileURL } from 'node:url';

import { emptyPage, missing } from '../../web/browser/pages.mjs';

const build = process.env.RAFT_BUILD ?? fileURLToPath(new URL('../../../build', import.meta.url));
const site = join(build, 'site');
const skip = existsSync(site) ? false : 'no site: ./learn site builds it';
const contents = { book: 'docs/epub', companion: 'docs/companion' };
const volumes = Object.keys(contents);

const read = (...path) => readFileSync(join(...path), 'utf8');
const all = (text, pattern) => [...text.matchAll(pattern)].map((match) => match[1]);
const links = (html) => all(html, /<a [^>]*href="(?!https?:)([^"]*)"/g);

/** Maps the name of each page below `folder` to its HTML. */
function pagesIn(folder, ending, prefix = '') {
  return new Map(readdirSync(join(folder, prefix)).flatMap((entry) => {
    const path = join(prefix, entry);
    if (statSync(join(folder, path)).isDirectory()) return [...pagesIn(folder, ending, path)];
    const isPage = /^(docs|chapters|exercises)\//.test(path) && path.endsWith(ending);
    return isPage ? [[path.slice(0, -ending.length), read(folder, path)]] : [];
  }));
}

const printed = (volume) =>
  /<article.*<\/article>/s.exec(read(build, `book/single/${contents[volume]}.html`))[0];

const formats = {
  EPUB: (volume) => pagesIn(join(build, 'book/epub', volume), '.xhtml'),
  PDF: (volume) => new Map(`${contents[volume]}"${printed(volume)}`.split('<span id="document-')
    .map((text) => [text.slice(0, text.indexOf('"')), text])),
};

/** The text of `html`, with [PAGE#ANCHOR] for each page number. */
const textOf = (html) => html.replace(/<span class="page-number" data-of="([^"]+)">/g, '[$1]')
  .replace(/<[^>]+>/g, '').replace(/&#8239;|\s+/g, ' ');

for (const [format, pagesOf] of Object.entries(formats)) {
  test(`${format}: the book has the chapters, and the companion has the rest`, { skip }, () => {
    const [book, companion] = volumes.map((volume) => [...pagesOf(volume).keys()]);
    const onSite = [...pagesIn(site, '.html')]
      .filter(([, html]) => html.includes('<article')).map(([name]) => name);
    const others = ['epub', 'five-minutes', 'one-evening', 'preface', 'conclusion', 'questions',
      'paxos', 'generals', 'membership-proof', 'lease-reads', 'glossary']
      .map((name) => `docs/${name}`);
    assert.deepEqual(book.sort(),
      [...onSite.filter((name) => name.endsWith('/chapter')), ...others].sort());
    const siteOnly =
      /^docs\/(reference\/.*|contents\/.*|index|architecture|contributing|authoring|figures)$/;
    const rest = onSite.filter((name) => !book.includes(name) && !siteOnly.test(name));
    assert.deepEqual(companion.sort(), [contents.companion, ...rest].sort());
  });

  test(`${format}: figures, listings and exercises have the site's numbers`, { skip }, () => {
    const numbers = (html) => all(html, /(?:item-number|exercise-link)[^>]*>(\w+ \d+\.?\w+)/g);
    const chapters = [...pagesOf('book')].filter(([name]) => name.startsWith('chapters/'));
    for (const [name, html] of chapters) {
      assert.ok(numbers(html).length > 0, name);
      assert.deepEqual(numbers(html), numbers(read(site, `${name}.html`)), name);
    }
  });

  test(`${format}: exercises and their chapters refer to each other`, { skip }, () => {
    const [book, companion] = volumes.map(pagesOf);
    const exercises = [...companion].filter(([name]) => name.endsWith('/exercise'));
    assert.ok(exercises.length > 0);
    for (const [name, html] of exercises) {
      const chapter = `chapters/${name.split('/')[1]}/chapter`;
      const [, number, title] = /<h\d>(\d+\.?\w+) (.*?)(?:<a class="headerlink|<\/h)/.exec(html);
      const [there, back] = format === 'PDF'
        ? [`companion, p. [${name}#]`, `book, p. \\[${chapter}#.*?\\]`]
        : ['in the companion', 'in the book'];
      const isOptional = number.includes('.'); // only the exercises' page lists those
      const list = isOptional ? companion.get('docs/exercises') : book.get(chapter);
      const card = `Exercise ${number}: ${textOf(title)}${isOptional ? '' : ` (${there})`}`;
      assert.ok(textOf(list).replace(/’/g, "'").includes(card.replace(/’/g, "'")),
        `the card "${card}" is missing`);
      const source = `(” in|uses all of) chapter ${parseInt(number)} \\(${back}\\)`;
      assert.match(textOf(html), new RegExp(source));
    }
  });

  test(`${format}: a reference names a section that its words do not`, { skip }, () => {
    const note = format === 'PDF' ? '“The network”, p. [chapters/06-cluster/program#the-network]'
      : '“The whole program of chapter 6”, “The network”';
    const chapter = textOf(pagesOf('book').get('chapters/06-cluster/chapter'));
    assert.ok(chapter.includes(`(companion, ${note})`));
  });
}

for (const volume of volumes) {
  test(`each link in ${volume}.pdf has exactly one target`, { skip }, () => {
    const page = printed(volume);
    const counts = new Map();
    for (const id of all(page, / id="([^"]+)"/g)) counts.set(id, (counts.get(id) ?? 0) + 1);
    assert.ok(links(page).length > 100, `only ${links(page).length} links`);
    assert.deepEqual(links(page).filter((link) => counts.get(link.slice(1)) !== 1), []);
    const pdf = readFileSync(join(build, `book/${volume}.pdf`), 'latin1');
    const inPdf = new Set(all(pdf, /\/Dest \/([^\s/>]+)/g));
    const listed = all(page, /<li class="toctree-l\d"><a [^>]*href="#([^"]+)"/g);
    assert.ok(listed.length > 20, `the contents have only ${listed.length} entries`);
    assert.deepEqual(listed.filter((id) => !inPdf.has(id)), []);
  });

  test(`each reference into ${volume}.pdf cites the page of the heading`, { skip }, () => {
    const pdf = readFileSync(join(build, `book/${volume}.pdf`), 'latin1');
    const places = [...pdf.matchAll(/\/([^\s/]+) \[(\d+) 0 R \/XYZ \S+ (\S+)/g)]
      .map(([, name, page, y]) => ({ name, page, y: Number(y) }));
    const headings = places.filter(({ name }) => name === 'Dest'); // the outline's entries
    const ids = new Set(all(printed(volume), /<section [^>]*id="([^"]+)"/g));
    const sections = places.filter(({ name }) => ids.has(name));
    const hasHeadingBelow = (section) =>
      headings.some(({ page, y }) => page === section.page && y <= section.y + 5);
    assert.ok(sections.length > 100, `only ${sections.length} sections`);
    assert.deepEqual(sections.filter((section) => !hasHeadingBelow(section)), []);
  });

  test(`each list in ${volume}.pdf fits its numbers`, { skip: missing || skip }, async () => {
    const page = await emptyPage();
    await page.emulateMedia({ media: 'print' });
    await page.goto(pathToFileURL(join(build, `book/single/${contents[volume]}.html`)).href);
    const lists = await page.locator('article ol:visible').evaluateAll((ols) => ols.map((list) => {
      const pen = document.createElement('canvas').getContext('2d');
      pen.font = getComputedStyle(list).font;
      const marker = `${list.start + list.children.length - 1}. `;
      const room = list.lastElementChild.getBoundingClientRect().left
        - list.closest('article').getBoundingClientRect().left;
      return { text: list.innerText.slice(0, 40), fits: pen.measureText(marker).width <= room };
    }));
    await page.close();
    assert.ok(lists.length > 0);
    assert.deepEqual(lists.filter((list) => !list.fits), []);
  });

  test(`each link in ${volume}.epub has a target in that volume`, { skip }, () => {
    const pages = formats.EPUB(volume);
    const dead = [...pages].flatMap(([name, html]) => links(html).filter((link) => {
      const [path, id] = link.split('#');
      const target = path ? pages.get(join(dirname(name), path.replace(/\.xhtml$/, ''))) : html;
      return !target || (id && !target.includes(` id="${id}"`));
    }).map((link) => `${name}: ${link}`));
    assert.deepEqual(dead, []);
  });

  test(`each page of ${volume}.epub fits a phone's width`, { skip: missing || skip }, async () => {
    const viewport = { width: 390, height: 844 };
    const page = await emptyPage({ viewport });
    const tooWide = [];
    for (const name of formats.EPUB(volume).keys()) {
      await page.goto(pathToFileURL(join(build, 'book/epub', volume, `${name}.xhtml`)).href);
      const width = await page.evaluate(() => document.documentElement.scrollWidth);
      if (width > viewport.width) tooWide.push(`${name}: ${width} px`);
    }
    await page.close();
    assert.deepEqual(tooWide, []);
  });
}
