// What the panel says of a merge, and the buttons that merge a Region into a neighbor.

import { mergesInSight } from '../../projections/pd/merge.ts';
import { mapRegions } from '../../projections/cluster/region-map.ts';
import type { World } from '../../projections/state/world.ts';
import { mergePhases, mergeSentence } from '../../projections/pd/merge-words.ts';
import type { Micros, RegionId } from '../../tikv/ids.ts';
import { Button } from '../kit/button.tsx';
import { useLive, useModel } from '../world/live.ts';
import { act } from '../actions/tools.ts';
import { MergePhases } from '../views/merge/merge-phases.tsx';

/** A merge that has ended is news for so long, in virtual time. */
const NEWS: Micros = 1_000_000;

function cardOf(world: World, now: Micros, focus: RegionId | null) {
  const mark = world.timeline.merges.findLast(
    ({ source, target }) => focus === null || source.id === focus || target.id === focus,
  );
  if (mark === undefined) return null;
  const isNews =
    mark.endedAt === null
      ? focus !== null || mergesInSight(world).includes(mark)
      : now - mark.endedAt <= NEWS;
  return isNews ? { line: mergeSentence(mark), phases: mergePhases(world, mark) } : null;
}

/** The newest merge of the selected Region, or of any. */
export function MergePart({ focus }: { readonly focus: RegionId | null }) {
  const card = useModel((world, now) => cardOf(world, now, focus), [focus]);
  if (card === null) return null;
  return (
    <section className="weave-part" aria-label="Merge">
      <header>
        <h2 className="weave-part-title">Merge</h2>
        <small>{card.line}</small>
      </header>
      <MergePhases phases={card.phases} />
    </section>
  );
}

function neighborsOf(world: World, region: RegionId): RegionId[] {
  const map = mapRegions(world);
  const place = map.findIndex(({ id }) => id === region);
  return place < 0 ? [] : [map[place - 1], map[place + 1]].flatMap((each) => each?.id ?? []);
}

export function MergeButtons({ region }: { readonly region: RegionId }) {
  const { session } = useLive();
  const neighbors = useModel((world) => neighborsOf(world, region), [region]);
  return neighbors.map((target) => (
    <Button
      key={target}
      look="small"
      icon="merge"
      onClick={() =>
        void act(session, { type: 'pd', request: { type: 'merge-region', region, target } })
      }
    >
      Merge into R{target}
    </Button>
  ));
}
