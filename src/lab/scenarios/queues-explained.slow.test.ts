// Tests how traces, “Why?” explanations, the console and other journal readers describe requests that wait for a store's
// CPU.

// @ci
import { expect, test } from 'vitest';
import { narrate } from '../../projections/explanations/narrator/narrate.ts';
import { isOnlyMoment } from '../../projections/explanations/why/answer/summary.ts';
import { filterFor } from '../../projections/pictures/spacetime/focus.ts';
import { TraceWriter } from '../../projections/pictures/spacetime/perfetto.ts';
import { partsOf } from '../../projections/topics/trace/parts.ts';
import { TRAFFIC_CLUSTER } from '../../projections/topics/traffic/traffic-cluster.ts';
import type { JournalRecord } from '../../sim/record.ts';
import { labOf, runAll } from '../../testing/harness/drivers/lab-of.ts';
import { plainSpaces, whyOf } from '../../testing/harness/drivers/why-of.ts';
import { GroundTruth } from '../../testing/harness/oracles/why-oracle-truth.ts';
import { flawsOf, flawsOfClaim } from '../../testing/harness/oracles/why-oracle.ts';

/** Runs the lines on a cluster in which S1 is the first Region's leader. */
async function startAndRun(lines: string) {
  const records: JournalRecord[] = [];
  const lab = await labOf(1, TRAFFIC_CLUSTER, (some) => void records.push(...some));
  const run = (more: string) => runAll(lab, more.split('; '));
  await run(`wait 200ms; set-timer r1 s1 1100ms s2 1900ms s3 1900ms; wait 2800ms; ${lines}`);
  const truth = new GroundTruth();
  /** Asks “Why?” about an operation and checks the answer against the journal. `parts` is the time per kind of cost. */
  const checkedWhy = async (op: number) => {
    const answer = await whyOf(lab, `why op ${op}`);
    truth.follow(records);
    expect(flawsOf({ type: 'operation', op }, answer, truth, lab.conductor.now)).toEqual([]);
    const parts = Object.fromEntries(
      partsOf(answer.brief.trace!).map(({ cost, time }) => [cost, time]),
    );
    return { ...answer, parts };
  };
  const outputOf = async (line: string): Promise<string> => {
    const answer = await lab.run(line);
    return plainSpaces(!answer.ok ? answer.reason : answer.kind === 'text' ? answer.text : '');
  };
  return { lab, records, run, truth, checkedWhy, outputOf };
}

test.each([
  [
    'load traffic 100/s',
    'busy',
    'queued',
    /its turn in S1’s queue.\nThe request found \d+ others .* all for Region 1. c1’s load sent all/,
  ],
  [
    'config set cpu.queue-limit 8; load traffic 100/s',
    'room',
    'queued',
    /room in S1’s queue.\nThe request found 8 others/,
  ],
  ['load traffic 30/s --keys one', 'latch', 'latched', /a latch.\n.* \d+ writes to ann were ahead/],
  [
    'split-at-leader r1 gus max; wait 6s; load traffic 85/s',
    'busy',
    'copied',
    /of the wait copying/,
  ],
])('after `%s`, the slowest request mostly waited for %s', async (lines, wait, type, words) => {
  const { lab, truth, checkedWhy } = await startAndRun(`${lines}; wait 4s`);
  const { text, parts, claims } = await checkedWhy(lab.world.traffic.seconds.at(-1)!.slowest!);
  expect(text).toMatch(/^You started a load on c1/);
  expect(text).toMatch(words);
  expect(parts).toMatchObject({ cpu: 20_000, [wait]: Math.max(...Object.values(parts)) });
  const wrong = { ...claims.find((claim) => claim.type === type)!, count: 99, time: 1 };
  expect(flawsOfClaim(wrong, truth, lab.conductor.now)).not.toEqual([]);
});

const SECOND_IN_LINE =
  'config set cpu.request-time 300; c1: put ann 1; wait 100ms; c2: put bob 2; wait 150ms';

test.each([
  ['pause s1; wait 400ms; resume s1', { paused: 400_000, cpu: 300_000 }],
  ['config set cpu.request-time 0', {}],
  ['kill s1', {}],
  ['split-at-leader r1 b', {}],
  ['skew s1 -1s', {}],
])('a trace stays true if `%s` comes while its request waits', async (lines, parts) => {
  const { run, checkedWhy } = await startAndRun(`${SECOND_IN_LINE}; ${lines}`);
  for (let i = 0; i < 25; i++) {
    await checkedWhy(2);
    await run('wait 200ms');
  }
  expect((await checkedWhy(2)).parts).toMatchObject({ ...parts, busy: expect.any(Number) });
});

test('the narrator, Why and an export follow a write through the queue', async () => {
  const { lab, records, run, outputOf } = await startAndRun(SECOND_IN_LINE);
  expect(narrate(lab.world, lab.conductor.now).what).toBe('bob is in S1’s queue.');
  await run('wait 1s');
  const served = records.findLast(({ event }) => event.type === 'cpu/served');
  expect(await outputOf(`why event ${served?.n}`)).toMatch(/^S1 was acting on \w+ from c2/);
  expect(await outputOf('why op 1')).toMatch(
    /cpu.request-time to 300 ms, and c1 spent 0.30 s being served/,
  );
  let text = '';
  const writer = new TraceWriter((more) => void (text += more));
  writer.take(records, lab.world);
  writer.end(lab.conductor.now);
  expect(text.match(/"ph":"e","name":"(in the queue|on the processor)"/g)).toHaveLength(4);
});

test('Messages keeps the heartbeats that confirm a queued read', async () => {
  const sentFor = async (time: number): Promise<number> => {
    const { records } = await startAndRun(
      `config set cpu.request-time ${time}; c1: get ann; wait 100ms; c2: get bob; wait 1s`,
    );
    return records
      .filter(filterFor({ type: 'operation', op: 2 }, records))
      .filter(({ event }) => event.type === 'network/sent').length;
  };
  expect(await sentFor(300)).toBe(await sentFor(0));
});

test('`traffic` and `why` describe a full store', async () => {
  const { lab, run, outputOf } = await startAndRun('wait 1s');
  expect(await outputOf('traffic')).toMatch(/^There was no traffic/);
  for (const time of ['0s', '1500ms', '61s'])
    expect(await outputOf(`traffic ${time}`)).toContain('from 1s to 60s');
  await run('load traffic 100/s');
  expect(await outputOf('traffic')).toContain('only just started');
  await run('wait 6s');
  const text = await outputOf('traffic');
  expect(text).toMatch(/100 wanted, 50 done[^]*\nS1 +100% +0%[^]*\nS2 +50% +50%/);
  expect(text).toContain('One leader cannot keep up.');
  expect(await outputOf(/trace op \d+/.exec(text)![0])).toContain('Wait in S1’s queue');
  expect(await lab.run('traffic 2s')).toMatchObject({
    look: {
      measure: { seconds: 2, wanted: 100 },
      bottleneck: { limit: { type: 'one-leader', store: 's1' } },
    },
  });
  const { brief } = await whyOf(lab, 'why s1');
  expect(brief.question).toBe('Why is S1 busy?');
  expect(brief.steps.map((step) => isOnlyMoment(brief, step))).toEqual([true]);
  expect(await outputOf('why s2')).toMatch(/is a follower[^]*\d\d% copying/);
});
