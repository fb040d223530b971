// Tracks the page's sample keys, and the setup operations that Loom ran for the user. Both come from marks on commands.

import type { Bytes } from '../../base/bytes.ts';
import type { RegionId } from '../../tikv/ids.ts';

export interface SampleKeys {
  /** The sample keys that are still raw. */
  readonly raw: readonly Bytes[];
  /** The sample keys that were made transactional. Only a lagging replica still has the raw key. */
  readonly converted: readonly Bytes[];
  /** Oldest first. */
  readonly setupOps: readonly number[];
  /** The log entries that those operations became. */
  readonly setupEntries: readonly EntryPlace[];
}

interface EntryPlace {
  readonly region: RegionId;
  readonly index: number;
  readonly term: number;
}

export const SETUP_OPS_KEPT = 500;

/** Loom's own transactions have this name. */
export const SETUP_TXN = 'setup';

export const isSetupOp = ({ samples }: { readonly samples: SampleKeys }, op: number): boolean =>
  samples.setupOps.includes(op);
