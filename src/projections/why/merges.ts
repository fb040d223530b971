// Why a Region froze, merged, or went back to serving.

import { t } from '../../language/translate.ts';
import type { JournalRecord } from '../../sim/record.ts';
import type { RegionId } from '../../tikv/ids.ts';
import { last, latest, type Asked, type RecordOf } from '../journal/search.ts';
import { nodeName } from '../state/format.ts';
import { cause, type Cause } from './cause.ts';
import { whyOrdered, whySplit } from './scheduling.ts';

/** Null for an event that is no step of a merge. */
export function whyMergeStep(asked: Asked, record: JournalRecord): Cause[] | null {
  const { event } = record;
  switch (event.type) {
    case 'raftstore/merge-prepared':
      return whyFrozen(asked, event.region, record);
    case 'raftstore/merge-catching-up':
      return whyMerged(asked, event.region, record);
    case 'raftstore/region-merged':
      return whyMerged(asked, event.source.id, record);
    case 'raftstore/merge-doubted':
      return whyChanged(asked, event.target, record);
    case 'raftstore/merge-rolled-back':
      return whyRolledBack(asked, event.region, record);
    case 'raftstore/peer-destroyed':
      return event.reason === 'merged' ? whyMerged(asked, event.region, record) : null;
    default:
      return null;
  }
}

/** The newest PrepareMerge of a source before that record, and the order behind it. */
function whyFrozen(asked: Asked, source: RegionId, before: JournalRecord): Cause[] {
  const proposed = last(
    asked,
    'raftstore/admin-proposed',
    before,
    ({ event }) => event.region === source && event.command === 'prepare-merge',
  );
  if (proposed === null) return [];
  const { id, event } = proposed;
  const sentence = t(
    '{store} proposed PrepareMerge as entry {index}, which freezes Region {source}.',
    { store: nodeName(id.node), index: event.index, source },
  );
  return [cause('merge-step', proposed, sentence, () => whyOrdered(asked, source, proposed))];
}

/** The CommitMerge that took the source over, and the freeze behind it. */
function whyMerged(asked: Asked, source: RegionId, before: JournalRecord): Cause[] {
  const proposed = last(
    asked,
    'raftstore/admin-proposed',
    before,
    ({ event }) => event.command === 'commit-merge' && event.detail === `r${source}`,
  );
  if (proposed === null) return whyFrozen(asked, source, before);
  const { id, event } = proposed;
  const sentence = t(
    '{store} found Region {source} frozen, and proposed CommitMerge as entry {index} of Region {target}.',
    { store: nodeName(id.node), source, index: event.index, target: event.region },
  );
  return [cause('merge-step', proposed, sentence, () => whyFrozen(asked, source, proposed))];
}

/** A rollback follows from a change of the target. */
function whyRolledBack(asked: Asked, source: RegionId, before: JournalRecord): Cause[] {
  const doubted = last(
    asked,
    'raftstore/merge-doubted',
    before,
    ({ event }) => event.region === source,
  );
  if (doubted === null) return [];
  const { target } = doubted.event;
  const sentence = t('{store} saw that Region {target} had changed since Region {source} froze.', {
    store: nodeName(doubted.id.node),
    target,
    source,
  });
  return [cause('merge-step', doubted, sentence, () => whyChanged(asked, target, doubted))];
}

/** The newest change of a Region's epoch before that record, or its end in a merge. */
export function whyChanged(asked: Asked, region: RegionId, before: JournalRecord): Cause[] {
  const isOurs = ({ event }: { event: { region: RegionId } }): boolean => event.region === region;
  const split = last(asked, 'raftstore/region-split', before, isOurs);
  const changed = last(asked, 'raftstore/region-changed', before, isOurs);
  const frozen = last(asked, 'raftstore/merge-prepared', before, isOurs);
  const thawed = last(asked, 'raftstore/merge-rolled-back', before, isOurs);
  const merged = last(
    asked,
    'raftstore/region-merged',
    before,
    (each) => isOurs(each) || each.event.source.id === region,
  );
  const newest = latest([split, changed, frozen, thawed, merged]);
  if (newest === null) return [];
  if (newest === split)
    return [
      cause('region-changed', split, t('Region {region} had split.', { region }), () =>
        whySplit(asked, split),
      ),
    ];
  if (newest === merged) return [mergeCause(asked, merged)];
  if (newest === frozen) return [frozenCause(asked, frozen)];
  if (newest === thawed)
    return [
      cause(
        'region-changed',
        thawed,
        t('A merge of Region {region} had been rolled back.', { region }),
        () => whyRolledBack(asked, region, thawed),
      ),
    ];
  return [
    cause(
      'region-changed',
      newest,
      t('The replicas of Region {region} had changed.', { region }),
      () => whyOrdered(asked, region, newest),
    ),
  ];
}

function frozenCause(asked: Asked, frozen: RecordOf<'raftstore/merge-prepared'>): Cause {
  const { region } = frozen.event;
  return cause('frozen', frozen, t('Region {region} was frozen for a merge.', { region }), () =>
    whyFrozen(asked, region, frozen),
  );
}

/** Why a Region that is frozen now is so. */
export function freezeOf(asked: Asked, region: RegionId): Cause[] {
  const frozen = last(
    asked,
    'raftstore/merge-prepared',
    asked.world.at,
    ({ event }) => event.region === region,
  );
  return frozen === null ? [] : [frozenCause(asked, frozen)];
}

export function mergeCause(asked: Asked, merged: RecordOf<'raftstore/region-merged'>): Cause {
  const { source, region } = merged.event;
  return cause(
    'region-changed',
    merged,
    t('Region {source} had been merged into Region {target}.', {
      source: source.id,
      target: region,
    }),
    () => whyMerged(asked, source.id, merged),
  );
}
