// Tests that the CLI writes files safely, and explains why a path cannot be written.

import {
  lstatSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { devNull, tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { ensureWritable, writeChunks, writeOut } from './write-file.ts';

let folder = '';
const file = (name: string): string => join(folder, name);
const textOf = (name: string): string => readFileSync(file(name), 'utf8');

beforeEach(() => void (folder = mkdtempSync(join(tmpdir(), 'loom-'))));
afterEach(() => rmSync(folder, { recursive: true }));

function* failing(): Generator<string> {
  yield 'half';
  throw new Error('no room');
}

test('neither a check nor a failed write changes the folder', async () => {
  writeOut(file('old'), 'earlier');
  for (const name of ['old', 'new', 'n'.repeat(255)]) {
    ensureWritable(file(name));
    await expect(writeChunks(file(name), failing())).rejects.toThrow('no room');
  }
  for (const path of ['', folder, ...['new/', 'no/such', 'old/in', 'n'.repeat(256)].map(file)])
    expect(() => ensureWritable(path)).toThrow(`Cannot write ${path}:`);
  expect([readdirSync(folder), textOf('old')]).toEqual([['old'], 'earlier']);
});

test('a missing folder is named, without the system’s jargon', () => {
  expect(() => ensureWritable(file('no/such'))).toThrow(`: there is no folder ${file('no')}.`);
});

test.skipIf(process.platform === 'win32')('links and permissions stay as they are', () => {
  writeFileSync(file('private'), '', { mode: 0o600 });
  for (const name of ['private', 'missing']) {
    symlinkSync(name, file(`to-${name}`));
    writeOut(file(`to-${name}`), 'new');
    expect([textOf(name), lstatSync(file(`to-${name}`)).isSymbolicLink()]).toEqual(['new', true]);
  }
  expect(lstatSync(file('private')).mode & 0o777).toBe(0o600);
  ensureWritable(devNull);
});
