// Why a cluster cannot be opened or changed, in words for the person who asked.

import { ReplayRefused } from '../../sim/replay.ts';
import { isQuotaExceeded, reasonOf } from '../protocol/stored.ts';
import type { ClusterEntry } from '../storage/cluster-list.ts';
import { RerunEnded } from './running-cluster.ts';

export const openElsewhere = ({ name }: ClusterEntry): string =>
  `${name} is open in another tab. Close it there first.`;

export const cannotReplay = (error: unknown): string =>
  `Loom cannot replay this recording: ${reasonOf(error)}. It was edited, or made by another version of Loom.`;

/** What a person can do something about; null: a bug of ours. */
export function refusalOf(error: unknown): string | null {
  if (error instanceof ReplayRefused || error instanceof RerunEnded) return error.message;
  return isQuotaExceeded(error) ? "The browser's storage is full. Delete a cluster first." : null;
}
