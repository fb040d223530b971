// Reads the files in src/translations. There is one per language, named after the language code.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from './project.mjs';
import { namesIn } from './listing.mjs';

const FOLDER = join(root, 'src', 'translations');

/** @returns {string[]} */
export const languageCodes = () =>
  namesIn(FOLDER)
    .filter((name) => name.endsWith('.json'))
    .map((name) => name.slice(0, -'.json'.length))
    .toSorted();

/** @param {string} code @returns {string} */
export const translationsPath = (code) => join(FOLDER, `${code}.json`);

/** @param {string} code @returns {import('../language/catalog.ts').Translations} */
export const readTranslations = (code) => JSON.parse(readFileSync(translationsPath(code), 'utf8'));
