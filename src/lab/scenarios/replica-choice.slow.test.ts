// Tests which replicas a stale or follower read contacts. Each case also runs with its rule off, where the result
// differs.
// @ci
import { expect, test } from 'vitest';
import { isStaleRead } from '../../projections/topics/transactions/staleness.ts';
import {
  type ClusterLab,
  labAfter,
  problemsOf,
  type ScriptStep,
} from '../../testing/harness/drivers/lab-after.ts';
import { runAll } from '../../testing/harness/drivers/lab-of.ts';

const RULE = 'client/try-every-replica';
const DONE = 'wait until {ops().every(o => o.ended)} within 2m';
const STALE = 'read ann --stale 4s';
const BOUNDED = 'read ann --max-stale 1m';
const FOLLOWER = 'read ann --path replica --store nearest';

/** Runs the steps with c1 in S1's zone, c2 in S2's, and so on. S1 is the leader, and c1 and c2 have cached the Region. */
const labWith = (steps: ScriptStep[], broken: string[] = [], settings = {}) =>
  labAfter(['begin', 'put ann 1', 'commit', 6, 'c2: read ann', 1, ...steps], broken, {
    'network.zones': 3,
    'resolved-ts.enable': true,
    ...settings,
  });

/** Runs a read, and returns the stores that it contacted, followed by its value or `failed`. */
async function routeOf(lab: ClusterLab, line: string) {
  const from = lab.world.records;
  await runAll(lab, [line, DONE]);
  const words = lab.journal.since(from).flatMap(({ event }) => {
    if (event.type === 'client/routed') return event.to;
    if (event.type !== 'client/op-ended') return [];
    const { outcome } = event;
    return outcome.status === 'ok' && outcome.result.type === 'read'
      ? (outcome.result.pairs[0]?.[1] ?? 'nothing')
      : 'failed';
  });
  return words.join(' ');
}

const CASES: [what: string, steps: ScriptStep[], line: string, course: string][] = [
  ['finds the last replica', ['kill s1', 'kill s2'], `c2: ${STALE}`, 's2 s1 s3 1'],
  ['finds it without PD', ['kill pd', 'pause s1', 'kill s2'], STALE, 's1 s2 s3 1'],
  [
    'goes past a replica that is behind',
    ['isolate s2', 6, 'heal', 'kill s1', 'cut s2 s3'],
    `c2: ${STALE}`,
    's2 s1 s3 1',
  ],
  ['skips a check that PD cannot make', ['cut c2 pd', 'kill s2', 6], `c2: ${STALE}`, 's2 s1 1'],
  ['asks a silent leader once', ['pause s1'], STALE, 's1 s2 1'],
  ['asks it once as a follower read', ['pause s1'], FOLLOWER, 's1 s2 1'],
  ['uses a store that only PD has lost', ['cut s2 pd', 6], `c2: ${STALE}`, 's2 1'],
  ['avoids a store that it has lost', ['cut c2 s2', `c2: ${STALE}`, 3], `c2: ${STALE}`, 's1 1'],
  ['learns that from a write too', ['cut c1 s1', 'put k 1', DONE], STALE, 's2 1'],
  ['asks another replica for its safe-ts', ['pause s2'], `c2: ${BOUNDED}`, 's2 s1 s1 1'],
  ['asks a silent named store once', ['pause s3'], `c2: ${BOUNDED} --store s3`, 's3 s2 s2 1'],
  [
    'is fresh while no replica has a safe-ts',
    ['hold check-leader', 'split m --txn', 3, 'read ann', 1],
    BOUNDED,
    's1 s2 s3 s1 1',
  ],
];

test.each(CASES)('a read %s', async (_, steps, line, course) => {
  const lab = await labWith(steps);
  expect(await routeOf(lab, line)).toBe(course);
  expect(problemsOf(lab)).toEqual([]);
  expect(await routeOf(await labWith(steps, [RULE]), line)).not.toBe(course);
});

test('a client returns to a store after its health check, or at once if a read names it', async () => {
  const lost = ['cut c2 s2', `c2: ${STALE}`, DONE, 'heal'];
  expect(await routeOf(await labWith([...lost, 1.1]), `c2: ${STALE}`)).toBe('s2 1');
  const lab = await labWith(lost);
  expect(await routeOf(lab, `c2: ${STALE} --store s2`)).toBe('s2 1');
  const from = lab.world.records;
  await lab.pass(3_000_000);
  const sent = lab.journal
    .since(from)
    .map(({ event }) => event.type === 'network/sent' && event.message.type);
  expect(sent).not.toContain('health-check');
});

test('a read tries an avoided store before it gives up', async () => {
  const steps = ['kill s1', 'kill s3', 'cut c2 s2', 'c2: read ann --path replica --store s2', 0.01];
  const lab = await labWith([...steps, 'heal'], [], { 'client.max-backoff': 100 });
  await runAll(lab, [`c2: ${STALE}`, DONE]);
  const stale = lab.world.clients.c2?.ended.find(({ request }) => isStaleRead(request));
  expect(stale?.outcome).toMatchObject({ status: 'ok' });
});

test('a read that no replica can serve gives up', async () => {
  for (const line of [STALE, BOUNDED, FOLLOWER]) {
    const lab = await labWith(['kill s1', 'kill s2', 'pause s3', 'kill pd']);
    expect(await routeOf(lab, line)).toMatch(/failed$/);
  }
});

test('a read finds the Region that an unsafe recovery put in place of the cached one', async () => {
  const lab = await labWith([
    'split m --txn',
    3,
    'read ann',
    1,
    'join s4',
    2,
    'kill s1',
    'kill s2',
    'kill s3',
    4,
    'unsafe remove-failed-stores s1,s2,s3',
    15,
  ]);
  expect(await routeOf(lab, STALE)).toMatch(/s4 nothing$/);
});
