// A membership change that waits for PD to allocate ids for its new peers.

import type { RegionId } from '../ids.ts';
import type { AdminRequest } from '../raftstore/admin-command.ts';

/** A membership change that still needs peer ids from PD. */
export interface PendingChange {
  readonly regionId: RegionId;
  readonly request: AdminRequest;
  readonly needed: number;
  readonly ids: readonly number[];
}

/** The maximum number of changes waiting for PD. Beyond that, the oldest is dropped. */
export const PENDING_CHANGES_MAX = 16;
