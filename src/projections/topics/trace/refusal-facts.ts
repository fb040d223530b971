// Explains why a store rejected a call: the state that the store was in, and the real cause behind a generic error.

import { storeNode } from '../../../tikv/ids.ts';
import { hiddenReason, type HiddenReason } from '../clients/region-error-words.ts';
import { having, last, type Query, type RecordOf } from '../journal/search.ts';
import { readJournalSentence } from '../journal/journal-sentences.ts';
import { regionAt, stateAt, stateAtRecord, type PastState } from '../raft/past-state.ts';
import { isLeading, hasOlderEpoch } from '../cluster/replica-state.ts';
import type { SendRecord } from '../journal/calls.ts';

type Refused = RecordOf<'raftstore/request-refused'>;

export interface RefusalFacts {
  /** The replica's state when it rejected the call. */
  readonly was: PastState;
  /**
   * The real cause, or null if the error name says it all. `lagging`: the client's Region info was newer than the
   * store's. `crowded`: the queue was full. `expired`: the deadline passed in the queue. `latched`: it passed during a
   * latch wait.
   */
  readonly hidden: HiddenReason | 'lagging' | 'crowded' | 'expired' | 'latched' | null;
}

export function refusalFacts(
  query: Query,
  refused: Refused,
  request: SendRecord | null,
): RefusalFacts {
  const { error } = refused.event;
  const was = stateAtRecord(query, refused);
  const busy = error.type === 'ServerIsBusy' ? readJournalSentence(error.reason)?.kind : null;
  if (busy === 'queue-full') return { was, hidden: 'crowded' };
  if (busy === 'deadline-exceeded') return { was, hidden: 'expired' };
  if (busy === 'expired-at-latch') return { was, hidden: 'latched' };
  const message = request?.event.message;
  const isLagging =
    was.state === 'absent'
      ? isExpected(query, refused)
      : message &&
        'context' in message &&
        hasOlderEpoch(error, message.context.regionEpoch.version);
  return { was, hidden: isLagging ? 'lagging' : hiddenReason(error.type, was.state) };
}

/**
 * Whether the leader already listed the refusing store as a member of the Region. A new member has no replica until it
 * applies the split or receives the leader's first message.
 */
function isExpected(query: Query, refused: Refused): boolean {
  const { region } = refused.event;
  const won = last(query, 'raft/became-leader', refused, having({ region }));
  const isHere = having({ region }, refused.id.node);
  const gone = last(query, 'raftstore/peer-destroyed', refused, isHere);
  if (won === null) return false;
  const leader = { store: won.id.node, region };
  const { peers = [] } = regionAt(query, leader, refused) ?? {};
  return (
    isLeading(stateAt(query, leader, refused).state) &&
    peers.some(
      ({ id, storeId }) => storeNode(storeId) === refused.id.node && id !== gone?.event.peer,
    )
  );
}
