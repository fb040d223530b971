// What was clicked, for a newcomer: what a store is doing, why there is such a role, and why this store has it. Each reason
// leads to its moment.

import { longName } from '../../../projections/state/format.ts';
import { TERMS } from '../../../projections/wording/terms.ts';
import type { World } from '../../../projections/state/world.ts';
import type { Micros, NodeId, RegionId } from '../../../tikv/ids.ts';
import { ThingButtons } from '../../controls/actions/thing-buttons.tsx';
import { WhyButton } from '../../controls/why-button.tsx';
import { CloseButton } from '../../kit/close-button.tsx';
import { Inspector } from '../../panel/inspector.tsx';
import { useModel } from '../../world/live.ts';
import { thingOf } from '../../viewer/things.ts';
import { select, type Selection } from '../../viewer/viewer-store.ts';
import { cardsModel } from '../../views/cards/card-model.ts';

export function ChosenThing({ selection }: { selection: Selection }) {
  const thing = thingOf(selection);
  return selection.type === 'node' && selection.node.startsWith('s') ? (
    <ChosenStore key={selection.node} node={selection.node} selection={selection} />
  ) : (
    <Inspector
      selection={selection}
      buttons={
        thing === null ? <WhyButton selection={selection} /> : <ThingButtons thing={thing} />
      }
    />
  );
}

function ChosenStore({ node, selection }: { node: NodeId; selection: Selection }) {
  const role = useModel(
    (world: World, now: Micros, region: RegionId) =>
      cardsModel(world, now, region).cards.find((card) => card.node === node)?.word ?? '',
    [node],
  );
  const term = TERMS[role]?.();
  return (
    <section className="chosen" aria-label={longName(node)}>
      <header className="panel-head">
        <h2>
          {longName(node)} <span>{role}</span>
        </h2>
        <CloseButton closes="Close" onClose={() => select(null)} />
      </header>
      {term !== undefined && (
        <p>
          {term.is} {term.why}
        </p>
      )}
      <ThingButtons thing={{ type: 'node', node }} hasWhy={false} />
      <WhyButton selection={selection} label={`Why is it ${role}?`} />
    </section>
  );
}
