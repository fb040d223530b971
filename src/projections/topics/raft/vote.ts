// The votes of an election that is under way.

import { raftFlightsOf } from '../../state/flights.ts';
import type { Campaign, Replica } from '../../state/raft.ts';
import type { World } from '../../state/world.ts';
import type { NodeId } from '../../../tikv/ids.ts';

export interface Vote {
  readonly store: NodeId;
  /** `coming`: a yes is on its way. `none`: no answer yet. */
  readonly state: 'has' | 'coming' | 'none' | 'refused';
}

/** In the order of stores, the candidate's own among them; null where the replica asks for none. */
export function votesOf(world: World, { campaign, region, store }: Replica): Vote[] | null {
  if (campaign === null) return null;
  const { kind, term, votes } = campaign;
  const isComing = (voter: NodeId) =>
    raftFlightsOf(world, region).some(
      (flight) =>
        flight.kind === `${kind}-answer` &&
        flight.from === voter &&
        flight.to === store &&
        flight.term === term &&
        flight.sign === '+' &&
        flight.doomed === null,
    );
  return votes.map(({ store: voter, answer }) => {
    if (answer === 'refused') return { store: voter, state: 'refused' };
    if (answer !== 'coming') return { store: voter, state: 'has' };
    return { store: voter, state: isComing(voter) ? 'coming' : 'none' };
  });
}

/** Who has voted for a candidate, itself included. */
export const votersFor = (campaign: Campaign | null | undefined): NodeId[] =>
  (campaign?.votes ?? [])
    .filter(({ answer }) => answer === 'own' || answer === 'granted')
    .map(({ store }) => store);

export const votersWho = (votes: readonly Vote[], state: Vote['state']): NodeId[] =>
  votes.filter((vote) => vote.state === state).map(({ store }) => store);
