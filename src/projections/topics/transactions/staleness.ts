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

/** Returns a timestamp's age by PD's clock, or by PD's latest timestamp if that is ahead, as after a restart. */
export const ageOf = (world: World, ts: number, now = world.at): Micros =>
  Math.max(
    now - instantOn(world, pdNode(world), physicalOf(ts) * 1000),
    (physicalOf(world.pd.timestamp) - physicalOf(ts)) * 1000,
  );

export const ageWords = (world: World, ts: number, now = world.at): string =>
  ts === 0 ? t('none yet') : t('{age} ago', { age: duration(ageOf(world, ts, now)) });

/** Returns the stores that served a finished stale read, or none if any part of it fell back to a normal read. */
export function servedAloneBy({ used = [] }: Operation): NodeId[] {
  if (used.some(({ path }) => path !== 'stale')) return [];
  return [...new Set(used.map(({ store }) => store))].toSorted();
}

/** Returns the first store that rejected the stale read because its safe-ts was too old, if any. */
export const notReadyStore = ({ reads = [] }: Operation): NodeId | undefined =>
  reads.find(({ error }) => error?.type === 'DataIsNotReady')?.store;
