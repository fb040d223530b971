// Generates `licenses.txt`: Loom's own license and the notices for all bundled code. It is self-contained, because every
// distribution of Loom ships this one file.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from './project.mjs';

/** @typedef {{ name: string, version: string, license: string, folder: string }} Package */

const LUKE_EDWARDS = 'Luke Edwards <luke.edwards05@gmail.com> (https://lukeed.com)';

/**
 * These packages are published without their MIT license file. Their repositories name these copyright holders.
 * @type {Record<string, string>}
 */
const MIT_HOLDERS = {
  '@polka/compression': LUKE_EDWARDS,
  '@polka/url': LUKE_EDWARDS,
  'react-remove-scroll-bar': '2025 Anton Korzunov <thekashey@gmail.com>',
  sirv: LUKE_EDWARDS,
};

/** @param {string[]} path @returns {string} */
const read = (...path) => readFileSync(join(...path), 'utf8').trimEnd();

/** @param {string} id an SPDX identifier in lowercase @returns {string} */
const standardText = (id) => read(root, 'src', 'scripts', 'license-texts', `${id}.txt`);

/** @param {string[]} holders @returns {string} */
const mitLicense = (...holders) =>
  `${holders.map((holder) => `Copyright (c) ${holder}\n`).join('')}\n${standardText('mit')}`;

/** @param {Package[]} packages @returns {string} */
export function licenseNotices(packages) {
  /** Packages that have the same notice share one copy of it. @type {Map<string, string[]>} */
  const byNotice = new Map();
  for (const pkg of packages) {
    const notice = noticeOf(pkg);
    const title = `${pkg.name} ${pkg.version} (${pkg.license})`;
    byNotice.set(notice, [...(byNotice.get(notice) ?? []), title]);
  }
  const sections = [
    ['Loom has this license. The notices of what it contains follow.', read(root, 'LICENSE')],
    ...Array.from(byNotice, ([notice, titles]) => [titles.join('\n'), notice]),
    ['Unicode and CLDR data in the packages above', standardText('unicode-3.0')],
    [
      'The functions that Vite and Rolldown add to a bundle',
      mitLicense(
        '2019-present, VoidZero Inc. and Vite contributors',
        '2024-present VoidZero Inc. & Contributors',
        '2020 Evan Wallace',
      ),
    ],
  ];
  return `${sections.map((section) => section.join('\n\n')).join(`\n\n${'-'.repeat(80)}\n\n`)}\n`;
}

/** @param {Package} described @returns {string} */
function noticeOf({ name, license, folder }) {
  const files = readdirSync(folder).filter((file) => /^(?:licen[cs]e|notice)/i.test(file));
  if (files.length > 0)
    return files
      .toSorted()
      .map((file) => read(folder, file))
      .join('\n\n');
  const holder = MIT_HOLDERS[name];
  if (license === 'MIT' && holder !== undefined) return mitLicense(holder);
  throw new Error(`${name} has no license file. Add its notice to src/scripts/licenses.mjs.`);
}
