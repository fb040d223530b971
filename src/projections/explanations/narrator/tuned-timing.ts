// Narrates a new network delay or election timeout, as long as the leaders hold on.

import { paragraph, t } from '../../../language/translate.ts';
import type { Micros, RegionId } from '../../../tikv/ids.ts';
import { duration, timeTaken } from '../../state/format.ts';
import type { WriteMark } from '../../state/timeline.ts';
import type { World } from '../../state/world.ts';
import { mapRegions } from '../../topics/cluster/region-map.ts';
import { hasLoad, isAlive, termSpans } from '../../topics/cluster/selectors.ts';
import { roundTripOf, topplesLeaders, type Timing } from '../../topics/tune/effects.ts';
import { tuningOf } from '../../topics/tune/tuning.ts';
import { narrating, type Claim, type Narration } from './narration.ts';
import { tunedClaim, type TuneChange, type TuneStory } from './tune-change.ts';
import { timingClaims } from './toppling.ts';

/** Under a load, this many writes are measured, so that one that met a lock does not decide the figure. */
const SAMPLE_SIZE = 3;

export function delayStory(world: World, at: Micros, change: TuneChange): TuneStory | null {
  if (change.isFollowed) return measuredWrite(world, change);
  const roundTrip = duration(roundTripOf(tuningOf(world)));
  const narration = narrating('tuned', 'rest', [tunedClaim(change)])(
    t('A round trip now takes {roundTrip}.', { roundTrip }),
    t('A write waits for several round trips, one after another.'),
  );
  return (
    leadersStory(world, at, change) ??
    measuredWrite(world, change) ?? { narration, settledAt: hasLoad(world) ? Infinity : change.at }
  );
}

export function timeoutStory(world: World, at: Micros, change: TuneChange): TuneStory {
  const narration = narrating('tuned', 'rest', [tunedClaim(change)])(
    t('Followers now wait at least {time}.', { time: duration(change.value) }),
    t(
      'Only after that much silence do they start an election. The longer they wait, the longer a dead leader’s Region is stuck.',
    ),
  );
  return leadersStory(world, at, change) ?? { narration, settledAt: change.at };
}

/** Narrates leaders that the new value puts at risk, or that it lets return. Returns null if it does neither. */
function leadersStory(world: World, at: Micros, change: TuneChange): TuneStory | null {
  const timing = tuningOf(world);
  const regions = mapRegions(world).filter(({ voters }) => voters.length > 1);
  if (regions.length === 0) return null;
  if (topplesLeaders(timing))
    return { narration: narrateRisk(timing, at, change), settledAt: change.at };
  const returns = regions.flatMap(({ id }) => leaderReturn(world, id, change.at) ?? []);
  if (returns.length === 0) return null;
  const settledAt = Math.max(...returns);
  const { roundTrip, timeout } = timesOf(timing);
  const narrateAs = narrating(
    'tuned',
    settledAt === Infinity ? 'wait' : 'rest',
    timingClaims(timing),
  );
  const narration = narrateAs(
    t('Leaders can last again.'),
    t('A round trip of {roundTrip} fits into the election timeout of {timeout}.', {
      roundTrip,
      timeout,
    }),
  );
  return { narration, settledAt };
}

const timesOf = (timing: Timing): { roundTrip: string; timeout: string } => ({
  roundTrip: duration(roundTripOf(timing)),
  timeout: duration(timing.timeout),
});

function narrateRisk(timing: Timing, at: Micros, change: TuneChange): Narration {
  const { roundTrip, timeout } = timesOf(timing);
  // After a new timeout, every leader has to hear from a majority afresh. After a new delay, it does not.
  const isTested = change.control === 'timeout' && at < change.at + 2 * timing.timeout;
  return narrating(
    'at-risk',
    isTested ? 'watch' : 'rest',
    timingClaims(timing),
  )(
    t('A round trip now outlasts the election timeout.'),
    isTested
      ? t(
          'A leader has {timeout} to hear from a majority, but an answer takes about {roundTrip}.',
          { roundTrip, timeout },
        )
      : t(
          'A leader holds on only while answers to its earlier heartbeats keep coming. A new one would wait {roundTrip} for its first, and give up after {timeout}.',
          { roundTrip, timeout },
        ),
  );
}

/** Returns when a Region whose leader had stepped down by `since` got the next one, or null if it had not stepped down. */
function leaderReturn(world: World, region: RegionId, since: Micros): Micros | null {
  const terms = termSpans(world, region).filter(({ leader }) => leader !== null);
  const i = terms.findLastIndex(({ leaderFrom }) => leaderFrom! <= since);
  const { leader, leaderTo } = terms[i] ?? {};
  if (!leader || (leaderTo ?? Infinity) > since || !isAlive(world, leader)) return null;
  return terms[i + 1]?.leaderFrom ?? Infinity;
}

type DoneWrite = WriteMark & { readonly endedAt: Micros };

const timeOf = ({ startedAt, endedAt }: DoneWrite): Micros => endedAt - startedAt;

const typicalOf = (writes: readonly DoneWrite[]): DoneWrite | undefined =>
  writes.toSorted((a, b) => timeOf(a) - timeOf(b))[writes.length >> 1];

const tookClaim = (write: DoneWrite): Claim => ({
  type: 'took',
  op: write.op,
  time: timeOf(write),
});

/** Compares the first writes under the new delay with the last ones of the same kind before it. */
function measuredWrite(world: World, change: TuneChange): TuneStory | null {
  const size = hasLoad(world) ? SAMPLE_SIZE : 1;
  const done = world.timeline.writes.filter((write): write is DoneWrite => write.outcome === 'ok');
  const sample = done
    .filter(({ startedAt }) => startedAt >= change.at)
    .toSorted((a, b) => a.endedAt - b.endedAt)
    .slice(0, size);
  const write = typicalOf(sample);
  if (write === undefined || sample.length < size) return null;
  // A write that began before the previous fault or change may have been slow for another reason.
  const since = world.timeline.faults.findLast(({ at }) => at < change.at)?.at ?? 0;
  const isComparable = ({ startedAt, endedAt, txn }: DoneWrite): boolean =>
    startedAt >= since && endedAt <= change.at && txn === write.txn;
  const before = typicalOf(done.filter(isComparable).slice(-size));
  const claims = [tookClaim(write), tunedClaim(change), ...(before ? [tookClaim(before)] : [])];
  const narration = narrating(
    'tuned',
    'rest',
    claims,
  )(
    t('A {kind, select, move {transfer} other {write}} now takes about {time}.', {
      kind: write.txn ?? 'raw',
      time: timeTaken(timeOf(write)),
    }),
    paragraph([
      t('It waits for several round trips of {roundTrip}.', {
        roundTrip: duration(roundTripOf(tuningOf(world))),
      }),
      before ? t('Before the change, one took {time}.', { time: timeTaken(timeOf(before)) }) : null,
    ]),
  );
  return { narration, settledAt: sample.at(-1)!.endedAt };
}
