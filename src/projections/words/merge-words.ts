// A merge in words: its headline, and its three phases with their times.

import type { Micros } from '../../tikv/ids.ts';
import { spanning } from '../../tikv/raftstore/merge.ts';
import { mergedOn } from '../facts/merge.ts';
import { mapped } from '../facts/region-map.ts';
import { rangeWords } from '../facts/region.ts';
import { listed, nodeName } from '../state/format.ts';
import type { MergeMark } from '../state/timeline.ts';
import type { StableWorld } from '../state/world.ts';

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
  if (endedAt === null) return `Region ${source.id} is merging into Region ${target.id}.`;
  if (mergedAt !== null) return `One Region now holds ${rangeWords(spanning(target, source))}.`;
  return frozenAt === null
    ? `PD gave up merging Region ${source.id} into Region ${target.id}.`
    : `The merge was rolled back. R${source.id} is serving again.`;
}

export function mergePhases(world: StableWorld, mark: MergeMark): MergePhase[] {
  const { at, linedUpAt, frozenAt, mergedAt, endedAt, moves } = mark;
  const source = `R${mark.source.id}`;
  const target = `R${mark.target.id}`;
  const phase = (from: Micros | null, to: Micros | null, progress: string) => {
    const end = from === null ? null : (to ?? endedAt);
    const state = from === null ? 'later' : end === null ? 'now' : 'done';
    const words = { later: '', now: progress, done: to === null ? 'given up' : 'done' };
    return { from, to: end, state, progress: words[state] } as const;
  };
  const stores = `${mergedOn(world, mark).length} of ${mapped(mark.target).stores.length} stores`;
  return [
    {
      name: 'Line up',
      command: null,
      says:
        moves.length === 0
          ? 'Both Regions must be on the same stores. Here nothing has to move.'
          : 'PD puts both Regions on the same stores. Only this phase copies data.',
      ...phase(
        at,
        linedUpAt,
        listed(moves.map(({ from, to }) => `${nodeName(from)} to ${nodeName(to)}`)),
      ),
    },
    {
      name: 'Freeze',
      command: 'PrepareMerge',
      says: `${source} stops serving, so no write can get lost during the handover.`,
      ...phase(linedUpAt, frozenAt, 'ordered'),
    },
    {
      name: 'Take over',
      command: 'CommitMerge',
      says: `${target} extends its range over ${source}’s keys. They stay where they are on disk.`,
      ...phase(frozenAt, mergedAt === null ? null : endedAt, stores),
    },
  ];
}
