/** Keeps the reader's code in the browser, and moves it to and from files. */

const key = 'raft-own-raft-source';
const maxFileBytes = 1_000_000;

/** @returns {string | null} */
export function loadSource() {
  try {
    return localStorage.getItem(key);
  } catch {
    return null;
  }
}

/** @param {string} source @returns {boolean} false if the storage is disabled or full */
export function saveSource(source) {
  try {
    localStorage.setItem(key, source);
    return true;
  } catch {
    return false;
  }
}

/** @param {(source: string) => void} listener called when another tab saves */
export function onSavedElsewhere(listener) {
  const reload = () => {
    const source = loadSource();
    if (source !== null) listener(source);
  };
  addEventListener('storage', (event) => event.key === key && reload());
  addEventListener('pageshow', (event) => event.persisted && reload()); // after the Back button
}

/** @param {string} source */
export function exportSource(source) {
  const href = URL.createObjectURL(new Blob([source], { type: 'text/javascript' }));
  Object.assign(document.createElement('a'), { href, download: 'raft.js' }).click();
  setTimeout(() => URL.revokeObjectURL(href), 60_000);
}

/** @param {File} file @returns {Promise<string>} */
export async function readSource(file) {
  if (file.size > maxFileBytes) {
    throw new Error(`${file.name} is larger than 1 MB. Choose your raft.js.`);
  }
  const source = await file.text();
  if (source.includes('\0')) {
    throw new Error(`${file.name} is not UTF-8 text. Save it as UTF-8, and open it again.`);
  }
  return source;
}
