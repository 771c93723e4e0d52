/**
 * Who looks at this page. Where everybody must say who he is, a name and a password are given for a
 * token, once. It is kept here and nowhere else: who closes the page, or loads it again, is nobody.
 */

let token = '';

/** Asks a member for something, as whoever has logged in. */
export const ask = (url, options = {}) =>
  fetch(url, { ...options, headers: token === '' ? {} : { Authorization: token } });

/** Throws what the member has said if it does not know him. */
export async function logIn(name, password) {
  const answer = await fetch('v3/auth/authenticate', {
    method: 'POST',
    body: JSON.stringify({ name, password }),
  });
  const told = await answer.json();
  if (!answer.ok) throw new Error(told.message.replace(/^etcdserver: /, ''));
  token = told.token;
}
