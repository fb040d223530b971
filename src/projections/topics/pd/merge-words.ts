// A merge in words: its headline, and its three phases with their times.

import { t } from '../../../language/translate.ts';
import type { Micros } from '../../../tikv/ids.ts';
import { spanning } from '../../../tikv/raftstore/merge.ts';
import { mergedOn } from './merge.ts';
import { mapped } from '../cluster/region-map.ts';
import { rangeWords } from '../cluster/region.ts';
import { listed, nodeName } from '../../state/format.ts';
import type { MergeMark } from '../../state/timeline.ts';
import type { StableWorld } from '../../state/world.ts';

export interface MergePhase {
  readonly name: string;
  /** TiKV's name of its log entry. */
  readonly command: string | null;
  readonly says: string;
  readonly state: 'done' | 'now' | 'later';
  /** `done`, `2 of 3 stores`; empty for a later phase. */
  readonly progress: string;
  /** Null until it begins, and until it ends. */
  readonly from: Micros | null;
  readonly to: Micros | null;
}

export function mergeSentence({ source, target, frozenAt, mergedAt, endedAt }: MergeMark): string {
  if (endedAt === null)
    return t('Region {source} is merging into Region {target}.', {
      source: source.id,
      target: target.id,
    });
  if (mergedAt !== null)
    return t('One Region now holds {range}.', { range: rangeWords(spanning(target, source)) });
  return frozenAt === null
    ? t('PD gave up merging Region {source} into Region {target}.', {
        source: source.id,
        target: target.id,
      })
    : t('The merge was rolled back. R{source} is serving again.', { source: source.id });
}

export function mergePhases(world: StableWorld, mark: MergeMark): MergePhase[] {
  const { at, linedUpAt, frozenAt, mergedAt, endedAt, moves } = mark;
  const source = `R${mark.source.id}`;
  const target = `R${mark.target.id}`;
  const phase = (from: Micros | null, to: Micros | null, progress: string) => {
    const end = from === null ? null : (to ?? endedAt);
    const state = from === null ? 'later' : end === null ? 'now' : 'done';
    const words = { later: '', now: progress, done: to === null ? t('given up') : t('done') };
    return { from, to: end, state, progress: words[state] } as const;
  };
  const stores = t('{merged} of {total} stores', {
    merged: mergedOn(world, mark).length,
    total: mapped(mark.target).stores.length,
  });
  const moving = listed(
    moves.map(({ from, to }) =>
      t('{fromStore} to {toStore}', { fromStore: nodeName(from), toStore: nodeName(to) }),
    ),
  );
  return [
    {
      name: t('Line up'),
      command: null,
      says:
        moves.length === 0
          ? t('Both Regions must be on the same stores. Here nothing has to move.')
          : t('PD puts both Regions on the same stores. Only this phase copies data.'),
      // The source serves while the order to freeze is on its way, so that time belongs to this phase.
      ...phase(at, frozenAt, linedUpAt === null ? moving : t('freeze ordered')),
    },
    {
      name: t('Freeze'),
      command: 'PrepareMerge',
      says: t('{source} stops serving, so no write can get lost during the handover.', { source }),
      ...phase(frozenAt, mergedAt, t('frozen')),
    },
    {
      name: t('Take over'),
      command: 'CommitMerge',
      says: t(
        '{target} extends its range over {source}’s keys. They stay where they are on disk.',
        { target, source },
      ),
      ...phase(mergedAt, endedAt, stores),
    },
  ];
}
