// Writes the first screen into index.html, with the styles that the first scripts can use. Nothing else is needed to paint it.
import { createHash } from 'node:crypto';
import { join } from 'node:path';
import { atRule, parse } from 'postcss';
import { runnerImport } from 'vite';
import { root } from './house.mjs';
import { readCatalog } from './languages.mjs';
import { languageCodes } from './translation-files.mjs';

/** By the language's code. @type {Map<string, string>} */
const earlyFiles = new Map();

/** @returns {import('vite').Plugin} */
export const firstScreen = () => ({
  name: 'first-screen',
  apply: (config, { command }) => command === 'build' && !config.build?.ssr,
  // Each other language has its screen in a small file, which also names the catalog so that the page can preload it.
  async generateBundle(_, bundle) {
    for (const code of languageCodes()) {
      const words = await readCatalog(code);
      const catalog = Object.keys(bundle).find(
        (name) => name.startsWith(`assets/${code}.language-`) && name.endsWith('.js'),
      );
      const early = (await screenRenderer())(words);
      const source = JSON.stringify({ ...early, locale: words.locale, catalog: `./${catalog}` });
      const hash = createHash('sha256').update(source).digest('hex').slice(0, 8);
      const fileName = `assets/${code}.language-${hash}.json`;
      this.emitFile({ type: 'asset', fileName, source });
      earlyFiles.set(code, fileName);
    }
  },
  async transformIndexHtml(html, { bundle = {} }) {
    const files = Object.values(bundle);
    const sheet = files.find(({ fileName }) => fileName.endsWith('.css'));
    const script = files.find(
      (file) => file.type === 'chunk' && file.moduleIds.some((id) => id.endsWith('main.tsx')),
    );
    if (sheet?.type !== 'asset' || script?.type !== 'chunk')
      throw new Error('The build has no style sheet or no first script.');
    const markup = `<div class="early" hidden>${(await screenRenderer())().screen}</div>`;
    const translated = [...earlyFiles].map(([code, content]) => ({
      tag: 'meta',
      attrs: { name: `loom-early-${code}`, content },
      injectTo: /** @type {const} */ ('head'),
    }));
    const { first, whole } = divideStyles(String(sheet.source), markup + script.code);
    sheet.source = whole;
    return {
      html: html.replace('<!-- early screen -->', () => markup),
      tags: [...translated, { tag: 'style', children: first, injectTo: 'head' }],
    };
  },
});

/** @typedef {(catalog?: import('../language/catalog.ts').Catalog) => { screen: string, late: string }} Renderer */
/** @type {Promise<{ module: { earlyWords: Renderer } }> | undefined} */
let imported;

/** @returns {Promise<Renderer>} */
async function screenRenderer() {
  imported ??= runnerImport(join(root, 'src/ui/screens/first-visit/early/early-screen.tsx'), {
    oxc: { jsx: { development: false } },
  });
  return (await imported).module.earlyWords;
}

/**
 * `first` has the fonts, and the rules whose classes occur in `code`. `whole` repeats those rules among all others, because
 * their order decides which one wins.
 * @param {string} css
 * @param {string} code
 * @returns {{ first: string, whole: string }}
 */
function divideStyles(css, code) {
  const whole = parse(css);
  const first = whole.clone();
  const canMatch = selectorTest(code);
  whole.walkAtRules('font-face', (face) => void face.remove());
  first.walkRules((rule) => {
    if (rule.selectors.some(canMatch)) rule.selectors = rule.selectors.filter(canMatch);
    else rule.remove();
  });
  first.walkRules('[data-theme=dark]', (rule) => {
    // The system's theme applies until a script has set one.
    const inDark = atRule({ name: 'media', params: '(prefers-color-scheme:dark)' });
    rule.after(inDark.append(rule.clone({ selector: ':root:not([data-theme])' })));
  });
  return { first: first.toString().replaceAll('url(./', 'url(./assets/'), whole: whole.toString() };
}

/** @param {string} code @returns {(selector: string) => boolean} */
function selectorTest(code) {
  // A class is a whole word in a string, unlike a property of the same name.
  const words = new Set(code.match(/(?<=["'`\s}])[\w-]+(?=["'`\s$])/g));
  // Some names are put together, as in `button-${look}`.
  const stems = code.match(/\b[a-z][\w-]*-(?=\$)/g) ?? [];
  return function canMatch(selector) {
    const choices = /^:is\(([^()]*)\)/.exec(selector)?.[1]?.split(',');
    if (choices?.some(canMatch) === false) return false;
    // Otherwise, a class inside `:not()` or `:is()` need not be there.
    const needed = selector.replace(/\(.*\)/, '').match(/(?<=\.)[a-z][\w-]*/g) ?? [];
    return needed.every((name) => words.has(name) || stems.some((stem) => name.startsWith(stem)));
  };
}
