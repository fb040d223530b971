// Narrates leaders that cannot last, because the election timeout is shorter than a round trip. One headline covers all
// of their elections, which follow each other faster than anyone could read.

import { t } from '../../../language/translate.ts';
import { SECOND, type Micros, type RegionId } from '../../../tikv/ids.ts';
import { duration } from '../../state/format.ts';
import type { TermSpan } from '../../state/timeline.ts';
import type { World } from '../../state/world.ts';
import { operationOfCommand } from '../../topics/clients/step-requests.ts';
import { mapRegions } from '../../topics/cluster/region-map.ts';
import { termSpans } from '../../topics/cluster/selectors.ts';
import { roundTripOf, topplesLeaders, type Timing } from '../../topics/tune/effects.ts';
import { tuningOf } from '../../topics/tune/tuning.ts';
import { isInElection, missingStores } from './cluster-problems.ts';
import { narrating, type Claim, type Narration } from './narration.ts';

/** How long the answer to the user's request stays up. That is six seconds at the default speed. */
const ANSWER_TIME: Micros = 600_000;

/** A leader that has lasted this long has shown that it holds on. */
const provingTime = (timing: Timing): Micros => Math.max(SECOND, 3 * roundTripOf(timing));

/** Whether the Region's elections are failing, or its leaders keep stepping down. */
function isToppling(world: World, at: Micros, region: RegionId, timing: Timing): boolean {
  const since = at - provingTime(timing);
  const terms = termSpans(world, region).filter(({ leader }) => leader !== null);
  const newest = terms.at(-1);
  // A new leader proves nothing until it has lasted for a while.
  const isUnproven = newest?.leaderTo === null && newest.leaderFrom! >= since;
  if (hasGivenUp(world, region, isUnproven ? terms.at(-2) : newest)) return true;
  const lost = world.timeline.campaigns.findLast(
    (each) => each.at < since || (each.region === region && each.won === false),
  );
  return lost !== undefined && lost.at >= since && isInElection(world, lost);
}

/** Whether the term's leader stepped down by itself. One that hands over does so only once the next term has begun. */
function hasGivenUp(world: World, region: RegionId, span: TermSpan | undefined): boolean {
  if (!span?.leader || span.leaderTo === null) return false;
  const next = termSpans(world, region).find(({ term }) => term > span.term);
  return !missingStores(world).includes(span.leader) && span.leaderTo < (next?.from ?? Infinity);
}

/** Whether the user's last request is going through a Region that works, and so has a story of its own. */
function isRequestServed(world: World, at: Micros, toppling: readonly RegionId[]): boolean {
  const last = world.deeds.list.at(-1);
  const clientOp = last && operationOfCommand(world, last);
  if (!clientOp) return false;
  if (clientOp.endedAt !== null) return at < clientOp.endedAt + ANSWER_TIME;
  return clientOp.region !== null && !toppling.includes(clientOp.region);
}

export const timingClaims = ({ delay, timeout }: Timing): Claim[] => [
  { type: 'tuned', control: 'delay', value: delay },
  { type: 'tuned', control: 'timeout', value: timeout },
];

export function narrateToppling(world: World, at: Micros): Narration | null {
  const timing = tuningOf(world);
  if (!topplesLeaders(timing)) return null;
  const regions = mapRegions(world)
    .filter(({ id, voters }) => voters.length > 1 && isToppling(world, at, id, timing))
    .map(({ id }) => id);
  if (regions.length === 0 || isRequestServed(world, at, regions)) return null;
  const claims = regions.map((region): Claim => ({ type: 'unsteady', region }));
  // Nothing here ends by itself, so time neither slows down nor hurries.
  return narrating('toppling', 'rest', [...claims, ...timingClaims(timing)])(
    t('Leaders topple, because answers come too late.'),
    t(
      'An answer takes about {roundTrip}, but the election timeout is only {timeout}. Leaders and candidates give up before it arrives.',
      { roundTrip: duration(roundTripOf(timing)), timeout: duration(timing.timeout) },
    ),
  );
}
