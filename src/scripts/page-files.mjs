// What the built page is made of besides its program: the list of its files, for visits without a network, and the licenses of
// the packages in it.
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from './house.mjs';

/** @returns {import('vite').Plugin} */
export const pageFiles = () => ({
  name: 'page-files',
  apply: (config, { command }) => command === 'build' && !config.build?.ssr,
  buildStart() {
    const id = join(root, 'src', 'browser', 'page', 'service.worker.ts');
    this.emitFile({ type: 'chunk', id, fileName: 'service-worker.js' });
  },
  generateBundle: {
    order: 'post',
    handler(_, bundle) {
      const names = Object.keys(bundle).filter((name) => /^assets\/.*(?<!\.map)$/.test(name));
      const files = JSON.stringify(['favicon.svg', 'licenses.txt', ...names.toSorted()]);
      this.emitFile({ type: 'asset', fileName: 'files.json', source: files });
      this.emitFile({ type: 'asset', fileName: 'licenses.txt', source: licenses() });
    },
  },
});

/** Of every package that the page may contain, with the texts that their licenses want to be passed on. */
export function licenses() {
  const { packages } = JSON.parse(readFileSync(join(root, 'package-lock.json'), 'utf8'));
  /** Packages by the text of their license. @type {Map<string, string[]>} */
  const byText = new Map();
  for (const [path, meta] of Object.entries(packages)) {
    const home = join(root, path);
    if (path === '' || meta.dev || !existsSync(home)) continue;
    const { name, version, license, author } = JSON.parse(
      readFileSync(join(home, 'package.json'), 'utf8'),
    );
    const by = typeof author === 'string' ? author : author?.name;
    const text = licenseIn(home) ?? `Licensed under ${license}${by ? `, by ${by}` : ''}.`;
    byText.set(text, [...(byText.get(text) ?? []), `${name} ${version} (${license})`]);
  }
  const own = 'Loom is licensed under the Apache License 2.0. It contains these packages:';
  const parts = [...byText].map(([text, names]) => `${names.join('\n')}\n\n${text}`);
  return `${[own, ...parts].join(`\n\n${'-'.repeat(80)}\n\n`)}\n`;
}

/** @param {string} home */
function licenseIn(home) {
  const file = readdirSync(home).find((name) => /^licen[cs]e/i.test(name));
  return file === undefined ? null : readFileSync(join(home, file), 'utf8').trim();
}
