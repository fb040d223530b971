// The sentences that describe the rules for stale reads.

import { t } from '../../../language/translate.ts';
import type { RuleWords } from './rule-entry.ts';

export const STALE_READ_RULES: Readonly<Record<string, RuleWords>> = {
  'resolved-ts/raise-max-ts': () =>
    t(
      'A store raises its max_ts to the timestamp that it resolves, so that no async or one-phase commit lands below it.',
    ),
  'resolved-ts/count-memory-locks': () =>
    t(
      'A resolved timestamp stays behind the async and one-phase commits that are still being replicated, because they may already have their commit timestamps.',
    ),
  'resolved-ts/confirm-leader': () =>
    t(
      'A leader resolves a timestamp only after a majority confirms that it still leads, because a successor may have committed more.',
    ),
  'resolved-ts/scan-before-resolving': () =>
    t(
      'A new leader applies an entry of its own term before it looks for locks, so that it finds those of its predecessor.',
    ),
  'resolved-ts/stop-at-locks': () =>
    t('A resolved timestamp stays at or below the start of the Region’s oldest prewrite.'),
  'resolved-ts/freeze-source': () =>
    t(
      'The source of a merge resolves no more timestamps, because the target may already take writes for its keys.',
    ),
  'resolved-ts/wait-for-index': () =>
    t(
      'A resolved timestamp becomes a replica’s safe-ts only once the replica has applied the entry that came with it, because it may lack commits until then.',
    ),
  'resolved-ts/merge-takes-minimum': () =>
    t(
      'A merged replica takes the lower of the two safe timestamps, and ignores those that were resolved before the merge, because they cover only some of its keys.',
    ),
  'resolved-ts/pause-for-snapshot': () =>
    t(
      'A replica has no safe-ts while it installs a snapshot, because its applied index is ahead of its data.',
    ),
  'resolved-ts/forget-lost-indexes': () =>
    t(
      'In an unsafe recovery, a replica forgets the resolved timestamps that wait for entries, because other entries may take their place.',
    ),
  'resolved-ts/read-within-safe-ts': () =>
    t(
      'A replica answers a stale read alone only at or below its safe-ts, because it may lack newer commits.',
    ),
};
