// Tests the directory listings that the scripts use.

import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { filesUnder, namesIn } from './listing.mjs';

test('a listing skips what file managers and editors leave behind, but no other hidden file', () => {
  const folder = mkdtempSync(join(tmpdir(), 'loom 课程 é '));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  mkdirSync(join(folder, 'inner'));
  const stray = ['.DS_Store', '._a.ts', 'Thumbs.db', 'Desktop.ini', '.#a.ts', '.a.ts.swp', 'a.ts~'];
  for (const name of [...stray, 'a.ts', '.nojekyll'])
    for (const place of ['.', 'inner']) writeFileSync(join(folder, place, name), '');
  expect(namesIn(folder)).toEqual(['.nojekyll', 'a.ts', 'inner']);
  expect(filesUnder(folder)).toEqual(['.nojekyll', 'a.ts', 'inner/.nojekyll', 'inner/a.ts']);
});
