// Defines the actions on a Region, such as splitting and merging it.

import { t } from '../../../language/translate.ts';
import { pdLeader } from '../../../projections/topics/cluster/pd-group.ts';
import { mapRegions } from '../../../projections/topics/cluster/region-map.ts';
import { needsPdWords } from '../../../projections/topics/pd/pd-group-words.ts';
import type { World } from '../../../projections/state/world.ts';
import { isAtRegionLimit } from '../../../projections/topics/cluster/region-limit.ts';
import { regionLimitWords } from '../../../projections/topics/wording/region-limit-words.ts';
import type { RegionId } from '../../../tikv/ids.ts';
import { openPalette } from '../../state/selection/palette-store.ts';
import { runLine } from '../tools.ts';
import { inMore, type Action, type ActionDefs, type ActionDef } from './action.ts';
import { showRegion } from './one-region-actions.ts';
import { ON_BAR, section, whyActions } from './entity-action.ts';
import { tryEntry } from './try-actions.ts';

export function regionActions(world: World, region: RegionId): Action[] {
  if (world.regions[region] === undefined) return [];
  const entity = { type: 'region', region } as const;
  const ifNoPd = pdLeader(world) === null ? needsPdWords(world) : undefined;
  const timers = (verb: string): Pick<ActionDef, 'icon' | 'line' | 'run'> => {
    const line = `${verb} r${region}`;
    return { icon: 'clock', line, run: ({ session }) => void runLine(session, line) };
  };
  return [
    ...section(entity, ON_BAR, {
      split: {
        label: t('Split'),
        title: t('Split Region {region} in the middle', { region }),
        icon: 'cut',
        ...tryEntry(world, { type: 'split', region }),
      },
      ...mergeEntries(world, region, ifNoPd),
    }),
    ...whyActions(entity, t('Region {region}', { region })),
    ...section(entity, inMore(t('Region')), {
      open: {
        label: t('Show its replicas'),
        title: t('Show the replicas of Region {region}', { region }),
        icon: 'stage',
        run: () => showRegion(region),
      },
      'split-at': {
        label: t('Split at a key…'),
        title: t('Split Region {region} at a key…', { region }),
        icon: 'cut',
        unavailable: ifNoPd ?? (isAtRegionLimit(world) ? regionLimitWords(region) : undefined),
        // Untranslated: it is the start of a console line.
        run: () => openPalette('try split '),
      },
    }),
    ...section(entity, inMore(t('Its election timers')), {
      'align-timers': {
        ...timers('align-timers'),
        label: t('Align them'),
        title: t('Align the election timers of Region {region}', { region }),
        shortcut: 'A',
        hint: t('Without a leader, all stores ask for votes at once, so the votes split.'),
      },
      'spread-timers': {
        ...timers('spread-timers'),
        label: t('Spread them'),
        title: t('Spread the election timers of Region {region}', { region }),
        shortcut: 'T',
        hint: t('Without a leader, one store asks first, so one election is enough.'),
      },
    }),
  ];
}

/** Returns the merge actions, one for each adjacent Region. */
function mergeEntries(world: World, region: RegionId, ifNoPd: string | undefined): ActionDefs {
  const map = mapRegions(world);
  const index = map.findIndex(({ id }) => id === region);
  const choiceOf = t('Merge into…');
  const into = (target: RegionId | undefined): ActionDef | null =>
    target === undefined
      ? null
      : {
          label: t('Merge into Region {target}', { target }),
          title: t('Merge Region {region} into Region {target}', { region, target }),
          choiceOf,
          icon: 'merge',
          commands: [{ type: 'pd', request: { type: 'merge-region', region, target } }],
          unavailable: ifNoPd,
        };
  if (map.length > 1)
    return { 'merge-left': into(map[index - 1]?.id), 'merge-right': into(map[index + 1]?.id) };
  return {
    merge: {
      label: choiceOf,
      title: t('Merge Region {region} into…', { region }),
      icon: 'merge',
      verbs: ['merge', 'split'],
      unavailable: t('There is only one Region. Split it first.'),
    },
  };
}
