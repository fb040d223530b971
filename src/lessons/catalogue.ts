// Lists the built-in scenes (lessons, challenges and the like), in the order that `road.ts` defines.

import { t } from '../language/translate.ts';
import type { SceneSource } from '../scenes/scene-format.ts';
import { twoLeaders } from './challenges/two-leaders.ts';
import { stopWrites } from './challenges/stop-writes.ts';
import { loseAWrite } from './challenges/lose-a-write.ts';
import { readOld } from './challenges/read-old.ts';
import { noWinner } from './challenges/no-winner.ts';
import { forceSnapshot } from './challenges/force-snapshot.ts';
import { keepThePromise } from './challenges/keep-the-promise.ts';
import { KEEP_UP } from './challenges/keep-up.ts';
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
import { fourStores } from './scenes/four-stores.ts';
import { lease } from './scenes/lease.ts';
import { loseTheLeader } from './scenes/lose-the-leader.ts';
import { partition } from './scenes/partition.ts';
import { powerCut } from './scenes/power-cut.ts';
import { preVote } from './scenes/pre-vote.ts';
import { splitVote } from './scenes/split-vote.ts';
import { readNearby } from './scenes/read-nearby.ts';
import { staleRead } from './scenes/stale-read.ts';
import { storeJoins } from './scenes/store-joins.ts';
import { mergeFails } from './scenes/merge-fails.ts';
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
import { txnLockFirst } from './scenes/txn-lock-first.ts';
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
import { OPENINGS } from './openings/all.ts';
import { OPERATIONS } from './operations/all.ts';
import { CHAPTERS, familyOf, ITEMS, placeOf, type Chapter, type ItemKind } from './road.ts';
import { STORIES } from './stories/all.ts';

const SOURCES: readonly SceneSource[] = [
  awayForLong,
  caseLostWrite,
  caseWrongTotal,
  clientMap,
  disruptive,
  elect,
  figure8,
  firstProgram,
  firstSplit,
  followerRead,
  forceSnapshot,
  fourStores,
  hotRegion,
  keepThePromise,
  lease,
  leaveALock,
  loseAWrite,
  losePdLeader,
  loseTheLeader,
  newLeaderRead,
  noWinner,
  oneMap,
  partition,
  powerCut,
  preVote,
  rangeOrHash,
  readOld,
  removed,
  splitUnderAWrite,
  splitVote,
  readNearby,
  staleRead,
  stopWrites,
  storeDies,
  storeJoins,
  threeZones,
  twoBecomeOne,
  mergeFails,
  twoLeaders,
  twoOfThreeLost,
  twoStores,
  txnAsync,
  txnAsyncRecovery,
  txnClientDies,
  txnDeadlock,
  txnLockFirst,
  txnReader,
  txnSameKey,
  txnSkew,
  txnSplit,
  txnTimestamps,
  txnTwoKeys,
  txnUnknown,
  versionsSeek,
  whoCanWin,
  writeDone,
  wrongTotal,
  ...KEEP_UP,
  ...OPENINGS,
  ...OPERATIONS,
  ...STORIES.map(({ scene }) => scene),
];

const ORDER: readonly string[] = ITEMS.filter((item) => familyOf(item) === 'scene').map(
  ({ id }) => id,
);

/** Every scene that can be opened by its id. */
export const BUILT_IN: readonly SceneSource[] = SOURCES.toSorted(
  (a, b) => ORDER.indexOf(a.id) - ORDER.indexOf(b.id),
);

const ofKinds = (...kinds: ItemKind[]): SceneSource[] =>
  BUILT_IN.filter(({ id }) => kinds.some((kind) => kind === placeOf(id)?.kind));

/** All lessons, both on the main course path and under “Go deeper”. */
export const SCENES: readonly SceneSource[] = ofKinds('lesson');

/** Goals that users try to reach on their own. Loom checks whether they succeed. */
export const CHALLENGES: readonly SceneSource[] = ofKinds('challenge');

/** The scenes that run to the end without user input. Each is covered by a golden test. */
export const SCRIPTED: readonly SceneSource[] = ofKinds(
  'lesson',
  'story',
  'drill',
  'opening',
  'closing',
);

export interface SceneGroup {
  readonly title: () => string;
  readonly scenes: readonly SceneSource[];
}

const scenesIn = (chapter: Chapter | null): SceneSource[] =>
  BUILT_IN.filter(({ id }) => placeOf(id)?.chapter === chapter).filter(
    (scene) => !OPENINGS.includes(scene),
  );

/** The scenes that teachers can choose from, by chapter, then the operator drills. Openings and closings are left out. */
export const SCENE_GROUPS: readonly SceneGroup[] = [
  ...CHAPTERS.map((chapter) => ({ title: chapter.title, scenes: scenesIn(chapter) })),
  { title: () => t('For operators'), scenes: scenesIn(null) },
];
