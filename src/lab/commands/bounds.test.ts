// Tests the limits on command arguments, and the rejection of commands that do not fit a node's state.

import { expect, test } from 'vitest';
import { labOf, runAll } from '../../testing/harness/drivers/lab-of.ts';

test.each([
  ['latency s1 s2 _', '60s', '60000001us'],
  ['latency s1 s2 5ms jitter _', '4ms', '4001us'],
  ['lag c1 _', '1ms', '999us'],
  ['loss s1 s2 _', '100%', '101%'],
  ['disk s1 slow _', '60s', '60000001us'],
  ['disk s1 slow _', '1us', '0us'],
  ['skew s1 _', '60m', '3600001ms'],
  ['skew s1 _', '-60m', '-3600001ms'],
  ['skew s1 0ms drift _', '100000', '100001'],
  ['skew s1 0ms drift _', '-100000', '-100001'],
  ['set-timer s1 1s s2 _', '1ms', '999us'],
  ['set-timer s1 _', '10m', '600001ms'],
  ['load uniform _', '1/s', '0/s'],
  ['load uniform _', '200/s', '201/s'],
  ['load uniform for _', '1ms', '999us'],
  ['cut s1 _', 's2', 's1'],
])('%s takes %s, but not %s', async (line, inside, outside) => {
  const lab = await labOf();
  await runAll(lab, ['wait 200ms']);
  expect(await lab.run(line.replace('_', outside))).toMatchObject({ ok: false });
  expect(await lab.run(line.replace('_', inside))).toMatchObject({ ok: true });
  expect(lab.conductor.commands).toHaveLength(1);
});

test.each([
  ['pause s2', 'restart s2', 'not-down', 1],
  ['pause s2', 'set-timer s1 1s s2 1s', 'node-paused', 1],
  ['kill c2', 'c2: load uniform', 'node-down', 1],
  ['destroy pd1', 'restart pd1', 'pd-disk-lost', 1],
  ['destroy pd1', 'restart pd1', 'member-disk-lost', 3],
  ['kill pd1', 'member leader resign', 'no-pd-leader', 3],
])('after %s, %s is refused as %s', async (before, line, kind, members) => {
  const lab = await labOf(7, { settings: { 'pd.members': members } });
  await runAll(lab, ['wait 200ms', before]);
  expect(await lab.run(line)).toMatchObject({ ok: false, kind });
});
