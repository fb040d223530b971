// Explains why PD is not moving a Region that has no operator. It runs PD's real checkers and schedulers to see whether
// PD would act, and PD's real filters to see why not. A filter returns a `bar` (its reason to reject a store) or null.
// Throughout, `view` is PD's view of the cluster, and `known` is what PD knows about the Region in question.

import { t } from '../../../../language/translate.ts';
import { microsOf, type SettingName } from '../../../../tikv/config.ts';
import { storeNode, type RegionId, type StoreId } from '../../../../tikv/ids.ts';
import * as balance from '../../../../tikv/pd/balance.ts';
import type { Bar } from '../../../../tikv/pd/bar.ts';
import { checkRegion } from '../../../../tikv/pd/checkers.ts';
import { neighborsOf } from '../../../../tikv/pd/merge-checker.ts';
import { mergeStepOf } from '../../../../tikv/pd/operator.ts';
import { meetsLabels } from '../../../../tikv/pd/placement-rules.ts';
import {
  barsToAdding,
  barToGivingLeaders,
  barToGivingPeers,
} from '../../../../tikv/pd/placement.ts';
import type { Proposal } from '../../../../tikv/pd/proposal.ts';
import { isMet, type RuleFit } from '../../../../tikv/pd/region-fit.ts';
import { isUnwell } from '../../../../tikv/pd/regions.ts';
import { barToLeadingByRule, isDead } from '../../../../tikv/pd/rule-checker.ts';
import { proposalOfScheduler, schedulerNamed } from '../../../../tikv/pd/schedulers.ts';
import { FORGOTTEN_AFTER } from '../../../../tikv/pd/stalls.ts';
import { limitedMoves } from '../../../../tikv/pd/store-limit.ts';
import { isMember, isUp } from '../../../../tikv/pd/stores.ts';
import { stallTimeoutOf } from '../../../../tikv/pd/stuck-step.ts';
import { ClusterView } from '../../../../tikv/pd/view.ts';
import { isJoint, peerOn, type Peer } from '../../../../tikv/raftstore/region.ts';
import { statements } from '../../../topics/clients/failure-words.ts';
import { pdNode } from '../../../topics/cluster/pd-group.ts';
import { leaderOf } from '../../../topics/cluster/selectors.ts';
import { present, type Query } from '../../../topics/journal/search.ts';
import { planWords, reasonWords } from '../../../topics/pd/operator-words.ts';
import { capital, duration, listed, listedClauses } from '../../../state/format.ts';
import type { OperatorState } from '../../../state/pd.ts';
import { asSentence } from '../../../topics/wording/line.ts';
import { answer, type Cause, type AnswerRoot } from '../answer/cause.ts';
import type { WhyClaim } from '../answer/claims.ts';
import { linkFaults } from '../causes/obstacles.ts';
import {
  blocker,
  blockersOf,
  namedRule,
  schedulerBlocker,
  settingBlocker,
  slotBlocker,
  storeNames,
  type FilterVerdict,
  type PdBlocker,
} from './blockers.ts';
import { OneRegionView, probeOf, silentSince, type PdProbe } from './view.ts';
import { whyNoHeartbeats, whyConfigured, whyPlanned } from '../causes/scheduling.ts';

export interface PdFinding {
  /** PD is acting or would act now (`due`), has a reason to act but cannot (`barred`), or has no reason to (`even`). */
  readonly state: 'due' | 'barred' | 'even';
  readonly root: AnswerRoot;
  /** The finding as a clause, for the summary. */
  readonly effect: string;
  readonly causes: readonly Cause[];
}

interface FindingOptions extends Partial<Pick<PdFinding, 'effect' | 'causes'>> {
  /** Extra causes that are shown only in the details. If `causes` is empty, these are used in its place. */
  readonly history?: readonly Cause[];
  readonly claims?: readonly WhyClaim[];
}

/** Builds a finding from sentences that have no final periods. */
export function finding(
  state: PdFinding['state'],
  [first, ...rest]: readonly [string, ...(string | null)[]],
  { effect = first, causes = [], history = [], claims = [] }: FindingOptions = {},
): PdFinding {
  const sentence = asSentence(statements(capital(first), ...rest));
  const root = answer(null, sentence, () => [...causes, ...history]);
  return { state, root: { ...root, claims }, effect, causes: causes.length > 0 ? causes : history };
}

export const blockedFinding = (effect: string, causes: readonly Cause[]): PdFinding =>
  finding('barred', [effect], { causes });

const CANNOT_TELL: WhyClaim = { type: 'cannot-tell', isKept: true };

const clausesOf = (blockers: readonly PdBlocker[]): string =>
  listedClauses(blockers.map(({ clause }) => clause));
const causesOf = (blockers: readonly PdBlocker[]): Cause[] =>
  blockers.flatMap(({ causes }) => causes);

/** Builds a finding that PD wants to act (`need`) but cannot (`statement`). Returns nothing if `blockers` is empty. */
function barredFindings(
  need: PdBlocker,
  statement: string,
  blockers: readonly PdBlocker[],
  advice: string | null = null,
): PdFinding[] {
  const effect = t('{statement}, because {because}', { statement, because: clausesOf(blockers) });
  const options = { effect, causes: causesOf(blockers), history: need.causes };
  return blockers.length === 0 ? [] : [finding('barred', [need.clause, effect, advice], options)];
}

/**
 * Builds a finding that PD sees no move that would improve the balance. Blockers in `gates`, such as a paused
 * scheduler, are mentioned only as an aside.
 */
function evenFindings(
  evidence: string,
  statement: string,
  gates: readonly PdBlocker[],
): PdFinding[] {
  const reason = t('{statement}, because {because}', { statement, because: evidence });
  const besides =
    gates.length === 0 ? null : t('Besides, {hindrances}', { hindrances: clausesOf(gates) });
  return [finding('even', [reason, besides], { effect: evidence, history: causesOf(gates) })];
}

const followersOf = ({ known }: PdProbe): Peer[] =>
  known.region.peers.filter(({ id }) => id !== known.leader?.id);

const successorsOf = (
  probe: PdProbe,
  peers: readonly Peer[] = followersOf(probe),
): FilterVerdict[] =>
  peers.map((peer) => ({
    store: peer.storeId,
    bar: barToLeadingByRule(probe.view, probe.known, peer),
  }));

const unwellVerdicts = (
  { known }: PdProbe,
  peers: readonly Peer[] = known.region.peers,
): FilterVerdict[] =>
  peers
    .filter((peer) => isUnwell(known, peer))
    .map(({ storeId: store }) => ({ store, bar: 'unwell' }));

const passes = ({ bar }: FilterVerdict): boolean => bar === null;

/** Determines what PD would do about repairs, replica balance and leader balance, in that order. */
export function explainInaction(
  query: Query,
  region: RegionId,
): { findings: PdFinding[]; claims: WhyClaim[] } {
  const probe = probeOf(query, region);
  if (probe === null) return { findings: [], claims: [] };
  const { view, known } = probe;
  const repair = checkerPlan(probe, view);
  const oneRegionView = new OneRegionView(probe);
  const moves = query.world.pd.schedulers.flatMap(({ name: rawName, stores, pausedUntil }) => {
    const name = pausedUntil === null ? schedulerNamed(rawName) : null;
    return (name && proposalOfScheduler({ name, stores }, oneRegionView)) ?? [];
  });
  const movesReplica = moves.map(({ kinds }) => kinds.includes('region'));
  const isSchedulable = view.isFree(known);
  const findings = [
    ...(repair === null ? [] : [dueFinding(probe, repair, false)]),
    ...repairs(probe, repair !== null),
    ...moves.map((move) => dueFinding(probe, move, true)),
    ...(isSchedulable && !movesReplica.includes(true) ? replicaBalance(probe) : []),
    ...(isSchedulable && !movesReplica.includes(false) ? leaderBalance(probe) : []),
    ...(view.isHot(known) && moves.length === 0 ? hotRegionBalance(probe) : []),
    ...(repair === null ? laterMerge(probe) : []),
  ];
  // Don't claim that PD will stay idle if a deleted store is silent. PD will mark it down without a journal record.
  const deleted = view.stores.all().filter(({ membership }) => membership !== 'Serving');
  const isGoingDown = deleted.some(
    ({ id, liveness }) => liveness !== 'Down' && silentSince(query, storeNode(id)) !== null,
  );
  const isBusy = view.operators.size > 0 || findings.some(({ state }) => state === 'due');
  return { findings, claims: isBusy || isGoingDown ? [] : [{ type: 'pd-idle', region }] };
}

// ---- what PD would do ----------------------------------------------------------------------------------------

/** What PD's checkers propose for the Region, or for a neighbor that would merge into it. */
function checkerPlan({ known }: PdProbe, view: ClusterView): Proposal | null {
  const plans = neighborsOf(view, known).flatMap((other) => checkRegion(view, other) ?? []);
  const merge = plans.find((plan) => mergeStepOf(plan)?.to.id === known.region.id);
  return checkRegion(view, known) ?? merge ?? null;
}

/** Returns the Region's last operator, if PD abandoned it recently enough that it still affects scheduling. */
export function recentlyAbandoned({ world }: Query, region: RegionId): OperatorState | null {
  const ended = world.pd.ended.findLast(({ plan }) => plan.regionId === region);
  const since = world.at - FORGOTTEN_AFTER * stallTimeoutOf(world.settings);
  return ended !== undefined && ended.why !== null && (ended.endedAt ?? 0) > since ? ended : null;
}

/** Builds a finding that PD would act on `plan` now, with caveats about any PD state that Loom cannot see. */
function dueFinding(
  { query, view, known, region }: PdProbe,
  plan: Proposal,
  isFromScheduler: boolean,
): PdFinding {
  const { pd, at } = query.world;
  const operation = planWords(plan.regionId, plan.steps);
  const limited = limitedMoves(plan.priority === 'urgent' ? [] : plan.steps).filter(
    ([store, type]) => pd.limits.some((limit) => limit.store === store && limit.type === type),
  );
  const stores = storeNames(limited.map(([store]) => store));
  const isHotBothWays =
    plan.reason.type === 'flow' &&
    pd.flow[region]?.hotFor === undefined &&
    view.isHot(known, 'read') &&
    view.isHot(known, 'write');
  const caveats = [
    limited.length > 0 && t('Loom cannot tell how much of that limit is left'),
    recentlyAbandoned(query, plan.regionId) !== null &&
      t(
        'After giving up an operator, PD may pause or choose another store, and Loom cannot tell which',
      ),
    isHotBothWays &&
      t('Loom cannot tell whether PD counts the Region as hot for its reads or its writes'),
  ].filter((caveat) => caveat !== false);
  const effect =
    limited.length > 0
      ? t('PD would {operation} as soon as the store limit of {stores} allows', {
          operation,
          stores,
        })
      : t('PD would now {operation}, but has not started yet', { operation });
  const reason = t('Its reason is that {reason}', { reason: reasonWords(plan.reason) });
  const choice = isFromScheduler ? t('It may pick another Region first') : null;
  return finding('due', [effect, ...caveats, reason, choice], {
    causes: limited.flatMap(([store, limit]) =>
      whyConfigured(query, at, { type: 'store-limit', store, limit }),
    ),
    history: whyPlanned(query, plan, at),
    claims: [caveats.length > 0 ? CANNOT_TELL : { type: 'pd-due', region }],
  });
}

function laterMerge(probe: PdProbe): PdFinding[] {
  const plan = checkerPlan(probe, new ClusterView({ ...probe.parts, splitAt: () => -Infinity }));
  if (plan === null) return [];
  const time = duration(microsOf(probe.view.settings['schedule.split-merge-interval']));
  const sentence = t(
    'PD would {operation}, but it waits {time} after a split or its own start (schedule.split-merge-interval)',
    { operation: planWords(plan.regionId, plan.steps), time },
  );
  return [finding('due', [sentence])];
}

// ---- repairs: a missing replica, one on a lost store, a wrong role, or an extra one --------------------------

function repairs(probe: PdProbe, hasPlan: boolean): PdFinding[] {
  const { query, view, known, region } = probe;
  if (view.isOutOfReach(known)) {
    const direction = { from: leaderOf(query.world, region)?.store ?? '', to: pdNode(query.world) };
    const effect = t(
      'PD repairs nothing in Region {region}, because no leader has reported it lately',
      { region },
    );
    return [blockedFinding(effect, linkFaults(query, direction, present(query)))];
  }
  if (isJoint(known.region)) {
    const effect = t(
      'Region {region} cannot leave its joint configuration, because no voter can take over the leadership',
      { region },
    );
    if (hasPlan) return [];
    return [blockedFinding(effect, causesOf(blockersOf(probe, unwellVerdicts(probe))))];
  }
  const { rules } = view.fitOf(known);
  const found = [
    ...(hasPlan ? [] : switchedOff(probe)),
    ...rules.flatMap((fit) => missingReplica(probe, fit)),
    ...rules.flatMap((fit) => fit.peers.flatMap((peer) => lostReplica(probe, fit, peer))),
    ...(hasPlan
      ? []
      : [...rules.flatMap((fit) => wrongRoles(probe, fit)), ...extraReplicas(probe)]),
  ];
  const isHealthy =
    view.isReplicated(known) && !known.region.peers.some((peer) => isLost(probe, peer));
  if (hasPlan || isHealthy || found.length > 0) return found;
  const sentence = t(
    'Region {region} needs a repair, but PD finds no step toward it, and Loom cannot tell more',
    { region },
  );
  return [finding('barred', [sentence], { claims: [CANNOT_TELL] })];
}

const REPAIR_LIMIT = 'schedule.replica-schedule-limit';

const REPAIR_SETTINGS = {
  'schedule.enable-make-up-replica': true,
  'schedule.enable-remove-extra-replica': true,
  'schedule.enable-remove-down-replica': true,
  'schedule.enable-replace-offline-replica': true,
  'schedule.enable-location-replacement': true,
  [REPAIR_LIMIT]: Infinity,
} as const;

/**
 * Finds the settings that block a repair. It relaxes all repair settings, then restores each in turn to see whether
 * PD's plan changes.
 */
function switchedOff(probe: PdProbe): PdFinding[] {
  const { query, parts, known, region } = probe;
  const planWith = (overrides: object): Proposal | null => {
    const settings = { ...parts.settings, ...REPAIR_SETTINGS, ...overrides };
    return checkRegion(new ClusterView({ ...parts, settings }), known);
  };
  const plan = planWith({});
  if (plan === null) return [];
  const blockers = (Object.keys(REPAIR_SETTINGS) as SettingName[])
    .filter((name) => planWith({ [name]: parts.settings[name] })?.desc !== plan.desc)
    .flatMap((name) =>
      name === REPAIR_LIMIT ? slotBlocker(probe, 'replica') : settingBlocker(probe, name),
    );
  const reason = reasonWords(plan.reason);
  const need = t('Region {region} needs a repair, because {reason}', { region, reason });
  const statement = t('PD does not {operation}', { operation: planWords(region, plan.steps) });
  return barredFindings(blocker(need, whyPlanned(query, plan, parts.now)), statement, blockers);
}

/**
 * Explains why no store can take another replica for the placement rule, or returns nothing if one can. `without` is
 * the store that is losing its replica.
 */
function noTarget(
  probe: PdProbe,
  fit: RuleFit,
  { need, statement, without }: { need: PdBlocker; statement: string; without?: StoreId },
): PdFinding[] {
  const { view, known } = probe;
  const others = fit.peers
    .flatMap(({ storeId }) => view.stores.get(storeId) ?? [])
    .filter(({ id }) => id !== without);
  const verdicts = barsToAdding(view, known, others, fit)
    .filter(({ store, bar }) => bar !== 'holds' && store.membership !== 'Removed')
    .map(({ store, bar }) => ({ store: store.id, bar }));
  if (verdicts.some(passes)) {
    // A target store exists, so the move is blocked only if it removes the leader and no other store can lead.
    const successors = without === known.leader?.storeId ? successorsOf(probe) : [];
    const isStuck = !successors.some(passes) && checkRegion(view, known) === null;
    return isStuck ? barredFindings(need, statement, blockersOf(probe, successors)) : [];
  }
  const blockers = blockersOf(probe, verdicts, [fit.rule]);
  if (verdicts.some(({ bar }) => bar !== 'absent'))
    return barredFindings(need, statement, blockers);
  const none = blocker(t('every running store in the cluster already has one'));
  return barredFindings(need, statement, [none, ...blockers], t('Add a store'));
}

function missingReplica(probe: PdProbe, fit: RuleFit): PdFinding[] {
  const { view, region } = probe;
  const { count: want, constraints } = fit.rule;
  const have = fit.peers.length;
  if (have === want) return [];
  const { name: rule, causes } = namedRule(probe, fit.rule);
  const eligible = view.stores
    .all()
    .filter((store) => isMember(store) && meetsLabels(store.labels, constraints));
  if (constraints.length > 0 && eligible.length < want) {
    const effect = t(
      '{count, plural, =0 {no store can satisfy {rule}, because none has such labels} one {only # store has labels that satisfy {rule}} other {only # stores have labels that satisfy {rule}}}',
      { count: eligible.length, rule },
    );
    return [blockedFinding(effect, causes)];
  }
  const clause = t(
    'Region {region} has {have} of the {want, plural, one {# replica} other {# replicas}} of {rule}',
    { region, have, want, rule },
  );
  const statement = t('PD cannot add a replica for {rule}', { rule });
  return noTarget(probe, fit, { need: { clause, causes }, statement });
}

const isLost = ({ view, known }: PdProbe, peer: Peer): boolean =>
  isDead(view, known, peer) || view.stores.get(peer.storeId)?.membership !== 'Serving';

/** Explains what PD does about a replica whose store is deleted or has stopped sending heartbeats. */
function lostReplica(probe: PdProbe, fit: RuleFit, peer: Peer): PdFinding[] {
  const { query, view } = probe;
  const id = peer.storeId;
  const { membership, liveness } = view.stores.get(id) ?? {};
  const store = storeNames([id]);
  const deleted = whyConfigured(query, view.now, { type: 'delete-store', store: id });
  const need =
    membership === 'Serving'
      ? blocker(t('{store} is down', { store }), whyNoHeartbeats(query, id, query.world))
      : blocker(t('{store} is being emptied', { store }), deleted);
  const statement = t('PD cannot move the replica off {store}', { store });
  if (isLost(probe, peer)) return noTarget(probe, fit, { need, statement, without: id });
  if (liveness === 'Down')
    return barredFindings(need, statement, [blocker(t('its leader has not reported it as down'))]);
  if (liveness === 'Connected' && silentSince(query, storeNode(id)) === null) return [];
  const time = duration(microsOf(view.settings['pd.max-store-down-time']));
  const sentence = t(
    'PD leaves the replica on {store} alone until {store} has been silent for {time}, because most stores come back and copying a Region is expensive',
    { store, time },
  );
  const effect = t('PD gives {store} {time} to come back (pd.max-store-down-time)', {
    store,
    time,
  });
  return [finding('barred', [sentence], { effect, causes: need.causes })];
}

function wrongRoles(probe: PdProbe, { rule, misfits }: RuleFit): PdFinding[] {
  const { name, causes } = namedRule(probe, rule);
  return misfits.flatMap((peer) => {
    const store = storeNames([peer.storeId]);
    const wantedLeaders = rule.role === 'leader' ? [peer] : [];
    const successors = peer.id === probe.known.leader?.id ? followersOf(probe) : wantedLeaders;
    const verdicts =
      peer.role === 'Learner' ? unwellVerdicts(probe, [peer]) : successorsOf(probe, successors);
    if (verdicts.some(passes)) return [];
    const clause = t('The replica on {store} does not have the role that {rule} gives it', {
      store,
      rule: name,
    });
    const statement = t('PD cannot change the role of the replica on {store}', { store });
    return barredFindings({ clause, causes }, statement, blockersOf(probe, verdicts));
  });
}

/**
 * Explains why PD does not remove replicas that match no placement rule. Returns nothing while a rule is unsatisfied,
 * because the explanation for that rule covers them.
 */
function extraReplicas(probe: PdProbe): PdFinding[] {
  const { view, known } = probe;
  const { rules, orphans } = view.fitOf(known);
  if (orphans.length === 0 || !rules.every(isMet)) return [];
  const wantedPeers = rules.flatMap(({ peers }) => peers);
  const silent = wantedPeers
    .filter(({ storeId }) => view.isSilent(storeId))
    .map(({ storeId: store }): FilterVerdict => ({ store, bar: 'absent' }));
  const unhealthy = [...silent, ...unwellVerdicts(probe, wantedPeers)];
  const isLeaderExtra = orphans.some(({ id }) => id === known.leader?.id);
  const verdicts = unhealthy.length === 0 && isLeaderExtra ? successorsOf(probe) : unhealthy;
  const stores = storeNames(orphans.map(({ storeId }) => storeId));
  const need = blocker(t('No placement rule wants a replica on {stores}', { stores }));
  return barredFindings(need, t('PD removes no replica'), blockersOf(probe, verdicts));
}

// ---- balance -------------------------------------------------------------------------------------------------

/**
 * Returns the filter results for a Region that PD will not move. If unhealthy replicas are the reason, their stores are
 * named instead of `store`.
 */
const regionVerdicts = (probe: PdProbe, bar: Bar | null, store: StoreId): FilterVerdict[] =>
  bar === 'unwell' ? unwellVerdicts(probe) : [{ store, bar }];

const noSuccessor = (): PdBlocker => blocker(t('no other store could lead'));

function replicaBalance(probe: PdProbe): PdFinding[] {
  const { view, known, region } = probe;
  const stores = view.stores.all();
  const holders = stores.filter(({ id }) => peerOn(known.region, id) !== undefined);
  const spares = stores.filter((each) => !holders.includes(each) && each.membership !== 'Removed');
  const schedulerBlockers = [
    ...schedulerBlocker(probe, 'balance-region-scheduler'),
    ...slotBlocker(probe, 'region'),
  ];
  const balancingMoves = holders
    .flatMap((from) => spares.map((to) => ({ from, to })))
    .filter(({ from, to }) => balance.holdsTooMuch(view, known, from.id, to.id));
  if (balancingMoves.length === 0) {
    const evidence = spares.some(isUp)
      ? t('no store without a replica holds less by more than a Region’s size')
      : t('every running store in the cluster already has one');
    const statement = t('PD is not moving a replica of Region {region} for balance', { region });
    return evenFindings(evidence, statement, schedulerBlockers);
  }
  const verdicts = balancingMoves.map(({ from, to }) => [
    ...regionVerdicts(probe, balance.barToMoving(view, known, from.id), from.id),
    { store: from.id, bar: barToGivingPeers(view, from) },
    { store: to.id, bar: balance.barToTaking(view, known, from.id, to) },
  ]);
  // A move that passes every filter can fail only if it removes the leader and no other store is eligible to lead.
  const isOpen = schedulerBlockers.length === 0 && verdicts.some((move) => move.every(passes));
  const blockers = isOpen
    ? [noSuccessor(), ...blockersOf(probe, [...verdicts.flat(), ...successorsOf(probe)])]
    : [...schedulerBlockers, ...blockersOf(probe, verdicts.flat())];
  const storesAt = (end: 'from' | 'to'): string =>
    listed([...new Set(balancingMoves.map((move) => storeNames([move[end].id])))], 'or');
  const need = t('{from} holds more than {to} by over a Region’s size', {
    from: storesAt('from'),
    to: storesAt('to'),
  });
  const statement = t('PD cannot move a replica of Region {region}', { region });
  return barredFindings(blocker(need), statement, blockers);
}

function leaderBalance(probe: PdProbe): PdFinding[] {
  const { view, known, region } = probe;
  const source = view.stores.get(known.leader?.storeId ?? 0);
  if (source === undefined) return [];
  const from = source.id;
  const store = storeNames([from]);
  const followers = followersOf(probe);

  const verdictOf = (peer: Peer): FilterVerdict => ({
    store: peer.storeId,
    bar: balance.barToLeading(view, known, from, peer),
  });
  const cannotMove = (
    needs: PdBlocker[],
    gates: PdBlocker[],
    verdicts: FilterVerdict[],
  ): PdFinding[] => {
    const blockers = [...gates, ...blockersOf(probe, verdicts)];
    const statement = t('PD cannot move the leader of Region {region}', { region });
    return needs.flatMap((need) =>
      barredFindings(need, statement, blockers.length > 0 ? blockers : [noSuccessor()]),
    );
  };
  if (view.isEvicted(from)) {
    const name = view.isSlow(from) ? 'evict-slow-store-scheduler' : 'evict-leader-scheduler';
    const needs = blockersOf(probe, [{ store: from, bar: 'evicted' }]);
    return cannotMove(needs, schedulerBlocker(probe, name), followers.map(verdictOf));
  }
  const grants = followers
    .filter(({ storeId }) => view.isGranted(storeId) && !view.isGranted(from))
    .flatMap(({ storeId: id }) =>
      cannotMove(
        blockersOf(probe, [{ store: id, bar: 'granted' }]),
        schedulerBlocker(probe, 'grant-leader-scheduler'),
        regionVerdicts(probe, balance.barToGranting(view, known, id), id),
      ),
    );
  const schedulerBlockers = [
    ...schedulerBlocker(probe, 'balance-leader-scheduler'),
    ...slotBlocker(probe, 'leader'),
  ];
  const wanted = followers.filter(({ storeId }) => balance.leadsTooMany(view, from, storeId));
  const tolerance = view.settings['schedule.leader-tolerance'];
  if (wanted.length === 0) {
    const evidence = t(
      '{store} leads at most {tolerance, plural, one {# Region} other {# Regions}} more than the other replicas’ stores',
      { store, tolerance },
    );
    return [
      ...grants,
      ...evenFindings(evidence, t('PD is not moving the leader for balance'), schedulerBlockers),
    ];
  }
  const stores = storeNames(wanted.map(({ storeId }) => storeId));
  const need = t(
    '{store} leads {count, plural, one {# Region} other {# Regions}}, at least {gap} more than {stores}',
    { store, count: view.leaderScore(from), gap: tolerance + 1, stores },
  );
  const verdicts = [
    { store: from, bar: barToGivingLeaders(view, source) },
    ...regionVerdicts(probe, balance.barToBalancing(view, known), from),
    ...wanted.map(verdictOf),
  ];
  return [...grants, ...cannotMove([blocker(need)], schedulerBlockers, verdicts)];
}

function hotRegionBalance(probe: PdProbe): PdFinding[] {
  const { view, known, region } = probe;
  const bar = balance.barToBalancing(view, known);
  const verdicts = bar === 'hot' ? [] : regionVerdicts(probe, bar, known.leader?.storeId ?? 0);
  const blockers = [
    ...schedulerBlocker(probe, 'balance-hot-region-scheduler'),
    ...slotBlocker(probe, 'hot-region'),
    ...blockersOf(probe, verdicts),
  ];
  const none = blocker(t('no move that its filters allow would relieve the busiest store'));
  const need = blocker(t('Region {region} is hot', { region }));
  const statement = t('PD does not spread the load of Region {region}', { region });
  return barredFindings(need, statement, blockers.length > 0 ? blockers : [none]);
}
