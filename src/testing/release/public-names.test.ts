// Tests that every name that a release has promised still exists, and that no other name is held to that.
import { expect, test } from 'vitest';
import { SUBCOMMANDS } from '../../cli/subcommands.ts';
import { VERBS } from '../../lab/console/all.ts';
import { ROUTE_PARAMETERS } from '../../ui/navigation/address.ts';
import { brokenPromises, promisedAmong, retiredNames, usersManual } from './promised-names.ts';
import { publicNames } from './public-names.ts';
import { listedNames } from './testdata.ts';

const found = await publicNames();

const missingOf = (names: readonly string[]): string[] =>
  names.filter((name) => !found.includes(name));

const flagsIn = (command: string, usage: string): string[] =>
  (usage.match(/--[a-z][a-z-]*/g) ?? []).map((flag) => `${command} ${flag}`);

test('every promised name still exists, and no released edition has gained or lost a rule', () => {
  expect(brokenPromises(listedNames(), found, retiredNames())).toEqual([]);
});

test('a stored name is permanent, a release note can retire a documented one, and the rest are free', () => {
  const names = [
    'console hush',
    'export tikv-loom runAll',
    'member Desk.open',
    'member Desk.tidy',
    'url still',
  ];
  const promised = promisedAmong(names, [
    'Call `runAll()`, `desk.open()` or `demo.still()`, and tidy up.',
  ]);
  const afterRenaming = (word: string, notes = '') => {
    const renamed = names.map((name) => name.replace(word, 'Other'));
    return brokenPromises(promised, renamed, retiredNames(notes));
  };
  const retiring = (name: string) => `- Write \`Other\` instead. <!-- retires ${name} -->`;

  for (const word of ['tidy', 'Desk', 'still']) expect(afterRenaming(word)).toEqual([]);
  for (const word of ['runAll', 'open'])
    expect(afterRenaming(word)).toEqual([expect.stringContaining('or retire it')]);
  expect(afterRenaming('runAll', retiring('export tikv-loom runAll'))).toEqual([]);
  expect(afterRenaming('hush', retiring('console hush'))).toEqual([
    'Restore “console hush”, because stored files use it.',
  ]);
  expect(promisedAmong(found, usersManual()).program).toContain('export tikv-loom startInMemory');
});

test('the public names include every flag in the help text and every route parameter', () => {
  const described = [
    ...SUBCOMMANDS.flatMap(({ name, usage }) => flagsIn(`loom ${name}`, usage)),
    ...VERBS.flatMap(({ word, usage }) => flagsIn(`console ${word}`, usage)),
    ...[...ROUTE_PARAMETERS].map((name) => `url ${name}`),
  ];
  expect(missingOf(described)).toEqual([]);
});
