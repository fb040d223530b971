// Finds the newest plain read or write for the Logs figure, with each store's applied value and what the read waits for.

import type { Bytes } from '../../../../base/bytes.ts';
import type { RegionId } from '../../../../tikv/ids.ts';
import { boundOf } from '../../../../tikv/raftstore/key-space.ts';
import { mapRegions, regionAt } from '../../../topics/cluster/region-map.ts';
import { storeValueOf, type StoreValue } from '../kit/store-data.ts';
import type { Operation, CallAttempt } from '../../../state/clients.ts';
import { entryAt } from '../../../state/log-window.ts';
import type { World } from '../../../state/world.ts';
import type { ReplicaLog } from './replica-logs.ts';
import type { MapKey } from '../../../topics/pd/ordered-map.ts';
import { spaceOfRequest } from '../../../../tikv/client/request.ts';

export interface ReadStore extends StoreValue {
  readonly isLeader: boolean;
  readonly term: number;
  readonly commit: number;
  readonly hasCommittedInTerm: boolean;
}

export interface NewestRead {
  readonly operation: Operation | null;
  readonly key: Bytes | null;
  /** The state of each store shown in the figure. */
  readonly stores: readonly ReadStore[];
  /** The read's newest call, or null for a write. */
  readonly attempt: CallAttempt | null;
  readonly isIndexOnItsWay: boolean;
}

function newestOf({ clients }: World): { operation: Operation | null; name: MapKey | null } {
  const operation = Object.values(clients)
    .flatMap(({ open, ended }) => [...ended.slice(-1), ...open])
    .filter(({ request }) => request.type === 'get' || request.type === 'put')
    .toSorted((a, b) => a.op - b.op)
    .at(-1);
  if (operation === undefined || !('key' in operation.request))
    return { operation: null, name: null };
  // Copy the operation, because the world mutates it in place and the figure's data must not change.
  const tries = (operation.tries ?? []).map((each) => ({ ...each }));
  const name = { space: spaceOfRequest(operation.request), key: operation.request.key };
  return { operation: { ...operation, tries }, name };
}

export function regionOfRead(world: World): RegionId | null {
  const { name } = newestOf(world);
  return name && regionAt(mapRegions(world), boundOf(name.space, name.key));
}

export function readOf(world: World, logs: readonly ReplicaLog[]): NewestRead {
  const { operation, name } = newestOf(world);
  const attempt = operation?.request.type === 'get' ? (operation.tries?.at(-1) ?? null) : null;
  const stores = logs.map(({ replica }): ReadStore => {
    const { role, term, commit, log } = replica;
    const isLeader = role === 'leader';
    const hasCommittedInTerm = (entryAt(log, commit)?.term ?? term) === term;
    return { ...storeValueOf(world, replica, name), isLeader, term, commit, hasCommittedInTerm };
  });
  const isIndexOnItsWay = world.flights.some(
    ({ kind, to }) => kind === 'read-index-answer' && to === attempt?.store,
  );
  return { operation, key: name?.key ?? null, stores, attempt, isIndexOnItsWay };
}
