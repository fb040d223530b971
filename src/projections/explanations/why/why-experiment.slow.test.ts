// Checks `why` by experiment. Each run has one harmful fault and two harmless ones, and is repeated with each one
// removed. The explanation must name the fault that mattered, starting in its first sentence, and no other fault.
// LOOM_WHY_RUNS sets the number of runs, and LOOM_WHY_SEED the first seed.

import { expect, test } from 'vitest';
import { below, newRng, pick } from '../../../base/rng.ts';
import { nodeName } from '../../state/format.ts';
import { SUMMARY_STEPS_MAX } from './blame/summary-steps.ts';
import { reasonSentence } from './answer/summary.ts';
import type { WhySubject } from './answer/subject.ts';
import { why, whyText } from './why.ts';
import type { JournalRecord } from '../../../sim/record.ts';
import { JournalFacts } from '../../../testing/harness/oracles/journal-facts.ts';
import { labOf, runAll } from '../../../testing/harness/drivers/lab-of.ts';
import { blamedIn } from '../../../testing/harness/oracles/why-oracle.ts';
import { GroundTruth, type OracleOp } from '../../../testing/harness/oracles/why-oracle-truth.ts';
import { queryOf } from '../../../lab/explain/why-context.ts';
import { sampled } from '../../../testing/harness/whole-matrix.ts';

const RUNS = Number(process.env['LOOM_WHY_RUNS'] ?? sampled(4, 20));
const FIRST_SEED = Number(process.env['LOOM_WHY_SEED'] ?? 1);
/** Seeds that cover rare cases, such as a second fault that the first made redundant, or a rejection that never arrived. */
const RARE = process.env['LOOM_WHY_RUNS']
  ? []
  : [42, 47, 57, 61, 76, 86, 124, 127, 243, 20_061, 20_090, 20_097, 21_036];

/**
 * The stores, by their role in Region 1, which holds all the keys in use. `spare` has no replicas, and `stranger` leads a
 * different Region.
 */
type Actors = Record<'leader' | 'follower' | 'bystander' | 'others' | 'spare' | 'stranger', string>;

/** Each harmful fault, and the console line that ends it. */
const HARMFUL: ((actors: Actors) => [fault: string, end?: string])[] = [
  ({ leader }) => [`kill ${leader}`],
  ({ leader }) => [`kill ${leader}`, `restart ${leader}`],
  ({ leader }) => [`destroy ${leader}`],
  ({ leader }) => [`pause ${leader}`, `resume ${leader}`],
  ({ leader }) => [`isolate ${leader}`, 'heal'],
  ({ leader, others }) => [`partition ${leader},c1|${others},c2,pd1`, 'heal'],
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

/** A harmless fault. It ends `before` the harmful one, is active `during` the operations, or starts `after` the last response. */
interface Harmless {
  readonly when: 'before' | 'during' | 'after';
  readonly lines: readonly string[];
}

const before = (...lines: string[]): Harmless => ({ when: 'before', lines: [...lines, 'wait 1s'] });
const during = (line: string): Harmless => ({ when: 'during', lines: [line] });
const after = (line: string): Harmless => ({ when: 'after', lines: [line] });
const stops = (store: string): Harmless[] =>
  ['kill #', 'destroy #', 'pause #', 'isolate #', 'disk # stuck', 'lag # 1s'].map((line) =>
    during(line.replace('#', store)),
  );

/** The kinds of harmless faults. Each run uses two. The first kind is harmless only with five replicas. */
const HARMLESS: ((actors: Actors) => Harmless[])[] = [
  ({ bystander, leader }) => [...stops(bystander), during(`cut ${bystander} ${leader}`)],
  ({ spare }) => stops(spare),
  ({ stranger }) => stops(stranger),
  ({ leader, follower }) => [
    during('cut c1 c2'),
    during(`latency ${leader} ${follower} 35ms`),
    during(`disk ${follower} slow 1ms`),
    during(`skew ${follower} 3s`),
  ],
  ({ leader, follower }) => [
    before(`pause ${leader}`, 'wait 100ms', `resume ${leader}`),
    before(`kill ${follower}`, 'wait 300ms', `restart ${follower}`),
    before(`cut ${leader} ${follower}`, 'wait 200ms', `mend ${leader} ${follower}`),
    before(`disk ${follower} slow 20ms`, 'wait 300ms', `disk ${follower} ok`),
  ],
  ({ follower }) => [after(`destroy ${follower}`), after('isolate c1'), after('pause c2')],
];

const REQUESTS = ['put ann 1', 'get ann', 'move 1 x y', 'move 1 y x', 'cas ann 1 2'];
const ENDED = 'wait until {ops().every(o => o.ended)} within 60s';

async function prepare(seed: number, replicas: number, hasPrevote: boolean) {
  const records: JournalRecord[] = [];
  const facts = new JournalFacts();
  const settings = {
    'raftstore.prevote': hasPrevote,
    'replication.max-replicas': replicas,
    'schedule.leader-schedule-limit': 0,
    'schedule.region-schedule-limit': 0,
  };
  const lab = await labOf(seed, { stores: replicas, settings }, (more) => {
    records.push(...more);
    for (const record of more) facts.take(record);
  });
  const stranger = `s${replicas + 1}`;
  const spare = `s${replicas + 2}`;
  await runAll(lab, ['wait 4s', `join ${stranger}`, `join ${spare}`, 'split a', 'wait 2s']);
  const region = facts.ids().find((id) => id !== 1);
  await runAll(lab, [`operator add transfer-peer r${region} s1 ${stranger}`, 'wait 5s']);
  await lab.run(`transfer-leader r${region} ${stranger}`);
  await runAll(lab, ['begin', 'put x 50', 'put y 50', 'commit', 'c2: put ann 0', ENDED, 'wait 1s']);
  const leader = facts.leader(1) ?? '';
  const others = facts.holders(1).filter((store) => store !== leader);
  const [follower = '', bystander = ''] = seed % 3 === 0 ? others : others.toReversed();
  const actors = { leader, follower, bystander, others: others.join(), spare, stranger };
  return { lab, records, cast: actors };
}

/**
 * Plays a run without fault `leftOut`, where 0 is the harmful one. An omitted fault's delays are kept, so the timing
 * stays the same.
 */
async function play(seed: number, leftOut: number | null) {
  const rng = newRng(seed, 'why');
  const replicas = pick(rng, [3, 5, 5]);
  const { lab, records, cast: actors } = await prepare(seed, replicas, below(rng, 3) > 0);
  const kinds = HARMLESS.slice(replicas === 5 ? 0 : 1);
  // Bias the choice, so that half of the runs that can afford to lose a follower do lose one.
  const places = [below(rng, 2) * below(rng, kinds.length), below(rng, kinds.length - 1)];
  const harmless = places.map((place) => pick(rng, kinds.splice(place, 1)[0]!(actors)));
  const [line, end] = HARMFUL[seed % HARMFUL.length]!(actors);
  const commands: number[][] = [[], [], []];
  const give = async (fault: number, lines: readonly string[]) => {
    for (const each of lines.filter((one) => fault !== leftOut || one.startsWith('wait'))) {
      const answer = await lab.run(each);
      if (answer.ok && answer.kind === 'command') commands[fault]?.push(answer.record);
    }
  };
  const giveHarmless = async (when: Harmless['when'], only?: number) => {
    for (const [i, fault] of harmless.entries())
      if (fault.when === when && (only ?? i) === i) await give(i + 1, fault.lines);
  };
  await giveHarmless('before');
  const from = lab.conductor.now;
  await giveHarmless('during', 0);
  await runAll(lab, ['wait 100ms']);
  await give(0, [line]);
  for (let i = 0; i < 4; i++) {
    await runAll(lab, [`c${1 + below(rng, 2)}: ${pick(rng, REQUESTS)}`, 'wait 50ms']);
    if (i === 0) await giveHarmless('during', 1);
    await runAll(lab, [`wait ${800 + below(rng, 900)}ms`]);
  }
  await give(0, end === undefined ? [] : [end]);
  // Wait longer on a lossy link, where operations do finish eventually. If both runs were cut short, they would look
  // equally slow.
  await lab.run(line.startsWith('loss') ? ENDED.replace('60s', '300s') : ENDED);
  const truth = new GroundTruth().follow(records);
  // Inject the late fault only if all operations have ended, because it would delay any that is still open.
  if ([...truth.operations.values()].every(({ to }) => to < Infinity)) await giveHarmless('after');
  await runAll(lab, ['wait 3s']);
  const lines = [line, ...harmless.map((fault) => fault.lines[0])];
  const ops = [...truth.operations.values()].filter((op) => op.from >= from);
  const isOk = ({ op }: OracleOp) =>
    truth
      .all('client/op-ended')
      .some(({ event }) => event.op === op && event.outcome.status === 'ok');
  const elections = truth
    .all('raft/became-leader')
    .filter(({ at, event }) => at >= from && event.region === 1);
  const outcomes = ops.map((op) => ({ op: op.op, isOk: isOk(op), took: op.to - op.from }));
  return { lab, lines, commands, elections, outcomes };
}

type Run = Awaited<ReturnType<typeof play>>;

/** The effect of omitting a fault. A small difference counts as `unclear`, because the random network delays also change. */
type Difference = 'gone' | 'none' | 'unclear';

function subjectsOf({ elections, outcomes }: Run): [WhySubject, (without: Run) => Difference][] {
  const ofElection = (i: number) => (without: Run) => {
    if (without.elections.length === 0) return 'gone';
    const isSame = without.elections.length === elections.length;
    return isSame && Math.abs(without.elections[i]!.at - elections[i]!.at) < 100_000
      ? 'none'
      : 'unclear';
  };
  const ofOperation = (i: number) => (without: Run) => {
    const { isOk, took } = outcomes[i]!;
    const other = without.outcomes[i]!;
    if (other.isOk && (!isOk || took > 2 * other.took + 500_000)) return 'gone';
    // If the operation never ended, there is no duration to compare, so compare all the operations instead.
    const compared = took === Infinity ? [...outcomes.keys()] : [i];
    const isAsLong = compared.every((j) => {
      const a = outcomes[j]!.took;
      const b = without.outcomes[j]!.took;
      return a === b || Math.abs(a - b) < 100_000;
    });
    return other.isOk === isOk && isAsLong ? 'none' : 'unclear';
  };
  return [
    ...elections.map(({ n }, i) => [{ type: 'event', n }, ofElection(i)]),
    ...outcomes.map(({ op }, i) => [{ type: 'operation', op }, ofOperation(i)]),
  ] as ReturnType<typeof subjectsOf>;
}

/** Returns the display name of the first node in a fault's console line. */
const victimOf = (line = ''): string => nodeName(/\b(?:s|c|pd)\d+\b/.exec(line)?.[0] ?? '');

test('an answer names the fault that made the difference, and none that made no difference', async () => {
  const counts = { answers: 0, harmed: 0, harmedBesideTwoHarmless: 0, harmlessConfirmed: 0 };
  const wrong: string[] = [];
  for (const seed of [...Array.from({ length: RUNS }, (_, i) => FIRST_SEED + i), ...RARE]) {
    const run = await play(seed, null);
    const replays = [await play(seed, 0), await play(seed, 1), await play(seed, 2)];
    const { lab, lines, commands } = run;
    for (const [subject, differenceTo] of subjectsOf(run)) {
      const answer = why(queryOf(lab.world, lab.journal, lab.conductor.now), subject);
      const { reason, steps } = answer.brief;
      const [harm, ...rest] = replays.map(differenceTo);
      const isNamed = (fault: number) => blamedIn(answer).some((n) => commands[fault]?.includes(n));
      const isFirst =
        reason.root.kind === 'command' &&
        reason.root.n === commands[0]?.[0] &&
        reasonSentence(reason).includes(victimOf(lines[0]));
      // The harmful fault must be named first only if it did the harm alone. If it took two faults, either may come
      // first.
      const isHarmed = harm === 'gone' && !rest.includes('gone');
      const flaws = [
        isHarmed && !isFirst && 'does not begin with the harmful fault',
        isHarmed &&
          !answer.chain.some(({ n }) => n === commands[0]?.[0]) &&
          'lacks it in the chain',
        ...rest.map((each, i) => each === 'none' && isNamed(i + 1) && `blames ${lines[i + 1]}`),
        (steps.length === 0 || steps.length > SUMMARY_STEPS_MAX) && 'has too many steps, or none',
      ].filter((flaw) => flaw !== false);
      if (flaws.length > 0)
        wrong.push(`Seed ${seed} (${lines.join('; ')}) ${flaws.join(', ')}:\n${whyText(answer)}`);
      const confirmed = rest.filter((each) => each === 'none').length;
      counts.answers += 1;
      counts.harmed += Number(isHarmed);
      counts.harmedBesideTwoHarmless += Number(isHarmed && confirmed === 2);
      counts.harmlessConfirmed += confirmed;
    }
  }
  if (process.env['LOOM_WHY_RUNS']) console.log(counts, `${wrong.length} wrong`);
  expect(wrong.join('\n\n')).toBe('');
  expect(counts.harmedBesideTwoHarmless).toBeGreaterThan(RUNS / 2);
}, 3_600_000);
