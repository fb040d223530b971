// The vote that decided an election, as two arrows to be read from top to bottom: who asked, and what it heard.

import { t } from '../../../language/translate.ts';
import type { RefusedVote } from '../../../projections/raft/refused-vote.ts';
import { nodeName } from '../../../projections/state/format.ts';
import type { Lane, Lanes } from '../../drawing/lane-route.ts';
import { spotOn } from '../../drawing/message-path.ts';
import { LaneArrow } from '../ring/lanes-view.tsx';

export function Refusal({ candidate, voter, lanes }: RefusedVote & { readonly lanes: Lanes }) {
  const asked = lanes.get(`${candidate}>${voter}`);
  const answered = lanes.get(`${voter}>${candidate}`);
  if (asked === undefined || answered === undefined) return null;
  const isAbove = spotOn(asked, 0.5).y <= spotOn(answered, 0.5).y;
  const [first, second] = isAbove ? [asked, answered] : [answered.toReversed(), asked.toReversed()];
  return (
    <g className="refusal">
      <Said lane={first} by={-9} words={t('{store} asks first', { store: nodeName(candidate) })} />
      <Said lane={second} by={9} words={t('{store} says no', { store: nodeName(voter) })} />
    </g>
  );
}

interface SaidProps {
  readonly lane: Lane;
  /** The arrow is moved down by so much, and its words stand beyond it. */
  readonly by: number;
  readonly words: string;
}

function Said({ lane, by, words }: SaidProps) {
  const middle = spotOn(lane, 0.5);
  return (
    <g transform={`translate(0 ${by})`}>
      <LaneArrow lane={lane} tone="election" />
      <text x={middle.x} y={middle.y + (by < 0 ? -9 : 20)}>
        {words}
      </text>
    </g>
  );
}
