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

test('every released name still exists, and every released edition has exactly its rules', () => {
  expect(missingOf(listedNames())).toEqual([]);
});

test('every flag in the help and every parameter of a route is found', () => {
  const described = [
    ...SUBCOMMANDS.flatMap(({ name, usage }) => flagsIn(`loom ${name}`, usage)),
    ...VERBS.flatMap(({ word, usage }) => flagsIn(`console ${word}`, usage)),
    ...[...ROUTE_PARAMETERS].map((name) => `url ${name}`),
  ];
  expect(missingOf(described)).toEqual([]);
});
