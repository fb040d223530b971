// What a transactional request does, in one word and one color, for every view that draws it in flight.

import type { TxnRequest } from '../../tikv/txn/request.ts';

/** The colors of a read, a lock, a commit and a failure. */
export type ActionTone = 'muted' | 'lo' | 'co' | 'fa';

export interface RequestAction {
  readonly word: string;
  readonly tone: ActionTone;
  /** It locks, commits or rolls back keys. */
  readonly changesKeys: boolean;
}

const READ: RequestAction = { word: 'read', tone: 'muted', changesKeys: false };
const LOCK: RequestAction = { word: 'lock', tone: 'lo', changesKeys: true };
const COMMIT: RequestAction = { word: 'commit', tone: 'co', changesKeys: true };
const UNDO: RequestAction = { word: 'undo', tone: 'fa', changesKeys: true };

const ACTIONS: Readonly<Partial<Record<TxnRequest['type'], RequestAction>>> = {
  get: READ,
  'batch-get': READ,
  prewrite: LOCK,
  'acquire-pessimistic-lock': LOCK,
  commit: COMMIT,
  rollback: UNDO,
  'pessimistic-rollback': { ...UNDO, word: 'unlock' },
  'check-txn-status': { ...READ, word: 'ask' },
  'txn-heart-beat': { word: 'keep', tone: 'lo', changesKeys: false },
};

export function requestAction(request: TxnRequest): RequestAction {
  // A client that resolves another's lock rolls it back unless it has a commit timestamp.
  if (request.type === 'resolve-lock-lite') return request.commitTs === 0 ? UNDO : COMMIT;
  if (request.type === 'resolve-lock') return request.txns[0]?.commitTs === 0 ? UNDO : COMMIT;
  return ACTIONS[request.type] ?? { ...READ, word: request.type.replaceAll('-', ' ') };
}
