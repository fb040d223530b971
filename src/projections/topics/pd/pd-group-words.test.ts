// Tests the text that describes a PD group while it has no leader.

import { expect, test } from 'vitest';
import { must } from '../../../base/assert.ts';
import { labAfter } from '../../../testing/harness/drivers/lab-after.ts';
import { runAll } from '../../../testing/harness/drivers/lab-of.ts';
import { pdLeader } from '../cluster/pd-group.ts';
import { groupWords, memberWords } from './pd-group-words.ts';

test('a group without a leader waits for an election, the old lease, or a majority', async () => {
  const lab = await labAfter([], [], { 'pd.members': 3 });
  const { world } = lab;
  const old = must(pdLeader(world), 'a leader');
  await runAll(lab, [`kill ${old}`]);
  expect(groupWords(world)[1]).toContain('electing');

  for (let i = 0; i < 100 && (world.pd.group.heir ?? old) === old; i++) await lab.pass(100_000);
  const successor = must(world.pd.group.heir, 'a winner');
  expect(groupWords(world)[1]).toMatch(new RegExp(`^${successor} won .* lease of ${old}`, 'i'));
  expect([old, successor].map((member) => memberWords(world, member))).toEqual(['down', 'elected']);

  await runAll(lab, [`pause ${successor}`]);
  expect(groupWords(world)[1]).toContain('needs 2 of its 3');
});
