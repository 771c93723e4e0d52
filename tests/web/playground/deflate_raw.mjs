// Import this before testing code that uses the compression format 'deflate-raw'. Browsers have
// it, but Node.js 18, the version in Debian 12, does not.
import { Duplex } from 'node:stream';
import { createDeflateRaw, createInflateRaw } from 'node:zlib';

for (const [name, create] of [
  ['CompressionStream', createDeflateRaw],
  ['DecompressionStream', createInflateRaw],
]) {
  const Native = globalThis[name];
  try {
    new Native('deflate-raw');
  } catch {
    globalThis[name] = function (format) {
      return format === 'deflate-raw' ? Duplex.toWeb(create()) : new Native(format);
    };
  }
}
