// A Vite plugin that builds each language in src/translations into its own chunk, named `CODE.language-HASH.js`.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { normalizePath, runnerImport } from 'vite';
import { root } from './project.mjs';
import { languageCodes, readTranslations, translationsPath } from './translation-files.mjs';
import { namesIn } from './listing.mjs';

const LIST = 'virtual:languages';
const LANGUAGE = /([\w-]+)\.language\.js$/;
/** The code of a pseudo-language for page tests. The page does not offer it to users. */
const SCRAMBLED = 'scrambled';
/** ICU skeletons are banned in messages (message-check.mjs), so their parser is stubbed out to keep the download small. */
const SKELETON_PARSER = /@formatjs[\\/]icu-skeleton-parser/;
const NO_SKELETONS = `const refuse = () => { throw new Error('A message has a skeleton.'); };
export { refuse as parseDateTimeSkeleton, refuse as parseNumberSkeleton, refuse as parseNumberSkeletonFromString };`;

/** @param {string} path relative to `src` @returns {string} */
const source = (path) => normalizePath(join(root, 'src', path));

/** @type {Promise<{ module: typeof import('../language/catalog.ts') }> | undefined} */
let imported;

/** Reads a language's messages and its pages of the manual, such as `teaching.zh.md`. @param {string} code */
export async function readCatalog(code) {
  const suffix = `.${code}.md`;
  const pages = namesIn(source('manual'))
    .filter((name) => name.endsWith(suffix))
    .map((name) => [name.replace(suffix, '.md'), readFileSync(source(`manual/${name}`), 'utf8')]);
  imported ??= runnerImport(source('language/catalog.ts'));
  return (await imported).module.catalogOf(readTranslations(code), Object.fromEntries(pages));
}

/** @returns {string} */
function listModule() {
  const names = languageCodes().map((code) => [code, readTranslations(code).name]);
  const loaders = [...languageCodes(), SCRAMBLED].map(
    (code) => `'${code}': () => import('virtual:${code}.language.js')`,
  );
  return `export const names = ${JSON.stringify(Object.fromEntries(names))};
export const loaders = { ${loaders.join(', ')} };`;
}

/** @param {string} code @returns {Promise<string>} */
async function languageModule(code) {
  if (code === SCRAMBLED)
    return `export { SCRAMBLED as language } from ${JSON.stringify(source('testing/scrambled-language.ts'))};`;
  return `import { languageOf } from ${JSON.stringify(source('language/catalog.ts'))};
export const language = languageOf(${JSON.stringify(await readCatalog(code))});`;
}

/** @returns {import('vite').Plugin} */
export const languages = () => ({
  name: 'languages',
  resolveId: {
    filter: { id: /^virtual:(?:languages|.*\.language\.js)$/ },
    // Make the language code the last path segment of the id, because the bundler names the chunk after that segment.
    handler: (id) => (id === LIST ? `\0${id}` : `\0${id.replace(':', ':languages/')}`),
  },
  load: {
    filter: { id: [/virtual:languages/, SKELETON_PARSER] },
    async handler(id) {
      if (SKELETON_PARSER.test(id)) return NO_SKELETONS;
      const code = LANGUAGE.exec(id)?.[1];
      if (code === undefined) return listModule();
      if (code !== SCRAMBLED) this.addWatchFile(translationsPath(code));
      return { code: await languageModule(code), map: { mappings: '' } };
    },
  },
  transformIndexHtml: () => [
    {
      tag: 'meta',
      attrs: { name: 'loom-languages', content: ['en', ...languageCodes(), SCRAMBLED].join(' ') },
      injectTo: 'head',
    },
  ],
});
