// What a figure is drawn from: one run of a cluster, up to one instant.

import type { JournalRecord, LoomEvent } from '../../../sim/record.ts';
import type { Micros } from '../../../tikv/ids.ts';
import type { World } from '../../state/world.ts';

export interface FigureRun {
  readonly world: World;
  /** The records that the world was folded from, oldest first, as far as `isDrawnFrom` keeps them. */
  readonly records: readonly JournalRecord[];
  /** Bars that have not ended reach this instant. */
  readonly now: Micros;
}

/** These events are most of a journal, and the world already knows which messages are in flight. */
const TRAFFIC: ReadonlySet<LoomEvent['type']> = new Set([
  'network/sent',
  'network/delivered',
  'disk/write-started',
  'disk/durable',
]);

export const isDrawnFrom = ({ event }: JournalRecord): boolean => !TRAFFIC.has(event.type);
