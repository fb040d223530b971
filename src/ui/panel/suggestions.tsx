// Now's two buttons.

import { t } from '../../language/translate.ts';
import { pdMembers } from '../../projections/cluster/pd-group.ts';
import { replicasOf } from '../../projections/cluster/questions.ts';
import type { World } from '../../projections/state/world.ts';
import type { Micros, RegionId } from '../../tikv/ids.ts';
import { act } from '../actions/tools.ts';
import { Button } from '../kit/button.tsx';
import { openBank } from '../actions/open-bank.ts';
import { useLive, useModel } from '../world/live.ts';
import { tryNext, type Suggestion } from './try-next.ts';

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

const makeSuggestions = (world: World, _now: Micros, region: RegionId): Suggestion[] =>
  tryNext(world, region);

export function Suggestions() {
  const live = useLive();
  const suggestions = useModel(makeSuggestions);
  const why = useModel(whyNothing);
  if (suggestions.length === 0) return why !== null && <p className="job-note">{why}</p>;
  const follow = ({ command }: Suggestion): void =>
    void (command === 'bank' ? openBank(live) : act(live.session, command));
  return (
    <ul className="try-next" aria-label={t('Try next')}>
      {suggestions.map((suggestion, place) => (
        // A button keeps the focus when its suggestion is replaced.
        <li key={place}>
          <Button
            className="job-button"
            look={place === 0 ? 'primary' : ''}
            icon={suggestion.icon}
            iconSize={18}
            // The second click of a double click would land on the next suggestion.
            onClick={({ detail }) => detail < 2 && follow(suggestion)}
          >
            {suggestion.words}
          </Button>
        </li>
      ))}
    </ul>
  );
}
