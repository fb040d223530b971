// Why a Region's epoch changed: it split, froze, merged, went back to serving, or changed its replicas.

import { t } from '../../language/translate.ts';
import type { JournalRecord } from '../../sim/record.ts';
import type { RegionId } from '../../tikv/ids.ts';
import { having, last, latest, newest, type Asked, type RecordOf } from '../journal/search.ts';
import { nodeName } from '../state/format.ts';
import { cause, outcome, type Cause } from './cause.ts';
import { whyOrdered, whySplit } from './scheduling.ts';

/** The newest PrepareMerge of a source before that record, and the order behind it. */
export function whyFrozen(asked: Asked, source: RegionId, before: JournalRecord): Cause[] {
  const isOurs = having({ region: source, command: 'prepare-merge' });
  const proposed = last(asked, 'raftstore/admin-proposed', before, isOurs);
  if (proposed === null) return [];
  const sentence = t(
    '{store} proposed PrepareMerge as entry {index}, which freezes Region {source}.',
    { store: nodeName(proposed.id.node), index: proposed.event.index, source },
  );
  return [cause('fact', proposed, sentence, () => whyOrdered(asked, source, proposed))];
}

/** The CommitMerge that took the source over, and the freeze behind it. */
export function whyMerged(asked: Asked, source: RegionId, before: JournalRecord): Cause[] {
  const isOurs = having({ command: 'commit-merge', detail: `r${source}` });
  const proposed = last(asked, 'raftstore/admin-proposed', before, isOurs);
  if (proposed === null) return whyFrozen(asked, source, before);
  const { id, event } = proposed;
  const sentence = t(
    '{store} found Region {source} frozen, and proposed CommitMerge as entry {index} of Region {target}.',
    { store: nodeName(id.node), source, index: event.index, target: event.region },
  );
  return [cause('fact', proposed, sentence, () => whyFrozen(asked, source, proposed))];
}

/** A rollback follows from a change of the target. */
export function whyRolledBack(asked: Asked, source: RegionId, before: JournalRecord): Cause[] {
  const doubted = last(asked, 'raftstore/merge-doubted', before, having({ region: source }));
  if (doubted === null) return [];
  const { target } = doubted.event;
  const effect = t('{store} saw that Region {target} had changed since Region {source} froze', {
    store: nodeName(doubted.id.node),
    target,
    source,
  });
  return [outcome('fact', doubted, effect, () => whyChanged(asked, target, doubted))];
}

/** The newest change of a Region's epoch before that record, or its end in a merge. */
export function whyChanged(asked: Asked, region: RegionId, before: JournalRecord): Cause[] {
  const isOurs = having({ region });
  const split = last(asked, 'raftstore/region-split', before, isOurs);
  const changed = last(asked, 'raftstore/region-changed', before, isOurs);
  const frozen = last(asked, 'raftstore/merge-prepared', before, isOurs);
  const thawed = last(asked, 'raftstore/merge-rolled-back', before, isOurs);
  const merged = last(asked, 'raftstore/region-merged', before, ({ event }) =>
    [event.region, event.source.id].includes(region),
  );
  const change = latest([split, changed, frozen, thawed, merged]);
  if (change === null) return [];
  if (change === split) return [splitCause(asked, split)];
  if (change === merged) return [mergeCause(asked, merged)];
  if (change === frozen) return [frozenCause(asked, frozen)];
  const [effect, because] =
    change === thawed
      ? [t('a merge of Region {region} had been rolled back', { region }), whyRolledBack]
      : [t('the replicas of Region {region} had changed', { region }), whyOrdered];
  return [outcome('region-changed', change, effect, () => because(asked, region, change))];
}

export function splitCause(asked: Asked, split: RecordOf<'raftstore/region-split'>): Cause {
  const effect = t('Region {region} split', { region: split.event.region });
  return outcome('region-changed', split, effect, () => whySplit(asked, split));
}

function frozenCause(asked: Asked, frozen: RecordOf<'raftstore/merge-prepared'>): Cause {
  const { region } = frozen.event;
  const effect = t('Region {region} was frozen for a merge', { region });
  return outcome('frozen', frozen, effect, () => whyFrozen(asked, region, frozen));
}

/** Why a Region that is frozen now is so. */
export function freezeOf(asked: Asked, region: RegionId): Cause[] {
  const frozen = newest(asked, 'raftstore/merge-prepared', having({ region }));
  return frozen === null ? [] : [frozenCause(asked, frozen)];
}

export function mergeCause(asked: Asked, merged: RecordOf<'raftstore/region-merged'>): Cause {
  const [source, target] = [merged.event.source.id, merged.event.region];
  const effect = t('Region {source} was merged into Region {target}', { source, target });
  return outcome('region-changed', merged, effect, () => whyMerged(asked, source, merged));
}
