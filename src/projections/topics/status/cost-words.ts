// Previews the consequences of killing, pausing, isolating, destroying or retiring a store or PD.

import { paragraph, t } from '../../../language/translate.ts';
import { needsPdWords } from '../pd/pd-group-words.ts';
import { pdLeader, pdMembers, pdNode } from '../cluster/pd-group.ts';
import { isPdNode, type NodeId, type RegionId } from '../../../tikv/ids.ts';
import {
  availabilityOf,
  costOfLosing,
  shortfallsOf,
  type LossImpact,
  type RegionCost,
} from './availability.ts';
import { mapRegions, reaches } from '../cluster/region-map.ts';
import { listed, nameIn, nodeName } from '../../state/format.ts';
import type { StableWorld } from '../../state/world.ts';
import { missingVoters, missingVoterSentence } from './outage-words.ts';
import { advice } from '../wording/advice.ts';

export type NodeLoss = 'kill' | 'pause' | 'cut' | 'destroy' | 'retire';

export interface CostPoint {
  readonly title: string;
  readonly text: string;
}

export interface LossCost {
  /** A short form for a list row, such as `Region 1 would stop`. */
  readonly brief: string;
  /** The full form, such as `If you kill S3, Region 1 stops: 1 of 3 is not a majority.` */
  readonly sentence: string;
  readonly isHarmful: boolean;
  /** The effects on each group of Regions, worst first. */
  readonly points: readonly CostPoint[];
  readonly note: string | null;
}

/** The effect of losing a node, regardless of how. `result` is the clause that ends the preview sentence. */
type Effect = Omit<LossCost, 'sentence'> & { readonly result: string };

const TEMPLATES: Readonly<Record<NodeLoss, (node: string, result: string) => string>> = {
  kill: (node, result) => t('If you kill {node}, {result}', { node, result }),
  pause: (node, result) => t('If you pause {node}, {result}', { node, result }),
  cut: (node, result) => t('If you cut off {node}, {result}', { node, result }),
  destroy: (node, result) => t('If you destroy {node}, {result}', { node, result }),
  retire: (node, result) => t('If you retire {node}, {result}', { node, result }),
};

type Outage = Exclude<NodeLoss, 'retire'>;

const REMEDIES: Readonly<Record<Outage, (store: string) => string>> = {
  kill: (store) => t('Restarting {store} would bring the majority back.', { store }),
  pause: (store) => t('Resuming {store} would bring the majority back.', { store }),
  cut: (store) => t('Reconnecting {store} would bring the majority back.', { store }),
  destroy: (store) => t('{store} and its data would be gone for good.', { store }),
};

export function costWords(world: StableWorld, loss: NodeLoss, node: NodeId): LossCost {
  const { result, ...effect } = effectOf(world, loss, node);
  return { ...effect, sentence: TEMPLATES[loss](nameIn(world, node), result) };
}

function effectOf(world: StableWorld, loss: NodeLoss, node: NodeId): Effect {
  if (loss === 'retire') return retireEffect(world, node);
  return isPdNode(node) ? pdLossEffect(world, node) : storeLossEffect(world, loss, node);
}

function storeLossEffect(world: StableWorld, outage: Outage, store: NodeId): Effect {
  const costs = costOfLosing(world, store);
  const isHarmful = costs.some(({ impact }) => impact === 'stops');
  const points = IMPACTS.flatMap((impact) => {
    const regions = costs.filter((cost) => cost.impact === impact);
    const [first] = regions;
    if (first === undefined) return [];
    const why = () => stopsWords(world, store, regions);
    return [POINTS[impact](regions.length, first.id, why)];
  });
  const isSafe =
    outage !== 'destroy' &&
    world.broken.length === 0 &&
    world.nodes[store]?.diskFault.type !== 'lying';
  const note = isHarmful
    ? paragraph([
        isSafe ? t('No committed write would be lost.') : null,
        REMEDIES[outage](nodeName(store)),
      ])
    : null;
  return { ...resultWords(costs), isHarmful, points, note };
}

type Result = Pick<Effect, 'brief' | 'result'>;

function resultWords(costs: readonly RegionCost[]): Result {
  const having = (wanted: LossImpact) => costs.filter(({ impact }) => impact === wanted);
  const stops = having('stops');
  const elects = having('elects');
  const [stopping] = stops;
  const [electing] = elects;
  const only = costs.length === 1 ? costs[0] : undefined;
  if (stopping !== undefined)
    return {
      brief: t('{count, plural, =1 {Region {region} would stop} other {# Regions would stop}}', {
        count: stops.length,
        region: stopping.id,
      }),
      result:
        only === undefined
          ? t(
              '{count, plural, one {# of {total, number} Regions stops.} other {# of {total, number} Regions stop.}}',
              { count: stops.length, total: costs.length },
            )
          : onlyRegionWords(only),
    };
  if (electing !== undefined)
    return {
      brief: t(
        '{count, plural, =1 {Region {region} would elect a new leader} other {# Regions would elect new leaders}}',
        { count: elects.length, region: electing.id },
      ),
      result: t(
        '{count, plural, =1 {Region {region} elects a new leader.} other {# Regions elect new leaders.}}',
        { count: elects.length, region: electing.id },
      ),
    };
  if (having('stopped').length > 0)
    return { brief: t('No more Regions would stop'), result: t('no more Regions stop.') };
  return {
    brief: keepWorkingWords(costs),
    result: only === undefined ? t('every Region keeps a majority.') : onlyRegionWords(only),
  };
}

const keepWorkingWords = (regions: readonly { readonly id: RegionId }[]): string =>
  t('{count, plural, =1 {Region {region} would keep working} other {No Region would stop}}', {
    count: regions.length,
    region: regions[0]?.id ?? 0,
  });

function onlyRegionWords({ id: region, after }: RegionCost): string {
  const left = after.working.length;
  const voters = after.voters.length;
  // Omit the "x of y" count if it contradicts the result, as it can in a joint configuration with two majorities.
  if (after.hasMajority !== left * 2 > voters)
    return after.hasMajority
      ? t('Region {region} keeps working.', { region })
      : t('Region {region} stops.', { region });
  return after.hasMajority
    ? t('Region {region} keeps working: {left} of {voters} is a majority.', {
        region,
        left,
        voters,
      })
    : t('Region {region} stops: {left} of {voters} is not a majority.', { region, left, voters });
}

/** Describes the effect of losing a PD member. No Region stops, because Regions serve requests without PD. */
function pdLossEffect(world: StableWorld, lost: NodeId): Effect {
  const members = pdMembers(world);
  const running = members.filter((each) => each !== lost && world.nodes[each]?.status === 'up');
  const hasMajority = running.some(
    (hub) => running.filter((each) => reaches(world, hub, each)).length * 2 > members.length,
  );
  const harmless = { isHarmful: false, points: [], note: null };
  if (hasMajority)
    return pdLeader(world) === lost
      ? {
          ...harmless,
          brief: t('PD would elect a new leader'),
          result: t('PD elects a new leader.'),
        }
      : { ...harmless, brief: t('PD would keep working'), result: t('PD keeps its majority.') };
  const hasStopped = shortfallsOf(world).stopped.length > 0;
  return {
    ...harmless,
    brief: hasStopped ? t('No more Regions would stop') : keepWorkingWords(mapRegions(world)),
    result: t('no Region stops, but there are no timestamps or moves.'),
  };
}

/** The possible impacts on a Region, worst first. */
const IMPACTS: readonly LossImpact[] = ['stops', 'stopped', 'elects', 'works'];

/** The text for each impact. It names the Region if there is only one, and otherwise gives a count. */
const POINTS: Readonly<
  Record<LossImpact, (count: number, region: RegionId, whyStops: () => string) => CostPoint>
> = {
  stops: (count, region, whyStops) => ({
    title: t(
      '{count, plural, =1 {Region {region} loses its majority} other {# Regions lose their majority}}',
      { count, region },
    ),
    text: whyStops(),
  }),
  stopped: (count, region) => ({
    title: t(
      '{count, plural, =1 {Region {region} has stopped already} other {# Regions have stopped already}}',
      { count, region },
    ),
    text: t('There is no majority even now.'),
  }),
  elects: (count, region) => ({
    title: t(
      '{count, plural, =1 {Region {region} elects a new leader} other {# Regions elect new leaders}}',
      { count, region },
    ),
    text: t('Requests wait briefly, then carry on.'),
  }),
  works: (count, region) => ({
    title: t('{count, plural, =1 {Region {region} keeps working} other {# Regions keep working}}', {
      count,
      region,
    }),
    text: t('The leader still reaches a majority.'),
  }),
};

function stopsWords(world: StableWorld, store: NodeId, stops: readonly RegionCost[]): string {
  const after = stops.map((cost) => cost.after);
  const others = missingVoters(world, after).filter((each) => each !== store);
  return paragraph([
    others.length === 0 ? null : missingVoterSentence(world, others),
    t('{keys} could not be read or written.', { keys: keysWords(stops) }),
  ]);
}

/** Describes the affected keys, as in `Keys before m`. Adjacent Regions are joined into one range. */
function keysWords(regions: readonly RegionCost[]): string {
  const ranges: { from: string | null; to: string | null }[] = [];
  for (const { from, to } of regions.map(({ after }) => after.region)) {
    const last = ranges.at(-1);
    if (last?.to === from) last.to = to;
    else ranges.push({ from, to });
  }
  if (ranges.length > 2)
    return t('Keys in {count, number} separate ranges', { count: ranges.length });
  const words = ranges.map(({ from, to }) => {
    if (from === null) return to === null ? t('anywhere in the cluster') : t('before {to}', { to });
    return to === null ? t('from {from} on', { from }) : t('from {from} up to {to}', { from, to });
  });
  return t('Keys {ranges}', { ranges: listed(words) });
}

const activeStores = ({ pd }: StableWorld) =>
  Object.values(pd.stores).filter(({ state }) => state !== 'Offline' && state !== 'Tombstone');

/** Returns why PD would refuse to retire a store right now, or null if it would agree. */
export function retireProblem(world: StableWorld): string | null {
  if (pdLeader(world) === null) return needsPdWords(world);
  const left = Math.max(0, activeStores(world).length - 1);
  const needed = world.pd.maxReplicas ?? 1;
  return left < needed
    ? paragraph([
        t(
          'Every Region needs {needed, plural, one {# store} other {# stores}}, and only {left} would be left.',
          { needed, left },
        ),
        advice('join', t('Add a store first.')),
      ])
    : null;
}

function retireEffect(world: StableWorld, store: NodeId): Effect {
  const name = nodeName(store);
  const isMember = activeStores(world).some(({ node }) => node === store);
  const problem =
    retireProblem(world) ??
    (isMember ? null : t('{store} is not part of the cluster.', { store: name }));
  if (problem !== null)
    return {
      brief: t('PD would refuse'),
      result: t('nothing happens.'),
      isHarmful: true,
      points: [],
      note: problem,
    };
  const hosted = mapRegions(world).filter(({ stores }) => stores.includes(store));
  const free = activeStores(world).filter(({ node }) => reaches(world, pdNode(world), node));
  const waiting = hosted.filter(
    (region) =>
      !availabilityOf(world, region).hasMajority ||
      (region.stores.length <= (world.pd.maxReplicas ?? 0) &&
        free.every(({ node }) => region.stores.includes(node))),
  ).length;
  const moved = hosted.length - waiting;
  const points: CostPoint[] = [];
  if (waiting > 0)
    points.push({
      title: t('{waiting, plural, one {# replica} other {# replicas}} can’t move yet', { waiting }),
      text: t('A move needs a majority, and a running store that doesn’t have the Region.'),
    });
  if (moved > 0)
    points.push({
      title: t('PD moves {moved, plural, one {# replica} other {# replicas}}', { moved }),
      text: t('A new replica catches up on another store before the one on {store} is removed.', {
        store: name,
      }),
    });
  const movedWords =
    moved > 0
      ? t('PD moves its {moved, plural, one {# replica} other {# replicas}}.', { moved })
      : t('it leaves at once, because it is empty.');
  const result =
    waiting > 0
      ? t(
          '{waiting, number} of its {held, plural, one {# replica} other {# replicas}} can’t move yet.',
          { waiting, held: hosted.length },
        )
      : movedWords;
  const brief =
    waiting > 0
      ? t('{waiting, plural, one {# replica} other {# replicas}} could not move yet', { waiting })
      : t(
          '{moved, plural, =0 {It would leave at once} one {PD would move # replica} other {PD would move # replicas}}',
          { moved },
        );
  const note = t('Retiring a store stops no Region.');
  return { brief, result, isHarmful: waiting > 0, points, note };
}
