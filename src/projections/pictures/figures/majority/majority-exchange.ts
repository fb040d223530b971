// Finds the messages between stores that the Majority figure draws: those that last long enough to be seen.

import { t } from '../../../../language/translate.ts';
import type { NodeId, RegionId } from '../../../../tikv/ids.ts';
import {
  snapshotReceivers,
  isAlive,
  leaderOf,
  replicasOf,
} from '../../../topics/cluster/selectors.ts';
import { canTalk } from '../../../topics/cluster/reach.ts';
import { nodeName, nodeNames } from '../../../state/format.ts';
import type { World } from '../../../state/world.ts';

export interface StoreExchange {
  readonly kind: 'snapshot' | 'votes';
  readonly from: NodeId;
  readonly to: readonly NodeId[];
}

/** Returns the leader's snapshot transfer, or the vote requests of a candidate that can reach no other voter. */
export function exchangeOf(world: World, region: RegionId): StoreExchange | null {
  const reaches = (from: NodeId, to: NodeId): boolean =>
    isAlive(world, to) && canTalk(world, from, to);
  const leader = leaderOf(world, region);
  if (leader) {
    const to = snapshotReceivers(leader).filter((store) => reaches(leader.store, store));
    return to.length === 0 ? null : { kind: 'snapshot', from: leader.store, to };
  }
  for (const { store: from, campaign } of replicasOf(world, region)) {
    const requests = campaign?.votes.filter(({ answer }) => answer !== 'own') ?? [];
    const isIsolated = requests.every(
      ({ store, answer }) => answer === 'coming' && !reaches(from, store),
    );
    if (isAlive(world, from) && requests.length > 0 && isIsolated)
      return { kind: 'votes', from, to: requests.map(({ store }) => store) };
  }
  return null;
}

export function exchangeSentence({ kind, from, to }: StoreExchange): string {
  const name = nodeName(from);
  return kind === 'snapshot'
    ? t('{name} sends a snapshot to {stores}.', { name, stores: nodeNames(to) })
    : t('{name} asks for votes, and has only its own.', { name });
}
