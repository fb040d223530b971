// Finds the packages that contribute code or fonts to a bundle, and lists them next to it: `licenses.txt` for people, and
// `sbom.cdx.json` for audit tools, which cannot find bundled packages in package.json.
import { readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { root } from './project.mjs';
import { licenseNotices } from './licenses.mjs';

/** @typedef {import('./licenses.mjs').Package} Package */

/** @returns {import('vite').Plugin} */
export const bundledPackages = () => ({
  name: 'bundled-packages',
  apply: 'build',
  generateBundle(_, bundle) {
    const packages = packagesOf(Object.values(bundle).flatMap(sourcesOf));
    this.emitFile({ type: 'asset', fileName: 'licenses.txt', source: licenseNotices(packages) });
    this.emitFile({ type: 'asset', fileName: 'sbom.cdx.json', source: billOfMaterials(packages) });
  },
});

/** @param {import('vite').Rolldown.OutputBundle[string]} part @returns {string[]} absolute paths */
function sourcesOf(part) {
  if (part.type === 'asset')
    return part.originalFileNames.map((name) => resolve(root, 'src', name));
  return Object.entries(part.modules).flatMap(([id, { renderedLength }]) =>
    renderedLength > 0 ? [id] : [],
  );
}

/** @param {string[]} files absolute paths @returns {Package[]} */
export function packagesOf(files) {
  const folders = files.flatMap(
    (file) => /^[^\0]*\/node_modules\/(?:@[^/]+\/)?[^/]+/.exec(file.replaceAll('\\', '/')) ?? [],
  );
  return [...new Set(folders)].toSorted().map(packageIn);
}

/** @param {string} folder @returns {Package} */
function packageIn(folder) {
  const { name, version, license } = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'));
  return { name, version, license, folder };
}

/**
 * Writes a CycloneDX document. It has no date or serial number, so that the same sources produce an identical build.
 * @param {Package[]} packages
 * @returns {string}
 */
export function billOfMaterials(packages) {
  const bill = {
    bomFormat: 'CycloneDX',
    specVersion: '1.6',
    version: 1,
    metadata: { component: { type: 'application', ...identityOf(packageIn(root)) } },
    components: packages.map((each) => ({ type: 'library', ...identityOf(each) })),
  };
  return `${JSON.stringify(bill, null, 2)}\n`;
}

/** @param {Package} described */
const identityOf = ({ name, version, license }) => ({
  name,
  version,
  purl: `pkg:npm/${name.replace('@', '%40')}@${version}`,
  licenses: [{ expression: license }],
});
