// The view model of the “What if” screen, which compares two runs. Each has a cluster picture and a timeline band.

import { countWhile } from '../../../base/sorted.ts';
import { must } from '../../../base/assert.ts';
import type { WhatIfChange } from '../../../lab/verbs/verb.ts';
import { changeWords, type ChangeWords } from '../../../lab/what-if/change-words.ts';
import { changedCommand } from '../../../lab/what-if/change.ts';
import type { HistoryFrames, WorldFrame, PlayableWhatIf } from '../../../lab/what-if/frames.ts';
import type { RequestedOp } from '../../../lab/what-if/outcome.ts';
import { operationStatus } from '../../../lab/what-if/verdict.ts';
import type { WhatIfSide } from '../../../lab/what-if/what-if.ts';
import { t } from '../../../language/translate.ts';
import { versionsNow } from '../../../projections/topics/transactions/key-lookup.ts';
import { hasManyRegions, leaderOf } from '../../../projections/topics/cluster/selectors.ts';
import type { VisibleNodes } from '../../../projections/pictures/cluster/overview.ts';
import {
  regionStatus,
  type RegionStatus,
} from '../../../projections/topics/status/region-status.ts';
import { duration, listed, nodeName, seconds, shown } from '../../../projections/state/format.ts';
import type { World } from '../../../projections/state/world.ts';
import { requestWords } from '../../../projections/topics/clients/request-words.ts';
import type { Recording } from '../../../sim/recording.ts';
import type { Micros } from '../../../tikv/ids.ts';
import { regionShown } from '../../state/cluster/world-queries.ts';
import type { SceneState } from '../../state/lesson/scene-store.ts';
import { perspectiveAt, perspectiveOfRun } from '../../state/lesson/scene-perspective.ts';

export const SIDES: readonly WhatIfSide[] = ['yours', 'other'];

export const opposite = (side: WhatIfSide): WhatIfSide => (side === 'yours' ? 'other' : 'yours');

export const isOwnRun = (scene: SceneState): boolean => perspectiveOfRun(scene).actor === 'you';

export const runNameOf = (scene: SceneState): string =>
  isOwnRun(scene) ? t('Your run') : t('The lesson’s run');

export function historyNameOf(
  scene: SceneState,
  { name }: PlayableWhatIf,
  side: WhatIfSide,
): string {
  return side === 'other' ? name : runNameOf(scene);
}

/** Describes a change. Its command is attributed to “you” or to the lesson, depending on when it was issued. */
export function changeInScene(
  scene: SceneState,
  recording: Recording,
  change: WhatIfChange,
): ChangeWords {
  const { at } = change.type === 'rule-off' ? change : changedCommand(recording, change);
  return changeWords(recording, change, perspectiveAt(scene, at));
}

export const worldAt = ({ frames }: HistoryFrames, at: Micros): World =>
  must(frames[Math.max(0, countWhile(frames, (frame) => frame.at <= at) - 1)], 'a frame').world;

const isOnlyRaft = ({ world }: WorldFrame): boolean =>
  !hasManyRegions(world) &&
  world.transactions.list.length === 0 &&
  Object.values(world.nodes).every(({ kind, status }) => kind === 'store' || status === 'up');

/**
 * Chooses the nodes to draw. With one Region and only raw requests, the timelines already show what the clients did, so
 * the picture needs only the stores, unless a client or PD goes down.
 */
export const castOf = ({ yours, other }: PlayableWhatIf): VisibleNodes =>
  [...yours.frames, ...other.frames].every(isOnlyRaft) ? 'stores' : 'all';

export interface BandSegment {
  readonly from: Micros;
  readonly to: Micros;
  readonly words: string;
  /** The label without the duration, for use where the full label does not fit. */
  readonly shortWords: string;
  /** Whether every Region has a working leader (`led`), some have none (`nobody`), or keys are locked. */
  readonly look: 'led' | 'nobody' | 'locked';
}

const HAS_WORKING_LEADER: Readonly<Record<RegionStatus['kind'], boolean>> = {
  starting: false,
  absent: false,
  forced: false,
  'no-majority': false,
  electing: false,
  leaderless: false,
  impaired: false,
  rivals: true,
  led: true,
};

/** A short label for the cluster's state. In order of priority, it reports a missing leader, locked keys or the leader. */
export function clusterStateOf(world: World): Pick<BandSegment, 'words' | 'look'> {
  const regions = Object.keys(world.regions).map(Number);
  const isMany = regions.length > 1;
  const withoutLeader = regions.filter(
    (region) => !HAS_WORKING_LEADER[regionStatus(world, region).kind],
  );
  if (regions.length === 0 || withoutLeader.some((region) => leaderOf(world, region) === null))
    return { look: 'nobody', words: isMany ? t('Regions without a leader') : t('no leader') };
  if (withoutLeader.length > 0)
    return {
      look: 'nobody',
      words: isMany ? t('Regions without a working leader') : t('no working leader'),
    };
  const locked = versionsNow(world).flatMap(({ key, lock }) => (lock === null ? [] : shown(key)));
  if (locked.length > 0)
    return {
      look: 'locked',
      words:
        locked.length > 2
          ? t('{count, plural, one {# key} other {# keys}} locked', { count: locked.length })
          : t('{list} locked', { list: listed(locked) }),
    };
  const leader = leaderOf(world, regionShown(world, null))?.store ?? '';
  return {
    look: 'led',
    words: isMany
      ? t('every Region has a leader')
      : t('{store} is the leader', { store: nodeName(leader) }),
  };
}

export function bandSegmentsOf({ frames }: HistoryFrames, end: Micros): BandSegment[] {
  const starts = frames
    .map(({ at, world }) => ({ from: at, ...clusterStateOf(world) }))
    .filter(({ words }, i, all) => words !== all[i - 1]?.words);
  return starts.map((start, i) => {
    const next = starts[i + 1]?.from;
    const isTimed = start.look === 'nobody' && next !== undefined && i > 0;
    const words = isTimed
      ? t('{state}, about {time}', { state: start.words, time: duration(next - start.from) })
      : start.words;
    return { ...start, words, shortWords: start.words, to: next ?? end };
  });
}

export function operationWords(operation: RequestedOp): string {
  const request = requestWords(operation.request);
  const took = seconds((operation.endedAt ?? operation.startedAt) - operation.startedAt);
  return {
    ok: t('{request} took {took}', { request, took }),
    failed: t('{request} failed after {took}', { request, took }),
    undetermined: t('{request} has an unknown outcome', { request }),
    abandoned: t('{request} died with {client}', { request, client: operation.client }),
    open: t('{request} is still waiting', { request }),
    refused: t('{request} was refused', { request }),
  }[operationStatus(operation)];
}
