// A Vite plugin that emits the parts of the single-file build: the HTML with the page's loader, and the workers'
// loader. grading/class-file.ts later packs the rest of the build into that HTML.
import { join } from 'node:path';
import { build } from 'vite';
import { contentPolicy } from './content-policy.mjs';
import { root } from './project.mjs';

const MODULE_SCRIPT = /<script type="module"[^>]*src="\.\/assets\/([^"]+)"><\/script>\s*/g;
const PRELOAD = /<link rel="modulepreload"[^>]*>\s*/g;
const POLICY = /(?<=http-equiv="Content-Security-Policy" content=")[^"]*/;
const ADVICE = /(?<=<p class="late" hidden>)[^<]*/;

/** @returns {import('vite').Plugin} */
export const singleFile = () => ({
  name: 'single-file',
  apply: (config, { command }) => command === 'build' && !config.build?.ssr,
  generateBundle: {
    order: 'post',
    async handler(_, bundle) {
      assertNoCycles(bundle);
      const page = bundle['index.html'];
      const styles = Object.keys(bundle).find((name) => name.endsWith('.css'));
      if (page?.type !== 'asset' || styles === undefined)
        throw new Error('The build has no page or no style sheet.');
      const worker = await classicScript('browser/single/loader.worker.ts');
      const html = shell(
        String(page.source),
        styles,
        await classicScript('ui/app/single-loader.ts'),
      );
      this.emitFile({ type: 'asset', name: 'loader.worker.js', source: worker });
      this.emitFile({ type: 'asset', name: 'single-file.html', source: html });
    },
  },
});

/** @param {string} page @param {string} styles @param {string} loader @returns {string} */
function shell(page, styles, loader) {
  const scripts = [...page.matchAll(MODULE_SCRIPT)].map(([, name]) => name).join(' ');
  const archive = `<script type="text/plain" id="loom-archive" data-styles="${styles}" data-scripts="${scripts}"></script>`;
  const html = page
    .replaceAll(MODULE_SCRIPT, '')
    .replaceAll(PRELOAD, '')
    .replace('<html', '<html data-single')
    .replace(
      ADVICE,
      'Loom is still starting. If nothing happens, download this file again, save it on your computer, and open it there in a browser.',
    )
    .replace('</body>', () => `<script>${loader}</script>\n${archive}\n</body>`);
  return html.replace(POLICY, contentPolicy(html, 'blob:'));
}

/** @param {string} entry relative to `src` @returns {Promise<string>} */
async function classicScript(entry) {
  const built = await build({
    configFile: false,
    publicDir: false,
    logLevel: 'error',
    build: { write: false, lib: { entry: join(root, 'src', entry), formats: ['iife'], name: '_' } },
  });
  const [first] = [built].flat();
  if (first === undefined || !('output' in first)) throw new Error(`${entry} was not built.`);
  return first.output[0].code;
}

/**
 * Rejects circular imports. A blob gets its URL only after its text is final, so two scripts cannot import each other.
 * @param {import('vite').Rolldown.OutputBundle} bundle
 */
function assertNoCycles(bundle) {
  /** @type {Set<string>} */
  const done = new Set();
  /** @param {string} name @param {string[]} path */
  const visit = (name, path) => {
    if (path.includes(name))
      throw new Error(`Scripts import each other in a circle: ${[...path, name].join(', ')}.`);
    const file = bundle[name];
    if (done.has(name) || file?.type !== 'chunk') return;
    for (const next of file.imports) visit(next, [...path, name]);
    done.add(name);
  };
  for (const name of Object.keys(bundle)) visit(name, []);
}
