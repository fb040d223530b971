// Why a store turned a call away, by the error that it gave.

import { t } from '../../../../language/translate.ts';
import { storeNode, type Micros } from '../../../../tikv/ids.ts';
import { callErrorWords } from '../../../topics/clients/failure-words.ts';
import { regionErrorWords } from '../../../topics/clients/region-error-words.ts';
import {
  isOf,
  last,
  type Asked,
  type Member,
  type RecordOf,
} from '../../../topics/journal/search.ts';
import { counted, nodeName } from '../../../state/format.ts';
import type { TraceSpan } from '../../../topics/trace/trace.ts';
import { cause, type Cause } from '../answer/cause.ts';
import { regionWaits } from './disk-waits.ts';
import { lastElection, vacancy, whyTransfer } from './elections.ts';
import { noMajority } from './majority.ts';
import { whyChanged } from './scheduling.ts';
import { cuts, diskTroubles, FULL_DISK } from './obstacles.ts';
import { whyRecovering } from './recovery.ts';
import { handled } from './requests.ts';
import { staleRoute } from './routes.ts';

type Refused = RecordOf<'raftstore/request-refused'>;

/** One cause for each store and error. */
export function refusals(asked: Asked, calls: readonly TraceSpan[]): Cause[] {
  const all = handled(asked, calls, 'raftstore/request-refused');
  const keyOf = ({ id, event }: Refused): string => `${id.node} ${event.error.type}`;
  const withKey = (key: string): Refused[] => all.filter((each) => keyOf(each) === key);
  return [...new Set(all.map(keyOf))].map((key) => refusal(asked, withKey(key)));
}

/** Rejections of one kind by one store. */
export function refusal(asked: Asked, alike: readonly Refused[]): Cause {
  const first = alike[0]!;
  const final = alike.at(-1)!;
  const { error, region } = first.event;
  const store = first.id.node;
  const reason =
    error.type === 'NotLeader'
      ? t('it was not the leader')
      : error.type === 'DataIsNotReady'
        ? regionErrorWords(error)
        : callErrorWords({ type: 'refused', error: error.type });
  const sentence = t(
    '{store} rejected the request{count, plural, =1 {} =2 { twice} other { {number} times}}: {reason}.',
    { store: nodeName(store), count: alike.length, number: counted(alike.length), reason },
  );
  return cause(['refused', alike.length], first, sentence, () => {
    const instant = { from: final.at, to: final.at };
    switch (error.type) {
      case 'DiskFull':
        return error.storeIds.flatMap((id) =>
          diskTroubles(asked, storeNode(id), instant, FULL_DISK),
        );
      case 'EpochNotMatch':
      case 'KeyNotInRegion':
      case 'RegionNotFound':
      case 'MismatchPeerId':
        return [...whyChanged(asked, region, first), ...staleRoute(asked, region, final)];
      case 'ProposalInMergingMode':
        return [
          ...whyChanged(asked, region, first),
          ...regionWaits(asked, region, { from: first.at, to: final.at }),
        ];
      case 'RecoveryInProgress':
        return [...noMajority(asked, { store, region }, instant), ...whyRecovering(asked, final)];
      case 'NotLeader':
      case 'StaleCommand':
        return [first, final].flatMap(({ at }) => whyNotLeader(asked, { store, region }, at));
      case 'ServerIsBusy':
      case 'ReadIndexNotReady':
      case 'RegionNotInitialized':
        return [
          ...noMajority(asked, { store, region }, instant),
          ...regionWaits(asked, region, instant),
        ];
      default:
        return [];
    }
  });
}

function whyNotLeader(asked: Asked, { store, region }: Member, at: Micros): Cause[] {
  const won = lastElection(asked, region, at);
  const transfer = last(asked, 'raft/transfer-started', at, isOf({ store, region }));
  const aborted = last(asked, 'raft/transfer-aborted', at, isOf({ store, region }));
  if (transfer !== null && transfer.n > Math.max(won?.n ?? -1, aborted?.n ?? -1))
    return whyTransfer(asked, transfer);
  const leader = won?.id.node ?? store;
  return [
    ...vacancy(asked, region, at),
    // A store that is cut off from the leader cannot say who leads.
    ...(leader === store ? [] : cuts(asked, { from: leader, to: store }, { from: at, to: at })),
  ];
}
