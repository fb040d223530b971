// Why a Region lacks replicas or a working leader, and what PD will do about it.

import { t } from '../../language/translate.ts';
import { microsOf } from '../../tikv/config.ts';
import type { Micros, NodeId, RegionId } from '../../tikv/ids.ts';
import type { Availability } from './availability.ts';
import { pdLeader } from '../cluster/pd-group.ts';
import { reaches } from '../cluster/region-map.ts';
import type { Impairment, StatusOfKind } from './region-status.ts';
import { storeStatus, type StoreStatus } from '../cluster/store-status.ts';
import { listed, nodeName, nodeNames } from '../state/format.ts';
import { operatorOn } from '../state/pd.ts';
import type { StableWorld } from '../state/world.ts';
import { asSentence } from '../wording/line.ts';

/** The voters that these Regions have to do without, in the order of stores. */
export function missingVoters(world: StableWorld, regions: readonly Availability[]): NodeId[] {
  const missing = new Set(
    regions.flatMap(({ voters, working }) => voters.filter((store) => !working.includes(store))),
  );
  return Object.keys(world.nodes).filter((node) => missing.has(node));
}

type Clause = (stores: string, count: number) => string;

const areDown: Clause = (stores, count) =>
  t('{stores} {count, plural, one {is} other {are}} down', { stores, count });

const areCutOff: Clause = (stores, count) =>
  t('{stores} {count, plural, one {is} other {are}} cut off', { stores, count });

/** A store that works can be missing from a Region only because its links to the other voters are cut. */
const TROUBLES: Readonly<Record<StoreStatus['kind'], Clause>> = {
  destroyed: areDown,
  down: areDown,
  paused: (stores, count) =>
    t('{stores} {count, plural, one {is} other {are}} paused', { stores, count }),
  'disk-trouble': (stores, count) =>
    t('{stores} {count, plural, one {is} other {are}} unable to write to disk', { stores, count }),
  'cut-off': areCutOff,
  retiring: areCutOff,
  retired: areCutOff,
  running: areCutOff,
};

/** Why these voters are missing, as a clause: `S4 and S5 are down and S2 is cut off`. */
export function troubleWords(world: StableWorld, stores: readonly NodeId[]): string {
  const groups = new Map<Clause, NodeId[]>();
  for (const store of stores) {
    const clause = TROUBLES[storeStatus(world, store).kind];
    groups.set(clause, [...(groups.get(clause) ?? []), store]);
  }
  return listed([...groups].map(([clause, group]) => clause(nodeNames(group), group.length)));
}

export const troubleSentence = (world: StableWorld, stores: readonly NodeId[]): string =>
  asSentence(troubleWords(world, stores));

const IMPAIRED: Readonly<Record<Impairment, (store: string) => string>> = {
  paused: (store) => t('{store} is the leader, but paused.', { store }),
  'cut-off': (store) => t('{store} is the leader, but cut off.', { store }),
  'disk-stuck': (store) => t('{store} is the leader, but its disk is stuck.', { store }),
  'disk-full': (store) => t('{store} is the leader, but its disk is full.', { store }),
  'disk-almost-full': (store) =>
    t('{store} is the leader, but its disk is almost full.', { store }),
};

export const impairedSentence = ({ leader, impairment }: StatusOfKind<'impaired'>): string =>
  IMPAIRED[impairment](nodeName(leader.store));

/** It follows a sentence that names the forced leader or its Region. */
export const forcedSentence = (): string => t('It serves no requests until the recovery ends.');

export const absentSentence = (region: RegionId, { mergedInto }: StatusOfKind<'absent'>): string =>
  mergedInto === null
    ? t('There is no Region {region}.', { region })
    : t('Region {region} was merged into Region {target}.', { region, target: mergedInto });

const SECOND = 1_000_000;
/** Commands that cannot delay a store's heartbeats, or restart PD's count. */
const HARMLESS: readonly string[] = ['load', 'load-stop', 'join', 'pd'];

/** PD works, but every store that it can use already has a replica of each of these Regions. */
export function lacksSpareStore(world: StableWorld, regions: readonly Availability[]): boolean {
  const pd = pdLeader(world);
  if (pd === null || regions.length === 0) return false;
  const free = Object.values(world.pd.stores).filter(
    ({ node, state }) => state === 'Up' && reaches(world, pd, node),
  );
  return !regions.some(({ region }) => free.some(({ node }) => !region.stores.includes(node)));
}

/** What PD will do for Regions that still have a majority. Null if its next step is not certain. */
export function repairWords(
  world: StableWorld,
  regions: readonly Availability[],
  now: Micros,
): string | null {
  const pd = pdLeader(world);
  if (pd === null) return null;
  const count = regions.length;
  const isRepaired = ({ region }: Availability) =>
    operatorOn(world.pd, region.id)?.plan.reason.type === 'store-down';
  if (regions.some(isRepaired))
    return t('PD is replacing the missing {count, plural, one {replica} other {replicas}}.', {
      count,
    });
  const missing = missingVoters(world, regions);
  const known = Object.values(world.pd.stores);
  if (lacksSpareStore(world, regions)) return t('PD has no other store for a new replica.');
  // PD counts from the last heartbeat. Only for a store that was heard until it failed is that time known.
  const [store, ...others] = missing;
  const node = store === undefined ? undefined : world.nodes[store];
  const state = known.find((each) => each.node === store)?.state;
  if (node === undefined || others.length > 0 || node.status === 'up') return null;
  if (state !== 'Up' && state !== 'Disconnected') return null;
  const patience = microsOf(world.settings['pd.max-store-down-time']);
  // A new leader of PD counts from when it took over.
  const isSameLeader = world.pd.group.since <= node.since;
  const isUndisturbed =
    isSameLeader &&
    world.timeline.faults.every(
      ({ at, command }) =>
        at === node.since || at < node.since - patience || HARMLESS.includes(command.type),
    );
  const left = Math.round((node.since + patience - now) / SECOND);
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
