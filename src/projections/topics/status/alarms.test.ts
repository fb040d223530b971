// Tests when a leftover lock raises an alarm.

import { expect, test } from 'vitest';
import { labOf, runAll } from '../../../testing/harness/drivers/lab-of.ts';
import { alarmsOf } from './alarms.ts';

test.each([
  ['a store', "kill {leader('r1')}", false],
  ['the client', 'kill c1', true],
])(
  'after %s dies during a commit, only a lock that would block readers raises an alarm',
  async (_, kill, alarms) => {
    const lab = await labOf(7);
    await runAll(lab, ['wait 3s', 'begin', 'put ann 100', 'put bob 70', 'commit', 'wait 2s']);
    await runAll(lab, ['move 30 ann bob', 'wait until {locks().length == 2}', kill, 'wait 15s']);
    const kinds = alarmsOf(lab.world, lab.conductor.now).map(({ kind }) => kind);
    expect(kinds.includes('old-lock')).toBe(alarms);
  },
);
