// Now's two buttons. Pointing at one shows what it does or costs, as on a thing's bar.

import { t } from '../../../language/translate.ts';
import { pdMembers } from '../../../projections/cluster/pd-group.ts';
import { replicasOf } from '../../../projections/cluster/questions.ts';
import type { World } from '../../../projections/state/world.ts';
import type { Micros, RegionId } from '../../../tikv/ids.ts';
import type { Action } from '../../actions/table/action.ts';
import { ActionNote } from '../action-bar/action-note.tsx';
import { useActions } from '../action-bar/use-actions.ts';
import { useAsking } from '../action-bar/use-asking.ts';
import { Button } from '../../components/button.tsx';
import { useModel, type Live } from '../../state/cluster/live.ts';
import { regionNow } from '../../state/view/use-view.ts';
import { tryNext } from './try-next.ts';

function whyNothing(world: World, _now: Micros, region: RegionId): string | null {
  if (replicasOf(world, region).length > 0) return null;
  const members = pdMembers(world);
  const left = members.filter((member) => world.nodes[member]?.status !== 'destroyed');
  return left.length * 2 <= members.length
    ? t(
        'Stores need PD to start, and PD lost its disk. You can start over, or open another cluster.',
      )
    : null;
}

const listSuggestions = (live: Live): Action[] => tryNext(live.source.world, regionNow(live));

export function Suggestions() {
  const suggestions = useActions(listSuggestions);
  const { pointed, isAsked, pointing, press } = useAsking(suggestions);
  const why = useModel(whyNothing);
  if (suggestions.length === 0) return why !== null && <p className="job-note">{why}</p>;
  return (
    <>
      <ul className="try-next" aria-label={t('Try next')}>
        {suggestions.map((action, place) => (
          // A button keeps the focus when its suggestion is replaced.
          <li key={place}>
            <Button
              className="job-button"
              look={place === 0 ? 'primary' : ''}
              icon={action.icon}
              iconSize={18}
              {...pointing(action)}
              // The second click of a double click would land on the next suggestion.
              onClick={({ detail }) => (detail < 2 || isAsked) && press(action)}
            >
              {action.title ?? action.label}
            </Button>
          </li>
        ))}
      </ul>
      {pointed && <ActionNote action={pointed} isAsked={isAsked} />}
    </>
  );
}
