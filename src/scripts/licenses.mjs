// Writes `licenses.txt` beside a bundle: exactly the packages that have code or fonts in it, with their license texts.
import { readdirSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { root } from './house.mjs';

/** @returns {import('vite').Plugin} */
export const licenseList = () => ({
  name: 'license-list',
  apply: 'build',
  generateBundle(_, bundle) {
    /** @type {Set<string>} */
    const files = new Set();
    for (const part of Object.values(bundle))
      if (part.type === 'asset')
        for (const name of part.originalFileNames) files.add(resolve(root, 'src', name));
      else
        for (const [id, { renderedLength }] of Object.entries(part.modules))
          if (renderedLength > 0) files.add(id);
    this.emitFile({ type: 'asset', fileName: 'licenses.txt', source: licenses(files) });
  },
});

/** @param {Iterable<string>} files absolute paths @returns {string} */
export function licenses(files) {
  const homes = [...files].flatMap(
    (file) => /^[^\0]*\/node_modules\/(?:@[^/]+\/)?[^/]+/.exec(file.replaceAll('\\', '/')) ?? [],
  );
  /** Packages by the text of their license. @type {Map<string, string[]>} */
  const byText = new Map();
  for (const home of [...new Set(homes)].toSorted()) {
    const { name, version, license, author } = JSON.parse(
      readFileSync(join(home, 'package.json'), 'utf8'),
    );
    const by = typeof author === 'string' ? author : author?.name;
    const text = licenseIn(home) ?? `Licensed under ${license}${by ? `, by ${by}` : ''}.`;
    byText.set(text, [...(byText.get(text) ?? []), `${name} ${version} (${license})`]);
  }
  const own =
    'Loom is licensed under the Apache License 2.0 (license.txt). It contains these packages:';
  const parts = [...byText].map(([text, names]) => `${names.join('\n')}\n\n${text}`);
  return `${[own, ...parts].join(`\n\n${'-'.repeat(80)}\n\n`)}\n`;
}

/** @param {string} home */
function licenseIn(home) {
  const file = readdirSync(home).find((name) => /^licen[cs]e/i.test(name));
  return file === undefined ? null : readFileSync(join(home, file), 'utf8').trim();
}
