// Explains why a leader was transferring its leadership, and what kept the other store from taking over.

import { t } from '../../../../language/translate.ts';
import type { JournalRecord } from '../../../../sim/record.ts';
import { nodeName } from '../../../state/format.ts';
import { storeOfPeer } from '../../../topics/cluster/region.ts';
import { during, isOf, last, type Query, type ReplicaRef } from '../../../topics/journal/search.ts';
import { regionAt, stateAtRecord } from '../../../topics/raft/past-state.ts';
import { cause, withClaims, type Cause } from '../answer/cause.ts';
import { wasClaim } from '../answer/claims.ts';
import { catchingUp } from './catching-up.ts';
import { whyTransfer } from './elections.ts';
import { messagesFor } from './majority.ts';
import { diskFaults, FULL_DISK, whySilent, SLOW_DISK, type MessageFilter } from './obstacles.ts';

/** Explains the transfer that was in progress on this leader at the time of `record`. */
export function transferAt(query: Query, leader: ReplicaRef, record: JournalRecord): Cause[] {
  const { region } = leader;
  const started = last(query, 'raft/transfer-started', record, isOf(leader));
  const successor = started && storeOfPeer(regionAt(query, leader, started), started.event.to);
  if (started === null || successor === null) return [];
  const span = { from: started.at, to: record.at };
  // Until the leader sends MsgTimeoutNow, the transfer waits for appends. After that, it waits for that message and the
  // votes.
  const [timeoutNow] = during(query, 'raft/transfer-timeout-now-sent', span, isOf(leader));
  const awaited: MessageFilter = (sent) => {
    const { message } = sent.event;
    if (timeoutNow === undefined || sent.n < timeoutNow.n)
      return messagesFor(region, { index: 0 })(sent);
    const isOrder = message.type === 'raft' && message.message.msgType === 'MsgTimeoutNow';
    return isOrder ? message.regionId === region : messagesFor(region, 'votes')(sent);
  };
  const because = (): Cause[] => [
    ...whySilent(query, leader.store, successor, { ...span, awaited }),
    ...diskFaults(query, successor, span, [...SLOW_DISK, ...FULL_DISK]),
    ...(timeoutNow
      ? []
      : catchingUp(query, leader, { store: successor, peer: started.event.to }, span)),
    ...whyTransfer(query, started),
  ];
  const sentence = t('{store} stopped taking writes, and waited for {heir} to take over.', {
    store: nodeName(leader.store),
    heir: nodeName(successor),
  });
  const transfer = cause('transfer', started, sentence, because);
  return [withClaims(transfer, wasClaim(stateAtRecord(query, started)))];
}
