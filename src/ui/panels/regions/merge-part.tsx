// What the panel says of a merge.

import { t } from '../../../language/translate.ts';
import { mergesInSight } from '../../../projections/topics/pd/merge.ts';
import type { World } from '../../../projections/state/world.ts';
import {
  mergePhases,
  mergeSentence,
  type MergePhase,
} from '../../../projections/topics/pd/merge-words.ts';
import type { Micros, RegionId } from '../../../tikv/ids.ts';
import { leadTo } from '../../actions/lead-to.ts';
import { useLive, useModel } from '../../state/cluster/live.ts';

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

/** A click on a phase goes back to where it began. */
function MergePhases({ phases }: { readonly phases: readonly MergePhase[] }) {
  const live = useLive();
  return (
    <ol className="merge-phases" aria-label={t('Phases of the merge')}>
      {phases.map(({ name, command, says, state, progress, from }, i) => (
        <li key={name} data-state={state} aria-current={state === 'now' ? 'step' : undefined}>
          <button type="button" disabled={from === null} onClick={() => leadTo(live, from ?? 0)}>
            <i aria-hidden="true">{i + 1}</i>
            <strong>
              {name} {command !== null && <code>{command}</code>}
            </strong>
            <b>{progress}</b>
            <span>{says}</span>
          </button>
        </li>
      ))}
    </ol>
  );
}
