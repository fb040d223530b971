// Draws a candidate's count of its votes, as a chip for each voter.

import type { ReactNode } from 'react';
import type { CardModel } from '../../../../projections/pictures/cluster/cards.ts';
import { nodeName } from '../../../../projections/state/format.ts';
import { Icon } from '../../../components/icon.tsx';

const WIDTH = { chip: 47, dot: 13 };

interface Props extends Pick<CardModel, 'votes'> {
  /** The available width. If chips do not fit, the voters are dots without names. */
  readonly room: number;
}

export function ReplicaVotes({ votes, room }: Props): ReactNode {
  if (votes.length === 0 || votes.length * WIDTH.dot > room) return null;
  const hasNames = votes.length * WIDTH.chip <= room;
  return (
    <span className="replica-votes">
      {votes.map(({ store, answer }) => (
        <b key={store} data-answer={answer}>
          {hasNames && nodeName(store)}
          {hasNames &&
            (answer === 'coming' ? ' ?' : <Icon name={answer === 'refused' ? 'close' : 'check'} />)}
        </b>
      ))}
    </span>
  );
}
