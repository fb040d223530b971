// Tests that no public name from an earlier release has been removed, and that the list of public names is complete.
import { expect, test } from 'vitest';
import { SUBCOMMANDS } from '../../cli/subcommands.ts';
import { VERBS } from '../../lab/console/all.ts';
import { ROUTE_PARAMETERS } from '../../ui/navigation/address.ts';
import { publicNames } from './public-names.ts';
import { listedNames } from './testdata.ts';

const found = new Set(await publicNames());

const missingOf = (names: readonly string[]): string[] => names.filter((name) => !found.has(name));

const flagsIn = (command: string, usage: string): string[] =>
  (usage.match(/--[a-z][a-z-]*/g) ?? []).map((flag) => `${command} ${flag}`);

test('every released name still exists, and no released edition has gained or lost a rule', () => {
  expect(missingOf(listedNames())).toEqual([]);
});

test('the public names include every flag in the help text and every route parameter', () => {
  const described = [
    ...SUBCOMMANDS.flatMap(({ name, usage }) => flagsIn(`loom ${name}`, usage)),
    ...VERBS.flatMap(({ word, usage }) => flagsIn(`console ${word}`, usage)),
    ...[...ROUTE_PARAMETERS].map((name) => `url ${name}`),
  ];
  expect(missingOf(described)).toEqual([]);
});
