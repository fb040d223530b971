// Tests that the Race figure matches the journal in every position of its draggable controls, and copes with any
// randomized fault run.

import { expect, test } from 'vitest';
import { isDrawnFrom } from '../kit/run.ts';
import { finalValues, type RoundOutcome } from './race-facts.ts';
import { RACE } from './race-figure.ts';
import { foldRecord } from '../../../fold/fold.ts';
import { newWorld } from '../../../state/world.ts';
import { InvariantMonitor } from '../../../../sim/judges/invariant-monitor.ts';
import { memoryHosts } from '../../../../sim/memory-hosts.ts';
import type { JournalRecord, LoomEvent } from '../../../../sim/record.ts';
import { replay } from '../../../../sim/replay.ts';
import { runStorm } from '../../../../storm/profiles/kinds.ts';
import { RACE_SCENES } from '../../../../testing/fixtures/race-scenes.ts';
import {
  atEachMove,
  sceneOf,
  scenesWith,
  type ShownFigure,
} from '../../../../testing/harness/drivers/figure-runs.ts';
import { everyNth } from '../../../../testing/harness/whole-matrix.ts';

const eventsOf = <Type extends LoomEvent['type']>(journal: readonly JournalRecord[], type: Type) =>
  journal.flatMap(({ at, id, event }) =>
    event.type === type
      ? [{ ...(event as Extract<LoomEvent, { type: Type }>), at, by: id.node }]
      : [],
  );

/** Splits the records into rounds of the race. A round begins after a `setup` or `reset` transaction, or when c1 restarts. */
function roundsIn(journal: readonly JournalRecord[]): JournalRecord[][] {
  const starts = journal.flatMap(({ event }, i) =>
    (event.type === 'client/txn-ended' && /^(?:setup|reset)/.test(event.name)) ||
    (event.type === 'node/booted' && event.node === 'c1')
      ? [i + 1]
      : [],
  );
  return starts.map((start, i) => journal.slice(start, (starts[i + 1] ?? Infinity) - 1));
}

/** Returns a round's most serious event, based on the stores' writes and the responses that the clients got. */
function oracle(round: readonly JournalRecord[]): Partial<RoundOutcome> {
  const begun = eventsOf(round, 'client/txn-begun');
  const clientOf = (startTs: unknown) => begun.find((each) => each.startTs === startTs)?.by ?? '';
  const written = eventsOf(round, 'mvcc/write-written').filter(
    ({ startTs }) => startTs === begun[0]?.startTs,
  );
  const has = (type: string): boolean => written.some(({ writeType }) => writeType === type);
  const outcome = has('Put') ? 'finished' : has('Rollback') ? 'undone' : 'untouched';
  const ended = eventsOf(round, 'client/txn-ended');
  const failed = ended.find(({ status }) => status === 'failed');
  const [deadlock] = eventsOf(round, 'txn/deadlock-found');
  const [wait] = eventsOf(round, 'txn/lock-wait-started');
  if (has('Put') && has('Rollback')) return { kind: 'torn', client: 'c1' };
  if (deadlock !== undefined) return { kind: 'deadlock', actor: clientOf(deadlock.startTs) };
  if (eventsOf(round, 'node/killed').length > 0) return { kind: 'died', outcome };
  if (ended.some(({ status }) => status === 'undetermined')) return { kind: 'unknown' };
  if (failed !== undefined) {
    if (eventsOf(round, 'txn/prewrite-rejected').length === 0) return { kind: 'failed' };
    const started = eventsOf(round, 'client/op-started').find(({ by }) => by === failed.by);
    return { kind: 'wasted', actor: failed.by, time: failed.at - (started?.at ?? 0) };
  }
  if (wait !== undefined) {
    const sum = (list: { at: number }[]): number => list.reduce((all, { at }) => all + at, 0);
    const time =
      sum(eventsOf(round, 'txn/lock-wait-ended')) - sum(eventsOf(round, 'txn/lock-wait-started'));
    return { kind: 'waited', actor: clientOf(wait.startTs), time };
  }
  const reads = eventsOf(round, 'client/op-ended').flatMap(({ by, request, outcome }) =>
    by === 'c2' &&
    request.type === 'txn-get' &&
    outcome.status === 'ok' &&
    'value' in outcome.result
      ? [[request.key, outcome.result.value] as const]
      : [],
  );
  if (reads.length > 0) return { kind: 'read', values: [...new Map(reads)] };
  const clients = ended.filter(({ status }) => status === 'committed').map(({ by }) => by);
  return { kind: 'committed', actors: clients.toSorted() };
}

const newestOf = (journal: readonly JournalRecord[], key: string) =>
  eventsOf(journal, 'mvcc/write-written')
    .filter((each) => each.key === key && each.writeType === 'Put')
    .toSorted((a, b) => Number(a.commitTs) - Number(b.commitTs))
    .at(-1)?.shortValue;

/** Checks the figure against the oracle, and returns the kind of each round's outcome. */
function check({ where, run, ask, journal }: ShownFigure): string[] {
  const { rounds } = RACE.facts(run, ask);
  const records = roundsIn(journal).slice(-rounds.length);
  return rounds.map((round, i) => {
    expect(round.outcome, where).toMatchObject(oracle(records[i] ?? []));
    const isNewest = i === rounds.length - 1;
    for (const [key, value] of isNewest ? finalValues(round) : [])
      expect(value, where).toBe(newestOf(journal, key));
    return round.outcome.kind;
  });
}

/** The outcomes that each lesson's draggable controls can produce. */
const OUTCOMES: Readonly<Record<string, readonly string[]>> = {
  'txn-same-key': ['committed', 'wasted'],
  'race-reader': ['read'],
  'race-death': ['died'],
  'txn-unknown': ['unknown'],
  'txn-lock-first': ['committed', 'waited', 'wasted'],
  'race-deadlock': ['committed', 'deadlock', 'waited'],
  'race-skew': ['read'],
  'story-transfer': ['failed', 'torn'],
};

test.each(
  [...scenesWith('race'), ...RACE_SCENES.map(sceneOf)].map((scene) => [scene.id, scene] as const),
)('%s agrees with its journal wherever its handle is', async (id, scene) => {
  const kinds = new Set<string>();
  const verdicts = new Set<string>();
  await atEachMove(scene, 'race', (shown) => {
    expect(shown.refused, shown.where).toBeNull();
    const found = check(shown);
    for (const kind of found) kinds.add(kind);
    verdicts.add(JSON.stringify(RACE.verdict(RACE.facts(shown.run, shown.ask))));
    const violations = new InvariantMonitor().observe(shown.journal);
    expect(violations.length > 0, shown.where).toBe(found.includes('torn'));
  });
  expect([...kinds].toSorted()).toEqual(OUTCOMES[id]);
  expect(verdicts.size).toBeGreaterThan(1);
});

test.each(everyNth(3, ['bank', 'late', 'garbage'] as const))(
  'the figure’s facts and text are valid throughout a %s storm',
  async (profile) => {
    const { recording } = await runStorm({ seed: 5, stores: 3, clients: 4, profile, seconds: 15 });
    const world = newWorld();
    const records: JournalRecord[] = [];
    let attempts = 0;
    const checkAt = (now: number, show: string[]): void => {
      const facts = RACE.facts({ world, records, now }, { region: 1, show, highlight: [] });
      const words = JSON.stringify([RACE.verdict(facts), RACE.text(facts, false)]);
      expect(words).not.toMatch(/NaN|undefined|Infinity/);
      for (const round of facts.rounds) {
        attempts += round.attempts.length;
        for (const { from, to } of round.attempts.flatMap(({ stages }) => stages))
          expect([round.from <= from, from <= (to ?? now), round.to <= now]).not.toContain(false);
      }
    };
    await replay(recording, {
      hosts: memoryHosts(),
      onRecords(batch) {
        for (const record of batch) {
          foldRecord(world, record);
          if (isDrawnFrom(record)) records.push(record);
          if (record.n % 100 === 0)
            checkAt(record.at, record.n % 200 === 0 ? [] : ['compare', 'keys']);
        }
      },
    });
    expect(attempts).toBeGreaterThan(100);
  },
);
