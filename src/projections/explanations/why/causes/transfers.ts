// Explains why a leader was transferring its leadership, and what kept the other store from taking over.

import { t } from '../../../../language/translate.ts';
import type { JournalRecord } from '../../../../sim/record.ts';
import { nodeName } from '../../../state/format.ts';
import { storeOfPeer } from '../../../topics/cluster/region.ts';
import { during, isOf, last, type Asked, type Member } from '../../../topics/journal/search.ts';
import { regionAt, stateBehind } from '../../../topics/raft/past-state.ts';
import { cause, claiming, type Cause } from '../answer/cause.ts';
import { was } from '../answer/claims.ts';
import { catchingUp } from './catching-up.ts';
import { whyTransfer } from './elections.ts';
import { messagesFor } from './majority.ts';
import { diskTroubles, FULL_DISK, silence, SLOW_DISK, type Awaited } from './obstacles.ts';

/** Explains the transfer that was in progress on this leader at the time of `record`. */
export function transferAt(asked: Asked, leader: Member, record: JournalRecord): Cause[] {
  const { region } = leader;
  const started = last(asked, 'raft/transfer-started', record, isOf(leader));
  const heir = started && storeOfPeer(regionAt(asked, leader, started), started.event.to);
  if (started === null || heir === null) return [];
  const span = { from: started.at, to: record.at };
  // The leader first brings the other store's log up to date, and only then tells it to start an election.
  const [told] = during(asked, 'raft/transfer-timeout-now-sent', span, isOf(leader));
  const awaited: Awaited = (sent) => {
    const { message } = sent.event;
    if (told === undefined || sent.n < told.n) return messagesFor(region, { index: 0 })(sent);
    const isOrder = message.type === 'raft' && message.message.msgType === 'MsgTimeoutNow';
    return isOrder ? message.regionId === region : messagesFor(region, 'votes')(sent);
  };
  const because = (): Cause[] => [
    ...silence(asked, leader.store, heir, { ...span, awaited }),
    ...diskTroubles(asked, heir, span, [...SLOW_DISK, ...FULL_DISK]),
    ...(told ? [] : catchingUp(asked, leader, { store: heir, peer: started.event.to }, span)),
    ...whyTransfer(asked, started),
  ];
  const sentence = t('{store} stopped taking writes, and waited for {heir} to take over.', {
    store: nodeName(leader.store),
    heir: nodeName(heir),
  });
  return [
    claiming(cause('transfer', started, sentence, because), was(stateBehind(asked, started))),
  ];
}
