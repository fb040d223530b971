// Explains why a Region lacks replicas or a working leader.

import { t } from '../../../language/translate.ts';
import type { NodeId } from '../../../tikv/ids.ts';
import type { Availability } from './availability.ts';
import type { Impairment, StatusOfKind } from './region-status.ts';
import { storeStatus, type StoreStatus } from '../cluster/store-status.ts';
import { listedClauses, nodeName, nodeNames } from '../../state/format.ts';
import type { StableWorld } from '../../state/world.ts';
import { asSentence } from '../wording/line.ts';

/** Returns the voters that these Regions are missing, in store order. */
export function missingVoters(world: StableWorld, regions: readonly Availability[]): NodeId[] {
  const missing = new Set(
    regions.flatMap(({ voters, working }) => voters.filter((store) => !working.includes(store))),
  );
  return Object.keys(world.nodes).filter((node) => missing.has(node));
}

type Clause = (stores: string, count: number) => string;

const areCutOff: Clause = (stores, count) =>
  t('{stores} {count, plural, one {is} other {are}} cut off', { stores, count });

/** Says why a store is unavailable to a Region. A running store can only be unavailable because it is cut off. */
const PROBLEMS: Readonly<Record<StoreStatus['kind'], Clause>> = {
  destroyed: (stores, count) =>
    t('{stores} {count, plural, one {is} other {are}} destroyed', { stores, count }),
  down: (stores, count) =>
    t('{stores} {count, plural, one {is} other {are}} down', { stores, count }),
  paused: (stores, count) =>
    t('{stores} {count, plural, one {is} other {are}} paused', { stores, count }),
  'disk-trouble': (stores, count) =>
    t('{stores} {count, plural, one {is} other {are}} unable to write to disk', { stores, count }),
  'cut-off': areCutOff,
  retiring: areCutOff,
  retired: areCutOff,
  running: areCutOff,
};

/** Explains why these voters are unavailable, as in `S4 and S5 are down and S2 is cut off`. */
export function missingVoterWords(world: StableWorld, stores: readonly NodeId[]): string {
  const groups = new Map<Clause, NodeId[]>();
  for (const store of stores) {
    const clause = PROBLEMS[storeStatus(world, store).kind];
    groups.set(clause, [...(groups.get(clause) ?? []), store]);
  }
  return listedClauses(
    [...groups].map(([clause, group]) => clause(nodeNames(group), group.length)),
  );
}

export const missingVoterSentence = (world: StableWorld, stores: readonly NodeId[]): string =>
  asSentence(missingVoterWords(world, stores));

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

/** Explains the effect of a force leader. The previous sentence must name that leader or its Region. */
export const forcedSentence = (): string => t('It serves no requests until the recovery ends.');
