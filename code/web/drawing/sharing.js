/**
 * The two ends of a shared moment (moment.js): the dialog in which its address is made, and the
 * question that greets whoever opens it.
 */

import { h } from './html.js';

/** The published address of this page if it has one, so that links from a copy work for others. */
const pageAddress = () =>
  document.querySelector('link[rel=canonical]')?.href ?? location.href.split('#')[0];

/** Opens the dialog. `fragmentWith(question)` is the end of the address, from its # on. A `warning`
 * is shown above it. */
export function share(fragmentWith, warning = '') {
  const write = () => {
    address.value = pageAddress() + fragmentWith(question.value.trim());
    said.textContent = '';
  };
  const copy = async (event) => {
    event.preventDefault();
    try {
      await navigator.clipboard.writeText(address.value);
      said.textContent = 'Copied.';
    } catch {
      address.select();
      said.textContent = 'The browser blocked copying. Copy the selected link yourself.';
    }
  };
  const question = h('input', { maxlength: 200, autocomplete: 'off', input: write });
  const address = h('input', { readonly: '' });
  const said = h('span', { role: 'status' });
  const close = h('button', { type: 'button', click: () => dialog.close() }, 'Close');
  const dialog = h(
    'dialog',
    {
      class: 'sharing',
      'aria-label': 'Share this moment',
      close: () => dialog.remove(),
      keydown: (event) => event.stopPropagation(), // the page's own keys rest meanwhile
    },
    h(
      'form',
      { submit: copy },
      warning ? h('p', { role: 'alert' }, warning) : null,
      h('label', {}, 'A question (optional)', question),
      h('label', {}, 'Link to this moment', address),
      h('p', {}, h('button', {}, 'Copy'), close, said),
    ),
  );
  write();
  document.body.append(dialog);
  dialog.showModal();
}

/** Puts the question, or none, above `root`. If `unfolded` is given, `root` has the class is-asked,
 * which hides what would distract or give the answer away, until the reader wants more. */
export function ask(root, question, unfolded = null) {
  root.parentElement.querySelector(':scope > section.asked')?.remove();
  root.classList.toggle('is-asked', Boolean(question && unfolded));
  if (!question) return;
  const more = ({ target }) => {
    root.classList.remove('is-asked');
    target.remove();
    unfolded();
  };
  const look = { class: 'asked', 'aria-label': 'The question that came with this link' };
  const words = h('p', {}, h('small', {}, 'This link asks: '), question);
  root.before(h('section', look, words, unfolded && h('button', { click: more }, 'More')));
}
