// Tests the top bar's list of active faults.

import { expect, test } from 'vitest';
import { mutations } from '../../../projections/topics/rules/mutation-words.ts';
import { labOf, runAll } from '../../../testing/harness/drivers/lab-of.ts';
import { faultsOf } from './fault-list.ts';

test('every fault is listed, but a secret rule is not named', async () => {
  const lab = await labOf(7);
  const faultTexts = (isSecret = false) => faultsOf(lab.world, isSecret).map(({ words }) => words);
  await runAll(lab, ['wait 3s', 'kill s1']);
  expect(faultTexts()).toEqual(['S1 is down']);
  await runAll(lab, ['isolate s2']);
  expect(faultTexts()).toEqual(['S1 is down', 'S2 is cut off']);
  await runAll(lab, ['restart s1', 'heal']);
  await lab.conductor.give({ type: 'mutate', rule: mutations()[0]?.[0] ?? '', on: true });
  expect(faultTexts()).toEqual([expect.stringMatching(/^The rule \S+ is switched off$/)]);
  expect(faultTexts(true)).toEqual(['A rule is switched off']);
});

test('a destroyed store is a fault until PD has removed it', async () => {
  const lab = await labOf(7);
  await runAll(lab, ['wait 3s', 'destroy s3', 'join s4', 'wait 3s', 'store delete s3']);
  expect(faultsOf(lab.world, false)).toHaveLength(1);
  await runAll(lab, ["wait until {stores().some(s => s.pd == 'Tombstone')}"]);
  expect(faultsOf(lab.world, false)).toEqual([]);
});
