// A Vite plugin that prerenders the first screen into index.html, along with the styles that the initial scripts can use,
// so that it paints without further downloads.
import { createHash } from 'node:crypto';
import { join } from 'node:path';
import { atRule, parse } from 'postcss';
import { runnerImport } from 'vite';
import { root } from './project.mjs';
import { readCatalog } from './languages.mjs';
import { languageCodes } from './translation-files.mjs';

/** The file with each language's prerendered first screen, by language code. @type {Map<string, string>} */
const earlyFiles = new Map();

let injected = { markup: '', styles: '' };

/** Removes the first screen, except its fonts, from the built page. @param {string} html @returns {string} */
export const withoutFirstScreen = (html) =>
  html
    .replace(injected.markup, '')
    .replace(injected.styles, (css) => css.match(/@font-face\{.*?\}/g)?.join('') ?? '');

/** @returns {import('vite').Plugin} */
export const firstScreen = () => ({
  name: 'first-screen',
  apply: (config, { command }) => command === 'build' && !config.build?.ssr,
  // For each other language, emit a small file with its prerendered first screen and the catalog to preload.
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
    const scripts = withImports(bundle, (id) => id.endsWith('main.tsx')).filter(isDrawing);
    if (sheet?.type !== 'asset' || scripts.length === 0)
      throw new Error('The build has no style sheet or no first script.');
    const markup = `<div class="early" hidden>${(await screenRenderer())().screen}</div>`;
    const translated = [...earlyFiles].map(([code, content]) => ({
      tag: 'meta',
      attrs: { name: `loom-early-${code}`, content },
      injectTo: /** @type {const} */ ('head'),
    }));
    const { first, whole } = divideStyles(
      String(sheet.source),
      markup + scripts.map(({ code }) => code).join(),
    );
    sheet.source = whole;
    injected = { markup, styles: first };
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
 * Splits the style sheet. `first` has the fonts and the rules whose classes occur in `code`. `whole` has every rule but the
 * fonts. It repeats the rules of `first`, because their order decides which one wins.
 * @param {string} css
 * @param {string} code
 * @returns {{ first: string, whole: string }}
 */
function divideStyles(css, code) {
  const whole = parse(css);
  const first = stylesFor(css, code);
  whole.walkAtRules('font-face', (face) => void face.remove());
  first.walkRules('[data-theme=dark]', (rule) => {
    // Follow the system's color scheme until a script sets the theme.
    const inDark = atRule({ name: 'media', params: '(prefers-color-scheme:dark)' });
    rule.after(inDark.append(rule.clone({ selector: ':root:not([data-theme])' })));
  });
  return { first: first.toString().replaceAll('url(./', 'url(./assets/'), whole: whole.toString() };
}

/** The rules whose classes occur in `code`. @param {string} css @param {string} code */
export function stylesFor(css, code) {
  const sheet = parse(css);
  const canMatch = selectorTest(code);
  sheet.walkRules((rule) => {
    if (rule.selectors.some(canMatch)) rule.selectors = rule.selectors.filter(canMatch);
    else rule.remove();
  });
  sheet.walkAtRules(/media|container/, (query) => {
    if (query.nodes?.length === 0) query.remove();
  });
  return sheet;
}

/** @param {import('vite').Rolldown.OutputChunk} script @returns {boolean} */
export const isDrawing = ({ moduleIds }) => moduleIds.some((id) => id.endsWith('.tsx'));

/**
 * Returns the chunks that contain a root module, and all the chunks that they import.
 * @param {import('vite').Rolldown.OutputBundle} bundle
 * @param {(id: string) => boolean} isRoot
 */
export function withImports(bundle, isRoot) {
  const scripts = Object.values(bundle).filter((file) => file.type === 'chunk');
  const found = new Set(scripts.filter(({ moduleIds }) => moduleIds.some(isRoot)));
  // Iterating over a `Set` also visits the items added during the loop.
  for (const { imports } of found)
    for (const script of scripts) if (imports.includes(script.fileName)) found.add(script);
  return [...found];
}

/** @param {string} code @returns {(selector: string) => boolean} */
function selectorTest(code) {
  // Class names are whole words in string literals. This skips properties that have the same name as a class.
  const words = new Set(code.match(/(?<=["'`\s}])[\w-]+(?=["'`\s$])/g));
  // Some class names are built from a prefix, as in `button-${look}`.
  const prefixes = code.match(/\b[a-z][\w-]*-(?=\$)/g) ?? [];
  return function canMatch(selector) {
    const choices = /^:is\(([^()]*)\)/.exec(selector)?.[1]?.split(',');
    if (choices?.some(canMatch) === false) return false;
    // Ignore classes inside parentheses, as in `:not()` or `:is()`, because the selector can match without them.
    const needed = selector.replace(/\(.*\)/, '').match(/(?<=\.)[a-z][\w-]*/g) ?? [];
    return needed.every(
      (name) => words.has(name) || prefixes.some((prefix) => name.startsWith(prefix)),
    );
  };
}
