// Chooses and words the few steps of a brief.

import { t } from '../../language/translate.ts';
import type { JournalRecord } from '../../sim/record.ts';
import type { NodeId } from '../../tikv/ids.ts';
import { storeOfPeer } from '../cluster/region.ts';
import { duration, nodeName, nodeNames } from '../state/format.ts';
import { actSentence, type Brief, type BriefStep } from './brief.ts';
import type { Cause } from './cause.ts';
import { votesFor } from './elections.ts';
import { regionAt } from './majority.ts';
import type { Asked, RecordOf } from '../journal/search.ts';
import { commandOf, nodesNamed } from './suspects.ts';

export const BRIEF_STEPS_MAX = 5;

export const stepAt = ({ at, n, id }: JournalRecord, sentence: string): BriefStep => ({
  sentence,
  at,
  n,
  node: /^(?:s|c|pd)\d+$/.test(id.node) ? id.node : null,
});

/** A step for the moment that was asked about. */
export const stepNow = ({ world }: Asked, sentence: string, node: NodeId | null): BriefStep => ({
  sentence,
  at: world.at,
  n: world.records,
  node,
});

export function stepOf(asked: Asked, cause: Cause): BriefStep {
  const { record, act } = cause;
  if (act === undefined) return stepAt(record, shortWords(asked, cause) ?? cause.sentence);
  const step = { ...stepAt(record, actSentence(act)), act };
  return act.type === 'command' ? { ...step, node: nodesNamed(commandOf(cause))[0] ?? null } : step;
}

function shortWords(asked: Asked, cause: Cause): string | null {
  const { kind, record } = cause;
  const { event } = record;
  const store = nodeName(record.id.node);
  if (kind === 'elected' && event.type === 'raft/became-leader')
    return victoryWords(asked, { ...record, event });

  const heard = kind === 'campaign' && cause.because().find((each) => each.kind === 'last-heard');
  if (!heard) return null;
  return t('After {time} without a heartbeat, {store} started an election.', {
    time: duration(record.at - heard.record.at),
    store,
  });
}

function victoryWords(asked: Asked, won: RecordOf<'raft/became-leader'>): string {
  const store = nodeName(won.id.node);
  const known = regionAt(asked, { store: won.id.node, region: won.event.region }, won.at);
  const voters = votesFor(asked, won)
    .flatMap((peer) => storeOfPeer(known, peer) ?? [])
    .filter((voter) => voter !== won.id.node);
  return t(
    '{count, plural, =0 {{store} became the leader.} one {{store} won with {voters}’s vote.} other {{store} won with the votes of {voters}.}}',
    { store, count: voters.length, voters: nodeNames(voters) },
  );
}

export interface Candidates {
  readonly root: BriefStep | null;
  readonly symptom: BriefStep | null;
  /** The most telling first. */
  readonly turns: readonly (BriefStep | null)[];
  readonly end: BriefStep | null;
}

/** Keeps the root, the symptom and the end, and as many turning points as fit. Each record is told once. */
export function chosenSteps(candidates: Candidates): Pick<Brief, 'steps' | 'symptom'> {
  const { root, symptom, turns, end } = candidates;
  const steps = [
    root,
    end,
    symptom,
    ...turns.filter((turn) => (turn?.n ?? 0) <= (end?.n ?? Infinity)),
  ]
    .filter((step) => step !== null)
    .filter((step, i, all) => all.findIndex(({ n }) => n === step.n) === i)
    .slice(0, BRIEF_STEPS_MAX)
    .toSorted((a, b) => a.at - b.at || a.n - b.n);
  const index = steps.findIndex(({ n }) => n === symptom?.n);
  return { steps, symptom: index < 0 ? null : index };
}
