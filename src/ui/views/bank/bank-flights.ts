// Which messages travel between clients and accounts, and what each does there. Pure.

import type { Bytes } from '../../../base/bytes.ts';
import { t } from '../../../language/translate.ts';
import { txnOf } from '../../../projections/transactions/transaction.ts';
import { refusalOf } from '../../../projections/network/message-kind.ts';
import type { Flight } from '../../../projections/state/messages.ts';
import { letterOf } from '../../../projections/bank/account-words.ts';
import {
  requestAction,
  type ActionTone,
} from '../../../projections/transactions/txn-request-words.ts';
import { shown } from '../../../projections/state/format.ts';
import type { World } from '../../../projections/state/world.ts';
import type { Micros, NodeId, RegionId } from '../../../tikv/ids.ts';
import type { PlainTs } from '../../../tikv/mvcc/timestamp.ts';
import { keysOf, type TxnRequest } from '../../../tikv/txn/request.ts';
import { progressOf } from '../../drawing/message-path.ts';
import type { AccountModel } from '../../state/cluster/bank-model.ts';

export interface BankMessage {
  readonly id: string;
  /** The places of its client and of its account. */
  readonly teller: number;
  readonly account: number;
  readonly isAnswer: boolean;
  readonly tone: ActionTone;
  readonly letter: string;
  readonly word: string;
  readonly doomed: boolean;
}

type Place = Pick<AccountModel, 'key' | 'region'>;

export function bankMessages(
  world: World,
  now: Micros,
  clients: readonly NodeId[],
  places: readonly Place[],
): BankMessage[] {
  return world.flights.flatMap((flight) => {
    const { message, from, to } = flight;
    const isAnswer = message.type === 'txn-response';
    if (message.type !== 'txn-request' && !isAnswer) return [];
    const teller = clients.indexOf(isAnswer ? to : from);
    const keys = message.type === 'txn-request' ? keysIn(message.request) : [];
    const account = accountOf(places, keys, flight.region);
    if (teller < 0 || account < 0 || progressOf(flight, now) === null) return [];
    const traits = isAnswer
      ? answerTraits(flight)
      : requestTraits(world, (message as { request: TxnRequest }).request, keys);
    const place = { id: flight.id, teller, account, isAnswer, doomed: flight.doomed !== null };
    return [{ ...place, ...traits }];
  });
}

const keysIn = (request: TxnRequest): readonly Bytes[] =>
  request.type === 'get'
    ? [request.key]
    : request.type === 'batch-get'
      ? request.keys
      : keysOf(request);

/** The first key that hangs here; of a message without keys, its Region’s account. */
function accountOf(
  places: readonly Place[],
  keys: readonly Bytes[],
  region: RegionId | null,
): number {
  const named = places.findIndex(({ key }) => keys.includes(key));
  if (named >= 0 || keys.length > 0) return named;
  return places.findIndex((place) => place.region === region);
}

function requestTraits(world: World, request: TxnRequest, keys: readonly Bytes[]) {
  const [first] = keys;
  const many = keys.length === 2 ? t('both') : t('{count} keys', { count: keys.length });
  const name = keys.length > 1 ? many : first === undefined ? '' : shown(first);
  const txn = txnOf(world, startTsOf(request));
  const letter = txn === null ? '' : letterOf(txn).slice(0, 2);
  const { label, tone } = requestAction(request);
  return { letter, word: label(name).trim(), tone };
}

/** The transaction that a request is about. A client that resolves locks acts for the one that left them. */
function startTsOf(request: TxnRequest): PlainTs {
  if (request.type === 'resolve-lock') return request.txns[0]?.startTs ?? 0;
  if ('startTs' in request) return request.startTs;
  return 'version' in request ? request.version : 0;
}

function answerTraits({ sign, message }: Flight) {
  const locked = message.type === 'txn-response' && refusalOf(message) === 'KeyIsLocked';
  const refused = sign === '−';
  const word = locked ? t('it is locked') : refused ? t('refused') : t('answer');
  return { letter: '', word, tone: refused ? ('fault' as const) : ('muted' as const) };
}
