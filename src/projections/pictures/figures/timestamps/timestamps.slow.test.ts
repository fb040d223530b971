// Tests that the Timestamps figure matches a journal-based oracle in every position of its draggable controls.

// @ci
import { expect, test } from 'vitest';
import type { FigureOptions } from '../kit/figure.ts';
import { isDrawnFrom, type FigureRun } from '../kit/run.ts';
import { findingOf } from './finding.ts';
import { pdSpans } from './pd-spans.ts';
import { TIMESTAMPS } from './timestamps-figure.ts';
import { foldRecord } from '../../../fold/fold.ts';
import { pdLeader } from '../../../topics/cluster/pd-group.ts';
import { newWorld } from '../../../state/world.ts';
import { memoryHosts } from '../../../../sim/memory-hosts.ts';
import type { JournalRecord } from '../../../../sim/record.ts';
import { replay } from '../../../../sim/replay.ts';
import { runStorm } from '../../../../storm/profiles/kinds.ts';
import { atEachMove, scenesWith } from '../../../../testing/harness/drivers/figure-runs.ts';
import { labOf, runAll } from '../../../../testing/harness/drivers/lab-of.ts';
import { everyNth } from '../../../../testing/harness/whole-matrix.ts';

type Journal = readonly JournalRecord[];

const msOf = (timestamp: number): number => Math.floor(timestamp / 2 ** 18);

function timestampsOracle(journal: Journal) {
  const given = journal.flatMap(({ event }) =>
    event.type === 'pd/tso-given' ? event.timestamp : [],
  );
  const before = Math.max(...given.slice(0, -1));
  const after = given.at(-1) ?? 0;
  return { kind: after > before ? 'gap' : 'step-back', before: msOf(before), after: msOf(after) };
}

/** Derives the last read's outcome from the journal. It assumes that the lesson writes a single key sequentially. */
function readOracle(journal: Journal) {
  const start = journal.findLast(
    ({ event }) => event.type === 'client/op-started' && event.request.type === 'get',
  );
  if (start?.event.type !== 'client/op-started') throw new Error('Nobody reads.');
  const { op } = start.event;
  const ends = journal.flatMap(({ n, event }) =>
    event.type === 'client/op-ended' ? { n, ...event } : [],
  );
  const outcome = ends.find((end) => end.op === op)?.outcome;
  if (outcome?.status !== 'ok' || outcome.result.type !== 'get') return { kind: 'unanswered' };
  const confirmed = ends.flatMap(({ n, request, outcome: { status } }) =>
    n < start.n && request.type === 'put' && status === 'ok' ? request.value : [],
  );
  const { value } = outcome.result;
  const isOld = confirmed.slice(0, -1).includes(value ?? '');
  return { kind: isOld ? 'stale-read' : 'read', read: { pair: { value } } };
}

function holdersOracle(journal: Journal, now: number): string[] {
  const ends = new Map<string, number>();
  for (const { id, event } of journal)
    if (event.type === 'raftstore/lease-changed')
      ends.set(id.node, event.state === 'valid' ? (event.until ?? 0) : 0);
  return [...ends].flatMap(([store, until]) => (until > now ? store : []));
}

/** The outcomes that each lesson's draggable controls must be able to produce, so that every “Try it” can be completed. */
const OUTCOMES: Readonly<Record<string, readonly string[]>> = {
  'lose-pd-leader': ['gap'],
  'story-oracle': ['gap', 'step-back'],
  lease: ['read', 'unanswered'],
  'stale-read': ['read', 'stale-read', 'unanswered'],
  'story-witness': ['stale-read', 'unanswered'],
  'story-letter': ['stale-read', 'unanswered'],
};

test.each(scenesWith('timestamps').map((scene) => [scene.id, scene] as const))(
  '%s agrees with its journal wherever the handle is',
  async (id, scene) => {
    const seen = new Set<string>();
    await atEachMove(scene, 'timestamps', ({ where, run, ask, journal, refused }) => {
      expect(refused, where).toBeNull();
      const facts = TIMESTAMPS.facts(run, ask);
      const expected = facts.oracle === null ? readOracle(journal) : timestampsOracle(journal);
      seen.add(expected.kind);
      expect(findingOf(facts), where).toMatchObject(expected);
      const holders = facts.spans.filter(({ kind, to }) => kind === 'lease' && to > run.now);
      expect(
        holders.map(({ node }) => node),
        where,
      ).toEqual(facts.oracle === null ? holdersOracle(journal, run.now) : []);
    });
    expect([...seen].toSorted()).toEqual(OUTCOMES[id]);
  },
);

function expectSound(run: FigureRun, ask: FigureOptions): void {
  const facts = TIMESTAMPS.facts(run, ask);
  const words = [
    ...TIMESTAMPS.verdict(facts).parts.map(({ text }) => text),
    ...TIMESTAMPS.text(facts, false),
  ];
  expect(words.join(' ')).not.toMatch(/NaN|undefined|Infinity/);
  expect([...facts.spans, ...facts.operations].filter(({ from, to }) => !(from <= to))).toEqual([]);
  // No rule is switched off, so the figure must not report any violation.
  expect(facts.operations.filter(({ missed }) => missed !== null)).toEqual([]);
  expect(facts.oracle?.stamps.filter(({ isBack }) => isBack) ?? []).toEqual([]);
}

test.each(everyNth(2, ['messages', 'regions', 'leases', 'bank'] as const))(
  'the figure stays valid throughout a storm of %s',
  async (profile) => {
    const { recording } = await runStorm({ seed: 5, stores: 5, clients: 2, profile, seconds: 8 });
    const world = newWorld();
    const records: JournalRecord[] = [];
    await replay(recording, {
      hosts: memoryHosts(),
      onRecords(more) {
        for (const record of more) {
          foldRecord(world, record);
          if (isDrawnFrom(record)) records.push(record);
          if (record.n % 499 !== 0) continue;
          for (const show of [['clock'], ['lanes-only']])
            expectSound({ world, records, now: record.at }, { region: 1, show, highlight: [] });
        }
      },
    });
  },
);

test.for([
  [1, 'wait 1s', 'leads paused'],
  [1, 'wait 1s; resume PD; wait 1s', 'leads paused leads'],
  [3, 'wait 100ms; resume PD; wait 1s', 'leads paused leads'],
  [3, 'wait 8s', 'leads paused'],
  [3, 'wait 8s; resume PD; wait 1s', 'leads paused'],
  [3, 'wait 1s; kill PD; wait 8s; restart PD; wait 1s', 'leads paused down'],
] as const)(
  'a paused leader of %i PD members does not lead: %s',
  async ([members, lines, kinds]) => {
    const records: JournalRecord[] = [];
    const lab = await labOf(
      1,
      { settings: { 'pd.members': members } },
      (more) => void records.push(...more.filter(isDrawnFrom)),
    );
    await runAll(lab, ['wait 5s']);
    const leader = pdLeader(lab.world)!;
    await runAll(lab, `pause PD; ${lines}`.replaceAll('PD', leader).split('; '));
    const spans = pdSpans({ world: lab.world, records, now: lab.conductor.now }, 4_000_000);
    const own = spans.filter(({ node }) => node === leader);
    expect(own.map(({ kind }) => kind).join(' ')).toBe(kinds);
  },
);
