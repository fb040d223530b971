// What the panel says of a merge.

import { t } from '../../../language/translate.ts';
import { mergesInSight } from '../../../projections/pd/merge.ts';
import type { World } from '../../../projections/state/world.ts';
import { mergePhases, mergeSentence } from '../../../projections/pd/merge-words.ts';
import type { Micros, RegionId } from '../../../tikv/ids.ts';
import { useModel } from '../../state/cluster/live.ts';
import { MergePhases } from '../../views/merge/merge-phases.tsx';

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
    <section className="job-part" aria-label={t('Merge')}>
      <header>
        <h3 className="job-answer">{t('Merge')}</h3>
        <p className="job-note">{card.line}</p>
      </header>
      <MergePhases phases={card.phases} />
    </section>
  );
}
