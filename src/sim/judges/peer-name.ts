// Formats a peer's name for an invariant violation message.

import { phrase, type Phrase } from '../../base/phrase.ts';
import type { PeerId } from '../../tikv/ids.ts';
import { nodeLabel } from './judge.ts';
import type { RegionPast } from './raft-past.ts';

/** Returns the name of the peer's store, or `peer 7` if the journal has not shown where that peer is. */
export function peerLabel(region: RegionPast | undefined, peer: PeerId): string | Phrase {
  const node = region?.byId.get(peer)?.node;
  return node === undefined ? phrase('peer {peer}', { peer }) : nodeLabel(node);
}
