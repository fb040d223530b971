// Explains the effects of an unsafe recovery: why a surviving store becomes or stops being a force leader, and why a
// key lost its value or its lock.

import type { Bytes } from '../../../../base/bytes.ts';
import { t } from '../../../../language/translate.ts';
import type { JournalRecord } from '../../../../sim/record.ts';
import { storeNode, type Micros, type RegionId } from '../../../../tikv/ids.ts';
import type { LostEntry } from '../../../state/clients.ts';
import { nodeName, nodeNames, shown } from '../../../state/format.ts';
import { asSentence } from '../../../topics/wording/line.ts';
import { stageWords } from '../../../topics/recovery/recovery-words.ts';
import { cause, effectCause, type Cause, withClaims } from '../answer/cause.ts';
import { commandBehind, outages } from './obstacles.ts';
import {
  during,
  having,
  instantAt,
  isOf,
  last,
  type Query,
  type Limit,
  type ReplicaRef,
  type RecordOf,
} from '../../../topics/journal/search.ts';
import { ledClaim } from '../answer/claims.ts';

export type StageRecord = RecordOf<'pd/recovery-stage'>;

/** Returns the stage that was in progress, the command that began the recovery, and why the failed stores were down. */
export function whyRecovering(query: Query, before: JournalRecord): Cause[] {
  const stage = last(query, 'pd/recovery-stage', before.at, ({ n }) => n <= before.n);
  if (stage === null) return [];
  return stage === before ? whyBegun(query, stage) : [stageCause(query, stage)];
}

/** Returns the first stage of the most recent unsafe recovery that had begun by `at`. */
export const firstStage = (query: Query, at: Micros): StageRecord | null =>
  last(query, 'pd/recovery-stage', at, having({ stage: 'CollectReport' }));

function whyBegun(query: Query, stage: StageRecord): Cause[] {
  const first = firstStage(query, stage.at);
  if (first === null) return [];
  const failed = first.event.failed.flatMap((id) =>
    outages(query, storeNode(id), instantAt(first.at)),
  );
  return [...commandBehind(query, first), ...failed];
}

/** Turns a stage into a cause, with the command behind it. */
export const stageCause = (query: Query, stage: StageRecord): Cause =>
  cause('recovery-stage', stage, asSentence(stageWords(stage.event)), () => whyBegun(query, stage));

export function forcedLeadership(query: Query, forced: RecordOf<'raftstore/leader-forced'>): Cause {
  const { region, failed } = forced.event;
  const sentence = t(
    '{store} forced its leadership of Region {region} without {failed}, for an unsafe recovery.',
    { store: nodeName(forced.id.node), region, failed: nodeNames(failed.map(storeNode)) },
  );
  const elected = cause('elected', forced, sentence, () => whyRecovering(query, forced));
  return withClaims(elected, ledClaim({ store: forced.id.node, region }, forced.at));
}

/** Explains why this store stopped being a force leader at exactly `at`, or returns null if it did not. */
export function forceEndedAt(query: Query, member: ReplicaRef, at: Micros): Cause | null {
  const ended = last(query, 'raftstore/force-ended', at, isOf(member));
  if (ended?.at !== at) return null;
  const sentence = t(
    '{why, select, done {{store} ended its forced leadership, because the unsafe recovery had moved on.} deposed {{store} lost the leadership that the unsafe recovery had forced.} refused {{store} gave up the election that the unsafe recovery had ordered.} other {{store} ended its forced leadership, because the unsafe recovery had sent it no plan for too long.}}',
    { why: ended.event.why, store: nodeName(member.store) },
  );
  return cause('stepped-down', ended, sentence, () => whyRecovering(query, ended));
}

/** The stage in which PD told this store to become a force leader, if that order was still in effect at `at`. */
export function forceOrder(
  query: Query,
  { store, region }: ReplicaRef,
  at: Micros,
): StageRecord | null {
  const order = last(query, 'pd/recovery-stage', at, ({ event }) =>
    event.plans.some((plan) => storeNode(plan.store) === store && plan.force?.includes(region)),
  );
  if (order === null) return null;
  const since = { from: order.at, to: at };
  const ends = [
    ...during(query, 'raftstore/force-ended', since, isOf({ store, region })),
    ...during(query, 'node/booted', since, having({ node: store })),
  ];
  return ends.length === 0 ? order : null;
}

/** Returns the last recovery stage before `limit` whose plans affect the Region. */
export const lastPlanFor = (query: Query, region: RegionId, limit: Limit): StageRecord | null =>
  last(query, 'pd/recovery-stage', limit, ({ event }) =>
    event.plans.some(({ force = [], demote = [], bury = [], create = [], salvage = [] }) => {
      const created = [...create, ...salvage.flatMap(({ regions }) => regions)];
      return [...force, ...demote, ...bury, ...created.map(({ id }) => id)].includes(region);
    }),
  );

/** Explains that an unsafe recovery lost a log entry. `change` is what the entry did to the key in question, if any. */
export function whyLost(
  query: Query,
  loss: LostEntry,
  change: { readonly does: 'write' | 'lock'; readonly key: Bytes } | null,
): Cause[] {
  const { region, index, at } = loss;
  const stage = last(query, 'pd/recovery-stage', at);
  if (stage === null) return [];
  const effect = t(
    'an unsafe recovery lost entry {index} of Region {region}, which {does, select, write {wrote {key}} lock {locked {key}} other {had been committed}}, because no surviving replica had it',
    { index, region, does: change?.does ?? 'commit', key: shown(change?.key ?? '') },
  );
  const because = (): Cause[] => [...deletedCopy(query, loss, stage), ...whyBegun(query, stage)];
  return [effectCause(['lost-entry', region, index], stage, effect, because)];
}

/** Finds a surviving store that had applied the entry and later deleted its replica. */
function deletedCopy(query: Query, { region, index }: LostEntry, stage: StageRecord): Cause[] {
  const failed = stage.event.failed.map(storeNode);
  const deleted = last(query, 'raftstore/peer-destroyed', stage, (record) => {
    const { id, event } = record;
    if (event.region !== region || event.reason === 'merged' || failed.includes(id.node))
      return false;
    const applied = last(query, 'raftstore/applied', record, isOf({ store: id.node, region }));
    return (applied?.event.index ?? 0) >= index;
  });
  if (deleted === null) return [];
  const store = nodeName(deleted.id.node);
  const sentence = t('{store} had that entry, but deleted its replica of Region {region}.', {
    store,
    region,
  });
  return [cause('recovery-effect', deleted, sentence)];
}

/** Explains how an unsafe recovery lost the entry at this index, or returns nothing if none did. */
export function whyEntryLost(query: Query, region: RegionId, index: number): Cause[] {
  const loss = query.world.recovery.losses.findLast(({ entries }) =>
    entries.some((entry) => entry.region.id === region && entry.index === index),
  );
  return loss === undefined ? [] : whyLost(query, { region, index, at: loss.at }, null);
}
