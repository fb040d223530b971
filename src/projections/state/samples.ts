// Tracks the sample keys that Loom puts in a new cluster, and the operations that it runs to prepare the cluster for the
// user. Both are identified by tags (marks) on commands.

import type { Bytes } from '../../base/bytes.ts';
import { isLoadOp } from '../../tikv/client/load-runner.ts';
import type { Micros, RegionId } from '../../tikv/ids.ts';

export interface SampleKeys {
  /** The sample keys that are still raw. */
  readonly raw: readonly Bytes[];
  /** The sample keys that were made transactional. Only a lagging replica still has the raw key. */
  readonly converted: readonly Bytes[];
  /** The keys that the cluster started with. */
  readonly given: readonly Bytes[];
  /** Those of them that no request has named since. */
  readonly unused: readonly Bytes[];
  /** The operations that Loom ran to prepare the cluster, oldest first. */
  readonly setupOps: readonly number[];
  /** Those of them that an author hid, as opposed to those that a button or a new cluster needs. */
  readonly hiddenOps: readonly number[];
  /** The log entries that `setupOps` produced. */
  readonly setupEntries: readonly EntryPlace[];
  /** Until this time, events count as the effects of hidden work. */
  readonly hiddenUntil: Micros;
}

interface EntryPlace {
  readonly op: number;
  readonly region: RegionId;
  readonly index: number;
  readonly term: number;
}

export const SETUP_OPS_KEPT = 500;

/** The name of the transactions that Loom itself runs to prepare the cluster. */
export const SETUP_TXN = 'setup';

export const isSetupOp = ({ samples }: { readonly samples: SampleKeys }, op: number): boolean =>
  samples.setupOps.includes(op);

/** Returns a predicate that matches the operations that belong to neither a workload nor the setup. */
export const isUserOpIn =
  (world: { readonly samples: SampleKeys }) =>
  ({ op }: { readonly op: number }): boolean =>
    !isLoadOp(op) && !isSetupOp(world, op);
