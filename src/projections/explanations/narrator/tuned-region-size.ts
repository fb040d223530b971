// Narrates the splits and merges that follow a new Region size.

import { paragraph, t } from '../../../language/translate.ts';
import { microsOf } from '../../../tikv/config.ts';
import { SECOND, type Micros } from '../../../tikv/ids.ts';
import { counted, duration } from '../../state/format.ts';
import type { World } from '../../state/world.ts';
import { regionFill } from '../../topics/cluster/region-fill.ts';
import { mapRegions } from '../../topics/cluster/region-map.ts';
import { tuneValueWords } from '../../topics/tune/tuning.ts';
import { regionLimitWords } from '../../topics/wording/region-limit-words.ts';
import { regionClaims } from './cluster-problems.ts';
import { narrating, type Claim } from './narration.ts';
import { tunedClaim, type TuneChange, type TuneStory } from './tune-change.ts';

/** Leaders check their Regions' sizes, and PD looks for small ones, well within this time. */
const CHECK_TIME: Micros = 5 * SECOND;

export function regionSizeStory(world: World, at: Micros, change: TuneChange): TuneStory {
  const { splits, merges } = world.timeline;
  const regions = mapRegions(world);
  const size = tuneValueWords(change.control, change.value);
  const claims: Claim[] = [tunedClaim(change), { type: 'regions', count: regions.length }];
  const tally = t(
    '{count, plural, one {Now there is one Region.} other {Now there are {number} Regions.}}',
    {
      count: regions.length,
      number: counted(regions.length),
    },
  );
  const split = splits.find((each) => each.at > change.at && each.isFull);
  if (split !== undefined) {
    const narrateAs = narrating('tuned', 'rest', [
      ...claims,
      ...regionClaims(split.made in world.regions ? [split.made] : [], 'split-off'),
    ]);
    const then = paragraph([t('Each splits once it has {size}.', { size }), tally]);
    return {
      narration: narrateAs(t('Regions split at the new limit.'), then),
      settledAt: split.at,
    };
  }
  const mergedAt = merges.find(
    (each) => each.at > change.at && each.reason?.type === 'small',
  )?.mergedAt;
  if (mergedAt) {
    const narrateAs = narrating('tuned', 'rest', [
      ...claims,
      { type: 'event', event: 'merges', at: mergedAt },
    ]);
    const then = paragraph([t('They are far below the limit of {size}.', { size }), tally]);
    return { narration: narrateAs(t('PD merges small Regions.'), then), settledAt: mergedAt };
  }
  const fullest = Math.max(...regions.map(({ id }) => regionFill(world, id)?.share ?? 0));
  const what = t('A Region now splits at {size}.', { size });
  const heldBack = regions.find(({ id }) => regionFill(world, id)?.isHeldBack);
  if (heldBack !== undefined) {
    const then = regionLimitWords(heldBack.id);
    return { narration: narrating('tuned', 'rest', claims)(what, then), settledAt: change.at };
  }
  if (fullest >= 1 && at < change.at + CHECK_TIME) {
    const then = t('Each leader finds out at its next size check.');
    return { narration: narrating('tuned', 'wait', claims)(what, then), settledAt: Infinity };
  }
  const then = fullest >= 1 ? null : paragraph([t('None is that large yet.'), mergeRule(world)]);
  return { narration: narrating('tuned', 'rest', claims)(what, then), settledAt: change.at };
}

/** Says when PD merges Regions, if one is small enough. A recent split delays that for longer than anyone would watch. */
function mergeRule(world: World): string | null {
  const { settings } = world;
  const most = settings['schedule.max-merge-region-keys'];
  const regions = mapRegions(world);
  const hasSmall = regions.some(({ id }) => (regionFill(world, id)?.count ?? 0) <= most);
  if (most === 0 || regions.length < 2 || !hasSmall) return null;
  return t('PD merges a Region of up to {size}, but not within {time} of its split.', {
    size: tuneValueWords('region-size', most),
    time: duration(microsOf(settings['schedule.split-merge-interval'])),
  });
}
