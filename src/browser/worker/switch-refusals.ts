// Builds the messages that tell the user why a cluster cannot be opened or changed.

import { refuse } from '../../lab/recording/recording-format.ts';
import type { Refused } from '../../lab/verbs/refusals.ts';
import { paragraph, t } from '../../language/translate.ts';
import { mismatchWords } from '../../projections/topics/commands/refusal-words.ts';
import { ReplayRefused } from '../../sim/replay.ts';
import { freeSpaceAdvice } from '../protocol/storage-advice.ts';
import { isQuotaExceeded, reasonOf } from '../protocol/open-database.ts';
import type { ClusterEntry } from '../storage/cluster-list.ts';
import type { EngineState } from '../protocol/protocol.ts';

/** Thrown when the user cancels a replay. */
export class RerunEnded extends Error {
  override readonly name = 'RerunEnded';
  /** What the user chose instead: to continue from the disks without the history, or to open another cluster. */
  readonly instead: 'disks' | 'other';

  constructor(instead: 'disks' | 'other') {
    super(t('You canceled it.'));
    this.instead = instead;
  }
}

/** `hasOwner` is true only if another tab has said that it has the cluster open. */
export const lockRefusal = ({ name }: ClusterEntry, hasOwner: boolean): Refused =>
  refuse(
    hasOwner
      ? t('{name} is open in another tab. Close it there first.', { name })
      : t('{name} is still locked. If Loom is open in other tabs, close them and try again.', {
          name,
        }),
    'open-elsewhere',
  );

export const clusterGone = (): Refused => refuse(t('This cluster is gone.'), 'no-cluster');

export const newerWords = (): string =>
  t(
    'A newer version of Loom wrote the clusters in this browser, so this version does not touch them.',
  );

export const bugRefusal = (error: unknown): Refused =>
  refuse(
    t('Loom cannot start it. That is a bug in Loom: {error}', { error: reasonOf(error) }),
    'cannot-start',
  );

export const storageFullRefusal = (state: EngineState): Refused =>
  refuse(paragraph([t('The browser’s storage is full.'), freeSpaceAdvice(state)]), 'storage-full');

/** Converts the error from a diverged or canceled replay to an error result. Returns null for any other error. */
export function replayRefusal(error: unknown): Refused | null {
  if (error instanceof ReplayRefused) return refuse(mismatchWords(error.misfit), 'replay-differs');
  return error instanceof RerunEnded ? refuse(error.message, 'canceled') : null;
}

/** Converts an error to a message that the user can act on. Returns null if the error is a bug in Loom. */
export function switchRefusalOf(error: unknown, state: EngineState): Refused | null {
  return isQuotaExceeded(error) ? storageFullRefusal(state) : replayRefusal(error);
}
