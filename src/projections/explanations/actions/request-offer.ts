// Plans a client request so that it matches its key's kind, raw or transactional. A new key gets the kind that the
// cluster already uses.

import type { Bytes } from '../../../base/bytes.ts';
import { paragraph, t } from '../../../language/translate.ts';
import {
  isAutocommit,
  isBasic,
  isRawOnly,
  type ClientRequest,
  type PlainRequest,
  withoutSpace,
} from '../../../tikv/client/request.ts';
import type { NodeId } from '../../../tikv/ids.ts';
import type { KeySpace } from '../../../tikv/raftstore/key-space.ts';
import { requestWords } from '../../topics/clients/request-words.ts';
import { nextTransaction } from '../../topics/cluster/selectors.ts';
import { shown } from '../../state/format.ts';
import { SETUP_TXN } from '../../state/samples.ts';
import type { World } from '../../state/world.ts';
import { isKeyOfKind, kindOfKey, kindToCreate, newKeyKind, takesSamples } from './key-kinds.ts';
import { isInTransaction, withSetup } from './obstacles.ts';
import {
  inTransaction,
  requestCommands,
  simplePlan,
  unavailable,
  switchStaleReads,
  type ActionPlan,
  type ActionOffer,
} from './offer.ts';
import { isStaleRead } from '../../topics/transactions/staleness.ts';
import { advice } from '../../topics/wording/advice.ts';

export const ADAPTED_REQUESTS = [
  'put',
  'get',
  'read',
  'delete',
  'scan',
  'cas',
  'begin',
  'lock',
] as const;

export function requestOffer(world: World, client: NodeId, request: ClientRequest): ActionOffer {
  const planOf = (...requests: ClientRequest[]): ActionPlan =>
    simplePlan(
      t('{client} asked to {operation}.', { client, operation: requestWords(request) }),
      requestCommands(client, requests),
    );
  if (isInTransaction(world, client) && !isStaleRead(request)) {
    const keys = 'keys' in request ? request.keys : 'key' in request ? [request.key] : [];
    const raw = keys.find((key) => kindOfKey(world, key) === 'raw');
    if (raw === undefined) return planOf(request);
    return unavailable(
      t('{name} is a raw key, which a transaction does not see. Commit or roll back first.', {
        name: shown(raw),
      }),
    );
  }
  if (request.type === 'read') return readOffer(world, request, planOf(request));
  if (request.type === 'begin') return withSetup(world, planOf(request));
  if (!isKeyRequest(request)) return planOf(request);
  const known = 'key' in request ? knownKind(world, request.key) : null;
  const creates = known === null && 'value' in request;
  if ((known ?? (creates ? kindToCreate(world) : newKeyKind(world))) === 'raw')
    return { ...planOf(request), isSample: creates && takesSamples(world) };
  if (!world.dialect.convertsSamples && isBasic(request) && !isRawOnly(request))
    return planOf({ ...request, space: 'txn' });
  if (request.type === 'get' && request.read === undefined)
    return planOf({ type: 'read', keys: [request.key], at: null });
  if (request.type === 'get' || request.type === 'scan')
    return { ...planOf(...inTransaction(SETUP_TXN, request)), hidesTransaction: true };
  const write = writeInTransaction(request);
  if (write === null)
    return unavailable(
      paragraph([
        t('Only raw keys have compare and swap.'),
        advice(
          'begin',
          t('For {name}, use a transaction: begin, get, put and commit.', {
            name: shown(request.key),
          }),
        ),
      ]),
    );
  return withSetup(world, planOf(...inTransaction(nextTransaction(world), write)));
}

/** Also counts a transactional key that is about to be written, so that no raw key takes its name. */
const knownKind = (world: World, key: Bytes): KeySpace | null =>
  kindOfKey(world, key) ??
  (!world.dialect.convertsSamples && isKeyOfKind(world, 'txn', key) ? 'txn' : null);

/** Plans a `read`. It first converts raw sample keys, which `read` cannot see. A stale read enables resolved-ts. */
function readOffer(
  world: World,
  request: ClientRequest & { type: 'read' },
  plan: ActionPlan,
): ActionOffer {
  const raw = request.keys.filter((key) => kindOfKey(world, key) === 'raw');
  const userKey = raw.find((key) => !world.samples.raw.includes(key));
  if (userKey !== undefined)
    return unavailable(t('{name} is a raw key, so it has no versions.', { name: shown(userKey) }));
  const isOff = isStaleRead(request) && !world.settings['resolved-ts.enable'];
  const commands = isOff ? [switchStaleReads(true), ...plan.commands] : plan.commands;
  return withSetup(world, { ...plan, commands }, raw.length === 0 ? { convert: [] } : {});
}

type KeyRequest = Extract<PlainRequest, { type: (typeof ADAPTED_REQUESTS)[number] }>;

const isKeyRequest = (request: ClientRequest): request is KeyRequest =>
  ['put', 'get', 'delete', 'scan', 'cas'].includes(request.type);

/** Converts a transactional write to its raw form. The `try` command expects that form, and adapts it to the key's kind. */
export function toRawRequest(request: ClientRequest): ClientRequest {
  if (isAutocommit(request)) return withoutSpace(request);
  if (request.type === 'txn-put') return { ...request, type: 'put' };
  if (request.type === 'txn-delete') return { ...request, type: 'delete' };
  return request.type === 'insert' ? { ...request, type: 'cas', previous: null } : request;
}

export function writeInTransaction(
  request: Exclude<KeyRequest, { type: 'get' | 'scan' }>,
): ClientRequest | null {
  const { key } = request;
  if (request.type === 'delete') return { type: 'txn-delete', key };
  const { value } = request;
  if (request.type === 'put') return { type: 'txn-put', key, value };
  return request.previous === null ? { type: 'insert', key, value } : null;
}
