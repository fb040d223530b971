// Tests that a released folder of samples is never overwritten. Each test uses its own Git repository.

import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { filesUnder, namesIn } from './listing.mjs';
import { namesFile, storeRelease, TESTDATA } from './release-folder.mjs';

let checkout = '';

const at = (...path: string[]): string => join(checkout, TESTDATA, ...path);
const remove = (path: string): void => rmSync(path, { recursive: true });
const git = (...args: string[]): Buffer =>
  execFileSync('git', args, { cwd: checkout, stdio: 'pipe' });
const store = (version: string, text = 'new'): void =>
  storeRelease(version, { files: { 'a.txt': text }, names: { stored: [text] } }, checkout);
const contents = (): string[] =>
  filesUnder(at()).map((path) => `${path} ${readFileSync(at(path), 'utf8').trim()}`);

function commit(version = '0.9.0'): void {
  writeFileSync(join(checkout, 'package.json'), JSON.stringify({ version }));
  git('add', '--all');
  git('-c', 'user.name=Test', '-c', 'user.email=test@example.org', 'commit', '-m', 'Test');
}

function expectRefusal(version: string, reason: string | RegExp): void {
  const before = contents();
  expect(() => store(version)).toThrow(reason);
  expect(contents()).toEqual(before);
}

beforeEach(() => {
  checkout = mkdtempSync(join(tmpdir(), 'loom-release-'));
  // Unset the `GIT_*` variables, which inside a Git hook would point the commands at the real repository.
  for (const name of Object.keys(process.env))
    if (name.startsWith('GIT_')) vi.stubEnv(name, undefined);
  vi.stubEnv('GIT_CONFIG_GLOBAL', join(checkout, 'no-config'));
  git('init');
  mkdirSync(at('1.0.0'), { recursive: true });
  writeFileSync(at('1.0.0', 'a.txt'), 'old');
  writeFileSync(join(checkout, namesFile('stored')), 'old\n');
  commit();
});

afterEach(() => {
  vi.unstubAllEnvs();
  remove(checkout);
});

test('committed samples are protected without a tag', () => {
  expectRefusal('1.0.0', 'Choose a higher version');
});

test('deleting committed samples does not free their version', () => {
  remove(at('1.0.0'));
  expectRefusal('1.0.0', 'restore it from Git');
  commit();
  expectRefusal('1.0.0', 'restore it from Git');
});

test('a tag or the committed version is enough, because a shallow clone lacks the history', () => {
  git('tag', 'v1.1.0');
  expectRefusal('1.1.0', 'already released');
  commit('1.2.0');
  expectRefusal('1.2.0', 'already released');
});

test('an uncommitted version can be prepared again by following the error’s instructions', () => {
  store('1.1.0', 'first');
  expectRefusal(
    '1.1.0',
    `delete ${TESTDATA}/1.1.0, run “git checkout HEAD -- '${namesFile('*')}'”`,
  );
  remove(at('1.1.0'));
  git('checkout', 'HEAD', '--', namesFile('*'));
  store('1.1.0');
  expect(contents()).toEqual(['1.0.0/a.txt old', '1.1.0/a.txt new', 'stored-names.txt new']);
});

test('a failed run leaves nothing behind', () => {
  const files = { 'a.txt': 'new', 'missing/b.txt': 'new' };
  expect(() => storeRelease('1.1.0', { files, names: {} }, checkout)).toThrow('ENOENT');
  expect(namesIn(at())).toEqual(['1.0.0', 'stored-names.txt']);
  expect(contents()).toEqual(['1.0.0/a.txt old', 'stored-names.txt old']);
});

test('the next run discards what an interrupted run left', () => {
  mkdirSync(at('.unfinished'));
  writeFileSync(at('.unfinished', 'b.txt'), 'half');
  store('1.1.0');
  expect(contents()).toEqual(['1.0.0/a.txt old', '1.1.0/a.txt new', 'stored-names.txt new']);
});

test('nothing is stored without a repository', () => {
  remove(join(checkout, '.git'));
  expectRefusal('1.1.0', 'in a clone of Loom');
});

test('only a version can name the folder', () => {
  for (const name of ['1.0.0/', 'v2.0.0', '2.01.0', '820c564', ''])
    expectRefusal(name, 'three numbers');
});
