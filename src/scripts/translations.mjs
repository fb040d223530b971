// `npm run translations -- CODE`: creates a language's file, or syncs its entries with the sources.
import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { ensureInstalled, root } from './project.mjs';
import { readTranslations, translationsPath } from './translation-files.mjs';

const [code = '', ...extra] = process.argv.slice(2);
if (!/^(?!en$)[a-z]{2,3}(-[a-z\d]{2,8})*$/.test(code) || extra.length > 0 || !nameOf(code)) {
  console.error(
    'Give one lowercase language code other than en, as in: npm run translations -- ja',
  );
  process.exit(2);
}

await ensureInstalled();
const { runnerImport } = await import('vite');
const { pageMessages } = await import('./message-scan.mjs');
const { outdatedIn } = await import('./translation-check.mjs');

/** The language's name for itself, if there is such a language. @param {string} locale @returns {string | undefined} */
function nameOf(locale) {
  try {
    return new Intl.DisplayNames(locale, { type: 'language', fallback: 'none' }).of(locale);
  } catch {
    return undefined;
  }
}

/** @param {readonly string[]} sources @param {Readonly<Record<string, string>>} table @returns {Record<string, string>} */
function updated(sources, table = {}) {
  for (const english of outdatedIn(sources, table).filter((each) => table[each] !== ''))
    console.log(`Removed ${JSON.stringify(english)}: ${JSON.stringify(table[english])}`);
  return Object.fromEntries(sources.map((english) => [english, table[english] ?? '']));
}

/** @type {{ module: { builtInTexts: () => Record<string, string[]> } }} */
const { module } = await runnerImport(join(root, 'src/lessons/built-in-texts.ts'));
const sources = module.builtInTexts();
const path = translationsPath(code);
/** @type {ReturnType<typeof readTranslations>} */
const before = existsSync(path)
  ? readTranslations(code)
  : { name: nameOf(code) ?? code, locale: code, messages: {} };

const messages = updated(pageMessages(), before.messages);
/** @type {Record<string, Record<string, string>>} */
const texts = {};
for (const owner of Object.keys({ ...sources, ...before.texts })) {
  // Update the tables of removed owners too, because that prints the translations that are dropped.
  const table = updated(sources[owner] ?? [], before.texts?.[owner]);
  if (owner in sources) texts[owner] = table;
}
writeFileSync(path, `${JSON.stringify({ ...before, messages, texts }, null, 2)}\n`);

const all = [messages, ...Object.values(texts)].flatMap((table) => Object.values(table));
const empty = all.filter((translation) => translation === '').length;
console.log(`src/translations/${code}.json has ${all.length} entries, and ${empty} are empty.`);
