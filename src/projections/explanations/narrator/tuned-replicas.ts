// Narrates PD bringing every Region to a new number of replicas.

import { paragraph, t } from '../../../language/translate.ts';
import { SECOND, type Micros } from '../../../tikv/ids.ts';
import { counted } from '../../state/format.ts';
import type { OperatorState } from '../../state/pd.ts';
import type { World } from '../../state/world.ts';
import { mapRegions, type MappedRegion } from '../../topics/cluster/region-map.ts';
import { failuresSurvived } from '../../topics/tune/effects.ts';
import { missingStores } from './cluster-problems.ts';
import { majoritySentence } from './faults.ts';
import { operatorsOf } from './moves.ts';
import { narrating, type Claim, type Narration } from './narration.ts';
import { tunedClaim, type TuneChange, type TuneStory } from './tune-change.ts';

/** If PD has changed no Region for this long, something is in its way. */
const STALL_TIME: Micros = 8 * SECOND;

const votersClaim = ({ id, voters }: MappedRegion): Claim => ({
  type: 'voters',
  region: id,
  count: voters.length,
});

export const fixesCount = ({ plan: { reason } }: OperatorState): boolean =>
  reason.type === 'too-few' || reason.type === 'too-many';

export function replicasStory(world: World, at: Micros, change: TuneChange): TuneStory | null {
  const wanted = change.value;
  const all = mapRegions(world);
  const running = operatorsOf(world);
  // A replica that PD is only moving gives its Region one too many for a moment.
  const isMoving = ({ id }: MappedRegion): boolean =>
    running.some((each) => each.plan.regionId === id && !fixesCount(each));
  const isOff = (region: MappedRegion): boolean =>
    region.voters.length < wanted ||
    (region.stores.length > wanted && !(isMoving(region) && region.stores.length === wanted + 1));
  const off = all.filter(isOff);
  const lastFix = world.pd.ended.findLast((each) => fixesCount(each) && each.status === 'SUCCESS');
  const progressAt = Math.max(change.at, lastFix?.endedAt ?? 0);
  const [first] = off;
  if (first === undefined)
    return { narration: narrateOutcome(world, change), settledAt: progressAt };
  const claims = [tunedClaim(change), ...off.map(votersClaim)];
  const tally =
    all.length > 1
      ? t('{done} of {all} Regions {done, plural, one {has} other {have}} {wanted}.', {
          done: all.length - off.length,
          all: all.length,
          wanted,
        })
      : t('The Region has {count}, and needs {wanted}.', { count: first.voters.length, wanted });
  if (at >= progressAt + STALL_TIME) {
    const narrateAs = narrating('tuned', 'rest', claims);
    const narration = narrateAs(t('PD has not changed every Region yet.'), tally);
    return { narration, settledAt: progressAt + STALL_TIME };
  }
  const narrateAs = narrating('tuned', 'wait', claims);
  const narration =
    first.voters.length < wanted
      ? narrateAs(
          t('PD is adding replicas.'),
          paragraph([t('Each new one gets a snapshot first, and then a vote.'), tally]),
        )
      : narrateAs(t('PD is removing replicas.'), tally);
  return { narration, settledAt: Infinity };
}

function narrateOutcome(world: World, change: TuneChange): Narration {
  const count = change.value;
  const spare = failuresSurvived(count);
  const regions = mapRegions(world).filter(({ voters }) => voters.length === count);
  const claims = [tunedClaim(change), ...regions.map(votersClaim)];
  const consequence = t(
    '{spare, plural, =0 {If its store fails, the Region stops.} one {Any one store can fail, because {rest} replicas are still a majority.} other {Any {number} stores can fail, because {rest} replicas are still a majority.}}',
    { spare, number: counted(spare), rest: counted(count - spare) },
  );
  return narrating(
    'tuned',
    'rest',
    claims,
  )(
    t('Every Region has {count, plural, one {one replica} other {# replicas}}.', { count }),
    missingStores(world).length > 0 ? majoritySentence(world) : consequence,
  );
}
