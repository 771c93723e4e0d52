/**
 * The challenges: exercises that clicks alone can solve (challenges.py). The tutor's checker grades
 * the scenario after every action, and the panel lists the goals that it meets.
 */

import { h } from '../drawing/html.js';
import { say } from '../drawing/svg.js';
import { withoutFileNames } from '../exercise/checker_output.js';
import { bookLink } from './book_link.js';
import { withPageTitle } from './rejection.js';

const instructions = 'Timers fire and messages arrive only when you say so. ' +
  'Click a server or a message.';
const marks = { right: ['✓', 'met'], wrong: ['○', 'not met'] };

export class ChallengePanel {
  /**
   * @param {any[]} challenges
   * @param {object} callbacks
   * @param {(challenge: any) => void} callbacks.open
   * @param {(exercise: any, text: string) => { solved: boolean, remarks: any[] }} callbacks.grade
   */
  constructor(challenges, { open, grade }) {
    this.grade = grade;
    this.current = null;
    this.solved = false;
    const change = () => open(challenges.find(({ label }) => label === this.select.value));
    this.select = h('select', { class: 'challenges', 'aria-label': 'Challenges', change },
      h('option', { value: '', hidden: true }, 'Challenges…'),
      challenges.map(({ label, title }) => h('option', { value: label }, `${label}. ${title}`)));
    this.status = h('p', { class: 'challenge-status', role: 'status' });
    this.goals = h('ul');
    this.root = h('section', { class: 'challenge', 'aria-label': 'Challenge', hidden: true });
  }

  /** @param {any} challenge null closes the panel */
  open(challenge) {
    this.current = challenge;
    this.graded = null;
    this.solved = false;
    this.root.hidden = !challenge;
    this.select.value = challenge?.label ?? '';
    if (!challenge) return;
    const { label, title, hint, section, sectionPage } = challenge;
    this.root.replaceChildren(
      h('h2', {}, `Exercise ${label}: ${title}`),
      h('p', {}, instructions),
      this.status,
      this.goals,
      h('details', {}, h('summary', {}, 'Hint'), hint),
      h('p', {}, 'In the book: ', bookLink(sectionPage, section) ?? section),
    );
  }

  /** @param {string} text the scenario so far */
  show(text) {
    if (!this.current || text === this.graded) return;
    this.graded = text;
    const { solved, remarks } = this.grade(this.current.exercise, text);
    const goals = remarks.filter(({ kind }) => kind in marks);
    const met = goals.filter(({ kind }) => kind === 'right').length;
    const errors = remarks.filter(({ kind }) => !(kind in marks))
      .map(({ says }) => withPageTitle(withoutFileNames(says)));
    const progress = errors.join(' ') || `${met} of ${goals.length} conditions are met.`;
    this.solved = solved;
    say(this.status, solved ? 'Solved!' : progress);
    this.goals.replaceChildren(...goals.map(({ kind, says }) => {
      const [mark, meaning] = marks[kind];
      const sign = h('span', { role: 'img', 'aria-label': meaning }, mark);
      return h('li', { class: `is-${kind}` }, sign, says);
    }));
  }

  /** The sentence above the ring, or undefined if no challenge is open. */
  get caption() {
    if (!this.solved) return this.current?.task;
    return `Solved! That was exercise ${this.current.label} of the book.`;
  }
}
