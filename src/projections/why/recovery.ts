// Why a survivor leads by force or stops doing so, and why a key lost its value or its lock.

import type { Bytes } from '../../base/bytes.ts';
import { t } from '../../language/translate.ts';
import type { JournalRecord } from '../../sim/record.ts';
import { storeNode, type Micros, type RegionId } from '../../tikv/ids.ts';
import type { LostEntry } from '../state/clients.ts';
import { clock, nodeName, nodeNames, shown } from '../state/format.ts';
import { asSentence } from '../wording/line.ts';
import { stageWords } from '../recovery/recovery-words.ts';
import { cause, type Cause } from './cause.ts';
import { commandBehind, outages } from './obstacles.ts';
import {
  during,
  isOf,
  last,
  type Asked,
  type Limit,
  type Member,
  type RecordOf,
} from '../journal/search.ts';

export type Stage = RecordOf<'pd/recovery-stage'>;

/** Null for an event that is no step of an unsafe recovery. */
export function whyRecoveryStep(asked: Asked, record: JournalRecord): Cause[] | null {
  const { event } = record;
  switch (event.type) {
    case 'pd/recovery-stage':
    case 'pd/regions-forgotten':
    case 'raftstore/leader-forced':
    case 'raftstore/force-ended':
    case 'raftstore/region-recreated':
    case 'raftstore/region-salvaged':
    case 'raftstore/members-edited':
      return whyRecovering(asked, record);
    case 'raftstore/peer-destroyed':
      return event.reason === 'outdated' ? whyRecovering(asked, record) : null;
    case 'raftstore/hash-verified':
      return event.hash === event.leaderHash ? null : whyEdited(asked, event.region, record);
    default:
      return null;
  }
}

/** The stage that was under way, the command that began the recovery, and what became of the failed stores. */
export function whyRecovering(asked: Asked, before: JournalRecord): Cause[] {
  const stage = last(asked, 'pd/recovery-stage', before.at, ({ n }) => n <= before.n);
  const first = last(
    asked,
    'pd/recovery-stage',
    before.at,
    ({ n, event }) => n <= before.n && event.stage === 'CollectReport',
  );
  if (stage === null || first === null) return [];
  const began = (): Cause[] => [
    ...commandBehind(asked, first),
    ...first.event.failed.flatMap((id) =>
      outages(asked, storeNode(id), { from: first.at, to: first.at }),
    ),
  ];
  return stage === before
    ? began()
    : [cause('recovery-stage', stage, asSentence(stageWords(stage.event)), began)];
}

/** A stage as a reason, with the command behind it. */
export const stageCause = (asked: Asked, stage: Stage): Cause =>
  cause('recovery-stage', stage, asSentence(stageWords(stage.event)), () =>
    whyRecovering(asked, stage),
  );

function whyEdited(asked: Asked, region: number, before: JournalRecord): Cause[] | null {
  const edited = last(
    asked,
    'raftstore/members-edited',
    before,
    ({ event }) => event.region === region,
  );
  if (edited === null) return null;
  const sentence = t('{store} edited its own list of members, without a log entry.', {
    store: nodeName(edited.id.node),
  });
  return [cause('recovery-effect', edited, sentence, () => whyRecovering(asked, edited))];
}

export function forcedLeadership(asked: Asked, forced: RecordOf<'raftstore/leader-forced'>): Cause {
  const { region, failed } = forced.event;
  const sentence = t(
    '{store} forced its leadership of Region {region} without {failed}, for an unsafe recovery.',
    { store: nodeName(forced.id.node), region, failed: nodeNames(failed.map(storeNode)) },
  );
  return cause('elected', forced, sentence, () => whyRecovering(asked, forced));
}

/** The end of a forced leadership on this store at exactly this instant. */
export function forceEndedAt(asked: Asked, { store, region }: Member, at: Micros): Cause | null {
  const isOurs = isOf({ store, region });
  const ended = last(asked, 'raftstore/force-ended', at, isOurs);
  if (ended?.at !== at) return null;
  const forced = last(asked, 'raftstore/leader-forced', ended, isOurs);
  return cause('stepped-down', ended, FORCE_ENDS[ended.event.why](nodeName(store)), () => [
    ...(forced === null || ended.event.why === 'refused' ? [] : [forcedLeadership(asked, forced)]),
    ...whyRecovering(asked, ended),
  ]);
}

type ForceEnd = RecordOf<'raftstore/force-ended'>['event']['why'];

const FORCE_ENDS: Readonly<Record<ForceEnd, (store: string) => string>> = {
  done: (store) =>
    t('{store} ended its forced leadership, because the unsafe recovery had moved on.', { store }),
  'timed-out': (store) =>
    t(
      '{store} ended its forced leadership, because the unsafe recovery had sent it no plan for too long.',
      { store },
    ),
  deposed: (store) =>
    t('{store} lost the leadership that the unsafe recovery had forced.', { store }),
  refused: (store) =>
    t('{store} gave up the election that the unsafe recovery had ordered.', { store }),
};

/** The stage in which PD told this store to lead the Region by force, if the store was still at it at that instant. */
export function forceOrder(asked: Asked, { store, region }: Member, at: Micros): Stage | null {
  const order = last(asked, 'pd/recovery-stage', at, ({ event }) =>
    event.plans.some((plan) => storeNode(plan.store) === store && plan.force?.includes(region)),
  );
  if (order === null) return null;
  const since = { from: order.at, to: at };
  const ends = [
    ...during(
      asked,
      'raftstore/force-ended',
      since,
      ({ id, event }) => id.node === store && event.region === region,
    ),
    ...during(asked, 'node/booted', since, ({ event }) => event.node === store),
  ];
  return ends.length === 0 ? order : null;
}

/** The newest stage before that record whose plans change the Region. */
export const lastPlanFor = (asked: Asked, region: RegionId, limit: Limit): Stage | null =>
  last(asked, 'pd/recovery-stage', limit, ({ event }) =>
    event.plans.some(({ force = [], demote = [], bury = [], create = [], salvage = [] }) => {
      const made = [...create, ...salvage.flatMap(({ regions }) => regions)];
      return [...force, ...demote, ...bury, ...made.map(({ id }) => id)].includes(region);
    }),
  );

interface Effect {
  readonly does: 'write' | 'lock';
  readonly key: Bytes;
}

/** `effect` is what the entry did to the key in question, if the question is about one. */
export function whyLost(asked: Asked, loss: LostEntry, effect: Effect | null): Cause[] {
  const stage = last(asked, 'pd/recovery-stage', loss.at, () => true);
  if (stage === null) return [];
  const sentence = lostWords(loss, effect);
  return [
    cause(['lost-entry', loss.region, loss.index], stage, sentence, () => [
      ...deletedCopy(asked, loss, stage),
      ...whyRecovering(asked, stage),
    ]),
  ];
}

/** A survivor that had applied the entry, and deleted its replica afterward. */
function deletedCopy(asked: Asked, { region, index }: LostEntry, stage: Stage): Cause[] {
  const failed = stage.event.failed.map(storeNode);
  const deleted = last(asked, 'raftstore/peer-destroyed', stage, (record) => {
    const { node: store } = record.id;
    if (
      record.event.region !== region ||
      record.event.reason === 'merged' ||
      failed.includes(store)
    )
      return false;
    return (
      (last(asked, 'raftstore/applied', record, isOf({ store, region }))?.event.index ?? 0) >= index
    );
  });
  if (deleted === null) return [];
  const sentence = t(
    '{store} had that entry, but deleted its replica of Region {region} at {time} s.',
    {
      store: nodeName(deleted.id.node),
      region,
      time: clock(deleted.at),
    },
  );
  return [cause('recovery-effect', deleted, sentence, () => [])];
}

function lostWords({ region, index }: LostEntry, effect: Effect | null): string {
  if (effect === null)
    return t(
      'An unsafe recovery lost entry {index} of Region {region}, which had been committed, because no surviving replica had it.',
      { index, region },
    );
  const key = shown(effect.key);
  return effect.does === 'write'
    ? t(
        'An unsafe recovery lost entry {index} of Region {region}, which wrote {key}, because no surviving replica had it.',
        { index, region, key },
      )
    : t(
        'An unsafe recovery lost entry {index} of Region {region}, which locked {key}, because no surviving replica had it.',
        { index, region, key },
      );
}

/** Empty unless a recovery lost an entry at this index. */
export function whyEntryLost(asked: Asked, region: RegionId, index: number): Cause[] {
  const loss = asked.world.recovery.losses.findLast(({ entries }) =>
    entries.some((entry) => entry.region.id === region && entry.index === index),
  );
  return loss === undefined ? [] : whyLost(asked, { region, index, at: loss.at }, null);
}
