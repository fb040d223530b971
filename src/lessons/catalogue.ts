// The lessons and challenges that come with Loom.

import type { SceneSource } from '../scenes/scene-format.ts';
import { twoLeaders } from './challenges/two-leaders.ts';
import { stopWrites } from './challenges/stop-writes.ts';
import { loseAWrite } from './challenges/lose-a-write.ts';
import { readOld } from './challenges/read-old.ts';
import { noWinner } from './challenges/no-winner.ts';
import { forceSnapshot } from './challenges/force-snapshot.ts';
import { keepThePromise } from './challenges/keep-the-promise.ts';
import { leaveALock } from './challenges/leave-a-lock.ts';
import { wrongTotal } from './challenges/wrong-total.ts';
import { caseLostWrite } from './challenges/case-lost-write.ts';
import { caseWrongTotal } from './challenges/case-wrong-total.ts';
import { awayForLong } from './scenes/away-for-long.ts';
import { disruptive } from './scenes/disruptive.ts';
import { elect } from './scenes/elect.ts';
import { figure8 } from './scenes/figure-8.ts';
import { firstProgram } from './scenes/first-program.ts';
import { firstSplit } from './scenes/first-split.ts';
import { lease } from './scenes/lease.ts';
import { loseTheLeader } from './scenes/lose-the-leader.ts';
import { partition } from './scenes/partition.ts';
import { powerCut } from './scenes/power-cut.ts';
import { preVote } from './scenes/pre-vote.ts';
import { splitVote } from './scenes/split-vote.ts';
import { staleRead } from './scenes/stale-read.ts';
import { storeJoins } from './scenes/store-joins.ts';
import { twoBecomeOne } from './scenes/two-become-one.ts';
import { twoStores } from './scenes/two-stores.ts';
import { removed } from './scenes/removed.ts';
import { splitUnderAWrite } from './scenes/split-under-a-write.ts';
import { storeDies } from './scenes/store-dies.ts';
import { twoOfThreeLost } from './scenes/two-of-three-lost.ts';
import { threeZones } from './scenes/three-zones.ts';
import { whoCanWin } from './scenes/who-can-win.ts';
import { txnTwoKeys } from './scenes/txn-two-keys.ts';
import { txnSameKey } from './scenes/txn-same-key.ts';
import { txnReader } from './scenes/txn-reader.ts';
import { txnClientDies } from './scenes/txn-client-dies.ts';
import { txnTimestamps } from './scenes/txn-timestamps.ts';
import { txnDeadlock } from './scenes/txn-deadlock.ts';
import { txnSkew } from './scenes/txn-skew.ts';
import { txnAsync } from './scenes/txn-async.ts';
import { txnUnknown } from './scenes/txn-unknown.ts';
import { txnSplit } from './scenes/txn-split.ts';
import { writeDone } from './scenes/write-done.ts';
import { oneMap } from './scenes/one-map.ts';
import { rangeOrHash } from './scenes/range-or-hash.ts';
import { versionsSeek } from './scenes/versions-seek.ts';
import { clientMap } from './scenes/client-map.ts';
import { followerRead } from './scenes/follower-read.ts';
import { newLeaderRead } from './scenes/new-leader-read.ts';
import { txnAsyncRecovery } from './scenes/txn-async-recovery.ts';
import { hotRegion } from './scenes/hot-region.ts';
import { losePdLeader } from './scenes/lose-pd-leader.ts';
import { OPERATIONS } from './operations/all.ts';
import { STORIES } from './stories/all.ts';

export interface Group {
  readonly title: string;
  readonly lessons: readonly SceneSource[];
  /** For those who want to know more about one of them. */
  readonly more: readonly SceneSource[];
}

/** All lessons, in the order in which a teacher would show them. */
export const COURSE: readonly Group[] = [
  {
    title: 'Keys',
    lessons: [oneMap, rangeOrHash, versionsSeek, clientMap],
    more: [],
  },
  {
    title: 'Elections',
    lessons: [elect, loseTheLeader, whoCanWin, splitVote, disruptive],
    more: [preVote],
  },
  {
    title: 'The log',
    lessons: [writeDone, powerCut, twoStores, figure8, awayForLong],
    more: [newLeaderRead, followerRead],
  },
  {
    title: 'Regions',
    lessons: [firstSplit, splitUnderAWrite, storeJoins, hotRegion, threeZones],
    more: [twoBecomeOne],
  },
  {
    title: 'Transactions',
    lessons: [txnTwoKeys, txnSameKey, txnReader, txnClientDies, txnTimestamps],
    more: [txnDeadlock, txnSkew, txnAsync, txnAsyncRecovery, txnSplit, txnUnknown, firstProgram],
  },
  {
    title: 'Disasters',
    lessons: [partition, lease, storeDies, removed, twoOfThreeLost],
    more: [staleRead],
  },
];

export const SCENES: readonly SceneSource[] = COURSE.flatMap(({ lessons, more }) => [
  ...lessons,
  ...more,
]);

/** What visitors try to reach by themselves, under the eyes of the referee. */
export const CHALLENGES: readonly SceneSource[] = [
  twoLeaders,
  stopWrites,
  loseAWrite,
  readOld,
  noWinner,
  forceSnapshot,
  keepThePromise,
  leaveALock,
  wrongTotal,
  caseLostWrite,
  caseWrongTotal,
];

/** Scenes beside the course, with a section of their own in the list of lessons. It may repeat a lesson of the course. */
export interface Track {
  readonly title: string;
  /** One sentence under the title. */
  readonly about: string;
  readonly scenes: readonly SceneSource[];
}

export const OPERATORS_TRACK: Track = {
  title: 'Operations',
  about: 'Rehearse what you will be paged for, with pd-ctl’s own commands.',
  scenes: [...OPERATIONS, losePdLeader, twoBecomeOne],
};

export const TRACKS: readonly Track[] = [
  OPERATORS_TRACK,
  {
    title: 'True stories',
    about: 'Real bugs from TiKV’s history. You are the detective.',
    scenes: STORIES.map(({ scene }) => scene),
  },
];

/** The scenes that play to their end by themselves. Each has golden values. */
export const SCRIPTED: readonly SceneSource[] = [
  ...new Set([...SCENES, ...TRACKS.flatMap(({ scenes }) => scenes)]),
];

/** Every scene that a referee can grade, or that is listed as a challenge. */
export const ALL_CHALLENGES: readonly SceneSource[] = [...CHALLENGES, ...OPERATIONS];

/** Everything that can be opened by its name. */
export const BUILT_IN: readonly SceneSource[] = [...SCRIPTED, ...CHALLENGES];
