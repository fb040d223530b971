// Gives each transactional request a short label and a color, for the views that draw it in flight.

import { t } from '../../../language/translate.ts';
import type { TxnRequest } from '../../../tikv/txn/request.ts';

/** The color of a request: `muted` for a read, `lock` for a lock, `commit` for a commit and `fault` for a rollback. */
export type ActionTone = 'muted' | 'lock' | 'commit' | 'fault';

export interface RequestAction {
  /** Returns a label such as `lock ann`. If `keys` is empty, the label has a stray leading or trailing space. */
  readonly label: (keys: string) => string;
  readonly tone: ActionTone;
}

const READ: RequestAction = { label: (keys) => t('read {keys}', { keys }), tone: 'muted' };
const LOCK: RequestAction = { label: (keys) => t('lock {keys}', { keys }), tone: 'lock' };
const COMMIT: RequestAction = { label: (keys) => t('commit {keys}', { keys }), tone: 'commit' };
const UNDO: RequestAction = { label: (keys) => t('undo {keys}', { keys }), tone: 'fault' };

const ACTIONS: Readonly<Partial<Record<TxnRequest['type'], RequestAction>>> = {
  get: READ,
  'batch-get': READ,
  prewrite: LOCK,
  'acquire-pessimistic-lock': LOCK,
  commit: COMMIT,
  rollback: UNDO,
  'pessimistic-rollback': { ...UNDO, label: (keys) => t('unlock {keys}', { keys }) },
  'check-txn-status': { ...READ, label: (keys) => t('ask {keys}', { keys }) },
  'txn-heart-beat': { label: (keys) => t('keep {keys}', { keys }), tone: 'lock' },
};

export function requestAction(request: TxnRequest): RequestAction {
  // Resolving a lock is a rollback if the commit timestamp is 0, and a commit otherwise.
  if (request.type === 'resolve-lock-lite') return request.commitTs === 0 ? UNDO : COMMIT;
  if (request.type === 'resolve-lock') return request.txns[0]?.commitTs === 0 ? UNDO : COMMIT;
  // Rare requests are shown under their TiKV names.
  const label = (keys: string): string => `${request.type.replaceAll('-', ' ')} ${keys}`;
  return ACTIONS[request.type] ?? { ...READ, label };
}
