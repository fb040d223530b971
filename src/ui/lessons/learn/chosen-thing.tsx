// What was clicked, for a newcomer: what a store is doing, why there is such a role, and why this store has it. Each reason
// leads to its moment.

import { useState } from 'react';
import { clock, longName } from '../../../projections/state/format.ts';
import { reasonedRule } from '../../../projections/words/rule-words.ts';
import { TERMS } from '../../../projections/words/terms.ts';
import { why } from '../../../projections/words/why.ts';
import type { Reason } from '../../../projections/words/why-reason.ts';
import type { World } from '../../../projections/state/world.ts';
import type { Micros, NodeId, RegionId } from '../../../tikv/ids.ts';
import { Button } from '../../kit/button.tsx';
import { CloseButton } from '../../kit/close-button.tsx';
import { Actions, Inspector } from '../../panel/inspector.tsx';
import { useLive, useModel, type Live } from '../../session/live.ts';
import { regionNow } from '../../session/use-view.ts';
import { select, type Selection } from '../../session/viewer-store.ts';
import { cardsModel } from '../../views/cards/card-model.ts';
import { leadTo } from '../../stage/story.ts';
import '../../stage/story.css';

export function ChosenThing({ selection }: { selection: Selection }) {
  return selection.type === 'node' && selection.node.startsWith('s') ? (
    <ChosenStore key={selection.node} node={selection.node} />
  ) : (
    <Inspector selection={selection} />
  );
}

function whyNow({ session, source }: Live, store: NodeId): Reason[] {
  const kept = session.kept();
  const records = { ofType: (type: string) => kept.filter(({ event }) => event.type === type) };
  const region = regionNow({ session, source });
  return why({ world: source.world, records }, { type: 'store', store, region });
}

function ChosenStore({ node }: { node: NodeId }) {
  const live = useLive();
  const [reasons, setReasons] = useState<readonly Reason[] | null>(null);
  const role = useModel(
    (world: World, now: Micros, region: RegionId) =>
      cardsModel(world, now, region).cards.find((card) => card.node === node)?.word ?? '',
    [node],
  );
  const term = TERMS[role];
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
      <Actions node={node} />
      {reasons === null ? (
        <Button look="small" onClick={() => setReasons(whyNow(live, node))}>
          Why is it {role}?
        </Button>
      ) : (
        <ul className="story" aria-label="Reasons" role="list">
          {reasons.map((reason) => (
            <li key={reason.sentence}>
              <ReasonLine reason={reason} />
            </li>
          ))}
        </ul>
      )}
    </section>
  );
}

function ReasonLine({ reason: { sentence, rule, at } }: { reason: Reason }) {
  const live = useLive();
  const words = (
    <>
      <strong>{sentence}</strong>
      {rule !== null && <span>{reasonedRule(rule)}</span>}
    </>
  );
  if (at === null) return <p>{words}</p>;
  return (
    <button type="button" onClick={() => leadTo(live, at)}>
      <time>{clock(at)}&nbsp;s</time>
      {words}
    </button>
  );
}
