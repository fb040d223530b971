// Describes what PD will do about Regions that lack replicas.

import { t } from '../../../language/translate.ts';
import { microsOf } from '../../../tikv/config.ts';
import { SECOND, type Micros } from '../../../tikv/ids.ts';
import type { Availability } from './availability.ts';
import { pdLeader } from '../cluster/pd-group.ts';
import { reaches } from '../cluster/region-map.ts';
import { nodeName } from '../../state/format.ts';
import { operatorOn } from '../../state/pd.ts';
import type { StableWorld } from '../../state/world.ts';
import { missingVoters } from './outage-words.ts';

/** The commands that can neither delay a store's heartbeats nor restart PD's down timer. */
const HARMLESS: readonly string[] = ['load', 'load-stop', 'continue-commit', 'join', 'pd'];

/** Checks whether PD is running but has nowhere to put a new replica of any of these Regions. */
function lacksSpareStore(world: StableWorld, regions: readonly Availability[]): boolean {
  const pd = pdLeader(world);
  if (pd === null || regions.length === 0) return false;
  const free = Object.values(world.pd.stores).filter(
    ({ node, state }) => state === 'Up' && reaches(world, pd, node),
  );
  return !regions.some(({ region }) => free.some(({ node }) => !region.stores.includes(node)));
}

/** Describes what PD will do for Regions that still have a majority. Returns null if its next step is uncertain. */
export function repairWords(
  world: StableWorld,
  regions: readonly Availability[],
  now: Micros,
): string | null {
  const pd = pdLeader(world);
  if (pd === null) return null;
  const count = regions.length;
  const isUnderRepair = ({ region }: Availability) =>
    operatorOn(world.pd, region.id)?.plan.reason.type === 'store-down';
  if (regions.some(isUnderRepair))
    return t('PD is replacing the missing {count, plural, one {replica} other {replicas}}.', {
      count,
    });
  if (lacksSpareStore(world, regions)) return t('PD has no other store for a new replica.');
  // Show a countdown only for a single store that is not running. PD counts from the store's last heartbeat, whose time
  // is known only if the store was reachable until it failed.
  const [store, ...others] = missingVoters(world, regions);
  const node = store === undefined ? undefined : world.nodes[store];
  const state = Object.values(world.pd.stores).find((each) => each.node === store)?.state;
  if (node === undefined || others.length > 0 || node.status === 'up') return null;
  if (state !== 'Up' && state !== 'Disconnected') return null;
  const downTime = microsOf(world.settings['pd.max-store-down-time']);
  // A change of PD leader restarts the down timer, which would make the countdown wrong.
  const isSameLeader = world.pd.group.since <= node.since;
  const isUndisturbed =
    isSameLeader &&
    world.timeline.faults.every(
      ({ at, command }) =>
        at === node.since || at < node.since - downTime || HARMLESS.includes(command.type),
    );
  const left = Math.round((node.since + downTime - now) / SECOND);
  return isUndisturbed && left > 0 && reaches(world, pd, regions[0]?.working[0] ?? '')
    ? t(
        'In about {seconds}\u00a0s, PD starts replacing the missing {count, plural, one {replica} other {replicas}}.',
        { seconds: left, count },
      )
    : t(
        'If {store} stays silent, PD will replace the missing {count, plural, one {replica} other {replicas}}.',
        { store: nodeName(node.id), count },
      );
}
