// Regression tests for cases in which two views described the same fact differently.

import { expect, test } from 'vitest';
import { labOf, runAll } from '../../../testing/harness/drivers/lab-of.ts';
import type { Replica } from '../../state/raft.ts';
import { entryStateWords } from './entry-words.ts';
import { entryState } from './entry-state.ts';

test('a destroyed store has no entries, regardless of what it had applied', async () => {
  const lab = await labOf(7);
  await runAll(lab, ['wait until {leader()}', 'put a 1', 'wait 500ms', 'destroy s2']);
  const replica = lab.world.replicas['s2']?.[1] as Replica;
  expect(replica.applied).toBeGreaterThan(6);
  expect(entryState(lab.world, replica, 6)).toBe('missing');
  expect(entryStateWords(lab.world, replica, 6)).toBe('lost from memory');
});

test('an entry counts as applied even if it is too old for the world to keep its content', async () => {
  const lab = await labOf(7);
  await runAll(lab, ['wait until {leader()}', 'wait 500ms']);
  const replica = lab.world.replicas['s1']?.[1] as Replica;
  const old = { ...replica, log: { ...replica.log, firstKept: 7, entries: [] } };
  expect(entryStateWords(lab.world, old, 6)).toBe('applied');
});
