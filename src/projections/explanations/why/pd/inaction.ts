// Explains why PD is not moving a Region that has no operator. It runs PD's real checkers and schedulers to see whether
// PD would act, and PD's real filters to see why not.

import { t } from '../../../../language/translate.ts';
import { microsOf, type SettingName } from '../../../../tikv/config.ts';
import { storeNode, type RegionId, type StoreId } from '../../../../tikv/ids.ts';
import * as balance from '../../../../tikv/pd/balance.ts';
import type { Bar } from '../../../../tikv/pd/bar.ts';
import { checkRegion } from '../../../../tikv/pd/checkers.ts';
import { neighborsOf } from '../../../../tikv/pd/merge-checker.ts';
import { isJoint, mergeStepOf } from '../../../../tikv/pd/operator.ts';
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
import { look, schedulerNamed } from '../../../../tikv/pd/schedulers.ts';
import { FORGOTTEN_AFTER } from '../../../../tikv/pd/setbacks.ts';
import { limitedMoves } from '../../../../tikv/pd/store-limit.ts';
import { isMember, isUp } from '../../../../tikv/pd/stores.ts';
import { patienceOf } from '../../../../tikv/pd/stuck-step.ts';
import { ClusterView } from '../../../../tikv/pd/view.ts';
import { peerOn, type Peer } from '../../../../tikv/raftstore/region.ts';
import { statements } from '../../../topics/clients/failure-words.ts';
import { pdNode } from '../../../topics/cluster/pd-group.ts';
import { leaderOf } from '../../../topics/cluster/questions.ts';
import { present, type Asked } from '../../../topics/journal/search.ts';
import { planWords, reasonWords } from '../../../topics/pd/operator-words.ts';
import { capital, duration, listed } from '../../../state/format.ts';
import type { OperatorState } from '../../../state/pd.ts';
import { asSentence } from '../../../topics/wording/line.ts';
import { answer, type Cause, type Root } from '../answer/cause.ts';
import type { Claim } from '../answer/claims.ts';
import { linkTroubles } from '../causes/obstacles.ts';
import {
  hindrance,
  hindrances,
  namedRule,
  schedulerBar,
  settingBar,
  slotBar,
  storeNames,
  type Filtered,
  type Hindrance,
} from './bars.ts';
import { OneRegionView, probeOf, silentSince, type Probe } from './view.ts';
import { unheardByPd, whyConfigured, whyPlanned } from '../causes/scheduling.ts';

export interface Finding {
  /** PD is acting or would act now (`due`), has a reason to act but cannot (`barred`), or has no reason to (`even`). */
  readonly state: 'due' | 'barred' | 'even';
  readonly root: Root;
  /** The finding as a clause, for the summary. */
  readonly effect: string;
  readonly causes: readonly Cause[];
}

interface Grounds extends Partial<Pick<Finding, 'effect' | 'causes'>> {
  /** Additional causes that appear only in the details, unless there are no others. */
  readonly history?: readonly Cause[];
  readonly claims?: readonly Claim[];
}

/** Builds a finding from sentences that have no final periods. */
export function finding(
  state: Finding['state'],
  [first, ...rest]: readonly [string, ...(string | null)[]],
  { effect = first, causes = [], history = [], claims = [] }: Grounds = {},
): Finding {
  const sentence = asSentence(statements(capital(first), ...rest));
  const root = answer(null, sentence, () => [...causes, ...history]);
  return { state, root: { ...root, claims }, effect, causes: causes.length > 0 ? causes : history };
}

export const stopped = (effect: string, causes: readonly Cause[]): Finding =>
  finding('barred', [effect], { causes });

const UNTOLD: Claim = { type: 'cannot-tell', isKept: true };

const clausesOf = (bars: readonly Hindrance[]): string => listed(bars.map(({ clause }) => clause));
const causesOf = (bars: readonly Hindrance[]): Cause[] => bars.flatMap(({ causes }) => causes);

/** `need` says why PD would act, and `statement` what it cannot do. Returns no finding if nothing blocks PD. */
function barred(
  need: Hindrance,
  statement: string,
  bars: readonly Hindrance[],
  advice: string | null = null,
): Finding[] {
  const effect = t('{statement}, because {because}', { statement, because: clausesOf(bars) });
  const grounds = { effect, causes: causesOf(bars), history: need.causes };
  return bars.length === 0 ? [] : [finding('barred', [need.clause, effect, advice], grounds)];
}

/** A scheduler that is not running is worth mentioning, although it is not the reason. */
function even(evidence: string, statement: string, gates: readonly Hindrance[]): Finding[] {
  const reason = t('{statement}, because {because}', { statement, because: evidence });
  const besides =
    gates.length === 0 ? null : t('Besides, {hindrances}', { hindrances: clausesOf(gates) });
  return [finding('even', [reason, besides], { effect: evidence, history: causesOf(gates) })];
}

const followersOf = ({ known }: Probe): Peer[] =>
  known.region.peers.filter(({ id }) => id !== known.leader?.id);

const heirsOf = (probe: Probe, peers: readonly Peer[] = followersOf(probe)): Filtered[] =>
  peers.map((peer) => ({
    store: peer.storeId,
    bar: barToLeadingByRule(probe.view, probe.known, peer),
  }));

const unwell = ({ known }: Probe, peers: readonly Peer[] = known.region.peers): Filtered[] =>
  peers
    .filter((peer) => isUnwell(known, peer))
    .map(({ storeId: store }) => ({ store, bar: 'unwell' }));

const passes = ({ bar }: Filtered): boolean => bar === null;

/** Finds what PD would do about repairs, replica balance and leader balance, in that order. */
export function inaction(asked: Asked, region: RegionId): { findings: Finding[]; claims: Claim[] } {
  const probe = probeOf(asked, region);
  if (probe === null) return { findings: [], claims: [] };
  const { view, known } = probe;
  const repair = checked(probe, view);
  const offered = new OneRegionView(probe);
  const moves = asked.world.pd.schedulers.flatMap(({ name: word, stores, pausedUntil }) => {
    const name = pausedUntil === null ? schedulerNamed(word) : null;
    return (name && look({ name, stores }, offered)) ?? [];
  });
  const movesReplica = moves.map(({ kinds }) => kinds.includes('region'));
  const isFree = view.isFree(known);
  const findings = [
    ...(repair === null ? [] : [due(probe, repair, false)]),
    ...repairs(probe, repair !== null),
    ...moves.map((move) => due(probe, move, true)),
    ...(isFree && !movesReplica.includes(true) ? replicaBalance(probe) : []),
    ...(isFree && !movesReplica.includes(false) ? leaderBalance(probe) : []),
    ...(view.isHot(known) && moves.length === 0 ? heat(probe) : []),
    ...(repair === null ? laterMerge(probe) : []),
  ];
  // PD gives up on a deleted store based on time alone, which leaves no record.
  const deleted = view.stores.all().filter(({ membership }) => membership !== 'Serving');
  const isFading = deleted.some(
    ({ id, liveness }) => liveness !== 'Down' && silentSince(asked, storeNode(id)) !== null,
  );
  const isBusy = view.operators.size > 0 || findings.some(({ state }) => state === 'due');
  return { findings, claims: isBusy || isFading ? [] : [{ type: 'pd-idle', region }] };
}

// ---- what PD would do ----------------------------------------------------------------------------------------

/** The plan of PD's checkers for the Region, or for a neighbor that would merge into it. */
function checked({ known }: Probe, view: ClusterView): Proposal | null {
  const plans = neighborsOf(view, known).flatMap((other) => checkRegion(view, other) ?? []);
  const merge = plans.find((plan) => mergeStepOf(plan)?.to.id === known.region.id);
  return checkRegion(view, known) ?? merge ?? null;
}

/** The Region's last operator, if PD abandoned it recently enough for that to still affect its plans. */
export function lateSetback({ world }: Asked, region: RegionId): OperatorState | null {
  const ended = world.pd.ended.findLast(({ plan }) => plan.regionId === region);
  const since = world.at - FORGOTTEN_AFTER * patienceOf(world.settings);
  return ended !== undefined && ended.why !== null && (ended.endedAt ?? 0) > since ? ended : null;
}

function due({ asked, view, known, region }: Probe, plan: Proposal, isChosen: boolean): Finding {
  const { pd, at } = asked.world;
  const operation = planWords(plan.regionId, plan.steps);
  const limited = limitedMoves(plan.priority === 'urgent' ? [] : plan.steps).filter(
    ([store, type]) => pd.limits.some((limit) => limit.store === store && limit.type === type),
  );
  const stores = storeNames(limited.map(([store]) => store));
  const isMixed =
    plan.reason.type === 'flow' &&
    pd.flow[region]?.hotFor === undefined &&
    view.isHot(known, 'read') &&
    view.isHot(known, 'write');
  const doubts = [
    limited.length > 0 && t('Loom cannot tell how much of that limit is left'),
    lateSetback(asked, plan.regionId) !== null &&
      t(
        'After giving up an operator, PD may pause or choose another store, and Loom cannot tell which',
      ),
    isMixed &&
      t('Loom cannot tell whether PD counts the Region as hot for its reads or its writes'),
  ].filter((doubt) => doubt !== false);
  const effect =
    limited.length > 0
      ? t('PD would {operation} as soon as the store limit of {stores} allows', {
          operation,
          stores,
        })
      : t('PD would now {operation}, but has not started yet', { operation });
  const reason = t('Its reason is that {reason}', { reason: reasonWords(plan.reason) });
  const choice = isChosen ? t('It may pick another Region first') : null;
  return finding('due', [effect, ...doubts, reason, choice], {
    causes: limited.flatMap(([store, limit]) =>
      whyConfigured(asked, at, { type: 'store-limit', store, limit }),
    ),
    history: whyPlanned(asked, plan, at),
    claims: [doubts.length > 0 ? UNTOLD : { type: 'pd-due', region }],
  });
}

function laterMerge(probe: Probe): Finding[] {
  const plan = checked(probe, new ClusterView({ ...probe.parts, splitAt: () => -Infinity }));
  if (plan === null) return [];
  const time = duration(microsOf(probe.view.settings['schedule.split-merge-interval']));
  const sentence = t(
    'PD would {operation}, but it waits {time} after a split or its own start (schedule.split-merge-interval)',
    { operation: planWords(plan.regionId, plan.steps), time },
  );
  return [finding('due', [sentence])];
}

// ---- repairs: a missing replica, one on a lost store, a wrong role, or an extra one --------------------------

function repairs(probe: Probe, isDue: boolean): Finding[] {
  const { asked, view, known, region } = probe;
  if (view.isOutOfReach(known)) {
    const way = { from: leaderOf(asked.world, region)?.store ?? '', to: pdNode(asked.world) };
    const effect = t(
      'PD repairs nothing in Region {region}, because no leader has reported it lately',
      { region },
    );
    return [stopped(effect, linkTroubles(asked, way, present(asked)))];
  }
  if (isJoint(known.region)) {
    const effect = t(
      'Region {region} cannot leave its joint configuration, because no voter can take over the leadership',
      { region },
    );
    return isDue ? [] : [stopped(effect, causesOf(hindrances(probe, unwell(probe))))];
  }
  const { rules } = view.fitOf(known);
  const found = [
    ...(isDue ? [] : switchedOff(probe)),
    ...rules.flatMap((fit) => lack(probe, fit)),
    ...rules.flatMap((fit) => fit.peers.flatMap((peer) => loss(probe, fit, peer))),
    ...(isDue ? [] : [...rules.flatMap((fit) => wrongRoles(probe, fit)), ...extras(probe)]),
  ];
  const isWell =
    view.isReplicated(known) && !known.region.peers.some((peer) => isLost(probe, peer));
  if (isDue || isWell || found.length > 0) return found;
  const sentence = t(
    'Region {region} needs a repair, but PD finds no step toward it, and Loom cannot tell more',
    { region },
  );
  return [finding('barred', [sentence], { claims: [UNTOLD] })];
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

/** A setting is the reason if PD would repair the Region with all settings relaxed, but not with this one unchanged. */
function switchedOff(probe: Probe): Finding[] {
  const { asked, parts, known, region } = probe;
  const planWith = (kept: object): Proposal | null => {
    const settings = { ...parts.settings, ...REPAIR_SETTINGS, ...kept };
    return checkRegion(new ClusterView({ ...parts, settings }), known);
  };
  const plan = planWith({});
  if (plan === null) return [];
  const bars = (Object.keys(REPAIR_SETTINGS) as SettingName[])
    .filter((name) => planWith({ [name]: parts.settings[name] })?.desc !== plan.desc)
    .flatMap((name) =>
      name === REPAIR_LIMIT ? slotBar(probe, 'replica') : settingBar(probe, name),
    );
  const reason = reasonWords(plan.reason);
  const need = t('Region {region} needs a repair, because {reason}', { region, reason });
  const statement = t('PD does not {operation}', { operation: planWords(region, plan.steps) });
  return barred(hindrance(need, whyPlanned(asked, plan, parts.now)), statement, bars);
}

/** Returns no finding if some store could take one more replica for the rule. `without` is the store losing its replica. */
function noTarget(
  probe: Probe,
  fit: RuleFit,
  { need, statement, without }: { need: Hindrance; statement: string; without?: StoreId },
): Finding[] {
  const { view, known } = probe;
  const others = fit.peers
    .flatMap(({ storeId }) => view.stores.get(storeId) ?? [])
    .filter(({ id }) => id !== without);
  const verdicts = barsToAdding(view, known, others, fit)
    .filter(({ store, bar }) => bar !== 'holds' && store.membership !== 'Removed')
    .map(({ store, bar }) => ({ store: store.id, bar }));
  if (verdicts.some(passes)) {
    // The step is then impossible only if it takes the leader's replica, and no other store may lead.
    const heirs = without === known.leader?.storeId ? heirsOf(probe) : [];
    const isStuck = !heirs.some(passes) && checkRegion(view, known) === null;
    return isStuck ? barred(need, statement, hindrances(probe, heirs)) : [];
  }
  const bars = hindrances(probe, verdicts, [fit.rule]);
  if (verdicts.some(({ bar }) => bar !== 'absent')) return barred(need, statement, bars);
  const none = hindrance(t('every running store in the cluster already has one'));
  return barred(need, statement, [none, ...bars], t('Add a store'));
}

function lack(probe: Probe, fit: RuleFit): Finding[] {
  const { view, region } = probe;
  const { count: want, constraints } = fit.rule;
  const have = fit.peers.length;
  if (have === want) return [];
  const { name: rule, causes } = namedRule(probe, fit.rule);
  const able = view.stores
    .all()
    .filter((store) => isMember(store) && meetsLabels(store.labels, constraints));
  if (constraints.length > 0 && able.length < want) {
    const effect = t(
      '{count, plural, =0 {no store can satisfy {rule}, because none has such labels} one {only # store has labels that satisfy {rule}} other {only # stores have labels that satisfy {rule}}}',
      { count: able.length, rule },
    );
    return [stopped(effect, causes)];
  }
  const clause = t(
    'Region {region} has {have} of the {want, plural, one {# replica} other {# replicas}} of {rule}',
    { region, have, want, rule },
  );
  const statement = t('PD cannot add a replica for {rule}', { rule });
  return noTarget(probe, fit, { need: { clause, causes }, statement });
}

const isLost = ({ view, known }: Probe, peer: Peer): boolean =>
  isDead(view, known, peer) || view.stores.get(peer.storeId)?.membership !== 'Serving';

/** Explains a replica on a store that is deleted or silent. */
function loss(probe: Probe, fit: RuleFit, peer: Peer): Finding[] {
  const { asked, view } = probe;
  const id = peer.storeId;
  const { membership, liveness } = view.stores.get(id) ?? {};
  const store = storeNames([id]);
  const deleted = whyConfigured(asked, view.now, { type: 'delete-store', store: id });
  const need =
    membership === 'Serving'
      ? hindrance(t('{store} is down', { store }), unheardByPd(asked, id, asked.world))
      : hindrance(t('{store} is being emptied', { store }), deleted);
  const statement = t('PD cannot move the replica off {store}', { store });
  if (isLost(probe, peer)) return noTarget(probe, fit, { need, statement, without: id });
  if (liveness === 'Down')
    return barred(need, statement, [hindrance(t('its leader has not reported it as down'))]);
  if (liveness === 'Connected' && silentSince(asked, storeNode(id)) === null) return [];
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

function wrongRoles(probe: Probe, { rule, misfits }: RuleFit): Finding[] {
  const { name, causes } = namedRule(probe, rule);
  return misfits.flatMap((peer) => {
    const store = storeNames([peer.storeId]);
    const own = rule.role === 'leader' ? [peer] : [];
    const heirs = peer.id === probe.known.leader?.id ? followersOf(probe) : own;
    const verdicts = peer.role === 'Learner' ? unwell(probe, [peer]) : heirsOf(probe, heirs);
    if (verdicts.some(passes)) return [];
    const clause = t('The replica on {store} does not have the role that {rule} gives it', {
      store,
      rule: name,
    });
    const statement = t('PD cannot change the role of the replica on {store}', { store });
    return barred({ clause, causes }, statement, hindrances(probe, verdicts));
  });
}

/** While a rule is unsatisfied, its own finding explains the replicas that match no rule. */
function extras(probe: Probe): Finding[] {
  const { view, known } = probe;
  const { rules, orphans } = view.fitOf(known);
  if (orphans.length === 0 || !rules.every(isMet)) return [];
  const wanted = rules.flatMap(({ peers }) => peers);
  const silent = wanted
    .filter(({ storeId }) => view.isSilent(storeId))
    .map(({ storeId: store }): Filtered => ({ store, bar: 'absent' }));
  const sick = [...silent, ...unwell(probe, wanted)];
  const leads = orphans.some(({ id }) => id === known.leader?.id);
  const bars = hindrances(probe, sick.length === 0 && leads ? heirsOf(probe) : sick);
  const stores = storeNames(orphans.map(({ storeId }) => storeId));
  const need = hindrance(t('No placement rule wants a replica on {stores}', { stores }));
  return barred(need, t('PD removes no replica'), bars);
}

// ---- balance -------------------------------------------------------------------------------------------------

/** Attributes a Region-wide rejection to the stores with unhealthy replicas, if those are the reason. */
const onRegion = (probe: Probe, bar: Bar | null, store: StoreId): Filtered[] =>
  bar === 'unwell' ? unwell(probe) : [{ store, bar }];

const noHeir = (): Hindrance => hindrance(t('no other store could lead'));

function replicaBalance(probe: Probe): Finding[] {
  const { view, known, region } = probe;
  const stores = view.stores.all();
  const holders = stores.filter(({ id }) => peerOn(known.region, id) !== undefined);
  const spares = stores.filter((each) => !holders.includes(each) && each.membership !== 'Removed');
  const gates = [...schedulerBar(probe, 'balance-region-scheduler'), ...slotBar(probe, 'region')];
  const wanted = holders
    .flatMap((from) => spares.map((to) => ({ from, to })))
    .filter(({ from, to }) => balance.holdsTooMuch(view, known, from.id, to.id));
  if (wanted.length === 0) {
    const evidence = spares.some(isUp)
      ? t('no store without a replica holds less by more than a Region’s size')
      : t('every running store in the cluster already has one');
    const statement = t('PD is not moving a replica of Region {region} for balance', { region });
    return even(evidence, statement, gates);
  }
  const verdicts = wanted.map(({ from, to }) => [
    ...onRegion(probe, balance.barToMoving(view, known, from.id), from.id),
    { store: from.id, bar: barToGivingPeers(view, from) },
    { store: to.id, bar: balance.barToTaking(view, known, from.id, to) },
  ]);
  // A move that passes every filter fails only if it takes the leader's replica, and no other store may lead.
  const isOpen = gates.length === 0 && verdicts.some((move) => move.every(passes));
  const bars = isOpen
    ? [noHeir(), ...hindrances(probe, [...verdicts.flat(), ...heirsOf(probe)])]
    : [...gates, ...hindrances(probe, verdicts.flat())];
  const any = (end: 'from' | 'to'): string =>
    listed([...new Set(wanted.map((move) => storeNames([move[end].id])))], 'or');
  const need = t('{from} holds more than {to} by over a Region’s size', {
    from: any('from'),
    to: any('to'),
  });
  return barred(
    hindrance(need),
    t('PD cannot move a replica of Region {region}', { region }),
    bars,
  );
}

function leaderBalance(probe: Probe): Finding[] {
  const { view, known, region } = probe;
  const source = view.stores.get(known.leader?.storeId ?? 0);
  if (source === undefined) return [];
  const from = source.id;
  const store = storeNames([from]);
  const followers = followersOf(probe);
  const targets = (peers: readonly Peer[]): Filtered[] =>
    peers.map((peer) => ({
      store: peer.storeId,
      bar: balance.barToLeading(view, known, from, peer),
    }));
  const cannot = (needs: Hindrance[], gates: Hindrance[], verdicts: Filtered[]): Finding[] => {
    const bars = [...gates, ...hindrances(probe, verdicts)];
    const statement = t('PD cannot move the leader of Region {region}', { region });
    return needs.flatMap((need) => barred(need, statement, bars.length > 0 ? bars : [noHeir()]));
  };
  if (view.isEvicted(from)) {
    const name = view.isSlow(from) ? 'evict-slow-store-scheduler' : 'evict-leader-scheduler';
    const needs = hindrances(probe, [{ store: from, bar: 'evicted' }]);
    return cannot(needs, schedulerBar(probe, name), targets(followers));
  }
  const grants = followers
    .filter(({ storeId }) => view.isGranted(storeId) && !view.isGranted(from))
    .flatMap(({ storeId: id }) =>
      cannot(
        hindrances(probe, [{ store: id, bar: 'granted' }]),
        schedulerBar(probe, 'grant-leader-scheduler'),
        onRegion(probe, balance.barToGranting(view, known, id), id),
      ),
    );
  const gates = [...schedulerBar(probe, 'balance-leader-scheduler'), ...slotBar(probe, 'leader')];
  const wanted = followers.filter(({ storeId }) => balance.leadsTooMany(view, from, storeId));
  const tolerance = view.settings['schedule.leader-tolerance'];
  if (wanted.length === 0) {
    const evidence = t(
      '{store} leads at most {tolerance, plural, one {# Region} other {# Regions}} more than the other replicas’ stores',
      { store, tolerance },
    );
    return [...grants, ...even(evidence, t('PD is not moving the leader for balance'), gates)];
  }
  const stores = storeNames(wanted.map(({ storeId }) => storeId));
  const need = t(
    '{store} leads {count, plural, one {# Region} other {# Regions}}, at least {gap} more than {stores}',
    { store, count: view.leaderScore(from), gap: tolerance + 1, stores },
  );
  const verdicts = [
    { store: from, bar: barToGivingLeaders(view, source) },
    ...onRegion(probe, balance.barToBalancing(view, known), from),
    ...targets(wanted),
  ];
  return [...grants, ...cannot([hindrance(need)], gates, verdicts)];
}

function heat(probe: Probe): Finding[] {
  const { view, known, region } = probe;
  const bar = balance.barToBalancing(view, known);
  const bars = [
    ...schedulerBar(probe, 'balance-hot-region-scheduler'),
    ...slotBar(probe, 'hot-region'),
    ...hindrances(probe, bar === 'hot' ? [] : onRegion(probe, bar, known.leader?.storeId ?? 0)),
  ];
  const none = hindrance(t('no move that its filters allow would relieve the busiest store'));
  const need = hindrance(t('Region {region} is hot', { region }));
  const statement = t('PD does not spread the load of Region {region}', { region });
  return barred(need, statement, bars.length > 0 ? bars : [none]);
}
