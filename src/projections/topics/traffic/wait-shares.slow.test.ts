// Checks that the sampled waits agree with the traces of the same requests, which come from the journal.

import { expect, test } from 'vitest';
import { must } from '../../../base/assert.ts';
import type { JournalRecord } from '../../../sim/record.ts';
import { busyCluster } from '../../../testing/harness/drivers/busy-cluster.ts';
import { runAll } from '../../../testing/harness/drivers/lab-of.ts';
import { isLoadOp } from '../../../tikv/client/load-runner.ts';
import { SECOND } from '../../../tikv/ids.ts';
import { during, recordsOf } from '../journal/search.ts';
import { traceOperation } from '../trace/operation-trace.ts';
import { leavesOf } from '../trace/parts.ts';
import { timeOf, within } from '../trace/spans.ts';
import type { TraceSpan } from '../trace/trace.ts';
import { whyOf } from '../../../testing/harness/drivers/why-of.ts';
import { bottleneckOf } from './bottleneck.ts';
import { measureTraffic } from './measure.ts';
import { ranked, waitShares } from './wait-shares.ts';

const MEASURED_SECONDS = 4;

test.each([
  ['a calm cluster', ['load traffic 30/s']],
  ['a full leader', ['load traffic 100/s']],
  ['one key', ['load traffic 60/s --keys one']],
  ['follower reads', ['load traffic 60/s --reads 70 --path any']],
  [
    'slow disks',
    ['disk s1 slow 300ms', 'disk s2 slow 300ms', 'disk s3 slow 300ms', 'load traffic 40/s'],
  ],
  ['a slow client', ['lag c1 400ms', 'load traffic 60/s --reads 50']],
  ['lost messages', ['loss c1 s1 10%', 'loss c1 s2 10%', 'loss c1 s3 10%', 'load traffic 30/s']],
  ['a short queue', ['config set cpu.queue-limit 2', 'load traffic 100/s --reads 100']],
  ['timeouts', ['config set cpu.request-time 150', 'load traffic 30/s']],
])('the samples agree with the traces under %s', async (_name, lines) => {
  const records: JournalRecord[] = [];
  const lab = await busyCluster(1, { onRecords: (more) => void records.push(...more) });
  await runAll(lab, [...lines, 'wait 9s']);
  const sampled = ranked(
    waitShares(lab.world, measureTraffic(lab.world, MEASURED_SECONDS)),
    ({ cost }) => cost,
  );
  const to = lab.world.traffic.current.second * SECOND;
  // Let all operations finish, because a trace cannot tell what an unfinished one is waiting for.
  await runAll(lab, ['load stop', 'wait 8s']);

  const query = { world: lab.world, records: recordsOf(records) };
  const leaves = during(query, 'client/op-started', { from: 0, to }, ({ event }) =>
    isLoadOp(event.op),
  ).flatMap(({ event }) =>
    within(leavesOf(must(traceOperation(query, event.op), 'a trace')), {
      from: to - MEASURED_SECONDS * SECOND,
      to,
    }),
  );
  // Treat `majority` as `disk`. When a slow follower delays an entry, a trace blames the majority but the samples blame
  // the disk.
  const costOf = ({ cost }: TraceSpan) => (cost === 'majority' ? 'disk' : cost);
  const traced = (cost: unknown) =>
    timeOf(leaves.filter((each) => costOf(each) === cost)) / timeOf(leaves);
  const costs = new Set([...sampled.map(({ key }) => key), ...leaves.map(costOf)]);
  const different = [...costs]
    .map((cost) => ({
      cost,
      sampled: sampled.find(({ key }) => key === cost)?.share ?? 0,
      traced: traced(cost),
    }))
    .filter((each) => Math.abs(each.sampled - each.traced) > 0.06);
  expect(different).toEqual([]);
});

// In this run, the Regions that S3 leads rarely reach their clients' limit, although S3 is as full as the others.
test('Why names the queue of every full store, from the first verdict after a split on', async () => {
  const lab = await busyCluster(5);
  await runAll(lab, ['load traffic 100/s', 'wait 8s', 'try divide', 'wait 4s']);
  for (let second = 0; second < 4; second++) {
    await runAll(lab, ['wait 1s']);
    expect(bottleneckOf(lab.world).full).toEqual(['s1', 's2', 's3']);
    expect((await whyOf(lab, 'why traffic')).text).toContain('the queues of S1, S2 and S3');
  }
});
