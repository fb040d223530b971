// Why a cluster cannot be opened or changed, in words for the person who asked.

import { refuse } from '../../lab/recording/recording-format.ts';
import type { Refused } from '../../lab/verbs/refusals.ts';
import { paragraph, t } from '../../language/translate.ts';
import { misfitWords } from '../../projections/topics/commands/refusal-words.ts';
import { ReplayRefused } from '../../sim/replay.ts';
import { roomAdvice } from '../protocol/storage-advice.ts';
import { isQuotaExceeded, reasonOf } from '../protocol/stored.ts';
import type { ClusterEntry } from '../storage/cluster-list.ts';
import type { EngineState } from '../protocol/protocol.ts';

/** You canceled a replay. */
export class RerunEnded extends Error {
  override readonly name = 'RerunEnded';
  /** What they want in its place: the cluster without its history, or another cluster. */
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

export const noRoom = (state: EngineState): Refused =>
  refuse(paragraph([t('The browser’s storage is full.'), roomAdvice(state)]), 'storage-full');

/** Null if the replay ended for another reason than a recording that does not fit, or a cancellation. */
export function replayRefusal(error: unknown): Refused | null {
  if (error instanceof ReplayRefused) return refuse(misfitWords(error.misfit), 'replay-differs');
  return error instanceof RerunEnded ? refuse(error.message, 'canceled') : null;
}

/** A refusal that a person can do something about. Null means a bug in Loom. */
export function refusalOf(error: unknown, state: EngineState): Refused | null {
  return isQuotaExceeded(error) ? noRoom(state) : replayRefusal(error);
}
