// Narrates a transaction's write, which is buffered in the client, locks its key first, or commits immediately.

import { t } from '../../../language/translate.ts';
import type { Operation } from '../../state/clients.ts';
import { shown } from '../../state/format.ts';
import type { World } from '../../state/world.ts';
import { touchedKeysWords } from '../../topics/clients/request-words.ts';
import { isBuffering, stepAround } from '../../topics/clients/step-requests.ts';
import { txnOf } from '../../topics/transactions/transaction.ts';
import { nameWord, tsWord } from '../../topics/transactions/txn-words.ts';
import type { Wording } from './narration.ts';

/** Describes a transaction's write. Returns null unless the operation, or its step, is a successful write. */
export function writeWords(world: World, clientOp: Operation): Wording | null {
  const step = stepAround(world, clientOp.op);
  const { request } = step?.asked.op === clientOp.op ? step : clientOp;
  const writer = txnOf(world, clientOp.txnTs ?? -1);
  if (writer === null || !isBuffering(request) || clientOp.outcome?.status !== 'ok') return null;
  const { client, commitTs } = writer;
  const txn = nameWord(writer.name);
  const key = touchedKeysWords(request);
  const isDelete = !('value' in request);
  const value = 'value' in request ? shown(request.value) : '';
  const write = t('{txn} {isDelete, select, true {deleted {key}} other {wrote {key} = {value}}}', {
    txn,
    isDelete,
    key,
    value,
  });
  if (clientOp.request.type === 'commit')
    return {
      what: t('{write}, for all to see.', { write }),
      then: t(
        'Without a transaction, each write commits at once. This one did at timestamp {ts}.',
        { ts: tsWord(world, commitTs ?? 0) },
      ),
    };
  if (writer.pessimistic && !clientOp.isUnlocked && !clientOp.isLockLost)
    return {
      what: t(
        '{txn} locked {key}, then {isDelete, select, true {deleted it} other {wrote {value}}}.',
        { txn, key, isDelete, value },
      ),
      then: t(
        'The lock makes other writers wait. Only {client} knows the change until {txn} commits.',
        { client, txn },
      ),
    };
  return {
    what: t('{write}, but only {client} knows.', { write, client }),
    then: t('Clients buffer their writes until the commit. No store has heard of this one.'),
  };
}
