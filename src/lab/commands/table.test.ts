// Compile-time tests of the command tables. These lines fail to compile if a table accepts an incomplete set of entries.

import * as v from 'valibot';
import { expect, test } from 'vitest';
import type { Command } from '../../sim/command.ts';
import type { AdminRequest } from '../../tikv/raftstore/admin-command.ts';
import { node } from './atoms.ts';
import { unionSpec, entry, type SpecTable } from './table.ts';

const keys = v.array(v.string());
const policy = v.picklist(['usekey', 'scan', 'approximate']);

test('an incomplete entry does not compile', () => {
  const whole: SpecTable<AdminRequest, 'split'> = { split: entry({ policy, keys }, () => 'split') };
  // @ts-expect-error -- a type is missing
  const noType: SpecTable<AdminRequest, 'split' | 'compact-log'> = whole;
  const noField: SpecTable<AdminRequest, 'split'> = {
    // @ts-expect-error -- the field `keys` is missing
    split: entry({ policy }, () => 'split'),
  };
  const noOptional: SpecTable<Command, 'restart'> = {
    // @ts-expect-error -- the field `missed` is missing, which a command need not have
    restart: entry({ node }, () => 'restart'),
  };
  const noValue: SpecTable<AdminRequest, 'split'> = {
    // @ts-expect-error -- there are other policies
    split: entry({ policy: v.picklist(['usekey']), keys }, () => 'split'),
  };
  expect([noType, noField, noOptional, noValue]).toHaveLength(4);
});

test('a union reads its types and no others', () => {
  const { schema, line } = unionSpec<{ type: 'a'; n: number } | { type: 'b' }>(
    {
      a: entry({ n: v.number() }, ({ n }) => `a ${n}`),
      b: entry({}, () => 'b'),
    },
    () => 'is neither a nor b',
  );
  expect(line({ type: 'a', n: 7 }, null)).toBe('a 7');
  expect(v.parse(schema, { type: 'a', n: 7 })).toEqual({ type: 'a', n: 7 });
  for (const given of [null, 7, {}, { type: 'c' }, { type: 'b', n: 7 }, { type: 'constructor' }])
    expect(v.safeParse(schema, given).success, JSON.stringify(given)).toBe(false);
});
