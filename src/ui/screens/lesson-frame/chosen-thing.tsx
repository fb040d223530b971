// What was clicked, for a newcomer: what a store is doing, why there is such a role, and why this store has it. Each reason
// leads to its moment.

import { t } from '../../../language/translate.ts';
import { standingOf } from '../../../projections/topics/raft/replica-status.ts';
import { standingWord } from '../../../projections/topics/raft/replica-words.ts';
import { longName } from '../../../projections/state/format.ts';
import { TERMS } from '../../../projections/topics/wording/terms.ts';
import type { World } from '../../../projections/state/world.ts';
import type { NodeId, RegionId } from '../../../tikv/ids.ts';
import { ThingButtons } from '../../panels/action-bar/thing-buttons.tsx';
import { WhyButton } from '../../panels/why/why-button.tsx';
import { CloseButton } from '../../components/close-button.tsx';
import { nodeStatusWord } from '../../drawing/node-status.ts';
import { Inspector } from '../../panels/details/inspector.tsx';
import { useModel } from '../../state/cluster/live.ts';
import { thingOf } from '../../state/selection/things.ts';
import { select, type Selection } from '../../state/selection/viewer-store.ts';

export function ChosenThing({ selection }: { selection: Selection }) {
  const thing = thingOf(selection);
  return selection.type === 'node' && selection.node.startsWith('s') ? (
    <ChosenStore key={selection.node} node={selection.node} selection={selection} />
  ) : (
    <Inspector
      selection={selection}
      buttons={
        thing === null ? (
          <WhyButton selection={selection} />
        ) : (
          <ThingButtons thing={thing} hasKill />
        )
      }
    />
  );
}

/** `state` is the term that the panel explains. */
function roleOf(world: World, region: RegionId, node: NodeId) {
  const status = world.nodes[node]?.status ?? 'down';
  if (status !== 'up') return { word: nodeStatusWord(status), state: status };
  const replica = world.replicas[node]?.[region];
  if (replica === undefined) return { word: t('no replica'), state: '' };
  const standing = standingOf(world, replica);
  const state = standing === 'pre-candidate' ? 'candidate' : standing;
  return { word: standingWord(standing), state };
}

const whyLabel = (state: string): string =>
  t(
    '{state, select, leader {Why is it the leader?} follower {Why is it a follower?} candidate {Why is it a candidate?} down {Why is it down?} paused {Why is it paused?} other {Why?}}',
    { state },
  );

function ChosenStore({ node, selection }: { node: NodeId; selection: Selection }) {
  const { word, state } = useModel((world, _now, region) => roleOf(world, region, node), [node]);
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
