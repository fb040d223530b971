// What was clicked, for a newcomer: what a store is doing, why there is such a role, and why this store has it. Each reason
// leads to its moment.

import { t } from '../../../language/translate.ts';
import { longName } from '../../../projections/state/format.ts';
import { TERMS } from '../../../projections/wording/terms.ts';
import type { World } from '../../../projections/state/world.ts';
import type { Micros, NodeId, RegionId } from '../../../tikv/ids.ts';
import { ThingButtons } from '../../panels/action-bar/thing-buttons.tsx';
import { WhyButton } from '../../panels/why/why-button.tsx';
import { CloseButton } from '../../components/close-button.tsx';
import { Inspector } from '../../panels/details/inspector.tsx';
import { useModel } from '../../state/cluster/live.ts';
import { thingOf } from '../../state/selection/things.ts';
import { select, type Selection } from '../../state/selection/viewer-store.ts';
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

/** `word` is the card's label, and `state` the fact behind it. */
function roleOf(world: World, now: Micros, region: RegionId, node: NodeId) {
  const card = cardsModel(world, now, region).cards.find((each) => each.node === node);
  if (card === undefined) return { word: '', state: '' };
  const state = card.look === 'pre-candidate' ? 'candidate' : card.look;
  return { word: card.word, state: card.paused ? 'paused' : state };
}

const whyLabel = (state: string): string =>
  t(
    '{state, select, leader {Why is it the leader?} follower {Why is it a follower?} candidate {Why is it a candidate?} down {Why is it down?} paused {Why is it paused?} other {Why?}}',
    { state },
  );

function ChosenStore({ node, selection }: { node: NodeId; selection: Selection }) {
  const { word, state } = useModel(
    (world, now, region) => roleOf(world, now, region, node),
    [node],
  );
  const term = TERMS[state]?.();
  return (
    <section className="chosen" aria-label={longName(node)}>
      <header className="panel-head">
        <h2>
          {longName(node)} <span>{word}</span>
        </h2>
        <CloseButton closes={t('Close')} onClose={() => select(null)} />
      </header>
      {term !== undefined && (
        <p>
          {term.is} {term.why}
        </p>
      )}
      <ThingButtons thing={{ type: 'node', node }} hasWhy={false} />
      <WhyButton selection={selection} label={whyLabel(state)} />
    </section>
  );
}
