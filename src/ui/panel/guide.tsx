// The left rail: the news, what is worth trying, the buttons that change the cluster, and what happened.

import { pdMembers } from '../../projections/cluster/pd-group.ts';
import { openBank } from '../views/bank/open-bank.ts';
import { Button } from '../kit/button.tsx';
import { replicasOf } from '../../projections/cluster/questions.ts';
import type { World } from '../../projections/state/world.ts';
import type { Micros, RegionId } from '../../tikv/ids.ts';
import { useLive, useModel } from '../world/live.ts';
import { useNarration } from './use-narration.ts';
import { act } from '../actions/tools.ts';
import { tryNext, type Suggestion } from './try-next.ts';

function whyNothing(world: World, _now: Micros, region: RegionId): string {
  if (replicasOf(world, region).length > 0)
    return 'Suggestions return when the client has its answer.';
  const members = pdMembers(world);
  const left = members.filter((member) => world.nodes[member]?.status !== 'destroyed');
  return left.length * 2 <= members.length
    ? 'Stores need PD to start, and PD lost its disk. You can start over, or open another cluster.'
    : 'Suggestions return when the stores have started.';
}
const makeSuggestions = (world: World, _now: Micros, region: RegionId): Suggestion[] =>
  tryNext(world, region);

export function Now() {
  const { what, then, aside } = useNarration();
  return (
    <div className="now">
      <p className="now-what">{what}</p>
      {then !== null && <p className="now-then">{then}</p>}
      {aside !== null && <p className="now-aside">{aside}</p>}
    </div>
  );
}

export function TryNext({ most = Infinity }: { readonly most?: number }) {
  const live = useLive();
  const suggestions = useModel(makeSuggestions);
  const why = useModel(whyNothing);
  if (suggestions.length === 0) return <p className="panel-empty">{why}</p>;
  return (
    <ul className="try-next" aria-label="Try next">
      {suggestions.slice(0, most).map((suggestion) => (
        <li key={suggestion.key}>
          <Button
            className="try-button"
            icon={suggestion.icon}
            onClick={() =>
              void (suggestion.command === 'bank'
                ? openBank(live)
                : act(live.session, suggestion.command))
            }
          >
            {suggestion.words}
          </Button>
        </li>
      ))}
    </ul>
  );
}
