// Now's buttons: the one that fits the moment, and the six that are always there.

import { useState, type ReactNode } from 'react';
import { printWish } from '../../../lab/commands/print-wish.ts';
import { t } from '../../../language/translate.ts';
import { offerOf } from '../../../projections/explanations/actions/offers.ts';
import { pdMembers } from '../../../projections/topics/cluster/pd-group.ts';
import { replicasOf } from '../../../projections/topics/cluster/questions.ts';
import type { World } from '../../../projections/state/world.ts';
import type { Micros, RegionId } from '../../../tikv/ids.ts';
import { type Action, perform } from '../../actions/table/action.ts';
import { type OneOfSix, SIX, SIX_LABELS } from '../../actions/table/try-actions.ts';
import { runLine } from '../../actions/tools.ts';
import { useActions } from '../action-bar/use-actions.ts';
import { Button } from '../../components/button.tsx';
import { type Live, useLive, useModel } from '../../state/cluster/live.ts';
import { regionNow } from '../../state/view/use-view.ts';
import { tryNext } from '../story/try-next.ts';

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

const listSuggestion = (live: Live): Action[] =>
  [tryNext(live.source.world, regionNow(live)) ?? []].flat();

export function Suggestion(): ReactNode {
  const live = useLive();
  const [action] = useActions(listSuggestion);
  const why = useModel(whyNothing);
  if (action === undefined) return why !== null && <p className="job-note">{why}</p>;
  return (
    <Button
      className="job-button try-next"
      look="primary"
      icon={action.icon}
      iconSize={18}
      // The second click of a double click would land on the next suggestion.
      onClick={({ detail }) => detail < 2 && perform(live, action)}
    >
      {action.title ?? action.label}
    </Button>
  );
}

/** A button that cannot work looks the same, and says why when it is pointed at or pressed. */
export function SixActions(): ReactNode {
  const { session } = useLive();
  const [pointed, setPointed] = useState<OneOfSix | null>(null);
  const note = useModel(
    (world) => {
      const offer = pointed && offerOf(world, { type: pointed });
      return offer && (offer.ok ? offer.hint : offer.reason);
    },
    [pointed],
  );
  const press = (type: OneOfSix): void => {
    // A note about the next press would seem to be about this one.
    setPointed(null);
    void runLine(session, printWish({ type }));
  };
  return (
    <section className="six-actions" aria-label={t('Try')}>
      <p className="job-label">{note ?? t('Try')}</p>
      {SIX.map((type) => (
        <Button
          key={type}
          onPointerEnter={() => setPointed(type)}
          onPointerLeave={() => setPointed(null)}
          onFocus={() => setPointed(type)}
          onBlur={() => setPointed(null)}
          // A double click is one action, but several keys may be written in quick succession.
          onClick={({ detail }) => (detail < 2 || type === 'write') && press(type)}
        >
          {SIX_LABELS[type]()}
        </Button>
      ))}
    </section>
  );
}
