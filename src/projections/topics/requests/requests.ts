// Says what the Requests control shows: the load that keeps the cluster at work.

import { t } from '../../../language/translate.ts';
import type { Command } from '../../../sim/command.ts';
import {
  isRequestsLoad,
  REQUESTS_KINDS,
  type Load,
  type RequestsLoad,
} from '../../../tikv/client/load.ts';
import type { Micros, NodeId } from '../../../tikv/ids.ts';
import type { StableWorld, World } from '../../state/world.ts';
import { loadName } from '../clients/request-words.ts';

export const REQUESTS_CHOICES = REQUESTS_KINDS;
export type RequestsChoice = RequestsLoad['kind'];

/** The most requests per second that can still be watched one by one. */
export const REQUESTS_RATE_MAX = 5;
export const REQUESTS_DEFAULT_RATE = 3;

export interface Requests {
  readonly choice: RequestsChoice;
  /** The requests per second that all clients together are asked to send. */
  readonly rate: number;
  /** The clients that still run the load. */
  readonly clients: readonly NodeId[];
  readonly load: RequestsLoad;
  readonly since: Micros;
}

/** Returns the running Requests, or null if they are off. */
export function requestsOf({ clients }: StableWorld): Requests | null {
  const running = Object.values(clients).flatMap(({ node, load }) =>
    load !== null && isRequestsLoad(load.load) ? { node, load: load.load, since: load.since } : [],
  );
  if (running[0] === undefined) return null;
  const { load, since } = running[0];
  return {
    choice: load.kind,
    rate: load.rate,
    clients: running.map(({ node }) => node),
    load,
    since,
  };
}

export const startCommand = (load: RequestsLoad): Command => ({
  type: 'load',
  client: load.clients[0]!,
  load,
});

/** Returns the choices that work with the cluster's kind of keys. */
export const requestsChoicesOf = (world: World): readonly RequestsChoice[] =>
  (!world.dialect.convertsSamples && world.dialect.api === 'raw') ||
  world.settings['client.raw-keys']
    ? ['keys']
    : REQUESTS_CHOICES;

/** Returns the choice that is running or ran last. The slider starts this one. */
export const lastRequestsChoice = ({ traffic }: StableWorld): RequestsChoice =>
  traffic.lastRequests ?? 'keys';

/** Whether the load runs transactions in its client's session, which the user may need. */
export const usesSession = ({ kind }: Load): boolean =>
  kind === 'transfers' || kind === 'one-account';

export const requestsChoiceName = (kind: RequestsChoice): string => loadName({ kind });

const HINTS: Readonly<Record<RequestsChoice, () => string>> = {
  keys: () => t('Write new keys, and later overwrite them. Regions fill up and split.'),
  transfers: () => t('Move money between accounts. Locks come and go, and the total stays.'),
  'one-account': () => t('Move money to and from the same account. Transfers conflict and retry.'),
};

export const requestsChoiceHint = (choice: RequestsChoice): string => HINTS[choice]();
