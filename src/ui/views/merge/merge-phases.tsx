// The three phases of a merge, as a list in the panel. A click on a phase goes back to where it began.

import { t } from '../../../language/translate.ts';
import type { MergePhase } from '../../../projections/pd/merge-words.ts';
import { leadTo } from '../../actions/lead-to.ts';
import { useLive } from '../../state/cluster/live.ts';

export function MergePhases({ phases }: { readonly phases: readonly MergePhase[] }) {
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
