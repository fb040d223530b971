// Gives the headline to a split that has just happened, whoever caused it, and keeps it there long enough to be read.

import { t } from '../../../language/translate.ts';
import { SECOND, type Micros } from '../../../tikv/ids.ts';
import { newestItem } from '../../state/activity.ts';
import { fewKeys } from '../../topics/clients/request-words.ts';
import type { SplitMark } from '../../state/timeline.ts';
import type { UserCommand } from '../../state/user-commands.ts';
import type { World } from '../../state/world.ts';
import { hasLoad } from '../../topics/cluster/selectors.ts';
import { fitHeadline } from './activity-narration.ts';
import { regionClaims } from './cluster-problems.ts';
import { isFault } from './faults.ts';
import { narrating, type Narration, type Wording } from './narration.ts';
import { isSplit } from './regions.ts';

/** Long enough to read the headline at real-time speed. */
const HEADLINE_TIME: Micros = 3 * SECOND;
/** About as long as the other stores need to apply the split and elect the new part's leader. */
const TEARING_TIME: Micros = 200_000;
/**
 * A write that follows another this closely is part of a burst, and not a new action that wants the headline. At the
 * default speed, that is about the time it takes to read one.
 */
const BURST_GAP: Micros = 400_000;

/** Returns the headline of a fresh split, or else `usual`. */
export function withFreshSplit(world: World, at: Micros, usual: Narration): Narration {
  const last = world.deeds.list.at(-1);
  // What follows a fault is more urgent, and the user's own split is told step by step.
  if (last && (isFault(last) || isSplit(last)) && usual.pace !== 'rest') return usual;
  const split = freshSplit(world, at) ?? reportedSplit(world, usual);
  return split === undefined ? usual : narrateSplit(world, at, split);
}

const isWrite = (issued: UserCommand | undefined): issued is UserCommand =>
  issued?.command.type === 'request' && issued.command.request.type === 'put';

/** Returns the split that has the headline now. One that comes while an earlier one is being read does not replace it. */
export function freshSplit({ deeds, timeline }: World, at: Micros): SplitMark | undefined {
  const action = deeds.list.findLast((issued, i) => {
    const previous = deeds.list[i - 1];
    return !(isWrite(issued) && isWrite(previous) && issued.at - previous.at < BURST_GAP);
  });
  const isAsked = action !== undefined && isSplit(action);
  let held: SplitMark | undefined;
  for (const split of timeline.splits) {
    if (split.isHidden) continue;
    if (split.at <= (action?.at ?? 0) || (isAsked && !split.isFull && !split.byLoad)) continue;
    if (held === undefined || split.at >= held.at + HEADLINE_TIME) held = split;
  }
  return held && at < held.at + HEADLINE_TIME ? held : undefined;
}

/** Returns the one split that `usual` reports, so that the same news does not come again in other words. */
function reportedSplit(world: World, { kind, claims }: Narration): SplitMark | undefined {
  const isReported =
    kind === 'news' && claims.some((claim) => claim.type === 'event' && claim.event === 'splits');
  return isReported && newestItem(world.history, 'splits')?.count === 1
    ? world.timeline.splits.at(-1)
    : undefined;
}

export function narrateSplit(world: World, at: Micros, split: SplitMark): Narration {
  // Under a load, splits are frequent, and slowing down for each would make the picture stutter.
  const pace = at < split.at + TEARING_TIME && !hasLoad(world) ? 'watch' : 'rest';
  const { what, then } = wordsOf(world, split);
  return narrating('split', pace, [
    ...regionClaims([split.made], 'split-off'),
    { type: 'event', event: 'splits', at: split.at },
  ])(what, then);
}

function wordsOf({ timeline }: World, { at, region, isFull, byLoad }: SplitMark): Wording {
  if (byLoad)
    return {
      what: t('A busy Region split by itself.'),
      then: t(
        'Its reads stayed above the threshold for ten seconds. Each part can now have a leader on a different store.',
      ),
    };
  const marks = timeline.splits.filter((each) => each.at === at && each.region === region);
  const keys = fewKeys(
    marks.map(({ key }) => key),
    String,
  );
  return fitHeadline(
    isFull
      ? t('Region {region} was full, so it split at {keys}.', { region, keys })
      : t('Region {region} split at {keys}.', { region, keys }),
    t('Region {region} split.', { region }),
    t('Each part is a Region with its own log and leader. No data is copied.'),
  );
}
