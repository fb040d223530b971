// Paces the replay of a student's run for the in-class review, as a list of shots (instants to show, and when). A student
// may issue two commands at once and then think for a minute, but an audience needs a few seconds per action.

import { must } from '../base/assert.ts';
import { countWhile } from '../base/sorted.ts';
import { SECOND, type Micros } from '../tikv/ids.ts';

export interface Shot {
  /** The playback time at which this shot is shown, measured from the start of the replay. */
  readonly shownAt: Micros;
  /** The virtual time in the run. */
  readonly at: Micros;
  /** How many of the student's actions have happened so far. */
  readonly actions: number;
  /** Whether playback is slow enough to follow individual messages. */
  readonly isSlow: boolean;
}

/** A playback phase. It ends `until` microseconds after an action, and plays at `speed`, or faster to fit in `longest`. */
interface Phase {
  readonly until: Micros;
  readonly speed: number;
  readonly longest: Micros;
}

/**
 * Playback phases without traffic: slow motion for requests (milliseconds), moderate speed for elections (seconds), then
 * fast-forward through the idle time.
 */
const QUIET: readonly Phase[] = [
  { until: 120_000, speed: 0.05, longest: Infinity },
  { until: 3 * SECOND, speed: 1.5, longest: Infinity },
  { until: Infinity, speed: 2, longest: 2 * SECOND },
];

/** With traffic running, play at one steady speed, because the rates and queues on screen change over seconds. */
const BUSY: readonly Phase[] = [{ until: Infinity, speed: 1.5, longest: 15 * SECOND }];

/** How long playback pauses at the start and at each action, so that the audience can read the list of actions. */
const PAUSE: Micros = 1_200_000;
export const LONGEST_REPLAY: Micros = 40 * SECOND;

interface Segment extends Pick<Shot, 'actions' | 'isSlow'> {
  readonly from: Micros;
  readonly to: Micros;
  /** How long the segment lasts in playback. `from` and `to` are virtual times in the run. */
  readonly takes: Micros;
}

const pauseAt = (at: Micros, actions: number): Segment => ({
  from: at,
  to: at,
  takes: PAUSE,
  actions,
  isSlow: false,
});

function segmentsAfter(pause: Segment, next: Micros, phases: readonly Phase[]): Segment[] {
  return phases.flatMap(({ until, speed, longest }, i) => {
    const from = pause.from + (phases[i - 1]?.until ?? 0);
    const to = Math.min(next, pause.from + until);
    const takes = Math.min(longest, (to - from) / speed);
    return from < to ? [{ ...pause, from, to, takes, isSlow: speed < 1 }] : [];
  });
}

/** Plans a replay's shots from the time of each action. The shots run from just before the first action to `end`. */
export function shotsOf(times: readonly Micros[], end: Micros, hasTraffic: boolean): Shot[] {
  const segments = [pauseAt(times[0] ?? end, 0)];
  for (const [i, at] of times.entries()) {
    const pause = pauseAt(at, i + 1);
    segments.push(pause, ...segmentsAfter(pause, times[i + 1] ?? end, hasTraffic ? BUSY : QUIET));
  }
  const scale = Math.min(1, LONGEST_REPLAY / segments.reduce((sum, { takes }) => sum + takes, 0));
  // Take fewer shots under traffic, because each one stores a copy of the cluster state, which is large under load.
  const interval = SECOND / (hasTraffic ? 4 : 20);
  const shots: Shot[] = [];
  let start = 0;
  for (const { from, to, takes, actions, isSlow } of segments) {
    const length = Math.floor(takes * scale);
    const count = from === to ? 1 : Math.ceil(length / interval);
    for (let i = 0; i < count; i++) {
      const at = from + Math.floor(((to - from) * i) / count);
      shots.push({ shownAt: start + Math.floor((length * i) / count), at, actions, isSlow });
    }
    start += length;
  }
  return [...shots, { shownAt: start, at: end, actions: times.length, isSlow: false }];
}

/** Returns the shot for a playback time. Virtual time is interpolated between shots, so that messages move smoothly. */
export function shotAt<Each extends Shot>(
  shots: readonly Each[],
  shownAt: Micros,
): { readonly shot: Each; readonly at: Micros } {
  const begun = countWhile(shots, (each) => each.shownAt <= shownAt);
  const shot = must(shots[begun - 1], 'a shot');
  const next = shots[begun];
  if (next === undefined) return { shot, at: shot.at };
  const share = (shownAt - shot.shownAt) / (next.shownAt - shot.shownAt);
  return { shot, at: shot.at + Math.floor(share * (next.at - shot.at)) };
}
