// Tests the list of packages that a bundle reports.

import { join } from 'node:path';
import { expect, test } from 'vitest';
import { billOfMaterials, packagesOf } from './bundled-packages.mjs';
import { root } from './project.mjs';
import { licenseNotices } from './licenses.mjs';

const packages = packagesOf(
  [
    'src/base/assert.ts',
    'node_modules/sirv/build.mjs',
    'node_modules/ws/lib/sender.js',
    'node_modules/ws/lib/receiver.js',
    'node_modules/@polka/compression/build.mjs',
  ].map((path) => join(root, path)),
);

test('the notices are complete, also for a package that is published without its license', () => {
  const [own, ...others] = licenseNotices(packages).split('-'.repeat(80));
  expect(own).toMatch(/Apache License\s+Version 2\.0[^]*END OF TERMS/);
  for (const name of ['\nsirv ', '\nws ', '\n@polka/compression ', 'CLDR', 'Vite'])
    expect(others.find((notice) => notice.includes(name))).toMatch(
      /Copyright [^]*Permission is hereby granted[^]*AS IS/,
    );
  const unknown = { name: 'left-pad', version: '1.0.0', license: 'MIT', folder: join(root, 'e2e') };
  expect(() => licenseNotices([unknown])).toThrow('left-pad has no license file');
});

test('the bill of materials names each package once, as audit tools look it up', () => {
  const { components } = JSON.parse(billOfMaterials(packages)) as {
    components: { purl: string }[];
  };
  expect(components.map(({ purl }) => purl.replace(/@\d.*/, '@'))).toEqual([
    'pkg:npm/%40polka/compression@',
    'pkg:npm/sirv@',
    'pkg:npm/ws@',
  ]);
});
