// Lets unpacked records share what repeats among Raft messages. The page keeps many thousands of heartbeats, and each is
// usually equal to the one before it between the same two peers.

import { equalPlain } from '../base/plain.ts';
import type { PeerId } from '../tikv/ids.ts';
import { sameEpoch } from '../tikv/raftstore/region.ts';
import type { EventOfType } from './record.ts';

export type Envelope = Extract<EventOfType<'network/sent'>['message'], { readonly type: 'raft' }>;

/** Above this many senders, the table starts over, because it may be full of peers that no longer exist. */
const SENDERS_MAX = 10_000;

/** The last envelope between each two peers, by sender and then by receiver. */
const recent = new Map<PeerId, Map<PeerId, Envelope>>();

/** Returns an envelope equal to `fresh`: the last one between its peers, or one that shares that one's equal parts. */
export function withSharedParts<Each extends Envelope>(fresh: Each): Each {
  let bySender = recent.get(fresh.fromPeer.id);
  if (bySender === undefined) {
    if (recent.size === SENDERS_MAX) recent.clear();
    recent.set(fresh.fromPeer.id, (bySender = new Map()));
  }
  const last = bySender.get(fresh.toPeer.id) as Each | undefined;
  if (last === undefined || !hasSameAddress(last, fresh)) {
    bySender.set(fresh.toPeer.id, fresh);
    return fresh;
  }
  if (fresh.message.entries.length === 0 && equalPlain(last.message, fresh.message)) return last;
  const envelope = { ...last, message: fresh.message };
  bySender.set(fresh.toPeer.id, envelope);
  return envelope;
}

const hasSameAddress = (a: Envelope, b: Envelope): boolean =>
  a.regionId === b.regionId &&
  a.fromPeer.storeId === b.fromPeer.storeId &&
  a.fromPeer.role === b.fromPeer.role &&
  a.toPeer.storeId === b.toPeer.storeId &&
  a.toPeer.role === b.toPeer.role &&
  sameEpoch(a.regionEpoch, b.regionEpoch);
