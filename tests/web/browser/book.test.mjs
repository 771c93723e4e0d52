// The book in a real browser, from its files: it asks for nothing else, its search finds, and no
// page is wider than a phone. What its figures do is in figures.test.mjs.

import assert from 'node:assert/strict';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { test } from 'node:test';
import { pathToFileURL } from 'node:url';

import { book, inBook, noBook as skip, settled, source } from './pages.mjs';

inBook('a word is found without a server', 'search.html', { hash: '?q=majority' }, async (page) => {
  const found = page.locator('#search-results li a');
  await found.nth(3).waitFor();
  assert.match(await found.first().innerText(), /Majority voting/, 'where the word is introduced');
  assert.match(await page.locator('.excerpt').first().innerText(), /majority/);
});

/** The address and the excerpt of each result, once the search has finished. */
async function results(page) {
  await page.waitForSelector('.search-summary:has-text("finished")');
  return page.locator('#search-results li').evaluateAll((items) =>
    items.map((item) => ({
      href: item.querySelector('a').getAttribute('href'),
      excerpt: item.querySelector('.excerpt')?.textContent,
    })));
}

for (const [term, section, definition] of [
  ['read index', '09-clients/chapter.html#readindex-reads', /^The index up to which a server/],
  ['quorum', '01-background/chapter.html#majority-voting', /^A set of servers that is large/],
]) {
  inBook(`"${term}" finds its introduction, then its definition, before any C++ name`,
    'search.html', { hash: `?q=${encodeURIComponent(term)}` }, async (page) => {
      const found = await results(page);
      assert.equal(found[0].href, `chapters/${section}`);
      assert.ok(found[0].excerpt.includes(term), found[0].excerpt);
      assert.equal(found[1].href, `docs/glossary.html#term-${term.replace(' ', '-')}`);
      assert.match(found[1].excerpt, definition);
      assert.ok(!found.slice(0, 3).some(({ href }) => href.startsWith('docs/reference/')));
    });
}

for (const [term, target] of Object.entries({
  'pre-vote': 'chapters/10-availability/chapter.html#pre-vote',
  'linearizable read': 'chapters/09-clients/chapter.html#readindex-reads',
  ReadIndex: 'chapters/09-clients/chapter.html#readindex-reads',
  lease: 'chapters/11-store/chapter.html#leases-and-locks',
  learner: 'chapters/10-availability/chapter.html#learners',
  snapshot: 'chapters/08-compaction/chapter.html#snapshots',
  'leader fsync fails': 'chapters/07-storage/chapter.html#when-fsync-fails',
  'fsync fails on Kubernetes': 'chapters/07-storage/chapter.html#when-fsync-fails',
  prevote: 'chapters/10-availability/chapter.html#pre-vote',
  'joint consen': 'chapters/05-membership/chapter.html#joint-consensus',
  'leadership tranzfer': 'chapters/10-availability/chapter.html#leadership-transfer',
  '--listen-client-urls': 'docs/operations/',
  'cluster size': 'chapters/13-performance/chapter.html#cluster-size-and-distance',
  'raft.h': 'docs/reference/plain-raft.html',
  backup: 'docs/operations/recovery.html',
  // The names in Figures 2 and 13 of the paper.
  currentTerm: 'chapters/02-election/chapter.html#server-state',
  votedFor: 'chapters/02-election/chapter.html#server-state',
  candidateId: 'chapters/02-election/chapter.html#messages',
  leaderId: 'chapters/02-election/chapter.html#messages',
  voteGranted: 'chapters/02-election/chapter.html#one-vote-per-term',
  commitIndex: 'chapters/03-replication/chapter.html#log-entries',
  lastApplied: 'chapters/03-replication/chapter.html#log-entries',
  prevLogIndex: 'chapters/03-replication/chapter.html#appendentries',
  prevLogTerm: 'chapters/03-replication/chapter.html#appendentries',
  'entries[]': 'chapters/03-replication/chapter.html#appendentries',
  leaderCommit: 'chapters/03-replication/chapter.html#appendentries',
  success: 'chapters/03-replication/chapter.html#appendentries',
  nextIndex: 'chapters/03-replication/chapter.html#tracking-followers',
  'nextindex[]': 'chapters/03-replication/chapter.html#tracking-followers',
  matchIndex: 'chapters/03-replication/chapter.html#tracking-followers',
  lastLogIndex: 'chapters/04-safety/chapter.html#the-election-restriction',
  lastLogTerm: 'chapters/04-safety/chapter.html#the-election-restriction',
  lastIncludedIndex: 'chapters/08-compaction/chapter.html#snapshot-metadata',
  lastIncludedTerm: 'chapters/08-compaction/chapter.html#snapshot-metadata',
  offset: 'chapters/08-compaction/chapter.html#installsnapshot',
  done: 'chapters/08-compaction/chapter.html#installsnapshot',
})) {
  inBook(`"${term}" finds ${target} first`, 'search.html', { hash: `?q=${term}` }, async (page) => {
    const [first, second] = await results(page);
    assert.ok(first.href.startsWith(target), first.href);
    assert.notEqual(second?.href, first.href);
  });
}

inBook('a question in other words finds its answer first', 'search.html', {}, async (page) => {
  const first = async (query) => {
    await page.goto(`${pathToFileURL(join(book, 'search.html'))}?q=${encodeURIComponent(query)}`);
    const item = page.locator('#search-results li').first();
    const href = await item.locator('a').getAttribute('href');
    return { href, text: await item.textContent() };
  };
  for (const [query, anchor] of Object.entries({
    'replay log on restart': 'why-does-my-server-apply-old-commands-again',
    'apply fails': 'what-if-applying-a-committed-entry-fails',
    'preferred leader': 'can-i-choose-which-server-leads',
    'leader crashes after commit': 'what-if-the-leader-commits-an-entry-and-crashes',
    'persist commit_index': 'why-isn-t-commitindex-persisted',
    'request timeout': 'my-write-timed-out',
    'what stops the log from getting too big': 'does-the-log-grow-forever',
    'unbounded log growth': 'does-the-log-grow-forever',
    'Can followers serve reads?': 'can-followers-serve-reads',
  })) {
    const { href } = await first(query);
    assert.ok(href.startsWith(`docs/questions.html#${anchor}`), `${query}: ${href}`);
  }
  assert.match((await first('synchronized clocks')).text,
    /clocks\?.*No\. Only the optional lease read/);

  // These name a topic, although some questions have their words.
  for (const [query, target] of Object.entries({
    'leader election': 'chapters/02-election/chapter.html',
    'remove a member': 'docs/operations/recovery.html',
    'follower reads': 'chapters/09-clients/chapter.html#follower-reads',
  })) {
    const { href } = await first(query);
    assert.ok(href.startsWith(target), `${query}: ${href}`);
  }
});

inBook("a beginner's question finds the section that introduces the idea", 'search.html', {},
  async (page) => {
    const topThree = (query) => page.evaluate((words) => globalThis.searchBook(words).results
      .slice(0, 3).map(({ page: name, anchor }) => `${name}#${anchor}`), query);
    for (const [query, section] of Object.entries({
      'what is raft': '01-background/chapter#raft-in-one-page',
      'What is a term?': '02-election/chapter#roles-and-terms',
      'what is a leader': '02-election/chapter#roles-and-terms',
      'How do snapshots work in Raft?': '08-compaction/chapter#snapshots',
      'What does quorum mean?': '01-background/chapter#majority-voting',
      'how to add a node': '05-membership/chapter#single-server-changes',
    })) assert.equal((await topThree(query))[0], `chapters/${section}`, query);
    for (const [query, section] of [
      ['What happens when the leader crashes?', /five-minutes|02-election/],
      ['follower servers', /#roles-and-terms/], // which many pages link to
      ['snapshot taken', /#(taking|when-to-take)-a-snapshot/], // an irregular verb
    ]) assert.match((await topThree(query)).join(), section, query);
  });

inBook('a manual comes after the book, unless the query has one of its commands', 'search.html', {},
  async (page) => {
    const topThree = async (query) => {
      await page.goto(`${pathToFileURL(join(book, 'search.html'))}?q=${encodeURIComponent(query)}`);
      return (await results(page)).slice(0, 3).map(({ href }) => href).join(' ');
    };
    assert.match(await topThree('fuzzer coverage'), /^chapters\//);
    assert.doesNotMatch(await topThree('election timeout'), /docs\/operations\//);
    assert.match(await topThree('raftd election timeout'), /docs\/operations\//);
  });

inBook('a flag is found even if it is a stop word', 'search.html', { hash: '?q=--why' },
  async (page) => assert.match((await results(page))[0].excerpt, /--why/));

inBook('a C++ name finds the reference first', 'search.html', { hash: '?q=ApplyPacer' },
  async (page) => {
    assert.match((await results(page))[0].href, /^docs\/reference\/replica-internals\.html#/);
  });

inBook('a function of the program has its final code and leads to its listing', 'search.html',
  { hash: '?q=become_leader' }, async (page) => {
    const [{ href }] = await results(page);
    assert.match(href, /^docs\/reference\/plain-raft\.html#/);
    await page.goto(new URL(href, page.url()).href);
    const entry = page.locator(':target + dd');
    assert.match(await entry.innerText(),
      /no-op entry\.\s+Code \(\d+ lines\)\s+Explained in The no-op entry.*\s+Listings \S+$/);
    await entry.getByText('Code (').click();
    assert.match(await entry.locator('pre').innerText(), /confirmed_round\.clear/);
    await entry.getByText('Listings (').click();
    await entry.getByRole('link', { name: 'Listing' }).last().click();
    assert.match(await page.locator('.listing:target').textContent(), /void become_leader/);
  });

inBook("the search folds away the library's internals", 'search.html', { hash: '?q=Replica' },
  async (page) => {
    await results(page);
    const names = await page.locator('#search-results a').allTextContents();
    assert.deepEqual(names.filter((name) => name.includes('::')).slice(0, 2),
      ['raft::net::Replica', 'plain::Replica']);
    const internals = page.locator('#search-results small:visible', { hasText: 'internals' });
    assert.equal(await internals.count(), 0);
    await page.click('#search-results summary');
    assert.ok(await internals.count() > 0);
  });

inBook('the search takes markup as text, and shows more results on request', 'search.html',
  { hash: `?q=${encodeURIComponent('"><img src=x> title:leader^ constructor __proto__')}` },
  async (page) => {
    const before = (await results(page)).length;
    assert.equal(await page.locator('article img').count(), 0);
    await page.getByRole('button', { name: 'More results' }).click();
    assert.ok((await results(page)).length > before);
  });

inBook('the index has the ideas, and links to the C++ names', 'docs/preface.html', {},
  async (page) => {
    await page.click('.sidebar-lookup > a');
    await page.waitForSelector('.index-entries a[href$="chapter.html#joint-consensus"]');
    assert.equal(await page.locator('article a[href*="reference/"]').count(), 0);
    await page.click('article a[href="cpp-index.html"]');
    await page.waitForSelector('.index-entries a[href*="become_leader"]');
  });

inBook("a public header's line leads to its declarations", 'docs/reference/net.html', {},
  async (page) => {
    await page.click('#raft-net-replica-h a:not(.download)');
    await page.waitForURL((url) => url.href.endsWith('/replica.html#raft-net-replica-h'));
    const names = await page.locator(':target .sig-name').allTextContents();
    assert.deepEqual(names.slice(0, 3), ['Replica', 'Callback', 'start']);
  });

inBook("an internal header's line links to its source", 'docs/reference/transport.html',
  { hash: '#raft-transport-dialer-h' }, async (page) => {
    const link = await page.locator('li:target a').getAttribute('href');
    assert.match(readFileSync(join(book, 'docs/reference', link), 'utf8'), /class Dialer /);
  });

inBook("an old header's members have their descriptions in place of its comments",
  'docs/reference/lower-level.html', {}, async (page) => {
    const entry = page.locator('[id="_CPPv4NK4raft6Server8executedEv"] + dd');
    assert.equal((await entry.innerText()).trim(), 'Returns the index of the last applied entry.');
    assert.doesNotMatch(await page.locator('article').innerText(), /One server whole/);
  });

for (const file of ['index.html', 'docs/index.html']) {
  test(`a link to ${file} has a title, a description, a picture and an icon`, { skip }, () => {
    const page = readFileSync(join(book, file), 'utf8');
    for (const name of ['name="description"', 'property="og:title"', 'property="og:description"'])
      assert.match(page, new RegExp(`<meta ${name} content="[^"]{10,}">`));
    const picture = /<meta property="og:image" content="([^"]+)"/.exec(page)[1];
    assert.ok(existsSync(join(book, dirname(file), picture)), picture);
    const icon = /<link rel="(?:shortcut )?icon" href="([^"]+)"/.exec(page)[1];
    assert.ok(existsSync(join(book, dirname(file), icon.split('?')[0])), icon);
  });
}

inBook('a scenario named in the text links its figure', 'docs/rules.html', {}, async (page) => {
  const figure = '#scenario-08-compaction-catch-up-from-snapshot';
  await page.locator('td a', { hasText: '08-compaction/catch-up-from-snapshot.raft' }).click();
  await page.waitForURL((url) => url.href.endsWith(`08-compaction/chapter.html${figure}`));
  await page.locator(`${figure} :is(.drawn, .figure-strip)`).waitFor();
});

test('an exercise has its number, and a bug leads to its report', { skip }, () => {
  const page = (name) => readFileSync(join(book, `${name}.html`), 'utf8');
  assert.match(page('exercises/02-election/03-split-vote/exercise'), /<h1>2b /);
  assert.match(page('docs/planted-bugs'), /href="https:[^"]*hashicorp\/raft\/issues\/94"/);
});

// ---- listings, words and numbers

const election = 'chapters/02-election/chapter.html';
const store = 'docs/architecture.html';
const annotated = '#listing-raftd-member-request-path-cpp-write';
const laptop = { viewport: { width: 1366, height: 768 } };
const tall = (locator) => locator.evaluate((e) => e.getBoundingClientRect().height);

inBook('of a long listing the rest is folded, and all of it is printed', store, laptop,
  async (page) => {
    const fold = page.locator(`${annotated} details`).first();
    const code = fold.locator('pre');
    assert.equal(await code.isVisible(), false);
    await fold.locator('summary').focus();
    await page.keyboard.press('Enter');
    assert.ok(await code.isVisible());
    await page.keyboard.press('Enter');
    await page.emulateMedia({ media: 'print' });
    assert.ok((await tall(code)) > 50);
  });

inBook('in print, the title of a hint stays on the page of its text',
  'exercises/01-background/01-majority/exercise.html', {}, async (page) => {
    await page.emulateMedia({ media: 'print' });
    const title = page.locator('.exercise-hint summary').first();
    assert.equal(await title.evaluate((e) => getComputedStyle(e).breakAfter), 'avoid');
  });

inBook('a listing links a name once, and none that is not the book\'s', store, {},
  async (page) => {
    const names = await page.locator(`${annotated} .code-link`).allTextContents();
    assert.ok(names.length > 0);
    assert.deepEqual(names, [...new Set(names)]);
    for (const plain of [election, 'chapters/12-security/chapter.html']) {
      await page.goto(pathToFileURL(join(book, plain)).href);
      assert.ok((await page.locator('.listing').count()) > 0);
      assert.equal(await page.locator('.listing [href*="reference/"]').count(), 0);
    }
  });

inBook('the plain Raft highlights the lines that a chapter adds', 'chapters/04-safety/chapter.html',
  {}, async (page) => {
    const listing = page.locator('.listing', { hasText: 'void advance_commit_index' });
    const added = await listing.locator('.added').allTextContents();
    assert.equal(added.length, 1);
    assert.match(added[0], /rule: commit-current-term/);
  });

inBook('a removed line is struck out and named, and the copy button leaves it out',
  'chapters/04-safety/chapter.html', laptop, async (page) => {
    const listing = page.locator('.listing', { hasText: 'next_to_apply() {' }).first();
    const removed = listing.locator('del.removed', { hasText: 'std::min' });
    const [line, sign] = await removed.evaluate((element) => [
      getComputedStyle(element.querySelector('.line')).textDecorationLine,
      getComputedStyle(element, '::before').content]);
    assert.equal(line, 'line-through');
    assert.match(sign, /removed/);

    await page.evaluate(() => document.addEventListener('copy', () => {
      window.copied = document.querySelector('body > textarea').value;
    }));
    await listing.hover();
    await listing.locator('button.copybtn').click();
    const copied = await page.evaluate(() => window.copied);
    assert.match(copied, /last_applied >= commit_index/);
    assert.doesNotMatch(copied, /std::min/);
    assert.equal(await removed.count(), 1);
  });

inBook('a note quotes its line, and is below the code', store, laptop, async (page) => {
  const quoted = await page.locator(`${annotated} dt`).first().textContent();
  assert.equal(await page.locator(`${annotated} .noted`, { hasText: quoted }).count(), 1);
  const code = await page.locator(`${annotated} .highlight`).boundingBox();
  const note = await page.locator(`${annotated} dd`).first().boundingBox();
  assert.ok(note.y >= code.y + code.height);
});

/** The HTML files in a folder of the book and below it. */
const pagesIn = (folder) =>
  readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
    const path = join(folder, entry.name);
    return entry.isDirectory() ? pagesIn(path) : path.endsWith('.html') ? [path] : [];
  });

/** Whether a page has a listing, or any code with a line too long for the narrowest box. */
function mayClip(file) {
  const html = readFileSync(file, 'utf8');
  const blocks = (html.match(/<pre.*?<\/pre>/gs) ?? []).join('\n');
  const text = blocks.replace(/<[^>]*>/g, '').replace(/&[#\w]+;/g, '&');
  return html.includes('class="listing ') || /.{80}/.test(text);
}

inBook('no code is clipped on a laptop, even when it is unfolded', 'docs/preface.html', laptop,
  async (page) => {
    const clipped = [];
    let listings = 0;
    for (const file of pagesIn(book).filter(mayClip)) {
      await page.goto(pathToFileURL(file).href);
      listings += await page.locator('.listing').count();
      const firstLines = await page.evaluate(async () => {
        for (const fold of document.querySelectorAll('article details')) fold.open = true;
        await document.fonts.ready;
        return [...document.querySelectorAll('article :is(.highlight, .highlight pre)')]
          .filter((code) => code.scrollWidth > code.clientWidth + 1)
          .map((code) => code.textContent.trim().split('\n')[0]);
      });
      clipped.push(...firstLines.map((line) => `${relative(book, file)}: ${line}`));
    }
    assert.ok(listings > 100, `only ${listings} listings were checked`);
    assert.deepEqual(clipped, []);
  });

for (const [device, options] of Object.entries({ 'a mouse': laptop,
  'a finger': { viewport: { width: 390, height: 800 }, hasTouch: true } })) {
  inBook(`with ${device} a word shows what it means, beside what is read`, election, options,
    async (page) => {
      const word = page.locator('.term-link', { hasText: 'heartbeats' }).first();
      await word.scrollIntoViewIfNeeded();
      await settled(page);
      await (options.hasTouch ? word.tap() : word.hover());
      const card = page.getByRole('tooltip');
      await card.waitFor();
      assert.match(await card.innerText(), /leader/);
      const text = await word.locator('xpath=..').boundingBox();
      const shown = await card.boundingBox();
      const covers = shown.x < text.x + text.width && shown.y < text.y + text.height &&
        shown.y + shown.height > text.y;
      assert.equal(covers, false);
      await page.keyboard.press('Escape');
      assert.equal(await card.isVisible(), false);
    });
}

const membership = 'chapters/05-membership/chapter.html';
inBook('a figure is cited by its number', membership, {}, async (page) => {
  const cited = page.locator('a.cited').first();
  const place = (await cited.getAttribute('href')).split('#')[1];
  const number = page.locator(`[id="${place}"] .item-number`);
  assert.equal(await cited.innerText(), await number.innerText());
});

const pages = ['docs/index', 'docs/preface', 'docs/glossary', 'docs/rules',
  'docs/exercises', 'docs/reference/node', 'docs/scenario-language', 'docs/architecture',
  'docs/raftd', 'docs/operations/limits', 'docs/operations/maintenance',
  'chapters/05-membership/program',
  ...readdirSync(join(source, 'chapters')).filter((name) => /^\d\d-/.test(name))
    .map((slug) => `chapters/${slug}/chapter`)];
const phone = { viewport: { width: 390, height: 800 } };
inBook('no page is wider than a phone', 'docs/index.html', phone, async (page) => {
  const wide = [];
  for (const name of pages) {
    await page.goto(pathToFileURL(join(book, `${name}.html`)).href);
    await settled(page);
    const width = await page.evaluate(() => document.documentElement.scrollWidth);
    if (width !== 390) wide.push(`${name}: ${width}`);
  }
  assert.deepEqual(wide, []);
});

inBook('on a phone no plain listing scrolls sideways', 'docs/index.html', phone, async (page) => {
  const clipped = [];
  let listings = 0;
  for (const name of pages.filter((path) => path.startsWith('chapters/'))) {
    await page.goto(pathToFileURL(join(book, `${name}.html`)).href);
    await settled(page);
    const code = page.locator('.listing:has(.listing-place:has-text("code/plain/")) pre');
    listings += await code.count();
    const firstLines = await code.evaluateAll((all) => all
      .filter((pre) => pre.scrollWidth > pre.clientWidth + 1)
      .map((pre) => pre.textContent.trim().split('\n')[0]));
    clipped.push(...firstLines.map((line) => `${name}: ${line}`));
  }
  assert.ok(listings > 100, `only ${listings} listings were checked`);
  assert.deepEqual(clipped, []);
});

inBook('a wrapped line hangs below its indentation, and is copied as one line',
  'chapters/05-membership/program.html', phone, async (page) => {
    const code = page.locator('.listing pre').first();
    const line = code.locator('.line', { hasText: 'send(peer, RequestVote{' });
    const [first, next] = await line.evaluate((element) => { // the left edges of its rows' text
      const range = document.createRange();
      range.selectNodeContents(element);
      range.setStart(element.firstChild, element.textContent.search(/\S/));
      const boxes = [...range.getClientRects()];
      return [boxes[0].left, boxes.find((box) => box.top > boxes[0].top + 5)?.left];
    });
    assert.ok(next > first, `the second row starts at ${next}, the first at ${first}`);

    const copied = await code.evaluate((pre) => {
      getSelection().selectAllChildren(pre);
      return getSelection().toString();
    });
    const file = readFileSync(join(source, 'code/plain/membership/raft.h'), 'utf8');
    assert.equal(copied.trimEnd(), file.trimEnd());
  });
