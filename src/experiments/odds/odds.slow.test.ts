// Tests the Odds search on real runs. The search finds the random draws that decided an outcome.

import { describe, expect, test } from 'vitest';
import { MEANINGS } from '../../lab/dialects/meanings.ts';
import { must } from '../../base/assert.ts';
import { doJob, ThreadPool } from '../../base/thread-pool.ts';
import type { InMemory } from '../../lab/in-memory/in-memory.ts';
import { ClusterLab } from '../../lab/lab.ts';
import { readRecording } from '../../lab/recording/recording-format.ts';
import { textOfParts } from '../../projections/topics/wording/line.ts';
import { memoryHosts } from '../../sim/memory-hosts.ts';
import type { Recording } from '../../sim/recording.ts';
import { replay } from '../../sim/replay.ts';
import { played, S1_LEADS, SPLIT_VOTE } from '../../testing/fixtures/odds-runs.ts';
import { runAll } from '../../testing/harness/drivers/lab-of.ts';
import { firstVisit } from '../../testing/harness/drivers/new-user.ts';
import { JOBS, THIS_THREAD, type Jobs } from '../jobs.ts';
import { oddsAnswerOf, methodWords, oddsVerdictOf } from './answer.ts';
import { oddsSvg } from './chart/odds-chart.ts';
import { stepLabel } from './draw-words.ts';
import { biggestStep, oddsCsv, oddsOf, oppositeRun, type Odds } from './odds.ts';
import { gridOf, runsProblem, usualRuns } from './plan.ts';
import { searchOdds } from './search.ts';
import { outcomeBehind } from './why-outcome.ts';
import { continueRuns, recordContinuation } from './work/continuations.ts';
import { scanRun, type RunScan } from './work/scan-run.ts';
import { isWholeMatrix } from '../../testing/harness/whole-matrix.ts';

const LONG = { timeout: 300_000 };

const recordingOf = (run: ClusterLab | Recording): Recording =>
  run instanceof ClusterLab ? run.conductor.recording() : run;

async function scanOrThrow(run: ClusterLab | Recording, outcome: string | null): Promise<RunScan> {
  const found = await scanRun({ recording: recordingOf(run), outcome });
  if (!found.ok) throw new Error(found.reason);
  return found.survey;
}

const measureOdds = async (
  run: ClusterLab | Recording,
  outcome: string,
  runs: number,
): Promise<Odds> => searchOdds(await scanOrThrow(run, outcome), { threads: THIS_THREAD, runs });

const withPlainSpaces = (text: string): string => text.replaceAll('\u00a0', ' ');

function answerText(odds: Odds): string {
  const { headline, paragraphs } = oddsAnswerOf(odds);
  return withPlainSpaces([headline, ...paragraphs.map(textOfParts), methodWords(odds)].join(' '));
}

/** Exports and replays a run with the opposite outcome, and checks its hash. */
async function otherRun(odds: Odds): Promise<ClusterLab> {
  const read = readRecording(await recordContinuation(must(oppositeRun(odds), 'another way')));
  if (!read.ok) throw new Error(read.reason);
  const { base } = read.recording;
  const lab = new ClusterLab({ loom: 'test', build: '' });
  if (base !== undefined) lab.begin(base);
  const hosts = memoryHosts({ images: base ?? [] });
  lab.attach(await replay(read.recording, { hosts, onRecords: (records) => lab.take(records) }));
  expect(lab.hash()).toBe(read.hash);
  return lab;
}

function holds(lab: ClusterLab, condition: string): boolean {
  const found = lab.evaluate(condition);
  if (!found.ok) throw new Error(found.reason);
  return found.value === true;
}

async function firstRunWith(
  condition: string,
  lines: readonly string[],
  options: InMemory,
): Promise<ClusterLab> {
  for (let seed = 1; seed <= 50; seed++) {
    const lab = await played(lines, { ...options, seed });
    if (holds(lab, condition)) return lab;
  }
  throw new Error(`No seed gives ${condition}.`);
}

type Expected = readonly [ms: number, before: number, after: number, label: string];

function expectSteps(
  { steps, survey }: Odds,
  expected: readonly Expected[],
  tolerance: number,
): void {
  expect(steps.map(({ at }) => Math.round(at / 1000))).toEqual(expected.map(([ms]) => ms));
  for (const [i, [, before, after, label]] of expected.entries()) {
    const step = must(steps[i], 'a step');
    expect(Math.abs(100 * oddsOf(step.before) - before)).toBeLessThanOrEqual(tolerance);
    expect(Math.abs(100 * oddsOf(step.after) - after)).toBeLessThanOrEqual(tolerance);
    expect(withPlainSpaces(stepLabel(survey, step))).toBe(label);
  }
}

// Full run only, because the three steps need 400 samples per moment. The lost-write test below covers the same search
// with fewer.
if (isWholeMatrix)
  test(
    'a split vote is decided in three steps, the biggest long before the kill',
    LONG,
    async () => {
      const odds = await measureOdds(await played(SPLIT_VOTE, { seed: 7 }), 'split-vote', 400);
      expect(usualRuns(odds.survey)).toBe(400);
      expectSteps(
        odds,
        [
          [1911, 9, 57, 'S1 draws a timeout of 11 ticks'],
          [3903, 59, 73, 'S3’s heartbeat to S1 takes 37 ms'],
          [5027, 73, 100, 'S1’s pre-vote request is 2 ms too slow'],
        ],
        8,
      );
      expect(answerText(odds)).toMatch(
        /^The odds jumped 2.1 s before you killed S3.*S2 had drawn 12.*26 ms apart.*all 400 runs/,
      );
      expect(holds(await otherRun(odds), "seen('raft/became-leader', e => e.term == 7)")).toBe(
        true,
      );
    },
  );

test('a lost write is decided before it is made', LONG, async () => {
  const start = [
    'mutate M01 on',
    'wait 300ms',
    'set-timer s1 1100ms s2 1900ms s3 1900ms',
    'wait 2700ms',
  ];
  const lab = await played(
    [...start, 'cut s1 s3', 'put ann 43', 'wait 400ms', 'kill s1', 'wait 5s'],
    { seed: 2 },
  );
  const odds = await measureOdds(lab, 'broken-rule:leader-completeness', 100);
  expectSteps(
    odds,
    [
      [1356, 48, 71, 'S2 draws a timeout of 17 ticks'],
      [1362, 71, 100, 'S3 draws a timeout of 14 ticks'],
    ],
    15,
  );
  const byCondition = await measureOdds(lab, "broken('leader-completeness')", 6);
  expect(byCondition.points[2]?.continued).toEqual(odds.points[2]?.continued.slice(0, 6));
  expect(
    (await scanOrThrow(await otherRun(odds), 'broken-rule:leader-completeness')).happened,
  ).toBe(false);
});

const STEADY = { 'network.jitter': 0, 'disk.fsync-jitter': 0, 'network.latency': 30 };
/** Setup commands that leave the client with the leader cached by the 2 s mark. */
const WARM = [...S1_LEADS, 'put a 0', 'wait 400ms'];

describe('the search finds a deciding draw that the test planted', LONG, () => {
  test.each([
    {
      name: 'a timeout',
      lines: [...WARM, 'kill s1', 'kill s2', 'kill s3', 'restart s3', 'wait 1500ms'],
      condition: "seen('raft/became-pre-candidate', e => e.node == 's3')",
      // A store starts its peers after one round trip to PD.
      at: 2060,
      draw: { kind: 'timeout', node: 's3' },
    },
    {
      name: 'a delay',
      lines: [...WARM, 'link c1 s1 100ms jitter 90ms', 'put a 1', 'wait 500ms'],
      condition: 'op(2).at - op(2).started > 240',
      at: 2000,
      draw: { kind: 'message', node: 'c1', to: 's1' },
    },
    {
      name: 'a lost message',
      lines: [...WARM, 'link s1 c1 30ms loss 30%', 'put a 1', 'wait 300ms'],
      condition: '!op(2).ended',
      at: 2100,
      draw: { kind: 'message', node: 's1', to: 'c1', delay: null },
    },
    {
      name: 'a disk write, although the same input draws a timeout',
      settings: { 'disk.fsync': 20, 'disk.fsync-jitter': 15 },
      lines: [...WARM, 'campaign s2', 'wait 300ms'],
      condition: "first('disk/durable', e => e.node == 's2' && e.t > 2000).t > 2025",
      at: 2000,
      draw: { kind: 'disk', node: 's2' },
    },
  ])('$name', async ({ lines, condition, settings, at, draw }) => {
    const cluster = {
      settings: { ...STEADY, 'raftstore.prevote': settings === undefined, ...settings },
    };
    const odds = await measureOdds(
      await firstRunWith(condition, lines, { cluster }),
      condition,
      60,
    );
    expect(odds.steps.map((step) => [step.at / 1000, step.draws])).toMatchObject([[at, [draw]]]);
    const { after } = must(biggestStep(odds), 'a step');
    for (const point of odds.points) expect(point.hits === 60).toBe(point.index >= after.index);
    expect(holds(await otherRun(odds), condition)).toBe(false);
  });
});

describe('the answer is accurate', LONG, () => {
  test('when the commands decide, or the outcome never happens', async () => {
    const lab = await played([...WARM, 'kill s2', 'kill s3', 'put a 1', 'wait until op(2).ended']);
    const failed = await measureOdds(lab, 'failed-op', 5);
    expect(answerText(failed)).toMatch(/^Chance played no part.*all 5 runs.*What if/);
    expect(oppositeRun(failed)).toBeNull();
    expect(answerText(await measureOdds(lab, 'failed-op:1', 5))).toMatch(
      /^It did not happen in any run/,
    );
  });

  test('when the outcome could have happened', async () => {
    const odds = await measureOdds(
      await played(['wait 2500ms'], { seed: 7 }),
      "leader('r1') == 's1'",
      60,
    );
    expect(answerText(odds)).toMatch(/^It did not happen. The odds fell at/);
    expect(holds(await otherRun(odds), "leader('r1') == 's1'")).toBe(true);
  });

  test('when too few runs show no step', async () => {
    const odds = await measureOdds(await played(['wait 2500ms']), 'elected', 2);
    expect(answerText(odds)).toMatch(/^No single draw made a clear difference/);
  });

  test('when few runs show only the draw that settles it', async () => {
    const lines = [...WARM, 'link s1 c1 30ms loss 70%', 'put a 1', 'wait 300ms'];
    const lab = await firstRunWith('!op(2).ended', lines, { cluster: { settings: STEADY } });
    expect(biggestStep(await measureOdds(lab, '!op(2).ended', 30))?.at).toBe(2_100_000);
  });

  test('when a later command no longer applies', async () => {
    const lab = await played([
      'wait 2500ms',
      "wait until messages().some(m => m.kind == 'heartbeat')",
    ]);
    expect(await lab.run('drop {messages().at(0).id}')).toMatchObject({ ok: true });
    const odds = await measureOdds(lab, "seen('network/lost')", 5);
    expect(answerText(odds)).toMatch(/In \d+ of \d+ runs, a command no longer applied/);
    expect(odds.points.at(-1)?.hits).toBe(5);
  });

  test('when a cut link, not chance, loses a message', async () => {
    const { moments } = await scanOrThrow(
      await played([...WARM, 'cut s1 s2', 'wait 300ms']),
      'true',
    );
    const draws = moments.flatMap((moment) => moment.draws);
    expect(draws).toContainEqual({ kind: 'cut', node: 's1' });
    expect(draws).not.toContainEqual(expect.objectContaining({ delay: null }));
  });

  // Full run only, because this simulates 15 minutes several times.
  if (isWholeMatrix)
    test('when the run is long', async () => {
      const lab = await played(['wait 3s', 'kill s1', 'wait 900s']);
      const survey = await scanOrThrow(lab, "!store('s1').up");
      expect(gridOf(survey).length).toBeLessThanOrEqual(50);
      expect(usualRuns(survey)).toBe(50);
      expect(runsProblem(10_000, survey)).toMatch(/not 10,000/);
      const odds = await searchOdds(survey, { threads: THIS_THREAD, runs: 1 });
      expect(oddsVerdictOf(odds).kind).toBe('earlier');
      expect(answerText(odds)).toContain('the search began at');
      expect(usualRuns(await scanOrThrow(lab, 'elected:r1:6'))).toBe(400);
    });
});

describe('other recordings', LONG, () => {
  test('a recorded reseed does not make all continuations alike', async () => {
    const odds = await measureOdds(await played(['reseed 5', 'wait 2500ms']), 'elected', 30);
    expect(odds.points[0]?.hits).toBeLessThan(20);
    expect(odds.points.at(-1)?.hits).toBe(30);
    expect(answerText(odds)).toContain('A later reseed was left out.');
  });

  test('a continuation keeps the recording’s old edition', async () => {
    const odds = await measureOdds(await played(['wait 2500ms'], { edition: 1 }), 'elected', 20);
    const { edition, commands } = recordingOf(await otherRun(odds));
    expect([edition, ...commands.map(({ command }) => command.type)]).toEqual([1, 'reseed']);
  });

  test('a cluster that begins from disks draws its timeouts as it starts', async () => {
    const hosts = memoryHosts();
    const lab = await played([...WARM, 'wait 1s'], { hosts });
    const odds = await measureOdds(
      { ...recordingOf(lab), base: hosts.images(), commands: [] },
      'elected',
      60,
    );
    expect(biggestStep(odds)?.at).toBeLessThan(100_000);
    expect(biggestStep(odds)?.draws[0].kind).toBe('timeout');
    expect(holds(await otherRun(odds), "key('a').value == '0'")).toBe(true);
  });

  test('a run that has not begun has a chart too', async () => {
    const svg = oddsSvg(await measureOdds(await played([]), "'<b>' != ''", 2));
    expect(svg).not.toMatch(/NaN|<b>/);
  });
});

test('the result depends neither on the threads nor on earlier searches', LONG, async () => {
  const odds = await measureOdds(
    await played(['wait 2500ms'], { seed: 7 }),
    "leader('r1') == 's3'",
    30,
  );
  const threads = new ThreadPool<Jobs>(4, async () => ({
    work: (kind, job) => doJob(JOBS, kind, JSON.parse(JSON.stringify(job))),
    end: () => undefined,
  }));
  const earlier = await searchOdds(odds.survey, { threads, runs: 10 });
  const again = await searchOdds(odds.survey, { threads, runs: 30, earlier });
  expect(oddsCsv(again)).toBe(oddsCsv(odds));
  expect(oddsSvg(again)).toBe(oddsSvg(odds));
});

test.each([
  ['split-vot', /Did you mean .?split-vote/],
  ['split-vote:r1:99', /no such election.*split-vote:r1:6/],
  ['failed-op', /no such operation/],
  ['broken-rule:leader-completenes', /leader-completeness/],
  ["region('r1').trem > 3", /trem/],
  ["store('s9').up", /no store s9/],
])('%s is refused', async (outcome, reason) => {
  await expect(scanOrThrow(await played(['wait 2500ms']), outcome)).rejects.toThrow(reason);
});

test('a run of more than an hour is refused', async () => {
  const recording = { ...recordingOf(await played([])), end: { at: 4e9, after: null } };
  await expect(scanOrThrow(recording, null)).rejects.toThrow('up to 60 minutes');
});

test.each([
  [['wait 3s'], 'why r1', 1, 'elected:r1:6'],
  [SPLIT_VOTE, 'why r1', 1, 'split-vote:r1:7'],
  [S1_LEADS, 'why r1', 1, null],
  [['wait 5s'], 'why pd2', 3, expect.stringContaining('pd/became-leader')],
])('after %j, %s leads to an outcome that happened', async (lines, question, pds, expected) => {
  const lab = await played(lines, { seed: 7, cluster: { pds } });
  const reply = await lab.run(question);
  if (!reply.ok || reply.kind !== 'text' || reply.look?.type !== 'why')
    throw new Error(JSON.stringify(reply));
  const outcome = outcomeBehind(reply.look.answer, lab.events().records, null);
  expect(outcome).toEqual(expected);
  expect((await scanOrThrow(lab, outcome)).happened).toBe(true);
});

test('a continuation converts its own values of the sample keys', LONG, async () => {
  const lab = await firstVisit(1, undefined, MEANINGS.early);
  await runAll(lab, ['join c2', 'wait 1s', 'c2: get ann', 'wait 1s', 'put ann 1', 'c2: put ann 2']);
  await runAll(lab, ['wait 1s', 'try split', 'wait 1s']);
  const { question } = await scanOrThrow(lab, "key('ann').value == '1'");
  const job = { question, moment: question.first };
  const continued = await continueRuns({ ...job, runs: [0, 1, 2, 3, 4, 5, 6, 7] });
  expect(new Set(continued.map(({ holds }) => holds))).toEqual(new Set([true, false]));
  for (const [run, { holds }] of continued.entries())
    expect(await recordContinuation({ ...job, run })).toMatch(
      new RegExp(`"txn-put",\\s*"value":\\s*"${holds ? 1 : 2}"`),
    );
});
