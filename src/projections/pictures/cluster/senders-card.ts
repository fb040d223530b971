// Builds the one card that the clients of Requests share. It says what they do in general, so it stays calm while their
// requests come and go.

import { t } from '../../../language/translate.ts';
import type { RequestsLoad } from '../../../tikv/client/load.ts';
import { LOAD_AMOUNT } from '../../../tikv/client/requests-load.ts';
import { shown } from '../../state/format.ts';
import type { World } from '../../state/world.ts';
import { requestsOf, usesSession } from '../../topics/requests/requests.ts';
import { requestsRetried } from '../../topics/traffic/loads.ts';
import { heldLocks } from '../../topics/transactions/transaction.ts';
import {
  isSending,
  saying,
  type ActorCaption,
  type ClientCard,
  type SendersCard,
} from './parts.ts';

/** Says what `count` clients of the load do. */
export function sendingCaption({ kind, accounts = [] }: RequestsLoad, count: number): ActorCaption {
  switch (kind) {
    case 'keys':
      return saying(
        t('{count, plural, one {writes} other {write}} one key after another', { count }),
        t('{count, plural, one {writes} other {write}} keys', { count }),
      );
    case 'transfers':
      return saying(
        t('{count, plural, one {moves} other {each move}} {amount}', {
          count,
          amount: LOAD_AMOUNT,
        }),
      );
    case 'one-account':
      return saying(
        t('{count, plural, one {uses} other {all use}} {account}', {
          count,
          account: shown(accounts[0] ?? ''),
        }),
      );
  }
}

export function sendersCard(world: World, clients: readonly ClientCard[]): SendersCard | undefined {
  const load = requestsOf(world)?.load;
  if (load === undefined) return undefined;
  return {
    ...sendingCaption(load, clients.filter(isSending).length),
    locked: usesSession(load) ? heldLocks(world).length : null,
    retries: load.kind === 'one-account' ? requestsRetried(world) : null,
  };
}
