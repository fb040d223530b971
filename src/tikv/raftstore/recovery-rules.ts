// The guards that keep what an unsafe recovery discards from acting on what it saves. Each can be switched off by its name.

import { microsOf, type Settings } from '../config.ts';
import { inForce } from '../editions.ts';
import type { Micros } from '../ids.ts';

type Broken = readonly string[];

/** Whether a forced leader cancels its own removal, if its log holds one. Otherwise it may destroy the last copy. */
export const cancelsOwnRemoval = (broken: Broken): boolean =>
  inForce('raftstore/cancel-own-removal', broken);

/** Whether a survivor that has applied more than its log holds goes on from its data. Otherwise it can never catch up with itself. */
export const forcesFromApplied = (broken: Broken): boolean =>
  inForce('raftstore/force-from-applied', broken);

/** Whether a store disregards, during a recovery, what others say about the end of its replicas. */
export const distrustsNews = (broken: Broken): boolean =>
  inForce('raftstore/distrust-lost-news', broken);

/** Whether PD and the stores keep a removal from a replica while its Region has no majority, or a recovery runs. */
export const keepsLastCopy = (broken: Broken): boolean => inForce('pd/keep-last-copy', broken);

/** Whether a recovered Region gets an epoch above those of its tombstones and of PD's old route, and drops the members that ended there. */
export const outranksTombstones = (broken: Broken): boolean =>
  inForce('raftstore/outrank-tombstones', broken);

/** Whether stores and PD drop what arrives from a store that a recovery gave up. */
export const ignoresFailedStores = (broken: Broken): boolean =>
  inForce('raftstore/ignore-failed-stores', broken);

/** Whether a recovery counts the voters that a Region will have once the survivor has applied its whole log. */
export const countsComingVoters = (broken: Broken): boolean =>
  inForce('pd/count-coming-voters', broken);

/** Whether PD forgets every Region that no survivor holds in that state, even one whose listed voters are alive. */
export const forgetsUnheldRegions = (broken: Broken): boolean =>
  inForce('pd/forget-unheld-regions', broken);

/** Whether keys that only an outdated replica holds become a new Region with its data, rather than an empty one. */
export const salvagesKeys = (broken: Broken): boolean => inForce('pd/salvage-keys', broken);

/** Whether PD tells a chosen survivor the highest term that another has reported. Otherwise that one may ignore its vote requests. */
export const forcesAboveTerms = (broken: Broken): boolean =>
  inForce('pd/force-above-terms', broken);

/** Whether a store tells PD whom its forced leaders wait for, so that a timeout names those stores. */
export const namesHoldup = (broken: Broken): boolean => inForce('pd/name-holdup', broken);

/** Whether a PD that has restarted lifts a recovered Region above every version that it may have allowed before. */
export const outranksForgotten = (broken: Broken): boolean =>
  inForce('pd/outrank-forgotten', broken);

/** Whether salvaged keys get a version above that of any split that an outdated survivor may still apply. */
export const outranksMissedSplit = (broken: Broken): boolean =>
  inForce('pd/outrank-missed-split', broken);

/** Whether PD buries a deleted store only while it knows a Region for every key, and no unsafe recovery is running. */
export const buriesWithWholeMap = (broken: Broken): boolean =>
  inForce('pd/bury-with-whole-map', broken);

/** Whether a store deletes a replica on another node's word only while PD vouches that its keys have a majority. */
export const leasesRemovals = (broken: Broken): boolean =>
  inForce('raftstore/removal-lease', broken);

/**
 * PD vouches for a store for this long after hearing it, and that answer is good for as long again. Both have run out
 * by the time that PD calls the store Disconnected, which is when a recovery may begin.
 */
export const removalLease = (settings: Settings): Micros =>
  microsOf(settings['pd.max-store-disconnect']) / 2;
