// Matches a Region's replicas to its placement rules, so that the rules are met as well as possible. Any replica that
// is left over is an orphan. (PD: pkg/schedule/placement/fit.go)

import type { StoreId } from '../ids.ts';
import type { Peer } from '../raftstore/region.ts';
import type { Bar } from './bar.ts';
import { distinctScore, isolationOf } from './location.ts';
import { meetsLabels, type PlacementRule, type RuleRole } from './placement-rules.ts';
import type { KnownRegion } from './regions.ts';
import type { KnownStore } from './stores.ts';

export interface RuleFit {
  readonly rule: PlacementRule;
  readonly peers: readonly Peer[];
  /** The members of `peers` that do not have the rule's role yet. */
  readonly misfits: readonly Peer[];
  /** How well the peers are isolated from each other. */
  readonly isolation: number;
}

export interface RegionFit {
  /** One entry per rule, in order. It is empty if the Region has to be split first. */
  readonly rules: readonly RuleFit[];
  readonly orphans: readonly Peer[];
}

export interface FitPlace {
  readonly store: (id: StoreId) => KnownStore | undefined;
  readonly locationLabels: readonly string[];
}

export const isMet = ({ rule, peers, misfits }: RuleFit): boolean =>
  peers.length === rule.count && misfits.length === 0;

export const isSatisfied = ({ rules, orphans }: RegionFit): boolean =>
  rules.length > 0 && rules.every(isMet) && orphans.length === 0;

export function fitRegion(
  known: KnownRegion,
  rules: readonly PlacementRule[],
  place: FitPlace,
  prefersComplete = false,
): RegionFit {
  const { region, pending, down } = known;
  // Sort the replicas so that healthy ones are preferred, and then older ones.
  const health = ({ id }: Peer): number =>
    down.some(({ peer }) => peer.id === id) ? 2 : Number(pending.some((peer) => peer.id === id));
  const peers = region.peers.toSorted((a, b) => health(a) - health(b) || a.id - b.id);
  const context = { leader: known.leader?.id ?? 0, ...place };
  let fits = bestFits(rules, peers, context);
  // Search again if a rule is short of replicas. An earlier rule may have taken one that a later rule needs, when it
  // could have used an orphan (a replica that no rule uses). PD would then add a replica, only to remove it again the
  // next time it improves isolation.
  if (prefersComplete && !fits.every(isFull)) {
    const complete = bestFits(rules, peers, { ...context, onlyFull: true });
    if (complete.length === rules.length && complete.every(isMet)) fits = complete;
  }
  const chosen = new Set(fits.flatMap((fit) => fit.peers));
  return { rules: fits, orphans: peers.filter((peer) => !chosen.has(peer)) };
}

type FitContext = FitPlace & { readonly leader: number; readonly onlyFull?: true };

const isFull = ({ rule, peers }: RuleFit): boolean => peers.length === rule.count;

/** Finds the best assignment of replicas to rules. Earlier rules choose first, and later rules break ties. */
function bestFits(
  rules: readonly PlacementRule[],
  free: readonly Peer[],
  place: FitContext,
): RuleFit[] {
  const [rule, ...others] = rules;
  if (rule === undefined) return [];
  const candidates = free.filter(({ storeId }) => {
    const store = place.store(storeId);
    return store !== undefined && meetsLabels(store.labels, rule.constraints);
  });
  let best: RuleFit[] = [];
  for (const peers of combinations(candidates, Math.min(rule.count, candidates.length))) {
    const fit = fitOf(rule, peers, place);
    const [first] = best;
    if (place.onlyFull && !isFull(fit)) break;
    if (first !== undefined && compareFits(fit, first) < 0) continue;
    const remaining = free.filter((peer) => !peers.includes(peer));
    const all = [fit, ...bestFits(others, remaining, place)];
    if (all.length < rules.length) continue;
    if (best.length === 0 || compareAll(all, best) > 0) best = all;
  }
  return best;
}

/** Returns all combinations of `count` peers, starting with those made of the earliest peers. */
function combinations(peers: readonly Peer[], count: number): Peer[][] {
  if (count === 0) return [[]];
  if (count >= peers.length) return count === peers.length ? [[...peers]] : [];
  return peers.flatMap((last, at) =>
    combinations(peers.slice(0, at), count - 1).map((before) => [...before, last]),
  );
}

function fitOf(rule: PlacementRule, peers: readonly Peer[], place: FitContext): RuleFit {
  const stores = peers.flatMap(({ storeId }) => place.store(storeId) ?? []);
  return {
    rule,
    peers,
    misfits: peers.filter((peer) => !hasRole(peer, rule.role, peer.id === place.leader)),
    isolation: isolationOf(place.locationLabels, stores),
  };
}

function hasRole({ role }: Peer, wanted: RuleRole, leads: boolean): boolean {
  if (wanted === 'learner' || role === 'Learner') return wanted === 'learner' && role === 'Learner';
  return wanted === 'voter' || leads === (wanted === 'leader');
}

const compareFits = (a: RuleFit, b: RuleFit): number =>
  a.peers.length - b.peers.length ||
  b.misfits.length - a.misfits.length ||
  a.isolation - b.isolation;

function compareAll(a: readonly RuleFit[], b: readonly RuleFit[]): number {
  for (const [i, fit] of a.entries()) {
    const other = b[i];
    const order = other === undefined ? 1 : compareFits(fit, other);
    if (order !== 0) return order;
  }
  return 0;
}

const fitOn = ({ rules }: RegionFit, id: StoreId): RuleFit | undefined =>
  rules.find(({ peers }) => peers.some(({ storeId }) => storeId === id));

/**
 * Returns the stores that a replica should be isolated from: the Region's other stores that qualify for a rule with the
 * same role. (PD: replica_strategy.go getBetterLocation)
 */
export function neighborsOf(
  { rules, orphans }: RegionFit,
  { role }: PlacementRule,
  without: StoreId,
  storeOf: FitPlace['store'],
): KnownStore[] {
  const sameRole = rules.filter(({ rule }) => rule.role === role);
  return [...rules.flatMap(({ peers }) => peers), ...orphans].flatMap(({ storeId }) => {
    const store = storeId === without ? undefined : storeOf(storeId);
    const qualifies =
      store !== undefined &&
      sameRole.some(({ rule }) => meetsLabels(store.labels, rule.constraints));
    return qualifies ? store : [];
  });
}

/**
 * Returns why moving the replica or leadership from `from` to `to` would make the fit worse, or null if it would not.
 * The real PD considers only one rule's replicas here, so its balancer can undo its checker's work. (RegionFit Replace)
 */
export function barToReplacing(
  fit: RegionFit,
  from: StoreId,
  to: KnownStore,
  { store, locationLabels }: FitPlace,
): Bar | null {
  const sourceFit = fitOn(fit, from);
  const source = store(from);
  if (sourceFit === undefined || source === undefined) return 'misplaced';
  const targetFit = fitOn(fit, to.id);
  if (sourceFit === targetFit || sourceFit.rule.role === targetFit?.rule.role) return null;
  if (!meetsLabels(to.labels, sourceFit.rule.constraints)) return 'labels';
  const others = neighborsOf(fit, sourceFit.rule, from, store);
  const distance = (at: KnownStore) => distinctScore(locationLabels, others, at);
  return distance(to) < distance(source) ? 'nearer' : null;
}
