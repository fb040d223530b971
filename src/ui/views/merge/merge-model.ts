// What All Regions draws of a merge: the seam on each store, and the lanes of its phases. Pure.

import { inKeyOrder, mergedOn, mergesInSight } from '../../../projections/pd/merge.ts';
import { rangeWords } from '../../../projections/cluster/region.ts';
import { mapped } from '../../../projections/cluster/region-map.ts';
import { duration } from '../../../projections/state/format.ts';
import type { MergeMark } from '../../../projections/state/timeline.ts';
import type { StableWorld } from '../../../projections/state/world.ts';
import { mergePhases } from '../../../projections/pd/merge-words.ts';
import { reasonWords } from '../../../projections/pd/operator-words.ts';
import type { Micros, NodeId, RegionId } from '../../../tikv/ids.ts';

export interface Seam {
  readonly source: RegionId;
  readonly left: RegionId;
  readonly right: RegionId;
  /** Stores on which it is closed, and those on which the source waits for that, frozen. */
  readonly closed: readonly NodeId[];
  readonly frozen: readonly NodeId[];
  /** Replicas of the source that have left their store to line up. */
  readonly moved: MergeMark['moves'];
}

export const seamsOf = (world: StableWorld): Seam[] =>
  mergesInSight(world).map((mark) => {
    const [left, right] = inKeyOrder(mark);
    const { id: source } = mark.source;
    const replicaOn = (store: NodeId) => world.replicas[store]?.[source];
    return {
      source,
      left: left.id,
      right: right.id,
      closed: mergedOn(world, mark),
      frozen: mapped(mark.target).stores.filter(
        (store) => replicaOn(store)?.mergingInto !== undefined,
      ),
      moved: mark.moves.filter(
        ({ from }) => mark.linedUpAt !== null && replicaOn(from) === undefined,
      ),
    };
  });

export interface Stretch {
  readonly words: string;
  readonly from: Micros;
  readonly to: Micros;
  readonly look: 'phase' | 'now' | 'serves' | 'waits';
}

export interface MergeLanes {
  readonly from: Micros;
  readonly to: Micros;
  readonly ordered: string;
  readonly lanes: readonly { readonly name: string; readonly stretches: readonly Stretch[] }[];
}

/** The lanes grow by this much at a time, so that they seldom have to stretch. */
const STEP: Micros = 200_000;

/** The newest merge, up to `now`. Null if there was none. */
export function mergeLanes(world: StableWorld, now: Micros): MergeLanes | null {
  const mark = world.timeline.merges.at(-1);
  if (mark === undefined) return null;
  const { source, target, linedUpAt, frozenAt, mergedAt, endedAt, reason } = mark;
  // Lining up takes many times as long as the rest, so only its end stays in sight.
  const at = Math.max(mark.at, (linedUpAt ?? 0) - STEP);
  const to = at + STEP * Math.ceil(((endedAt ?? now) - at + STEP / 2) / STEP);
  const end = Math.min(now, to);
  const phases = mergePhases(world, mark).flatMap(
    ({ name, from, to: ended, state }, i): Stretch[] =>
      from === null || from === ended
        ? []
        : [
            {
              words: `${i + 1}. ${name}`,
              from,
              to: ended ?? end,
              look: state === 'now' ? 'now' : 'phase',
            },
          ],
  );
  const serves = (id: RegionId, from: Micros, until: Micros): Stretch => ({
    words: `R${id} serves them`,
    from,
    to: until,
    look: 'serves',
  });
  const thawedAt = mergedAt ?? endedAt;
  const moved = [serves(source.id, at, frozenAt ?? end)];
  if (frozenAt !== null) {
    const words = `Frozen ${duration((thawedAt ?? end) - frozenAt)}`;
    moved.push({ words, from: frozenAt, to: thawedAt ?? end, look: 'waits' });
    if (thawedAt !== null)
      moved.push(serves((mergedAt === null ? source : target).id, thawedAt, end));
  }
  return {
    from: at,
    to,
    ordered: reason === null ? '' : `PD ordered the merge, because ${reasonWords(reason)}.`,
    lanes: [
      { name: 'Phase', stretches: phases },
      { name: `Keys ${rangeWords(source)}`, stretches: moved },
      { name: `Keys ${rangeWords(target)}`, stretches: [serves(target.id, at, end)] },
    ],
  };
}
