// Why a Region froze, merged, or went back to serving.

import type { JournalRecord } from '../../sim/record.ts';
import type { RegionId } from '../../tikv/ids.ts';
import { nodeName } from '../state/format.ts';
import { fact, type Cause } from './cause.ts';
import type { Asked, RecordOf } from './reason.ts';
import { whyOrdered, whySplit } from './scheduling.ts';
import { last, latest } from './search.ts';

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
  const sentence = `${nodeName(id.node)} proposed PrepareMerge as entry ${event.index}, which freezes Region ${source}`;
  return [fact(proposed, sentence, () => whyOrdered(asked, source, proposed))];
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
  const sentence = `${nodeName(id.node)} found Region ${source} frozen, and proposed CommitMerge as entry ${event.index} of Region ${event.region}`;
  return [fact(proposed, sentence, () => whyFrozen(asked, source, proposed))];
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
  const sentence = `${nodeName(doubted.id.node)} saw that Region ${target} had changed since Region ${source} froze`;
  return [fact(doubted, sentence, () => whyChanged(asked, target, doubted))];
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
    return [fact(split, `Region ${region} had split`, () => whySplit(asked, split))];
  if (newest === merged) return [mergeFact(asked, merged)];
  if (newest === frozen)
    return [
      fact(frozen, `Region ${region} was frozen for a merge`, () =>
        whyFrozen(asked, region, frozen),
      ),
    ];
  if (newest === thawed)
    return [
      fact(thawed, `A merge of Region ${region} had been rolled back`, () =>
        whyRolledBack(asked, region, thawed),
      ),
    ];
  return [
    fact(newest, `The replicas of Region ${region} had changed`, () =>
      whyOrdered(asked, region, newest),
    ),
  ];
}

export function mergeFact(asked: Asked, merged: RecordOf<'raftstore/region-merged'>): Cause {
  const { source, region } = merged.event;
  return fact(merged, `Region ${source.id} had been merged into Region ${region}`, () =>
    whyMerged(asked, source.id, merged),
  );
}
