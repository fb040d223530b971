// Chooses where a generated lesson pauses after an action: at notable events (turning points), such as a lost leader or a
// deadlock, and finally at the state closest to the one in which the user took the next action.

import { must } from '../../base/assert.ts';
import type {
  NarrationKind,
  Narration,
} from '../../projections/explanations/narrator/narration.ts';
import { isSettled } from '../../projections/topics/clients/client-status.ts';
import { hasLoad } from '../../projections/topics/cluster/selectors.ts';
import { SECOND, type Micros } from '../../tikv/ids.ts';
import type { RunSegment } from './segments.ts';
import type { LessonDryRun } from './dry-run.ts';
import {
  CLOSE_ENOUGH,
  differInHousekeepingOnly,
  distance,
  fingerprintOf,
  type Fingerprint,
} from './fingerprint.ts';
import { conditionsMet, firstMet, roundDuration, roundingUnit } from './waits.ts';

export interface LessonStop {
  /** The condition or duration to wait for, or null to stop as soon as the action's lines have run. */
  readonly until: string | null;
  /** How long the lesson may wait for `until`, such as `30s`. */
  readonly within: string;
  /** Whether only Regions and their leaders have changed since the action's previous stop. */
  readonly isHousekeeping?: boolean;
}

interface Stops {
  readonly stops: LessonStop[];
  /** The distance between the last stop's fingerprint and the run's. */
  readonly distance: number;
}

interface Moment {
  /** The time since the action. */
  readonly time: Micros;
  readonly narration: Narration;
  /** The wait conditions that hold at this moment. */
  readonly met: ReadonlySet<string>;
  /** Whether a wait condition has just become true. If not, a lesson can reach this moment only with a fixed delay. */
  readonly isNew: boolean;
  readonly situation: Fingerprint;
  readonly distance: number;
}

/** Events that get their own lesson step, even though the action is still in progress. */
const TURNING_POINTS: ReadonlySet<NarrationKind> = new Set([
  'leader-out',
  'key-leader-out',
  'pd-out',
  'tied',
  'stranded',
  'discarded',
  'locked',
  'lock-met',
  'lock-wait',
  'deadlock',
  'starting-over',
  'abandoned',
  'safe',
  'joined',
]);
/** These headlines say nothing about the action. */
const BACKGROUND: ReadonlySet<NarrationKind> = new Set(['calm', 'news', 'traffic']);

/** Extra time allowed for reaching the run's outcome, because the lesson's timers are out of phase with the run's. */
const SLACK: Micros = 6 * SECOND;
/** How long a lesson shows a workload, which takes a few seconds to have an effect and may never stop by itself. */
const LOAD_SHOWN = { least: 5 * SECOND, most: 30 * SECOND } as const;
/** How often wait conditions are checked under a workload, when checking after every change would be too slow. */
const LOAD_POLL_INTERVAL: Micros = SECOND / 100;
const USUAL_WITHIN: Micros = 30 * SECOND;

/** Runs the cluster after an action. Returns where the lesson should pause: up to `turns` stops, then a final one. */
export async function findStops(
  dryRun: LessonDryRun,
  segment: RunSegment,
  turns: number,
): Promise<Stops> {
  if (!segment.isByHand) return stopsAmong(await watch(dryRun, segment), turns);
  const settled = await settle(dryRun, segment);
  const mismatch = distance(fingerprintOf(dryRun), segment.outcome);
  if (mismatch <= CLOSE_ENOUGH || turns <= 0) return { stops: [settled], distance: mismatch };
  // The user let time pass after the step, for example so that a lock would expire.
  const later = stopsAmong(await watch(dryRun, segment), 0);
  const stops = later.stops.filter(({ until }) => until !== null);
  return { stops: [settled, ...stops], distance: later.distance };
}

function stopsAmong(moments: readonly Moment[], turns: number): Stops {
  const leastDistance = moments.reduce((best, each) => Math.min(best, each.distance), Infinity);
  const closest = moments.filter((each) => each.distance === leastDistance);
  const first = must(closest[0], 'a moment');
  const end = closest.find(({ isNew, time }) => isNew && time <= first.time + SECOND) ?? first;
  const stops: LessonStop[] = [];
  const coveredKinds = new Set([...BACKGROUND, end.narration.kind]);
  let lastStopIndex = 0;
  for (const [i, moment] of moments.slice(0, moments.indexOf(end) + 1).entries()) {
    const { kind, pace } = moment.narration;
    const isTurningPoint = (TURNING_POINTS.has(kind) || pace === 'rest') && !coveredKinds.has(kind);
    if (moment !== end && !(isTurningPoint && stops.length < turns)) continue;
    const metEarlier = moments.slice(lastStopIndex, i).map(({ met }) => met);
    const condition = firstMet(moment.met, metEarlier);
    if (moment !== end && i > 0 && condition === null) continue;
    const previous = must(moments[lastStopIndex], 'a moment');
    const time = moment.time - previous.time;
    stops.push({
      until: i === 0 ? null : (condition ?? roundDuration(time, Math.ceil)),
      within: roundDuration((Math.floor(time / USUAL_WITHIN) + 1) * USUAL_WITHIN),
      isHousekeeping: differInHousekeepingOnly(previous.situation, moment.situation),
    });
    coveredKinds.add(kind);
    lastStopIndex = i;
  }
  return { stops, distance: leastDistance };
}

/** Waits for the transactions to settle, as the Transactions tab does. `try step` already does this itself. */
async function settle(
  { lab }: LessonDryRun,
  { request, commands }: RunSegment,
): Promise<LessonStop> {
  const { world, conductor } = lab;
  const within = roundDuration(USUAL_WITHIN);
  const isPausedCommit = commands[0]?.command.type === 'continue-commit';
  if (request?.type === 'step' || (!isPausedCommit && isSettled(world)))
    return { until: null, within };
  const settles = await conductor.advance(conductor.now + SLACK, () => isSettled(world));
  // Untranslated: it is a condition.
  return { until: settles ? 'settled()' : roundDuration(SLACK), within };
}

/** Runs the cluster until it matches the run's outcome or time is up. Returns the moments at which a step could end. */
async function watch(
  dryRun: LessonDryRun,
  { outcome, lasted, settledAfter }: RunSegment,
): Promise<Moment[]> {
  const { world, conductor } = dryRun.lab;
  const began = conductor.now;
  const isLoaded = hasLoad(world);
  const earliest = isLoaded ? Math.min(lasted, LOAD_SHOWN.least) : 0;
  let deadline = settledAfter + SLACK;
  const moments: Moment[] = [];
  let met: ReadonlySet<string> = new Set();
  let seenChanges = -1;
  const record = (isNew: boolean): void => {
    const time = conductor.now - began;
    const narration = dryRun.narration();
    const fingerprint = fingerprintOf(dryRun, narration);
    const mismatch = time < earliest ? Infinity : distance(fingerprint, outcome);
    moments.push({ time, narration, met, isNew, situation: fingerprint, distance: mismatch });
    // Once the state matches, spend up to a second looking for a wait condition, which reads better than a delay.
    if (mismatch === 0) deadline = Math.min(deadline, isNew || isLoaded ? time : time + SECOND);
  };
  const isOver = (): boolean => conductor.now - began >= deadline;
  const poll = (): boolean => {
    if (seenChanges === world.changes) return false;
    seenChanges = world.changes;
    const conditions = conditionsMet(world);
    const isNew = conditions.some((condition) => !met.has(condition));
    if (isNew || conditions.length !== met.size) met = new Set(conditions);
    if (isNew) record(true);
    return isOver();
  };
  if (world.traffic.lastLoad !== null && isLoaded) deadline = Math.min(deadline, LOAD_SHOWN.most);
  poll();
  if (isLoaded) {
    for (let time = LOAD_POLL_INTERVAL; !isOver(); time += LOAD_POLL_INTERVAL) {
      await conductor.advance(began + time);
      if (!poll() && time % SECOND === 0) record(false);
    }
  } else {
    for (let time = roundingUnit(0); !isOver(); time += roundingUnit(time))
      if (!(await conductor.advance(began + time, poll))) record(false);
  }
  return moments;
}
