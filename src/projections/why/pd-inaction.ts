// What PD would do with a Region that has no operator, and what bars the rest. PD's own checkers and schedulers say whether it
// would act, and its own filters say why not.

import { t } from '../../language/translate.ts';
import { microsOf } from '../../tikv/config.ts';
import { storeNode, type RegionId, type StoreId } from '../../tikv/ids.ts';
import {
  barToBalancing,
  barToGranting,
  barToLeading,
  barToMoving,
  barToTaking,
  holdsTooMuch,
  leadsTooMany,
} from '../../tikv/pd/balance.ts';
import type { Bar } from '../../tikv/pd/bar.ts';
import { checkRegion } from '../../tikv/pd/checkers.ts';
import { neighborsOf } from '../../tikv/pd/merge-checker.ts';
import { mergeStepOf } from '../../tikv/pd/operator.ts';
import { barToGivingLeaders, barToGivingPeers } from '../../tikv/pd/placement.ts';
import type { Proposal } from '../../tikv/pd/proposal.ts';
import { look, schedulerNamed } from '../../tikv/pd/schedulers.ts';
import { FORGOTTEN_AFTER } from '../../tikv/pd/setbacks.ts';
import { limitedMoves } from '../../tikv/pd/store-limit.ts';
import { isUp } from '../../tikv/pd/stores.ts';
import { patienceOf } from '../../tikv/pd/stuck-step.ts';
import { ClusterView } from '../../tikv/pd/view.ts';
import { peerOn, type Peer } from '../../tikv/raftstore/region.ts';
import type { Asked } from '../journal/search.ts';
import { planWords, reasonWords } from '../pd/operator-words.ts';
import { duration, listed } from '../state/format.ts';
import type { OperatorState } from '../state/pd.ts';
import type { Claim } from './claims.ts';
import {
  hindrances,
  schedulerBar,
  slotBar,
  storeNames,
  type Filtered,
  type Hindrance,
} from './pd-bars.ts';
import { whyLimited } from './pd-commands.ts';
import {
  barred,
  causesOf,
  even,
  finding,
  followersOf,
  heirsOf,
  UNTOLD,
  unwell,
  type Finding,
} from './pd-findings.ts';
import { repairs } from './pd-repairs.ts';
import { OneRegionView, silentSince, type Probe } from './pd-view.ts';
import { whyPlanned } from './scheduling.ts';

/** What PD would do about repairs, replicas and the leader, in that order. */
export function inaction(probe: Probe): { findings: Finding[]; claims: Claim[] } {
  const { asked, view, known } = probe;
  const { pd } = asked.world;
  const region = known.region.id;
  const repair = checkRegion(view, known) ?? mergeInto(probe, view);
  const offered = new OneRegionView(probe);
  const moves = pd.schedulers.flatMap(({ name: word, stores, pausedUntil }) => {
    const name = pausedUntil === null ? schedulerNamed(word) : null;
    return (name && look({ name, stores }, offered)) ?? [];
  });
  const has = (kind: 'region' | 'leader'): boolean =>
    moves.some(({ kinds }) => kinds.includes('region') === (kind === 'region'));
  const isFree = view.isFree(known);
  const findings = [
    ...(repair === null ? [] : [due(probe, repair, false)]),
    ...repairs(probe, repair !== null),
    ...moves.map((move) => due(probe, move, true)),
    ...(isFree && !has('region') ? [replicaBalance(probe)] : []),
    ...(isFree && !has('leader') ? leaderBalance(probe) : []),
    ...(view.isHot(known) && moves.length === 0 ? [heat(probe)] : []),
    ...(repair === null ? laterMerge(probe) : []),
  ];
  // A deleted store is given up by the clock alone, without a record.
  const isFading = view.stores
    .all()
    .some(
      ({ id, membership, liveness }) =>
        membership !== 'Serving' &&
        liveness !== 'Down' &&
        silentSince(asked, storeNode(id)) !== null,
    );
  const isIdle =
    view.operators.size === 0 && !isFading && findings.every(({ state }) => state !== 'due');
  return { findings, claims: isIdle ? [{ type: 'pd-idle', region }] : [] };
}

// ---- what PD would do ----------------------------------------------------------------------------------------

/** The Region's last operator, if PD gave it up so lately that it may still plan differently because of it. */
export function lateSetback({ world }: Asked, region: RegionId): OperatorState | null {
  const ended = world.pd.ended.findLast(({ plan }) => plan.regionId === region);
  const since = world.at - FORGOTTEN_AFTER * patienceOf(world.settings);
  return ended !== undefined && ended.why !== null && (ended.endedAt ?? 0) > since ? ended : null;
}

function due({ asked, known }: Probe, plan: Proposal, isChosen: boolean): Finding {
  const { pd, at } = asked.world;
  const operation = planWords(plan.regionId, plan.steps);
  const limited = limitedMoves(plan.steps).filter(([store, type]) =>
    pd.limits.some((limit) => limit.store === store && limit.type === type),
  );
  const isWaiting = limited.length > 0 && plan.priority !== 'urgent';
  const stores = storeNames(limited.map(([store]) => store));
  const isMixed =
    plan.reason.type === 'flow' && known.flow.hotReads > 0 && known.flow.hotWrites > 0;
  const doubts = [
    isWaiting
      ? t(
          'It must keep to the store limit of {stores}, and Loom cannot tell how much of that is left',
          { stores },
        )
      : null,
    lateSetback(asked, plan.regionId) === null
      ? null
      : t(
          'After giving up an operator, PD may pause or choose another store, and Loom cannot tell which',
        ),
    isMixed
      ? t('Loom cannot tell whether PD counts the Region as hot for its reads or its writes')
      : null,
  ].filter((doubt) => doubt !== null);
  const reason = reasonWords(plan.reason);
  const limits = isWaiting
    ? limited.flatMap(([store, type]) => whyLimited(asked, at, store, type))
    : [];
  return finding(
    'due',
    [
      t('PD has not started yet, but it would now {operation}, because {reason}', {
        operation,
        reason,
      }),
      isChosen ? t('It may pick another Region first') : null,
      ...doubts,
    ],
    {
      effect: isWaiting
        ? t('PD would {operation} as soon as the store limit of {stores} allows', {
            operation,
            stores,
          })
        : t('PD would now {operation}, but has not started yet', { operation }),
      causes: limits,
      history: whyPlanned(asked, plan, at),
      claims: [doubts.length > 0 ? UNTOLD : { type: 'pd-due', region: known.region.id }],
    },
  );
}

/** The merge of a neighbor into this Region. */
function mergeInto({ known }: Probe, view: ClusterView): Proposal | null {
  const plans = neighborsOf(view, known).flatMap((other) => checkRegion(view, other) ?? []);
  return plans.find((plan) => mergeStepOf(plan)?.to.id === known.region.id) ?? null;
}

function laterMerge(probe: Probe): Finding[] {
  const view = new ClusterView({ ...probe.parts, splitAt: () => -Infinity });
  const plan = checkRegion(view, probe.known) ?? mergeInto(probe, view);
  if (plan === null) return [];
  const operation = planWords(plan.regionId, plan.steps);
  const time = duration(microsOf(view.settings['schedule.split-merge-interval']));
  const sentence = t(
    'PD would {operation}, but it waits {time} after a split or its own start (schedule.split-merge-interval)',
    { operation, time },
  );
  return [finding('due', [sentence])];
}

// ---- balance -------------------------------------------------------------------------------------------------

/** A bar on the whole Region is about its unwell replicas, if about any store. */
const onRegion = (probe: Probe, bar: Bar | null, store: StoreId): Filtered[] =>
  bar === 'unwell' ? unwell(probe) : [{ store, bar }];

const noHeir = (): Hindrance => ({ clause: t('no other store could lead'), causes: [] });

function replicaBalance(probe: Probe): Finding {
  const { view, known } = probe;
  const stores = view.stores.all();
  const holders = stores.filter(({ id }) => peerOn(known.region, id) !== undefined);
  const spares = stores.filter(
    (store) => !holders.includes(store) && store.membership !== 'Removed',
  );
  const pairs = holders.flatMap((from) =>
    spares.map((to) => {
      const verdicts: Filtered[] = [
        ...onRegion(probe, barToMoving(view, known, from.id), from.id),
        { store: from.id, bar: barToGivingPeers(view, from) },
        { store: to.id, bar: barToTaking(view, known, from.id, to) },
      ];
      return { from: from.id, to: to.id, verdicts };
    }),
  );
  const gates = [...schedulerBar(probe, 'balance-region-scheduler'), ...slotBar(probe, 'region')];
  const wanted = pairs.filter(({ from, to }) => holdsTooMuch(view, known, from, to));
  const region = known.region.id;
  if (wanted.length === 0) {
    const evidence = spares.some(isUp)
      ? t('no store without a replica holds less by more than a Region’s size')
      : t('every running store already has one');
    const open = pairs.filter(({ verdicts }) => verdicts.every(({ bar }) => bar === null));
    const firm = pairs
      .filter(({ to }) => !open.some((pair) => pair.to === to))
      .flatMap(({ verdicts }) => verdicts);
    return even(
      evidence,
      t('PD is not moving a replica of Region {region} for balance', { region }),
      [...gates, ...hindrances(probe, firm)],
    );
  }
  // A move that passes every filter fails only if it takes the leader's replica, and no other store may lead.
  const isOpen =
    gates.length === 0 && wanted.some(({ verdicts }) => verdicts.every(({ bar }) => bar === null));
  const verdicts = [...wanted.flatMap((pair) => pair.verdicts), ...(isOpen ? heirsOf(probe) : [])];
  const clause = t('{from} holds more than {to} by over a Region’s size', {
    from: listed([...new Set(wanted.map(({ from }) => storeNames([from])))], 'or'),
    to: listed([...new Set(wanted.map(({ to }) => storeNames([to])))], 'or'),
  });
  const bars = [...gates, ...hindrances(probe, verdicts)];
  return barred(
    { clause, causes: [] },
    t('PD cannot move a replica of Region {region}', { region }),
    isOpen ? [noHeir(), ...bars] : bars,
  );
}

function leaderBalance(probe: Probe): Finding[] {
  const { asked, view, known } = probe;
  const source = view.stores.get(known.leader?.storeId ?? 0);
  if (source === undefined) return [];
  const from = source.id;
  const store = storeNames([from]);
  const region = known.region.id;
  const followers = followersOf(probe);
  const targets = (peers: readonly Peer[]): Filtered[] =>
    peers.map((peer) => ({ store: peer.storeId, bar: barToLeading(view, known, from, peer) }));
  const cannot = (need: Hindrance, gates: readonly Hindrance[], verdicts: readonly Filtered[]) => {
    const bars = [...gates, ...hindrances(probe, verdicts)];
    const statement = t('PD cannot move the leader of Region {region}', { region });
    return barred(need, statement, bars.length > 0 ? bars : [noHeir()]);
  };
  const ordered = (id: StoreId, bar: Bar, clause: string): Hindrance => ({
    clause,
    causes: causesOf(hindrances(probe, [{ store: id, bar }])),
  });

  if (view.isEvicted(from)) {
    const name = view.isSlow(from) ? 'evict-slow-store-scheduler' : 'evict-leader-scheduler';
    const need = ordered(from, 'evicted', t('{store} must not lead any Region', { store }));
    return [cannot(need, schedulerBar(probe, name), targets(followers))];
  }
  const grants = followers
    .filter(({ storeId }) => view.isGranted(storeId) && !view.isGranted(from))
    .map(({ storeId: id }) =>
      cannot(
        ordered(
          id,
          'granted',
          t('{store} must lead every Region that it holds', { store: storeNames([id]) }),
        ),
        schedulerBar(probe, 'grant-leader-scheduler'),
        onRegion(probe, barToGranting(view, known, id), id),
      ),
    );

  const gates = [...schedulerBar(probe, 'balance-leader-scheduler'), ...slotBar(probe, 'leader')];
  const own = [
    { store: from, bar: barToGivingLeaders(view, source) },
    ...onRegion(probe, barToBalancing(view, known), from),
  ];
  const wanted = followers.filter(({ storeId }) => leadsTooMany(view, from, storeId));
  const tolerance = asked.world.settings['schedule.leader-tolerance'];
  if (wanted.length === 0) {
    const evidence = t(
      '{store} leads at most {tolerance, plural, one {# Region} other {# Regions}} more than the other replicas’ stores',
      { store, tolerance },
    );
    const bars = [...gates, ...hindrances(probe, [...own, ...targets(followers)])];
    return [...grants, even(evidence, t('PD is not moving the leader for balance'), bars)];
  }
  const clause = t(
    '{store} leads {count, plural, one {# Region} other {# Regions}}, at least {gap} more than {stores}',
    {
      store,
      count: view.leaderScore(from),
      gap: tolerance + 1,
      stores: storeNames(wanted.map(({ storeId }) => storeId)),
    },
  );
  return [...grants, cannot({ clause, causes: [] }, gates, [...own, ...targets(wanted)])];
}

function heat(probe: Probe): Finding {
  const { view, known } = probe;
  const from = known.leader?.storeId ?? 0;
  const bar = barToBalancing(view, known);
  const bars = [
    ...schedulerBar(probe, 'balance-hot-region-scheduler'),
    ...slotBar(probe, 'hot-region'),
    ...hindrances(probe, bar === 'hot' ? [] : onRegion(probe, bar, from)),
  ];
  const none = {
    clause: t('no move that its filters allow would relieve the busiest store'),
    causes: [],
  };
  const region = known.region.id;
  const need = { clause: t('Region {region} is hot', { region }), causes: [] };
  return barred(
    need,
    t('PD does not spread the load of Region {region}', { region }),
    bars.length > 0 ? bars : [none],
  );
}
