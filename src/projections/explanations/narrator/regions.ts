// Narrates a Region split, a new store joining, and PD replacing a dead store's replicas.

import { boundOf } from '../../../tikv/raftstore/key-space.ts';
import { t } from '../../../language/translate.ts';
import { storeNode, type Micros, type RegionId } from '../../../tikv/ids.ts';
import { leaderOf, storesOf, termSpans } from '../../topics/cluster/selectors.ts';
import { mapRegions, regionAt } from '../../topics/cluster/region-map.ts';
import type { UserCommand } from '../../state/user-commands.ts';
import { counted, nodeName } from '../../state/format.ts';
import { isPaused, isRepair, type OperatorState } from '../../state/pd.ts';
import type { SplitMark } from '../../state/timeline.ts';
import type { World } from '../../state/world.ts';
import { replicaCount } from './faults.ts';
import { moveStep, operatorsOf } from './moves.ts';
import { withFaultNote, leaderAwaited } from './obstacles.ts';
import {
  itemClaims,
  withClaims,
  ongoing,
  narrating,
  type Claim,
  type Story,
  type Narration,
} from './narration.ts';
import {
  isLeaderless,
  missingStores,
  outClaims,
  pdOutage,
  regionClaims,
} from './cluster-problems.ts';
import { newestItem } from '../../state/activity.ts';

/** How long to wait for PD or a leader to react before assuming that they will not. */
const REACTION_TIME: Micros = 3_000_000;

/** A longer wait for PD to spread the leaders, because its balancer backs off while it has nothing to do. */
const SPREAD_TIME: Micros = 6_000_000;

export const isSplit = ({ command }: UserCommand): boolean =>
  (command.type === 'pd' && command.request.type === 'split-region') ||
  (command.type === 'admin' && command.request.type === 'split');

const narrateSplitEntry = (region: RegionId, index: number): Narration =>
  narrating('splitting', 'watch', [{ type: 'entry', region, index, savedBy: [] }])(
    t('The split is an entry in the log.'),
    t('It is copied like any write. Each store then divides its keys at the same place.'),
  );

/** Uses the command's key to find the Region being split, in case PD has restarted and forgotten the operator. */
function regionNamed(world: World, { at, command }: UserCommand): RegionId | undefined {
  if (command.type !== 'pd' || command.request.type !== 'split-region') return undefined;
  const { keys, space } = command.request;
  const [key] = keys;
  const isRefused = world.history.some(
    (each) => each.at === at && each.type === 'single' && each.topic === 'refusal',
  );
  if (key === undefined || isRefused) return undefined;
  return regionAt(mapRegions(world), boundOf(space ?? 'raw', key)) ?? undefined;
}

export function splitStory(world: World, at: Micros, issued: UserCommand): Story | null {
  const { command } = issued;
  const { pd } = world;
  const operator = [...pd.ended, ...operatorsOf(world)].find(
    ({ createdAt, plan }) => createdAt >= issued.at && plan.kinds.includes('split'),
  );
  const region =
    command.type === 'admin'
      ? command.region
      : (operator?.plan.regionId ?? regionNamed(world, issued));
  if (region === undefined) return null;
  const split = world.timeline.splits.find((each) => each.at > issued.at && each.region === region);
  if (split !== undefined) return afterSplit(world, issued, split);
  const commandClaims: Claim[] = [{ type: 'given', command: command.type, at: issued.at }];
  if (isLeaderless(world, region))
    return ongoing(leaderAwaited(world, region, t('The split waits for a leader.')));
  const leader = leaderOf(world, region);
  const earlier = world.timeline.splits.findLast((each) => each.region === region)?.index ?? 0;
  // Include the last applied entry, because a store reports a split shortly after applying it.
  const entry = leader?.log.entries
    .filter(({ index }) => index >= leader.applied && index > earlier)
    .find(({ content }) => content.type === 'admin' && content.command === 'batch-split');
  if (entry !== undefined)
    return ongoing(withFaultNote(world, issued.at, narrateSplitEntry(region, entry.index)));
  const powerCut = world.deeds.list.findLast((each) => each.command.type === 'power-cut');
  if (powerCut !== undefined && powerCut.action > issued.action) {
    const narration = narrating('undone', 'rest', [
      ...commandClaims,
      { type: 'given', command: 'power-cut', at: powerCut.at },
    ])(
      t('The split did not happen.'),
      t('The power failed before it was safe in the log. You can ask for it again.'),
    );
    return { narration, until: powerCut.at + 1 };
  }
  const isFresh = at - issued.at < REACTION_TIME;
  if (operator === undefined && !isFresh) return null;
  if (operator && operator.endedAt !== null && operator.status !== 'SUCCESS') return null;
  const narrateAs = narrating('split-asked', isFresh ? 'watch' : 'wait', commandClaims);
  const narration = narrateAs(
    t('The leader is asked to split its keys.'),
    t('It first needs a number for the new part from PD, the cluster’s planner.'),
  );
  return ongoing(withFaultNote(world, issued.at, narration));
}

function afterSplit(
  world: World,
  issued: UserCommand,
  { made, region, at }: SplitMark,
): Story | null {
  const parts = [made, region];
  if (parts.some((id) => world.regions[id] === undefined)) return null;
  const until =
    termSpans(world, made).find(({ leader }) => leader !== null)?.leaderFrom ?? Infinity;
  const count = mapRegions(world).length;
  const claims: Claim[] = [
    { type: 'regions', count },
    ...regionClaims([made], 'split-off'),
    { type: 'event', event: 'splits', at },
  ];
  const countSentence = t('Now there are {number} Regions.', { number: counted(count) });
  const reason = t(
    'A Region is a range of keys with its own log and elections. No key had to move.',
  );
  const done = (what: string): Narration => narrating('split', 'rest', claims)(what, reason);
  if (count > 2 && until !== Infinity) return { narration: done(countSentence), until };
  const [left, right] = parts.map((id) => leaderOf(world, id)?.store);
  const operators = operatorsOf(world).filter(({ plan }) => parts.includes(plan.regionId));
  const move = operators.find(({ plan }) =>
    plan.steps.every(({ type }) => type === 'TransferLeader'),
  );
  // Keep the same headline after the split until PD has spread the two leaders or has had enough time to do so.
  const narrateAs = narrating('moving', 'wait', claims);
  const spreading = narrateAs(
    countSentence,
    t('Each needs a leader. PD, the planner, tries to spread the leaders over the stores.'),
  );
  if (move !== undefined) return { narration: spreading, until };
  const leaderless = parts.find((id) => isLeaderless(world, id));
  if (leaderless !== undefined)
    return {
      narration: leaderAwaited(world, leaderless, t('The split is done, but a leader is missing.')),
      until,
    };
  const maySpread = left === right && storesOf(world).length > 1 && world.at - until < SPREAD_TIME;
  if (left === undefined || right === undefined || maySpread)
    return { narration: withFaultNote(world, issued.at, spreading), until };
  const what =
    left === right
      ? t('Two Regions, both led by {store}.', { store: nodeName(left) })
      : t('Two Regions, each with its own leader.');
  const narration = withClaims(done(what), [
    { type: 'leads', store: left, region: made },
    { type: 'leads', store: right, region },
  ]);
  return { narration, until };
}

export function joinStory(
  world: World,
  at: Micros,
  { command, at: since }: UserCommand,
): Story | null {
  if (command.type !== 'join' || world.nodes[command.node]?.kind !== 'store') return null;
  const { node } = command;
  const store = nodeName(node);
  const count = replicaCount(world, node);
  const claims: Claim[] = [{ type: 'replicas', store: node, count }];
  const fills = ({ plan }: OperatorState): boolean =>
    plan.steps.some((step) => step.type === 'AddLearner' && storeNode(step.toStore) === node);
  const filling = operatorsOf(world).find(fills);
  const filled = world.pd.ended.findLast(fills);
  const until = (filled?.endedAt ?? since) + REACTION_TIME;
  const step = moveStep(world, since);
  if (step !== null) return ongoing(step);
  if (filling !== undefined || (count > 0 && at < until)) {
    const narrateFill = narrating('moving', filling ? 'watch' : 'wait', claims);
    const plan = (filling ?? filled)?.plan;
    return ongoing(
      plan !== undefined && isRepair(plan)
        ? narrateFill(
            t('PD uses {store} to repair a Region.', { store }),
            t('The Region needs another replica, so its leader sends a copy to the new store.'),
          )
        : narrateFill(
            t('PD gives {store} a share of the data.', { store }),
            t('A cluster grows this way: PD moves copies of whole Regions to the new store.'),
          ),
    );
  }
  if (count > 0) {
    const narration = narrating('filled', 'rest', [
      ...claims,
      ...itemClaims(newestItem(world.history, 'replica-moves', (item) => item.at > since)),
    ])(
      t('{store} now keeps {number} {count, plural, one {Region} other {Regions}}.', {
        store,
        count,
        number: counted(count),
      }),
      t('A new replica gets a snapshot first, and then a vote. Only then can an old one go.'),
    );
    return { narration, until };
  }
  const narrateAs = narrating('joined', at < until ? 'wait' : 'rest', claims);
  const outage = pdOutage(world);
  if (outage !== null) {
    const what = t('{store} waits for PD.', { store });
    const then = t('Each store has to register with PD first.');
    return ongoing(withClaims(narrateAs(what, then), outage.claims));
  }
  const narration =
    at < until
      ? narrateAs(
          t('{store} starts out empty.', { store }),
          t('It reports to PD, the cluster’s planner, which decides whether to move data there.'),
        )
      : narrateAs(t('{store} stays empty for now.', { store }), emptyReason(world, at));
  return { narration, until };
}

/** Narrates PD replacing a down store's replicas. Recently finished operators count too, to avoid flicker. */
export function narrateRepairs(world: World, at: Micros, since: Micros): Narration | null {
  const recent = world.pd.ended.filter(
    ({ status, endedAt }) => status === 'SUCCESS' && at - (endedAt ?? 0) < REACTION_TIME,
  );
  const node = [...operatorsOf(world), ...recent]
    .flatMap(({ createdAt, plan: { reason } }) =>
      createdAt > since && reason.type === 'store-down' ? storeNode(reason.store) : [],
    )
    .find((store) => missingStores(world).includes(store));
  if (node === undefined) return null;
  const narrateAs = narrating('moving', 'wait', outClaims(world, [node]));
  return narrateAs(
    t('PD has given up on {store}.', { store: nodeName(node) }),
    t('It was silent for too long, so other stores get new copies of its Regions.'),
  );
}

function emptyReason(world: World, at: Micros): string {
  if (missingStores(world).length > 0)
    return t('PD waits before it gives up on a silent store, because most come back.');
  const balances = world.pd.schedulers.some(
    (each) => each.name === 'balance-region-scheduler' && !isPaused(each, at),
  );
  return balances && world.settings['schedule.region-schedule-limit'] > 0
    ? t(
        'PD moves whole Regions, and only if that evens out the data. That takes more Regions or more data.',
      )
    : t('PD’s balancing of Regions is turned off.');
}
