// Which messages travel between clients and accounts, and what each does there. Pure.

import type { Bytes } from '../../../base/bytes.ts';
import { txnOf } from '../../../projections/facts/transaction.ts';
import { refusalOf } from '../../../projections/facts/message-kind.ts';
import type { Flight } from '../../../projections/state/messages.ts';
import { letterOf } from '../../../projections/words/account-words.ts';
import { shown } from '../../../projections/state/format.ts';
import type { World } from '../../../projections/state/world.ts';
import type { Micros, NodeId, RegionId } from '../../../tikv/ids.ts';
import { keysOf, type TxnRequest } from '../../../tikv/txn/request.ts';
import { progressOf } from '../../kit/message-path.ts';
import type { AccountModel } from '../../session/bank-model.ts';

export type MessageTone = 'muted' | 'lo' | 'co' | 'fa';

export interface BankMessage {
  readonly id: string;
  /** The places of its client and of its account. */
  readonly teller: number;
  readonly account: number;
  readonly isAnswer: boolean;
  readonly tone: MessageTone;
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
  request.type === 'get' ? [request.key] : keysOf(request);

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

const WORDS: Readonly<Partial<Record<TxnRequest['type'], readonly [string, MessageTone]>>> = {
  get: ['read', 'muted'],
  'batch-get': ['read', 'muted'],
  prewrite: ['lock', 'lo'],
  'acquire-pessimistic-lock': ['lock', 'lo'],
  commit: ['commit', 'co'],
  rollback: ['undo', 'fa'],
  'pessimistic-rollback': ['unlock', 'fa'],
  'check-txn-status': ['ask', 'muted'],
  'txn-heart-beat': ['keep', 'lo'],
};

function requestTraits(world: World, request: TxnRequest, keys: readonly Bytes[]) {
  const [first = ''] = keys;
  const many = keys.length === 2 ? 'both' : `${keys.length} keys`;
  const name = keys.length > 1 ? many : shown(first);
  const startTs =
    'startTs' in request ? request.startTs : 'version' in request ? request.version : 0;
  const txn = txnOf(world, startTs);
  const letter = txn === null ? '' : letterOf(txn).slice(0, 2);
  // Cleaning up behind another client: the commit timestamp says which way.
  if (request.type === 'resolve-lock-lite')
    return request.commitTs === 0
      ? { letter, word: `unlock ${name}`, tone: 'fa' as const }
      : { letter, word: `commit ${name}`, tone: 'co' as const };
  if (request.type === 'resolve-lock') {
    const [settled] = request.txns;
    const held = settled === undefined ? null : txnOf(world, settled.startTs);
    const undone = settled?.commitTs === 0;
    return {
      letter: held === null ? '' : letterOf(held).slice(0, 2),
      word: undone ? 'undo' : 'commit',
      tone: undone ? ('fa' as const) : ('co' as const),
    };
  }
  const [does, tone] = WORDS[request.type] ?? [request.type.replaceAll('-', ' '), 'muted' as const];
  return { letter, word: `${does} ${name}`.trim(), tone };
}

function answerTraits({ sign, message }: Flight) {
  const locked = message.type === 'txn-response' && refusalOf(message) === 'KeyIsLocked';
  const refused = sign === '−';
  const word = locked ? 'it is locked' : refused ? 'refused' : 'answer';
  return { letter: '', word, tone: refused ? ('fa' as const) : ('muted' as const) };
}
