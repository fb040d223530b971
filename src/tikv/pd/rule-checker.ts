// Checks a Region's replicas against its placement rules. It first removes orphans, which are replicas that no rule
// needs. Then it checks each rule for missing replicas, replicas on dead or deleted stores, wrong roles and poor
// isolation. If the most urgent repair is impossible, it tries the others. (PD: pkg/schedule/checker/rule_checker.go)

import type { Peer } from '../raftstore/region.ts';
import { isOn } from '../rules/decide.ts';
import type { Bar } from './bar.ts';
import { distinctScore, sharesLocation } from './location.ts';
import type { TargetPeer } from './operator-builder.ts';
import type { OperatorReason } from './operator-types.ts';
import { barToLeaders, rulesLetLead, storeToAdd, storeToRemove } from './placement.ts';
import { meetsLabels } from './placement-rules.ts';
import { isProposal, presentPeers, propose, transferLeader, type Proposal } from './proposal.ts';
import { hasFreeStore, refit, roleFor } from './refit.ts';
import { isMet, neighborsOf, type RegionFit, type RuleFit } from './region-fit.ts';
import { isUnwell, type KnownRegion } from './regions.ts';
import { dropTombstoneReplicas, refitReplicas, tryEveryRepair } from './rules.ts';
import { isMember, isUp, type KnownStore } from './stores.ts';
import type { ClusterView } from './view.ts';

export function checkRules(view: ClusterView, known: KnownRegion): Proposal | null {
  if (view.isTriviallyReplicated(known)) return null;
  const fit = view.fitOf(known);
  if (fit.rules.length === 0) return null;
  const checker = new RuleChecker(view, known, fit);
  const orphan = checker.removeOrphan();
  if (isProposal(orphan)) return orphan;
  const unblocked = checker.refitBeforeDemotion();
  if (isProposal(unblocked)) return unblocked;
  for (const rule of fit.rules) {
    const repair = checker.repair(rule);
    if (isProposal(repair)) return repair;
  }
  const refitted = checker.refit();
  if (isProposal(refitted)) return refitted;
  const other = otherRepair(view, known);
  if (other !== null) return other;
  // Unlike the real PD, Loom improves isolation last. Otherwise, moves for better isolation could keep taking the only
  // store on which another rule can place its missing replica.
  for (const rule of fit.rules) {
    const repair = checker.spread(rule);
    if (isProposal(repair)) return repair;
  }
  return null;
}

/** Returns the first repair that is possible and not paused. PD uses it when the most urgent one is blocked. */
export function otherRepair(view: ClusterView, known: KnownRegion): Proposal | null {
  const paused = view.pausedOn(known);
  for (const repair of new RuleChecker(view, known, view.fitOf(known)).everyRepair())
    if (isProposal(repair) && repair.desc !== paused) return repair;
  return null;
}

/** A replica is dead if it has stopped responding to its leader, and PD has declared its store down. */
export function isDead(view: ClusterView, { down }: KnownRegion, { id, storeId }: Peer): boolean {
  const store = view.stores.get(storeId);
  const isDown = down.some(({ peer }) => peer.id === id);
  return isDown && store !== undefined && view.stores.isDown(store, view.now);
}

/** Returns the reason why the rule checker cannot make this replica the leader, or null if it can. */
export function barToLeadingByRule(view: ClusterView, known: KnownRegion, peer: Peer): Bar | null {
  if (peer.role === 'Learner') return 'learner';
  if (!rulesLetLead(view, known, peer.storeId)) return 'labels';
  return barToLeaders(view, peer.storeId) ?? (isUnwell(known, peer) ? 'unwell' : null);
}

/** The result of planning a repair. If the repair is impossible, this is null or a string with the reason. */
type Repair = Proposal | string | null;

/** Why a replica must be replaced. `label` becomes part of the operator's name. */
type Cause = readonly [label: string, reason: OperatorReason];

class RuleChecker {
  readonly #view: ClusterView;
  readonly #known: KnownRegion;
  readonly #fit: RegionFit;

  constructor(view: ClusterView, known: KnownRegion, fit: RegionFit) {
    this.#view = view;
    this.#known = known;
    this.#fit = fit;
  }

  #storeOf = ({ storeId }: Peer): KnownStore | undefined => this.#view.stores.get(storeId);
  #isDown = ({ id }: Peer): boolean => this.#known.down.some(({ peer }) => peer.id === id);
  #isPending = ({ id }: Peer): boolean => this.#known.pending.some((peer) => peer.id === id);
  #isSilent = ({ storeId }: Peer): boolean => this.#view.isSilent(storeId);
  #isHealthy = (peer: Peer): boolean =>
    !this.#isSilent(peer) && !this.#isDown(peer) && !this.#isPending(peer);

  // ---- orphans -----------------------------------------------------------------------------------------------

  /**
   * Removes an orphan once all required replicas are present and healthy. Until then, a healthy orphan may replace a
   * dead replica.
   */
  removeOrphan(): Repair {
    const { orphans, rules } = this.#fit;
    const [first] = orphans;
    if (first === undefined || !this.#view.settings['schedule.enable-remove-extra-replica'])
      return null;
    const areRulesMet = rules.every(isMet);
    const unhealthy = rules.flatMap(({ peers }) => peers).find((peer) => !this.#isHealthy(peer));
    // Remove an unhealthy orphan before a healthy one. While an unhealthy voter counts toward the quorum, TiKV may
    // refuse to remove any other voter.
    if (areRulesMet && unhealthy === undefined) {
      const orphan = orphans.find((peer) => !this.#isHealthy(peer)) ?? first;
      return this.#remove(orphan, 'remove-orphan-peer');
    }
    if (areRulesMet && unhealthy !== undefined && this.#isSilent(unhealthy))
      for (const peer of orphans.filter(this.#isHealthy)) {
        const why: Cause = ['down', this.#storeDownReason(unhealthy)];
        const repair = this.#swapIfAllowed(unhealthy, peer, why);
        if (isProposal(repair)) return repair;
      }
    if (orphans.length < 2) return null;
    const lagging = orphans.find((peer) => this.#isDown(peer) || this.#isPending(peer));
    if (lagging !== undefined) return this.#remove(lagging, 'remove-unhealthy-orphan-peer');
    if (this.#known.region.peers.length <= this.#wantedCount) return null;
    const silent = orphans.find((peer) => this.#isSilent(peer));
    return this.#remove(silent ?? (orphans[1] as Peer), 'remove-orphan-peer');
  }

  #remove({ storeId }: Peer, desc: string, reason: OperatorReason = this.#tooMany()): Repair {
    const peers = presentPeers(this.#known.region).filter((peer) => peer.storeId !== storeId);
    return this.#propose(peers, desc, reason);
  }

  /** The number of replicas that the rules ask for in total. */
  get #wantedCount(): number {
    return this.#fit.rules.reduce((sum, { rule }) => sum + rule.count, 0);
  }

  #tooMany(): OperatorReason {
    return { type: 'too-many', have: this.#known.region.peers.length, want: this.#wantedCount };
  }

  #swapIfAllowed(unhealthy: Peer, orphan: Peer, why: Cause): Repair {
    const store = this.#storeOf(orphan);
    if (store === undefined) return null;
    const bar = this.#view.barToReplacing(this.#known, unhealthy.storeId, store);
    return bar === null ? this.#swap(unhealthy, orphan, why) : null;
  }

  #swap(unhealthy: Peer, orphan: Peer, [label, reason]: Cause): Repair {
    const role = unhealthy.role === 'Learner' ? ('Learner' as const) : ('Voter' as const);
    const peers = presentPeers(this.#known.region)
      .filter(({ storeId }) => storeId !== unhealthy.storeId)
      .map((peer) => (peer.storeId === orphan.storeId ? { ...peer, role } : peer));
    return this.#propose(peers, `replace-${label}-peer-with-orphan-peer`, reason);
  }

  // ---- when the most urgent repair is impossible -------------------------------------------------------------

  /** Yields every repair that the Region needs, whether or not the earlier ones are possible. */
  *everyRepair(): Generator<Repair> {
    const { broken } = this.#view;
    const { rules } = this.#fit;
    if (rules.length === 0) return;
    if (isOn(tryEveryRepair, broken)) {
      for (const fit of rules) yield* this.#repairsOf(fit);
      yield* this.#removalsOfLostOrphans();
    }
    if (!isOn(dropTombstoneReplicas, broken)) return;
    for (const peer of this.#known.region.peers) {
      const [, reason] = this.#whyReplaced(peer) ?? [];
      if (reason !== undefined && this.#storeOf(peer)?.membership === 'Removed')
        yield this.#remove(peer, 'remove-tombstone-peer', reason);
    }
  }

  *#repairsOf(fit: RuleFit): Generator<Repair> {
    const { settings } = this.#view;
    const isFit = (peer: Peer) => this.#isHealthy(peer) && isUp(this.#storeOf(peer));
    if (fit.peers.length < fit.rule.count && settings['schedule.enable-make-up-replica'])
      yield this.#add(fit);
    for (const peer of fit.peers) {
      const why = this.#whyReplaced(peer);
      if (why === null) continue;
      const spares = this.#fit.orphans.filter(isFit);
      for (const orphan of spares) yield this.#swapIfAllowed(peer, orphan, why);
      yield this.#replace(fit, peer, why);
      // If no free store can take a new replica, use one of the Region's surplus replicas as the replacement. That may
      // leave the replicas less widely spread, but it is better than keeping one on a dead or deleted store.
      if (hasFreeStore(this.#view, this.#known, fit.rule)) continue;
      for (const orphan of spares)
        if (this.#mayServe(fit, orphan, peer)) yield this.#swap(peer, orphan, why);
    }
    // Do not promote a learner that is about to be replaced.
    for (const peer of fit.misfits)
      if (peer.role !== 'Learner' || isFit(peer)) yield this.#fixRole(fit, peer);
  }

  /** Returns whether the rule and the isolation level allow the orphan to replace `lost`. */
  #mayServe(fit: RuleFit, orphan: Peer, lost: Peer): boolean {
    const { locationLabels, isolationLevel } = this.#view.placement;
    const store = this.#storeOf(orphan);
    if (store === undefined || !meetsLabels(store.labels, fit.rule.constraints)) return false;
    return !sharesLocation(
      locationLabels,
      isolationLevel,
      this.#storesOf(fit, lost.storeId),
      store,
    );
  }

  /**
   * Removes orphans that are on dead or deleted stores. While a required replica is unhealthy, `removeOrphan` keeps
   * orphans as possible replacements, but an orphan on such a store is of no use for that.
   */
  *#removalsOfLostOrphans(): Generator<Repair> {
    const { orphans, rules } = this.#fit;
    if (!this.#view.settings['schedule.enable-remove-extra-replica']) return;
    for (const peer of orphans) {
      const [, reason] = this.#whyReplaced(peer) ?? [];
      const isStillNeeded =
        !this.#isSilent(peer) && (peer.role !== 'Learner' || !rules.every(isMet));
      if (reason !== undefined && !isStillNeeded)
        yield this.#remove(peer, 'remove-unhealthy-orphan-peer', reason);
    }
  }

  // ---- one rule ----------------------------------------------------------------------------------------------

  repair(fit: RuleFit): Repair {
    const { settings } = this.#view;
    if (fit.peers.length < fit.rule.count)
      return settings['schedule.enable-make-up-replica'] ? this.#add(fit) : null;
    for (const peer of fit.peers) {
      const why = this.#whyReplaced(peer);
      if (why !== null) return this.#replace(fit, peer, why);
    }
    for (const peer of fit.misfits) {
      const repair = this.#fixRole(fit, peer);
      if (repair !== null) return repair;
    }
    return null;
  }

  /** Returns why the replica must be replaced, or null if it may stay. */
  #whyReplaced(peer: Peer): Cause | null {
    const { settings } = this.#view;
    const store = this.#storeOf(peer);
    if (store === undefined) return null;
    if (isDead(this.#view, this.#known, peer) && settings['schedule.enable-remove-down-replica'])
      return ['down', this.#storeDownReason(peer)];
    return !isMember(store) && settings['schedule.enable-replace-offline-replica']
      ? ['offline', { type: 'store-offline', store: store.id }]
      : null;
  }

  #storeDownReason({ storeId: store }: Peer): OperatorReason {
    const known = this.#view.stores.get(store);
    const silence = known === undefined ? 0 : this.#view.stores.silence(known, this.#view.now);
    return { type: 'store-down', store, silentMs: Math.floor(silence / 1000) };
  }

  #storesOf = ({ peers }: RuleFit, without = 0): KnownStore[] =>
    peers.flatMap((peer) => (peer.storeId === without ? [] : (this.#storeOf(peer) ?? [])));

  #tooFew(): OperatorReason {
    const have = this.#known.region.peers.length - this.#fit.orphans.length;
    return { type: 'too-few', have, want: this.#wantedCount };
  }

  #add(fit: RuleFit): Repair {
    const { region } = this.#known;
    const reason = this.#tooFew();
    const store = storeToAdd(this.#view, this.#known, this.#storesOf(fit), fit);
    if (store === null) return this.#freeStoreFor(fit, reason);
    const peer = { storeId: store.id, role: roleFor(fit.rule) };
    return this.#propose([...presentPeers(region), peer], 'add-rule-peer', reason);
  }

  /** Frees a store for this rule by moving away a replica that belongs to another rule and can go elsewhere. */
  #freeStoreFor({ rule }: RuleFit, reason: OperatorReason): Repair {
    for (const other of this.#fit.rules)
      for (const peer of other.rule === rule || !isMet(other) ? [] : other.peers) {
        const store = this.#storeOf(peer);
        if (store === undefined || !meetsLabels(store.labels, rule.constraints)) continue;
        const repair = this.#replace(other, peer, ['swap-fit', reason]);
        if (isProposal(repair)) return repair;
      }
    return null;
  }

  #replace(fit: RuleFit, peer: Peer, [label, reason]: Cause): Repair {
    const { region, leader } = this.#known;
    const store = storeToAdd(this.#view, this.#known, this.#storesOf(fit, peer.storeId), fit);
    if (store === null) return null;
    const others = presentPeers(region).filter(({ storeId }) => storeId !== peer.storeId);
    const leads = leader?.id === peer.id ? 'leader-' : '';
    const peers = [...others, { storeId: store.id, role: roleFor(fit.rule) }];
    return this.#propose(peers, `replace-rule-${label}-${leads}peer`, reason);
  }

  /**
   * Replans the stores and roles of all the Region's replicas, if a placement rule needs another store and no free one
   * qualifies.
   */
  refit(): Repair {
    const view = this.#view;
    const known = this.#known;
    if (!isOn(refitReplicas, view.broken)) return null;
    for (const fit of this.#fit.rules) {
      const reason = this.#whyStoreNeeded(fit);
      if (reason !== null && !hasFreeStore(view, known, fit.rule)) return this.#refit(reason);
    }
    return null;
  }

  /**
   * Handles a Region that must both demote a voter and replace a dead replica. The leader may refuse the demotion while
   * another voter is dead, so this plans both changes in one operator.
   */
  refitBeforeDemotion(): Repair {
    const { rules } = this.#fit;
    const demotes = rules.some(
      ({ rule, misfits }) => rule.role === 'learner' && misfits.length > 0,
    );
    if (!demotes || !isOn(refitReplicas, this.#view.broken)) return null;
    const silent = rules.flatMap(({ peers }) => peers).filter((peer) => this.#isSilent(peer));
    const [why] = silent.flatMap((peer) => this.#whyReplaced(peer)?.[1] ?? []);
    return why === undefined ? null : this.#refit(why);
  }

  #refit(reason: OperatorReason): Repair {
    const peers = refit(this.#view, this.#known);
    return peers === null ? null : this.#propose(peers, 'refit-rule-peers', reason);
  }

  /** Returns why the rule needs another store, or null if it needs none. */
  #whyStoreNeeded({ peers, rule }: RuleFit): OperatorReason | null {
    const { settings } = this.#view;
    if (peers.length < rule.count)
      return settings['schedule.enable-make-up-replica'] ? this.#tooFew() : null;
    // If every rule is met and the Region has an orphan, `removeOrphan` will free that orphan's store. A replica that
    // must move can wait for that, unless its own store has stopped responding.
    const canWait = this.#fit.orphans.length > 0 && this.#fit.rules.every(isMet);
    const urgent = peers.filter((peer) => !canWait || this.#isSilent(peer));
    return urgent.map((peer) => this.#whyReplaced(peer)).find((why) => why !== null)?.[1] ?? null;
  }

  #fixRole({ rule: { role } }: RuleFit, peer: Peer): Repair {
    const { region, leader } = this.#known;
    const { storeId: store } = peer;
    if (peer.role === 'Learner') {
      if (this.#isPending(peer) || this.#isDown(peer)) return 'the learner is not ready to vote';
      return this.#withRole(peer, 'Voter', 'fix-peer-role', { type: 'learner', store });
    }
    if (role === 'learner')
      return this.#withRole(peer, 'Learner', 'fix-demote-voter', { type: 'role', store, role });
    if (role === 'voter' || leader === null) return null;
    const reason = { type: 'role', store, role } as const;
    const what = { desc: `fix-${role}-role`, kind: 'replica', reason } as const;
    const target = (role === 'leader' ? [peer] : region.peers).find(
      (each) => barToLeadingByRule(this.#view, this.#known, each) === null,
    );
    // The current leader may turn out to be the first eligible replica, in which case there is nothing to transfer.
    return target === undefined || target.id === leader.id
      ? 'no other store could lead'
      : transferLeader(this.#view, this.#known, [target.storeId], what);
  }

  #withRole(peer: Peer, role: 'Voter' | 'Learner', desc: string, reason: OperatorReason): Repair {
    const peers = presentPeers(this.#known.region).map((each) =>
      each.storeId === peer.storeId ? { ...each, role } : each,
    );
    return this.#propose(peers, desc, reason);
  }

  /** Moves the least isolated replica to a store that is farther from the others. */
  spread(fit: RuleFit): Repair {
    const { placement, settings } = this.#view;
    const { locationLabels: labels } = placement;
    if (labels.length === 0 || !settings['schedule.enable-location-replacement']) return null;
    const stores = this.#storesOf(fit);
    // Without labels, all stores are equally far apart.
    if (stores.every((store) => store.labels.length === 0)) return null;
    if (!isMet(fit) || !stores.every(isMember) || !this.#view.isHealthy(this.#known)) return null;
    const old = storeToRemove(this.#view, stores);
    if (old === null) return null;
    const others = neighborsOf(this.#fit, fit.rule, old.id, (id) => this.#view.stores.get(id));
    const fromScore = distinctScore(labels, others, old);
    const { rule } = fit;
    const target = storeToAdd(this.#view, this.#known, others, { rule, atLeast: fromScore + 1 });
    if (target === null) return null;
    const toScore = distinctScore(labels, others, target);
    const reason = { type: 'location', from: old.id, to: target.id, fromScore, toScore } as const;
    const remaining = presentPeers(this.#known.region).filter(({ storeId }) => storeId !== old.id);
    const peers = [...remaining, { storeId: target.id, role: roleFor(fit.rule) }];
    return this.#propose(peers, 'move-to-better-location', reason);
  }

  #propose(peers: readonly TargetPeer[], desc: string, reason: OperatorReason): Proposal | string {
    const what = { desc, kind: 'replica', reason } as const;
    return propose(this.#view, this.#known, { peers, leader: null }, what);
  }
}
