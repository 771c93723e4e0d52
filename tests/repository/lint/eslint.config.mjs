import js from '@eslint/js';
import globals from 'globals';

export default [
  js.configs.recommended,
  { languageOptions: { globals: globals.browser } },
  // Tests and tools run in Node.js. Browser tests also contain functions that run in the page.
  { files: ['tests/**', '**/*.mjs', '**/*.cjs'], languageOptions: { globals: globals.node } },
];
