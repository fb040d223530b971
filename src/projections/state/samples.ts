// The page's own sample keys, and the operations that Loom ran for the visitor. Both come from the marks of commands.

import type { Bytes } from '../../base/bytes.ts';
import type { RegionId } from '../../tikv/ids.ts';

export interface Samples {
  /** These are still raw keys. */
  readonly raw: readonly Bytes[];
  /** These were made transactional. Only a replica that lags still has the raw key. */
  readonly converted: readonly Bytes[];
  /** The newest comes last. */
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

export const isSetupOp = ({ samples }: { readonly samples: Samples }, op: number): boolean =>
  samples.setupOps.includes(op);
