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
  const promised = promisedAmong(found, usersManual());
  const afterRenaming = (word: string, notes = '') => {
    const renamed = found.map((name) => name.replace(word, 'other'));
    expect(renamed).not.toEqual(found);
    return brokenPromises(promised, renamed, retiredNames(notes));
  };
  const retiring = (name: string) => `- Write \`other\` instead. <!-- retires ${name} -->`;

  for (const word of ['forgetDeleted', 'ClusterHistoryCalls'])
    expect(afterRenaming(word)).toEqual([]);
  expect([...promised.stored, ...promised.program]).not.toContain('url still');
  expect(afterRenaming('runCrashes')).toEqual([expect.stringContaining('or retire it')]);
  expect(afterRenaming('runCrashes', retiring('export tikv-loom runCrashes'))).toEqual([]);
  expect(afterRenaming('safeTs', retiring('condition safeTs'))).toContainEqual(
    expect.stringContaining('“condition safeTs”, because stored files use it'),
  );
});

test('the public names include every flag in the help text and every route parameter', () => {
  const described = [
    ...SUBCOMMANDS.flatMap(({ name, usage }) => flagsIn(`loom ${name}`, usage)),
    ...VERBS.flatMap(({ word, usage }) => flagsIn(`console ${word}`, usage)),
    ...[...ROUTE_PARAMETERS].map((name) => `url ${name}`),
  ];
  expect(missingOf(described)).toEqual([]);
});
