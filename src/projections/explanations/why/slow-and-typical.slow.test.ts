// Tests what Why and traces say about the typical and the slow transfers of a run in which a leader was killed.

import { beforeAll, expect, test } from 'vitest';
import { queryOf } from '../../../lab/explain/why-context.ts';
import type { ClusterLab } from '../../../lab/lab.ts';
import { runAll } from '../../../testing/harness/drivers/lab-of.ts';
import { firstVisit } from '../../../testing/harness/drivers/new-user.ts';
import { plainSpaces, whyOf } from '../../../testing/harness/drivers/why-of.ts';
import { lengthOf } from '../../topics/trace/spans.ts';
import { typicalRequestTime } from '../../topics/traffic/loads.ts';
import { explainedTraceText, explainTrace } from './explained-trace.ts';

let lab: ClusterLab;

beforeAll(async () => {
  lab = await firstVisit(3);
  await runAll(lab, ['tune replicas 5', 'wait 3s', 'requests transfers 2/s', 'wait 2300ms']);
  await runAll(lab, ['kill leader', 'wait 20s']);
}, 60_000);

/** Returns the trace of each second's slowest transfer, as the console prints it. */
function traces(): string[] {
  const query = queryOf(lab.world, lab.journal, lab.conductor.now);
  return lab.world.traffic.seconds
    .flatMap(({ slowest }) => slowest ?? [])
    .map((op) => plainSpaces(explainedTraceText(explainTrace(query, { type: 'operation', op })!)));
}

test('the typical time is explained by a transfer that took that long', async () => {
  const { brief } = await whyOf(lab, 'why traffic');
  expect(lengthOf(brief.trace!)).toBe(typicalRequestTime(lab.world));
});

test('a wait that took a small share of the time comes after what took most of it', () => {
  const summaries = traces().map((text) => text.split('\n')[1]);
  expect(summaries).toContain(
    'It took 0.75 s, mostly on the network. c4 waited 0.12 s for a latch.',
  );
  expect(summaries).toContain(
    'You killed S3, the leader, and c3 waited 1.99 s for an answer from S3.',
  );
});

test('no row has the name of a wait but another length', () => {
  const text = traces().find((each) => each.includes('waiting for an answer 1,995 ms'));
  expect(text).toContain('That includes the time that c3 spent retrying.');
  expect(text).toMatch(/2,097 ms +Retries: mostly waiting for an answer/);
  expect(text).toMatch(/1,898 ms +No answer yet/);
});
