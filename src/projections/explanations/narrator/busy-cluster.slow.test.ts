// Tests the headlines under Requests against the narration oracle.
import { expect, test } from 'vitest';
import { listener, type NarrationListener } from '../../../testing/harness/drivers/listener.ts';

const hearFor = ({ hear, lab }: NarrationListener, seconds: number, ...lines: string[]) => {
  const end = lab.conductor.now + seconds * 1_000_000;
  return hear(lines, ({ at }) => at >= end);
};

test('the headline reports splits and moves, and never slows down for them', async () => {
  const cluster = await listener(1);
  const heard = await hearFor(cluster, 20, 'try store', 'requests transfers 5/s');
  expect(heard[0]?.what).toBe('Three clients move money.');
  expect(heard.map(({ kind }) => kind)).toEqual(expect.arrayContaining(['split', 'moving']));
  expect(heard.filter(({ pace }) => pace !== 'rest')).toEqual([]);
  expect(heard.filter(({ kind }) => kind === 'electing')).toEqual([]);
  expect(heard.length).toBeLessThan(16);
  expect(cluster.problems).toEqual([]);
});

test('only the first conflict gets the headline', async () => {
  const cluster = await listener(2);
  const heard = await hearFor(cluster, 12, 'requests one-account 3/s');
  expect(heard.filter(({ what }) => what === 'Two transactions conflict at ann.')).toHaveLength(1);
  expect(heard.map(({ kind }) => kind)).not.toContain('split');
  expect(cluster.problems).toEqual([]);
});

test('after an election, the headline says that requests go on', async () => {
  const cluster = await listener(3);
  await hearFor(cluster, 1, 'requests keys 1/s');
  const heard = await hearFor(cluster, 9, 'try kill');
  expect(heard.map(({ kind }) => kind)).toEqual(expect.arrayContaining(['electing', 'taken-over']));
  expect(heard.at(-1)?.what).toMatch(/^S\d is down\. Requests go on\.$/);
  expect(cluster.problems).toEqual([]);
});

test('the user’s own transfer is told step by step, and then the headline returns', async () => {
  const cluster = await listener(4);
  await hearFor(cluster, 1, 'requests keys 1/s');
  const heard = await hearFor(cluster, 6, 'try move');
  expect(heard.map(({ kind }) => kind)).toEqual(expect.arrayContaining(['locked', 'finished']));
  expect(heard.at(-1)?.kind).toBe('load');
  expect(cluster.problems).toEqual([]);
});
