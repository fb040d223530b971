// Computes the age of a timestamp, and finds the replicas that served or rejected a stale read.

import { t } from '../../../language/translate.ts';
import type { ClientRequest, StalePath } from '../../../tikv/client/request.ts';
import type { Micros, NodeId } from '../../../tikv/ids.ts';
import { physicalOf } from '../../../tikv/mvcc/timestamp.ts';
import { pdNode } from '../cluster/pd-group.ts';
import { instantOn } from '../cluster/selectors.ts';
import type { Operation } from '../../state/clients.ts';
import { duration } from '../../state/format.ts';
import type { World } from '../../state/world.ts';

export type StaleReadRequest = Extract<ClientRequest, { type: 'read' }> & {
  readonly read: StalePath;
};

export const isStaleRead = (request: ClientRequest): request is StaleReadRequest =>
  request.type === 'read' && request.read?.type === 'stale';

/** Uses PD's clock, unless PD's timestamps are ahead of it, as they are after a restart. */
export const ageOf = (world: World, ts: number, now = world.at): Micros =>
  Math.max(
    now - instantOn(world, pdNode(world), physicalOf(ts) * 1000),
    (physicalOf(world.pd.timestamp) - physicalOf(ts)) * 1000,
  );

export const ageWords = (world: World, ts: number, now = world.at): string =>
  ts === 0 ? t('none yet') : t('{age} ago', { age: duration(ageOf(world, ts, now)) });

/** The stores that answered a finished stale read. There are none if any part of it had to fall back. */
export function servedAloneBy({ used = [] }: Operation): NodeId[] {
  if (used.some(({ path }) => path !== 'stale')) return [];
  return [...new Set(used.map(({ store }) => store))].toSorted();
}

/** A store that has refused the read, because its safe-ts was too old. */
export const notReadyStore = ({ reads = [] }: Operation): NodeId | undefined =>
  reads.find(({ error }) => error?.type === 'DataIsNotReady')?.store;
