// Tests that the oracle rejects false “Why?” explanations. Each case lists the claims of a wrong explanation that Loom
// once gave. The oracle must reject those claims and accept the current explanation.

// @ci
import { expect, test } from 'vitest';
import type { WhyClaim } from './answer/claims.ts';
import type { WhySubject } from './answer/subject.ts';
import { why } from './why.ts';
import type { JournalRecord } from '../../../sim/record.ts';
import { labOf, runAll } from '../../../testing/harness/drivers/lab-of.ts';
import {
  flawsOf,
  flawsOfAsserted,
  PD_DUE_WITHIN,
} from '../../../testing/harness/oracles/why-oracle.ts';
import { GroundTruth } from '../../../testing/harness/oracles/why-oracle-truth.ts';
import { flawsOfTrace } from '../../../testing/harness/oracles/why-oracle-waits.ts';
import { queryOf } from '../../../lab/explain/why-context.ts';
import { unclaimedIn } from '../../../testing/harness/oracles/why-oracle-roles.ts';

const NO_SCHEDULING = {
  'schedule.leader-schedule-limit': 0,
  'schedule.region-schedule-limit': 0,
  'coprocessor.region-max-keys': 1000,
  'coprocessor.region-max-size': 100_000,
};
const LED_BY_S1 = ['wait 400ms', 'set-timer r1 s1 1100ms s2 1900ms s3 1900ms', 'wait 2s'];

/** Runs the lines and checks that the oracle accepts the current explanation. Returns `flaws` for checking an alternative. */
async function explainAfter(subject: WhySubject, lines: readonly string[]) {
  const records: JournalRecord[] = [];
  const lab = await labOf(3, { settings: NO_SCHEDULING }, (more) => void records.push(...more));
  await runAll(lab, [...LED_BY_S1, ...lines]);
  const { now } = lab.conductor;
  const truth = new GroundTruth().follow(records);
  const answer = why(queryOf(lab.world, lab.journal, now), subject);
  expect(flawsOf(subject, answer, truth, now)).toEqual([]);
  const flaws = (claims: readonly WhyClaim[], blamed: readonly number[] = []): string =>
    flawsOfAsserted(subject, { claims, blamed }, truth, now).join('\n');
  const op = (number: number) => truth.operations.get(number)!;
  const startOf = (name: string): number =>
    truth.all('client/txn-begun').find(({ event }) => event.name === name)!.event.startTs;
  const later = async (): Promise<void> => {
    await lab.pass(PD_DUE_WITHIN + 1_000_000);
    truth.follow(records);
  };
  return { truth, now, answer, flaws, op, startOf, later };
}

test('rejects “You asked c1 to write kim = 1, and nothing has written that key since” after a batch write', async () => {
  const key = { type: 'key', key: 'kim', space: 'raw' } as const;
  const lines = ['put kim 1', 'wait 1s', 'c2: batch-put joe 2 kim 2', 'wait 1s'];
  const { truth, flaws } = await explainAfter(key, lines);
  const { region, index } = truth.writesOf('raw', 'kim')[0]!;
  const wrote = { ...key, type: 'wrote', value: '1', region, index, op: 1, startTs: null } as const;
  expect(flaws([wrote])).toMatch(/another entry wrote last[^]*another operation wrote/);
  expect(flaws([])).toBe('it claims no writer');
});

test('rejects “c1 had to wait for S2” when the kill came after the commit’s response', async () => {
  const { truth, flaws, op } = await explainAfter({ type: 'transaction', name: 'T' }, [
    'split n --txn',
    'wait 2s',
    'transfer-leader r1 s2',
    'wait 1s',
    'begin as T',
    'put amy 1',
    'put tom 1',
    'commit',
    'wait until {op(4).ended}',
    'destroy s2',
    'wait 3s',
  ]);
  const command = truth.all('command/given').at(-1)!.n;
  const { from, to } = op(4).calls.find(({ store }) => store === 's2')!;
  const flawed = flaws([{ type: 'caused', command, from, to }], [command]);
  expect(flawed).toMatch(/the command came afterward[^]*a command that came after the end/);
});

test('rejects “You asked c1 to commit its transaction, and c2 waited 0.17 s for the lock”', async () => {
  const { truth, flaws, op, startOf } = await explainAfter({ type: 'operation', op: 4 }, [
    'begin pessimistic as T',
    'lock amy',
    'wait 600ms',
    'c2: begin pessimistic',
    'c2: lock amy',
    'wait 1400ms',
    'commit',
    'wait 2s',
  ]);
  const from = truth.all('client/lock-met')[0]!.at;
  const about = { op: 4, wait: 'lock', key: 'amy', region: 1, behind: null } as const;
  const flawed = flaws([
    { type: 'took', op: 4, from: op(4).from, to: op(4).to },
    { type: 'waited', ...about, from, to: from + 170_000 },
    { type: 'holds', key: 'amy', startTs: startOf('T'), op: 5, at: from },
  ]);
  expect(flawed).toMatch(/another operation asked for the lock[^]*leaves out a part of the wait/);
});

test('rejects “Warning: amy is not locked” after the statement was retried', async () => {
  const { now, flaws } = await explainAfter({ type: 'key', key: 'amy' }, [
    'split n --txn',
    'wait 2s',
    'begin pessimistic',
    'lock tom',
    'wait 600ms',
    'c2: begin pessimistic',
    'c2: lock amy tom',
    'wait 700ms',
    'put tom 1',
    'commit',
    'wait 3s',
  ]);
  const free = { type: 'holds', key: 'amy', startTs: null, op: null, at: now } as const;
  expect(flaws([free])).toMatch(/it was locked/);
});

test('rejects “Nothing has gone wrong so far” while the majority waits for a held snapshot', async () => {
  const { flaws } = await explainAfter({ type: 'operation', op: 1 }, [
    'kill s2',
    'load uniform 20/s for 3s',
    'wait 4s',
    'hold snapshot-chunk',
    'restart s2',
    'wait 1s',
    'kill s3',
    'put kim 1',
    'wait 1200ms',
  ]);
  expect(flaws([{ type: 'calm', op: 1 }])).toMatch(/a fault slowed a call/);
});

test('rejects “S1 had to get it onto a majority of the disks” for a failed compare-and-swap', async () => {
  const { flaws, answer, truth, now } = await explainAfter({ type: 'operation', op: 1 }, [
    'cas kim 5 6',
    'wait 1s',
  ]);
  expect(flaws([{ type: 'replicated', op: 1, isSo: true }])).toMatch(/it proposed no entry/);

  const trace = answer.brief.trace!;
  const withHole = { ...trace, spans: trace.spans.slice(1) };
  expect(flawsOfTrace(withHole, true, truth, now)).toEqual([
    'the deciding spans do not cover the trace',
  ]);
});

test('rejects “Its lock on amy expired, and another transaction wrote the key” when the other only locked it', async () => {
  const { flaws, answer } = await explainAfter({ type: 'operation', op: 6 }, [
    'begin pessimistic',
    'lock amy',
    'put amy 1',
    'wait 600ms',
    'pause c1',
    'wait 7s',
    'c2: begin pessimistic',
    'c2: lock amy',
    'wait 2500ms',
    'resume c1',
    'commit',
    'wait 1s',
  ]);
  const preceded = { type: 'preceded', op: 6, key: 'amy' } as const;
  expect(answer.claims).toContainEqual({ ...preceded, by: 'lock' });
  expect(flaws([{ ...preceded, by: 'commit' }])).toMatch(/the key has had no such commit/);
});

test('rejects “PD moves one leader at a time” while placement rules keep every leader on S1', async () => {
  const { flaws, answer, truth, later } = await explainAfter({ type: 'route', region: 1 }, [
    'store label s1 zone=east',
    'store label s2 zone=west',
    'store label s3 zone=west',
    'config placement-rules set front leader=1 zone=east',
    'config placement-rules set back voter=2 zone=west',
    'config set schedule.leader-schedule-limit 4',
    'split-at-leader r1 d h n s',
    'wait 25s',
  ]);
  await later();
  expect(truth.all('pd/operator-created')).toEqual([]);
  expect(answer.claims).toContainEqual({ type: 'pd-idle', region: 1 });
  expect(flaws(answer.claims)).toBe('');
  expect(flaws([{ type: 'pd-due', region: 1 }])).toMatch(/PD created no operator/);
});

test('a pending operation is not reported as fine once a store has rejected it, even with the rejection in flight', async () => {
  const { answer } = await explainAfter({ type: 'operation', op: 5 }, [
    'begin pessimistic',
    'lock amy',
    'wait 600ms',
    'c2: begin',
    'c2: put amy 1',
    'wait 200ms',
    'c2: commit',
    "wait until {seen('txn/prewrite-rejected')}",
  ]);
  expect(answer.claims).not.toContainEqual({ type: 'calm', op: 5 });
});

const STALE = ['config set resolved-ts.enable true', 'begin', 'put amy 1', 'commit', 'wait 5s'];
const WAIT = { type: 'waited', region: 1, key: null, behind: null } as const;

test('rejects “S1 answered as a follower” when S1 was the leader', async () => {
  const { flaws, answer } = await explainAfter({ type: 'operation', op: 1 }, [
    'get kim --path replica --store s1',
    'wait 1s',
  ]);
  expect(flaws([{ type: 'served', op: 1, store: 's1', way: 'follower' }])).toMatch(
    /it read in another way/,
  );
  const sentences = ['S1 answered it as a follower.', 'S1 had to ask its leader how far to apply.'];
  expect(unclaimedIn(sentences, answer.claims)).toHaveLength(2);
});

test('rejects “It was not the leader” and “finding the right store” during a stalled transfer', async () => {
  const { flaws, answer, op } = await explainAfter({ type: 'operation', op: 1 }, [
    'hold MsgTimeoutNow',
    'transfer-leader r1 s3',
    'wait 200ms',
    'put kim 1',
    'wait 2s',
  ]);
  const { from, to } = op(1).calls[0]!;
  expect(flaws([{ ...WAIT, op: 1, wait: 'route', from, to }])).toMatch(
    /it had found the right store/,
  );
  expect(
    unclaimedIn(['S1 rejected the request: it was not the leader.'], answer.claims),
  ).toHaveLength(1);
});

test('rejects “S1 waits for a majority” after S1 stepped down', async () => {
  const { flaws, op } = await explainAfter({ type: 'operation', op: 1 }, [
    'partition s1|s2,s3',
    'wait 700ms',
    'put kim 1',
    'wait 3s',
  ]);
  const from = op(1).calls[0]!.proposedAt!;
  expect(flaws([{ ...WAIT, op: 1, wait: 'majority', from, to: op(1).to }])).toMatch(
    /no store with its request led all that time/,
  );
});

test('rejects “The store has no replica” while the store was starting', async () => {
  const { flaws, truth } = await explainAfter({ type: 'operation', op: 1 }, [
    'kill s2',
    'cut s2 pd1',
    'restart s2',
    'get kim --path replica --store s2',
    'wait 1s',
  ]);
  const { at, n } = truth.all('raftstore/request-refused')[0]!;
  expect(flaws([{ type: 'was', store: 's2', region: 1, at, n, state: 'absent' }])).toMatch(
    /it was starting/,
  );
});

test('rejects “S2 served this read” when its response never arrived', async () => {
  const { flaws } = await explainAfter({ type: 'operation', op: 1 }, [
    'hold kv-response from s2',
    'get kim --path replica --store s2',
    'wait 3s',
  ]);
  expect(flaws([{ type: 'served', op: 1, store: 's2', way: null }])).toMatch(
    /used no answer from that store[^]*leaves out a store/,
  );
});

test('rejects “S3 won the next election” after a tie', async () => {
  const { flaws, answer } = await explainAfter({ type: 'region', region: 1 }, [
    'kill s1',
    'campaign s2 r1',
    'campaign s3 r1',
    'wait 5s',
  ]);
  const won = answer.claims.find((claim) => claim.type === 'won')!;
  expect(flaws([{ ...won, unwon: [] }])).toMatch(/other terms before it had no winner/);
});

test.each<[string, WhySubject, string[]]>([
  ['a clock', { type: 'operation', op: 4 }, ['skew c1 9s', 'read amy --stale 4s']],
  ['a clock', { type: 'operation', op: 4 }, ['skew pd1 -9s', 'wait 4s', 'read amy --stale 3s']],
  [
    'a garbage collection',
    { type: 'key', key: 'amy' },
    ['begin', 'delete amy', 'commit', 'wait 25s', 'gc', 'wait until {op(7).ended}'],
  ],
  [
    'a held snapshot',
    { type: 'safe-ts', store: 's4', region: 1 },
    ['hold snapshot-chunk', 'join s4', 'wait 1s', 'operator add add-learner r1 s4', 'wait 3s'],
  ],
])('rejects an explanation that omits %s', async (what, subject, lines) => {
  const { flaws, answer } = await explainAfter(subject, [...STALE, ...lines, 'wait 1s']);
  const rest = answer.claims.filter(({ type }) => type !== 'shifted' && type !== 'collected');
  expect(flaws(rest)).toContain(`it passes over ${what}`);
});
