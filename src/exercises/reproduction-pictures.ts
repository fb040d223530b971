// Replays a run in which a student's rule fails, and builds a diagram of the cluster at the end of each step: the
// stores' logs for a Raft rule, or the keys' versions for a transaction rule.

import { filledIn, type Facts } from '../base/flat-rule.ts';
import { t } from '../language/translate.ts';
import { foldRecord } from '../projections/fold/fold.ts';
import { keepWorld } from '../projections/state/copy-on-write.ts';
import { nodeName } from '../projections/state/format.ts';
import { tsPosition } from '../projections/state/mvcc.ts';
import { newWorld, type World } from '../projections/state/world.ts';
import { memoryHosts } from '../sim/memory-hosts.ts';
import { replay } from '../sim/replay.ts';
import type { Micros, RegionId } from '../tikv/ids.ts';
import type { Exercise } from './exercise.ts';
import { isAboutTransactions } from './scenarios.ts';
import { keyRows, logRows, type ReproRow } from './reproduction-rows.ts';
import type { WrongDecision, RuleReproduction, RuleReproductionStep } from './verdict.ts';

type VoteAnswer = Pick<WrongDecision, 'node' | 'facts' | 'said'>;

export interface StepPicture extends RuleReproductionStep {
  readonly rows: readonly ReproRow[];
  /** The wrong decision made in this step, if any. Its timestamps are replaced by the small ordinals that the UI displays. */
  readonly decision: WrongDecision | null;
  /**
   * If the decision denied a candidate a vote, and the candidate's own last answer also denied one, this is that
   * answer. It shows that the two stores block each other.
   */
  readonly refusal: VoteAnswer | null;
  /** The index of the log entry that the decision was about, for rules whose inputs give only its term. */
  readonly judged: number | null;
}

/** The threshold for recognizing a timestamp. Indexes, terms and counts are far below it, and PD's timestamps far above. */
const SMALLEST_TIMESTAMP = 1_000_000;

function withPositions({ transactions }: World, facts: Facts): Facts {
  const entries = Object.entries(facts).map(([name, value]) => {
    const isTimestamp = typeof value === 'number' && value >= SMALLEST_TIMESTAMP;
    const position = isTimestamp ? tsPosition(transactions, value) : null;
    return [name, position === null ? value : Math.round(position * 100) / 100] as const;
  });
  return Object.fromEntries(entries);
}

/**
 * Finds the log entry that a commit decision was about. `world` must be the state after the store's step, because the
 * leader's new progress is recorded after the decision.
 */
function decidedEntry(
  world: World,
  region: RegionId,
  { node, facts }: WrongDecision,
): number | null {
  const leader = world.replicas[node]?.[region];
  if (leader === undefined || !('entryTerm' in facts && 'copies' in facts)) return null;
  const ends = [leader.persistedIndex, ...leader.progress.map(({ matched }) => matched)];
  const entry = leader.log.entries.findLast(
    ({ index, term }) =>
      term === facts['entryTerm'] && ends.filter((end) => end >= index).length === facts['copies'],
  );
  return entry?.index ?? null;
}

/** Adds a note naming the store that was voted for, because the rule's input is only a replica id. */
function withVote(
  row: ReproRow,
  world: World | undefined,
  decision: WrongDecision | null | undefined,
): ReproRow {
  if (row.id !== decision?.node) return row;
  const voter = Object.values(world?.replicas[row.id] ?? {}).find(
    ({ vote }) => vote === decision.facts['votedFor'],
  );
  if (!voter?.votedFor) return row;
  const note = t('It has voted for {store}, whose replica has the id {id}.', {
    store: nodeName(voter.votedFor),
    id: voter.vote,
  });
  return { ...row, note };
}

export async function reproductionPictures(
  exercise: Exercise,
  reproduction: RuleReproduction,
): Promise<StepPicture[]> {
  const { steps, decisions, recording } = reproduction;
  // A step's `records` is the journal's length when it ends, so a decision in record `seq` ends the step at `seq + 1`.
  const world = newWorld();
  const worlds: World[] = [];
  const decisionsByRecordCount = new Map<number, Pick<StepPicture, 'decision' | 'refusal'>>();
  const answers = new Map<string, VoteAnswer>();
  let region: RegionId | null = null;
  const entryIndexByRecordCount = new Map<number, number | null>();
  const findEntriesBefore = (at: Micros): void => {
    for (const each of decisions)
      if (each.at < at && !entryIndexByRecordCount.has(each.seq + 1))
        entryIndexByRecordCount.set(each.seq + 1, decidedEntry(world, region ?? 1, each));
  };
  await replay(recording, {
    hosts: memoryHosts(),
    onRecords: (records) => {
      for (const record of records) {
        const { n, event } = record;
        while (n >= (steps[worlds.length]?.records ?? Infinity)) worlds.push(keepWorld(world));
        findEntriesBefore(record.at);
        foldRecord(world, record);
        // Find out which Region the rule was evaluated in from the first Raft event after its decision.
        if (decisionsByRecordCount.size > 0 && event.type.startsWith('raft/') && 'region' in event)
          region ??= Number(event.region);
        if (event.type !== 'node/rule-asked') continue;
        const { node } = record.id;
        answers.set(node, { node, facts: event.facts, said: event.said });
        const decision = decisions.find(({ seq }) => seq === n);
        if (decision === undefined) continue;
        const facts = withPositions(world, event.facts);
        const text = world.written[exercise.rule] ?? '';
        const sendersAnswer = decision.from === node ? undefined : answers.get(decision.from ?? '');
        const isMutual =
          exercise.rule === 'vote' && !decision.said && sendersAnswer?.said === false;
        decisionsByRecordCount.set(n + 1, {
          decision: { ...decision, facts, filledIn: filledIn(text, facts) },
          refusal: isMutual ? sendersAnswer : null,
        });
      }
    },
  });
  findEntriesBefore(Infinity);
  while (worlds.length < steps.length) worlds.push(world);
  const { decision: cause } = reproduction;
  const storesOnTop = [cause?.from, cause?.node].flatMap((node) => node ?? []);
  const rows = isAboutTransactions(exercise.rule)
    ? worlds.map(keyRows)
    : logRows(worlds, region ?? 1, storesOnTop);
  return steps.map((step, i) => ({
    ...step,
    rows: (rows[i] ?? []).map((row) =>
      withVote(row, worlds[i], decisionsByRecordCount.get(step.records)?.decision),
    ),
    decision: null,
    refusal: null,
    judged: step.kind === 'decision' ? (entryIndexByRecordCount.get(step.records) ?? null) : null,
    ...(step.kind === 'decision' && decisionsByRecordCount.get(step.records)),
  }));
}
