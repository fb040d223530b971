// The rules that help PD save as much data as possible in an unsafe recovery. Rules that also apply to stores are in
// raftstore/recovery-rules.ts.

import type { Procedure, Rule } from '../rules/rule.ts';

/**
 * PD does not tell a replica that it was removed while its Region has no majority, or while a recovery is running. The
 * replica would delete its data, which may be the last copy.
 */
export const keepLastCopy: Procedure = { id: 'pd/keep-last-copy', source: null, edition: 3 };

/**
 * During a recovery, PD forgets a Region if no survivor has caught up with its epoch, even if most of its voters are on
 * running stores. Otherwise PD would reject the survivors' heartbeats as stale.
 */
export const forgetUnheldRegions: Procedure = {
  id: 'pd/forget-unheld-regions',
  source: null,
  edition: 3,
};

/**
 * Keys that only an outdated replica holds become a new Region with that replica's data. Otherwise the recovery would
 * cover them with an empty Region, and lose data that had survived.
 */
export const salvageKeys: Procedure = { id: 'pd/salvage-keys', source: null, edition: 3 };

/**
 * If another survivor has a higher term than the one that PD chose as leader, PD tells the chosen one to campaign above
 * that term. Otherwise the other survivor would ignore its vote requests.
 */
export const forceAboveTerms: Rule<{
  /** The highest term among the Region's survivors. */
  highestTerm: number;
  /** The term of the survivor that PD chose as leader. */
  chosenTerm: number;
}> = {
  id: 'pd/force-above-terms',
  source: null,
  edition: 3,
  holds: ({ highestTerm, chosenTerm }) => highestTerm > chosenTerm,
  off: () => false,
};

/**
 * After a restart, PD no longer knows which splits and merges it approved, but clients may have cached the resulting
 * versions. A recovery therefore gives a Region a version above any that those splits and merges could have produced.
 */
export const outrankForgotten: Procedure = { id: 'pd/outrank-forgotten', source: null, edition: 4 };

/**
 * An outdated survivor may still apply a split that it missed. A Region that is created from salvaged keys gets a
 * higher version than such a split can produce. Otherwise the Regions from the split could look newer and displace it.
 */
export const outrankMissedSplit: Procedure = {
  id: 'pd/outrank-missed-split',
  source: null,
  edition: 4,
};

/**
 * PD turns a deleted store that looks empty into a tombstone only if it knows a Region for every key, and no recovery
 * is running. A Region that is missing from PD's map may still have a replica on the store, and a recovery needs the
 * store's reports.
 */
export const buryWithWholeMap: Rule<{
  /** The number of key ranges for which PD knows no Region. */
  unknownRanges: number;
  /** True if an unsafe recovery is running. */
  isRecovering: boolean;
}> = {
  id: 'pd/bury-with-whole-map',
  source: null,
  edition: 4,
  holds: ({ unknownRanges, isRecovering }) => unknownRanges === 0 && !isRecovering,
  off: () => true,
};
