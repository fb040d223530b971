// Builds the label of a lesson's button for a client request or a transaction step, such as “c1 writes ann = 1”.

import type { Bytes } from '../../base/bytes.ts';
import { t } from '../../language/translate.ts';
import type { StepRequest } from '../../projections/explanations/actions/offer.ts';
import { shown } from '../../projections/state/format.ts';
import { touchedKeysWords } from '../../projections/topics/clients/request-words.ts';
import type { ClientRequest } from '../../tikv/client/request.ts';
import type { NodeId } from '../../tikv/ids.ts';

/** Returns the button label for a transaction step. `requests` are the client requests that the step issued. */
export function stepButtonLabel(
  { client, step }: StepRequest,
  requests: readonly ClientRequest[],
): string {
  if (step.does === 'commit' || step.does === 'rollback' || step.does === 'scan') {
    const request = requests.find(({ type }) => type !== 'begin');
    return request === undefined ? '' : requestLabel(client, request);
  }
  const key = shown(step.key);
  if (step.does === 'read') return t('{client} reads {key}', { client, key });
  if (step.does === 'lock') return t('{client} locks and reads {key}', { client, key });
  if (step.does === 'delete') return t('{client} deletes {key}', { client, key });
  const write = requests.find((request) => 'value' in request);
  // If the write failed to get its lock, its value was never sent, so label it with the key only.
  return write ? requestLabel(client, write) : t('{client} writes {key}', { client, key });
}

/** Labels a relative write such as `+10`. The resulting value is omitted, because it would reveal what was read. */
export function changeButtonLabel(client: NodeId, name: Bytes, by: number): string {
  const key = shown(name);
  const amount = `${Math.abs(by)}`;
  return by < 0
    ? t('{client} subtracts {amount} from {key}', { client, amount, key })
    : t('{client} adds {amount} to {key}', { client, amount, key });
}

export function requestLabel(client: NodeId, request: ClientRequest): string {
  const key = touchedKeysWords(request);
  const value = 'value' in request ? shown(request.value) : '';
  switch (request.type) {
    case 'move':
      return t('{client} moves {amount} from {payer} to {payee}', {
        client,
        amount: `${request.amount}`,
        payer: shown(request.from),
        payee: shown(request.to),
      });
    case 'put':
    case 'txn-put':
      return t('{client} writes {key} = {value}', { client, key, value });
    case 'cas':
      return t('{client} tries to write {key} = {value}', { client, key, value });
    case 'insert':
      return t('{client} inserts {key} = {value}', { client, key, value });
    case 'get':
    case 'txn-get':
    case 'batch-get':
    case 'read':
      return t('{client} reads {key}', { client, key });
    case 'lock':
      return t('{client} locks {key}', { client, key });
    case 'scan':
    case 'txn-scan':
      return t('{client} scans the keys', { client });
    case 'delete':
    case 'txn-delete':
    case 'batch-delete':
    case 'delete-range':
      return t('{client} deletes {key}', { client, key });
    case 'begin':
      return t('{client} begins a transaction', { client });
    case 'commit':
      return request.stepwise
        ? t('{client} starts to commit', { client })
        : t('{client} commits', { client });
    case 'rollback':
      return t('{client} rolls back', { client });
    default:
      return t('{client} sends a request', { client });
  }
}
