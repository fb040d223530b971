// Checks `why` by experiment. Each run has one fault and some harmless commands, and is repeated without the fault. An election
// or a failure that only the first run has must be explained by the fault, and no answer may name a harmless command.
// The first sentence must name the fault too. LOOM_WHY_RUNS sets the number of runs, and LOOM_WHY_SEED the first seed.

import { expect, test } from 'vitest';
import { below, newRng, pick } from '../base/rng.ts';
import type { RecordOf } from '../projections/journal/search.ts';
import { BRIEF_STEPS_MAX } from '../projections/why/brief-steps.ts';
import { reasonSentence, type Brief } from '../projections/why/brief.ts';
import { HUNDREDTH, nodeName } from '../projections/state/format.ts';
import type { WhySubject } from '../projections/why/subject.ts';
import { why, whyText } from '../projections/why/why.ts';
import { labOf, runAll } from '../testing/harness/lab-of.ts';
import type { Lab } from './lab.ts';

const RUNS = Number(process.env['LOOM_WHY_RUNS'] ?? 20);
const FIRST_SEED = Number(process.env['LOOM_WHY_SEED'] ?? 1);

interface Cast {
  leader: string;
  follower: string;
  others: string[];
}

/** Each fault, and the line that ends it. */
const FAULTS: ((cast: Cast) => [fault: string, end?: string])[] = [
  ({ leader }) => [`kill ${leader}`],
  ({ leader }) => [`kill ${leader}`, `restart ${leader}`],
  ({ leader }) => [`destroy ${leader}`],
  ({ leader }) => [`pause ${leader}`, `resume ${leader}`],
  ({ leader }) => [`isolate ${leader}`, 'heal'],
  ({ leader, others }) => [`partition ${leader},c1|${others.join(',')},c2,pd1`, 'heal'],
  ({ leader }) => [`lag ${leader} 2s`],
  ({ leader }) => [`hold all from ${leader}`, 'release all'],
  ({ leader }) => [`disk ${leader} stuck`, `disk ${leader} ok`],
  ({ leader }) => [`disk ${leader} full`],
  ({ follower }) => [`campaign ${follower}`],
  ({ follower }) => [`transfer-leader r1 ${follower}`],
  ({ follower }) => [`operator add transfer-leader r1 ${follower}`],
  ({ leader }) => [`scheduler add evict-leader-scheduler ${leader}`],
  ({ follower }) => [`isolate ${follower}`, 'heal'],
  ({ leader, follower }) => [`loss ${leader} ${follower} 95%`],
  ({ leader }) => [`loss ${leader} c1 80%`],
  ({ leader }) => [`cut ${leader} c1`],
  () => ['isolate c1'],
  () => ['kill pd1'],
];

/** Faults that are over long before the real one, or that touch nothing the cluster needs. */
const HARMLESS: ((cast: Cast) => string[])[] = [
  ({ follower }) => [`pause ${follower}`, 'wait 200ms', `resume ${follower}`],
  ({ leader }) => [`pause ${leader}`, 'wait 100ms', `resume ${leader}`],
  ({ follower }) => [`kill ${follower}`, 'wait 300ms', `restart ${follower}`],
  ({ leader, follower }) => [
    `cut ${leader} ${follower}`,
    'wait 200ms',
    `mend ${leader} ${follower}`,
  ],
  ({ follower }) => [`disk ${follower} slow 20ms`, 'wait 300ms', `disk ${follower} ok`],
  ({ leader, follower }) => [`latency ${leader} ${follower} 35ms`],
  () => ['cut c1 c2'],
  ({ follower }) => [`skew ${follower} 3s`],
];

const REQUESTS = ['put ann 1', 'get ann', 'move 1 x y', 'move 1 y x', 'cas ann 1 2'];

async function play(seed: number, withFault: boolean) {
  const rng = newRng(seed, 'why');
  const stores = pick(rng, [3, 5]);
  const settings = { 'raftstore.prevote': below(rng, 3) > 0, 'replication.max-replicas': stores };
  const lab = await labOf(seed, { stores, settings });
  const ended = 'wait until {ops().every(o => o.ended)} within 60s';
  await runAll(lab, [
    'wait 3s',
    'begin',
    'put x 50',
    'put y 50',
    'commit',
    'c2: put ann 0',
    ended,
    'wait 1s',
  ]);
  const leader = String((lab.evaluate("leader('r1')") as { value: unknown }).value);
  const others = Array.from({ length: stores }, (_, i) => `s${i + 1}`).filter(
    (each) => each !== leader,
  );
  const cast = { leader, others, follower: pick(rng, others) };
  const harmless = new Set<number>();
  const harm = async (lines: string[]) => {
    for (const line of lines) {
      const answer = await lab.run(line);
      expect(answer, line).toMatchObject({ ok: true });
      if (answer.ok && answer.kind === 'command') harmless.add(answer.record);
    }
  };
  for (let i = 0; i < 3; i++) await harm([...pick(rng, HARMLESS)(cast), 'wait 1s']);
  const [line, end] = FAULTS[seed % FAULTS.length]!(cast);
  const from = lab.journal.total;
  const given = withFault ? await lab.run(line) : null;
  expect(given?.ok, line).not.toBe(false);
  for (let i = 0; i < 4; i++) {
    await runAll(lab, [
      `c${1 + below(rng, 2)}: ${pick(rng, REQUESTS)} &`,
      `wait ${800 + below(rng, 900)}ms`,
    ]);
    if (i === 1)
      await harm([
        'latency c1 c2 1s',
        `latency ${others[0]} ${others[1]} 40ms`,
        `disk ${others.at(-1)} slow 1ms`,
      ]);
  }
  if (withFault && end !== undefined) await runAll(lab, [end]);
  await runAll(lab, ['wait 3s']);
  await lab.run(ended);
  return {
    lab,
    from,
    line,
    harmless,
    fault: given?.ok && given.kind === 'command' ? given.record : -1,
  };
}

const since = <T extends 'raft/became-leader' | 'client/op-ended'>(
  lab: Lab,
  type: T,
  from: number,
) => lab.journal.ofType(type).filter(({ n }) => n >= from) as RecordOf<T>[];

const failures = (lab: Lab, from: number) =>
  since(lab, 'client/op-ended', from).flatMap(({ event }) =>
    event.outcome.status === 'ok' ? [] : [event.op],
  );

/** The node that a fault's line names first, as a sentence writes it. */
const victimOf = (line: string): string => nodeName(/\b(?:s|c|pd)\d+\b/.exec(line)?.[0] ?? '');

/** What is wrong with the form of a brief. */
function flawsOf({ bar, steps }: Brief): string[] {
  const total = bar === null ? 0 : Math.round((bar.to - bar.from) / HUNDREDTH) * HUNDREDTH;
  const parts = bar?.parts.map(({ time }) => time) ?? [];
  const edges = bar === null ? [] : [{ to: bar.from }, ...bar.stretches, { from: bar.to }];
  const checks = {
    'has parts that do not add up': parts.reduce((sum, time) => sum + time, 0) !== total,
    'has a part that is not rounded': parts.some((time) => time % HUNDREDTH !== 0),
    'has a hole in its bar': edges.some((edge, i) => {
      const before = edges[i - 1];
      return before !== undefined && 'to' in before && 'from' in edge && before.to !== edge.from;
    }),
    'has too many steps, or none': steps.length === 0 || steps.length > BRIEF_STEPS_MAX,
    'has steps out of order': steps.some(({ at }, i) => at < (steps[i - 1]?.at ?? 0)),
  };
  return Object.entries(checks).flatMap(([flaw, isSo]) => (isSo ? [flaw] : []));
}

test('an answer names the fault that made the difference, and never a harmless command', async () => {
  const counts = { elections: 0, failures: 0, others: 0 };
  const wrong: string[] = [];
  for (let seed = FIRST_SEED; seed < FIRST_SEED + RUNS; seed++) {
    const { lab, from, line, harmless, fault } = await play(seed, true);
    const without = await play(seed, false);
    const ask = (kind: keyof typeof counts, subject: WhySubject) => {
      const answer = why({ world: lab.world, records: lab.journal }, subject);
      const named = answer.chain.filter(({ origin }) => origin === 'action').map(({ n }) => n);
      counts[kind] += 1;
      if (kind !== 'others' && !named.includes(fault))
        wrong.push(`${seed} lacks ${line}\n${whyText(answer)}`);
      const { reason } = answer.brief;
      const root = reason.root.kind === 'command' ? reason.root.n : -1;
      if (kind !== 'others' && (root !== fault || !reasonSentence(reason).includes(victimOf(line))))
        wrong.push(`${seed} does not begin with ${line}\n${whyText(answer)}`);
      for (const flaw of flawsOf(answer.brief)) wrong.push(`${seed} ${flaw}\n${whyText(answer)}`);
      if ([root, ...named].some((n) => harmless.has(n)))
        wrong.push(`${seed} blames a harmless command, not ${line}\n${whyText(answer)}`);
    };
    const wasQuiet = since(without.lab, 'raft/became-leader', without.from).length === 0;
    for (const { n } of since(lab, 'raft/became-leader', from))
      ask(wasQuiet ? 'elections' : 'others', { type: 'event', n });
    const failed = failures(lab, from);
    const anyway = failures(without.lab, without.from);
    for (const { event } of since(lab, 'client/op-ended', from))
      ask(failed.includes(event.op) && !anyway.includes(event.op) ? 'failures' : 'others', {
        type: 'operation',
        op: event.op,
      });
  }
  if (process.env['LOOM_WHY_RUNS']) console.log(counts, `${wrong.length} wrong`);
  expect(wrong.join('\n\n')).toBe('');
  expect(counts.elections).toBeGreaterThan(RUNS / 4);
  expect(counts.failures).toBeGreaterThan(RUNS / 4);
}, 600_000);
