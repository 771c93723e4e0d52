// A strict static host on loopback, modeled on GitHub Pages. It serves one folder under a subpath,
// matches names exactly, lists no directories, and compresses text with gzip.

import { once } from 'node:events';
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { createServer } from 'node:http';
import { extname, join } from 'node:path';
import { gzipSync } from 'node:zlib';

const textTypes = {
  '.html': 'text/html; charset=utf-8',
  '.css': 'text/css; charset=utf-8',
  '.js': 'text/javascript; charset=utf-8',
  '.txt': 'text/plain; charset=utf-8',
  '.svg': 'image/svg+xml',
};
const binaryTypes = {
  '.png': 'image/png',
  '.woff2': 'font/woff2',
  '.pdf': 'application/pdf',
  '.epub': 'application/epub+zip',
};

/** The body that the host sends for a text file. Level 6 is the default of zlib and Apache. */
export const compressed = (bytes) => gzipSync(bytes, { level: 6 });

/** Maps each URL path under `prefix` to its file. */
function filesIn(folder, prefix) {
  return readdirSync(folder).flatMap((name) => {
    const path = join(folder, name);
    if (statSync(path).isDirectory()) return filesIn(path, `${prefix}${name}/`);
    const urls = name === 'index.html' ? [prefix, prefix + name] : [prefix + name];
    return urls.map((url) => [url, path]);
  });
}

/** Returns { url, sent, close }. `sent` maps each file's URL path to its body size in bytes. */
export async function serve(folder, subpath) {
  const files = new Map(filesIn(folder, subpath));
  const sent = new Map();
  const server = createServer((request, response) => {
    const path = decodeURIComponent(request.url.split('?')[0]);
    const file = files.get(path);
    if (!file) return response.writeHead(404).end();
    const textType = textTypes[extname(file)];
    const body = textType ? compressed(readFileSync(file)) : readFileSync(file);
    sent.set(path, body.length);
    response.writeHead(200, {
      'Content-Type': textType ?? binaryTypes[extname(file)] ?? 'application/octet-stream',
      'X-Content-Type-Options': 'nosniff',
      ...(textType && { 'Content-Encoding': 'gzip' }),
    }).end(body);
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const close = () => server.close().closeAllConnections();
  return { url: `http://127.0.0.1:${server.address().port}${subpath}`, sent, close };
}
