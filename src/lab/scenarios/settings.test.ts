// Tests settings on a full cluster, on both sides of each threshold documented in the manual.

import { expect, test } from 'vitest';
import { labAfter } from '../../testing/harness/drivers/lab-after.ts';
import { whyOf } from '../../testing/harness/drivers/why-of.ts';
import type { SettingChanges } from '../../tikv/config.ts';

const STEADY = { 'network.latency': 20, 'network.jitter': 0 };

async function valueAfter(lines: string, expression: string, settings: SettingChanges) {
  const lab = await labAfter(lines.split('; '), [], { ...STEADY, ...settings });
  const found = lab.evaluate(expression);
  return found.ok ? found.value : expect.fail(found.reason);
}

const THREE_PUTS = 'put x 1; put y 2; put z 3';
const S3_THREE_BEHIND = `hold MsgAppend to s3; ${THREE_PUTS}; wait 1s`;
const MANY_KEYS = `batch-put ${Array.from({ length: 60 }, (_, i) => `k${i + 10} v`).join(' ')}`;

test.each([
  {
    name: 'raftstore.leader-transfer-max-log-lag',
    lines: `${S3_THREE_BEHIND}; transfer-leader s3; wait 200ms`,
    expression: "seen('raftstore/admin-refused')",
    results: { 3: true, 4: false },
  },
  {
    name: 'raftstore.follower-read-max-log-gap',
    lines: `${S3_THREE_BEHIND}; get x --store s3; wait 500ms`,
    expression: 'op(4).attempts > 1',
    results: { 3: true, 4: false },
  },
  {
    name: 'raftstore.merge-max-log-gap',
    lines: `split m; wait 2s; ${S3_THREE_BEHIND}; merge r1 r1001; wait 500ms`,
    expression: "seen('raftstore/merge-prepared')",
    results: { 2: false, 3: true },
  },
  {
    name: 'raftstore.raft-max-inflight-msgs',
    lines: `${THREE_PUTS}; wait until {peer('s1').lastIndex == 9}`,
    expression: "messages().filter(m => m.to == 's2' && m.entries > 0).length",
    results: { 2: 2, 3: 3 },
  },
  {
    name: 'raftstore.messages-per-tick',
    lines: `${THREE_PUTS}; wait until {peer('s1').lastIndex == 9}; wait 5ms`,
    expression: "messages().filter(m => m.to == 's2' && m.entries > 0).map(m => m.entries)",
    results: { 1: [1, 1, 1], 2: [2, 1] },
  },
  {
    name: 'raftstore.max-apply-unpersisted-log-limit',
    lines: `put a 1; wait 1s; disk s1 stuck; ${THREE_PUTS}; wait 500ms`,
    expression: "peer('s1').applied - peer('s1').persisted",
    results: { 0: 0, 2: 2 },
  },
  {
    name: 'storage.scheduler-pending-commands',
    lines: `hold MsgAppend; ${THREE_PUTS}; wait 300ms`,
    expression: "peer('s1').lastIndex - peer('s1').commit",
    results: { 1: 2, 2: 3 },
  },
  {
    name: 'coprocessor.batch-split-limit',
    lines: `${MANY_KEYS}; wait until {regions().length > 1}`,
    expression: 'regions().map(r => r.keys)',
    results: { 1: [44, 16], 2: [28, 16, 16] },
  },
])('a store obeys $name exactly', async ({ name, lines, expression, results }) => {
  for (const [value, result] of Object.entries(results))
    expect(await valueAfter(lines, expression, { [name]: Number(value) }), value).toEqual(result);
});

test.each([
  [2, 10, 2],
  [3, 10, 1],
  [2, 9, 1],
])(
  'with split.qps-threshold at %i, two reads a second for %i s leave %i Regions',
  async (threshold, seconds, regions) => {
    // End with an extra read, because each second's traffic is tallied only when a read arrives in the next second.
    const lines = `${'batch-get a z; wait 1s; '.repeat(seconds)}get a; wait 1s`;
    const settings = { 'split.qps-threshold': threshold };
    expect(await valueAfter(lines, 'regions().length', settings)).toBe(regions);
  },
);

test.each([
  [false, 2],
  [true, 13],
])('with resolved-ts.enable %s, `gc` waits %i s', async (isOn, seconds) => {
  const lines = 'gc; wait until {op(1).ended}';
  const took = 'round((op(1).at - op(1).started) / 1000)';
  expect(await valueAfter(lines, took, { 'resolved-ts.enable': isOn })).toBe(seconds);
});

test.each([
  [3999, false],
  [4000, true],
])('Why names a timeout only from twice its default: %i ms', async (timeout, isNamed) => {
  const lines = ['put a 1', 1, 'pause s1', 'get a', 'wait until {op(2).ended}'];
  const lab = await labAfter(lines, [], { 'client.rpc-timeout': timeout });
  const { text } = await whyOf(lab, 'why op 2');
  expect(text.includes('client.rpc-timeout'), text).toBe(isNamed);
});
