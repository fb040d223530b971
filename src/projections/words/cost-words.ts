// What it would cost to kill, pause, cut off or retire a store, before one does it.

import { needsPdWords } from './pd-group-words.ts';
import { pdLeader, pdNode } from '../facts/pd-group.ts';
import type { NodeId } from '../../tikv/ids.ts';
import { availabilityOf, costOfLosing, type Fate, type RegionCost } from '../facts/availability.ts';
import { mapRegions, reaches } from '../facts/region-map.ts';
import { commas, listed, nodeName, plural } from '../state/format.ts';
import type { StableWorld } from '../state/world.ts';
import { missingVoters, troubleWords } from './outage-words.ts';

export type Loss = 'kill' | 'pause' | 'cut' | 'retire';

export interface CostPoint {
  readonly tone: 'bad' | 'change' | 'good';
  readonly title: string;
  readonly text: string;
}

export interface Cost {
  /** `Kill S5`. */
  readonly action: string;
  /** `What killing S5 would cost`. */
  readonly heading: string;
  /** `If you kill S5,` and `4 of 10 Regions stop.` */
  readonly condition: string;
  readonly result: string;
  readonly isHarmful: boolean;
  readonly points: readonly CostPoint[];
  readonly note: string | null;
}

const VERBS: Readonly<Record<Loss, readonly [order: string, doing: string, undo: string]>> = {
  kill: ['Kill', 'killing', 'Restarting'],
  pause: ['Pause', 'pausing', 'Resuming'],
  cut: ['Cut off', 'cutting off', 'Reconnecting'],
  retire: ['Retire', 'retiring', ''],
};

export function costWords(world: StableWorld, loss: Loss, store: NodeId): Cost {
  const [order, doing, undo] = VERBS[loss];
  const name = nodeName(store);
  const names = {
    action: `${order} ${name}`,
    heading: `What ${doing} ${name} would cost`,
    condition: `If you ${order.toLowerCase()} ${name},`,
  };
  if (loss === 'retire') return { ...names, ...retiring(world, store) };
  const costs = costOfLosing(world, store);
  const of = (fate: Fate) => costs.filter((cost) => cost.fate === fate);
  const isHarmful = of('stops').length > 0;
  const points = [
    stopsPoint(world, store, costs),
    point(
      'bad',
      of('stopped'),
      ['has stopped already', 'have stopped already'],
      'There is no majority even now.',
    ),
    point(
      'change',
      of('elects'),
      ['elects a new leader', 'elect new leaders'],
      'Requests wait briefly, then carry on.',
    ),
    point(
      'good',
      of('works'),
      ['keeps working', 'keep working'],
      'The leader still reaches a majority.',
    ),
  ].filter((each) => each !== null);
  const isSafe = world.broken.length === 0 && world.nodes[store]?.diskFault.type !== 'lying';
  const note = isHarmful
    ? `${isSafe ? 'No committed write would be lost. ' : ''}${undo} ${name} would bring the majority back.`
    : null;
  return { ...names, result: resultWords(costs), isHarmful, points, note };
}

function resultWords(costs: readonly RegionCost[]): string {
  const stops = costs.filter(({ fate }) => fate === 'stops');
  const [first] = stops;
  if (first === undefined)
    return costs.some(({ fate }) => fate === 'stopped')
      ? 'no more Regions stop.'
      : 'every Region keeps a majority.';
  if (costs.length === 1) return `Region ${first.id} stops.`;
  return `${commas(stops.length)} of ${commas(costs.length)} Regions ${stops.length === 1 ? 'stops' : 'stop'}.`;
}

function point(
  tone: CostPoint['tone'],
  regions: readonly RegionCost[],
  [one, many]: readonly [string, string],
  text: string,
): CostPoint | null {
  const [first] = regions;
  if (first === undefined) return null;
  const title =
    regions.length === 1
      ? `Region ${first.id} ${one}`
      : `${commas(regions.length)} Regions ${many}`;
  return { tone, title, text };
}

function stopsPoint(
  world: StableWorld,
  store: NodeId,
  costs: readonly RegionCost[],
): CostPoint | null {
  const stops = costs.filter(({ fate }) => fate === 'stops');
  const missing = missingVoters(
    world,
    stops.map(({ after }) => after),
  );
  const others = missing.filter((each) => each !== store);
  const why = others.length === 0 ? '' : `${troubleWords(world, others)}. `;
  const text = `${why}${keysWords(stops)} could not be read or written.`;
  return point('bad', stops, ['loses its majority', 'lose their majority'], text);
}

/** `Keys before m`, with neighboring Regions joined into one range. */
function keysWords(regions: readonly RegionCost[]): string {
  const ranges: { from: string | null; to: string | null }[] = [];
  for (const { from, to } of regions.map(({ after }) => after.region)) {
    const last = ranges.at(-1);
    if (last?.to === from) last.to = to;
    else ranges.push({ from, to });
  }
  if (ranges.length > 2) return `Keys in ${commas(ranges.length)} separate ranges`;
  const words = ranges.map(({ from, to }) => {
    if (from === null) return to === null ? 'anywhere in the cluster' : `before ${to}`;
    return to === null ? `from ${from} on` : `from ${from} up to ${to}`;
  });
  return `Keys ${listed(words)}`;
}

const membersOfPd = ({ pd }: StableWorld) =>
  Object.values(pd.stores).filter(({ state }) => state !== 'Offline' && state !== 'Tombstone');

/** Why PD would refuse to retire any store; null where it would agree. */
export function retireProblem(world: StableWorld): string | null {
  if (pdLeader(world) === null) return needsPdWords(world);
  const left = Math.max(0, membersOfPd(world).length - 1);
  const needed = world.pd.maxReplicas ?? 1;
  return left < needed
    ? `Every Region needs ${plural(needed, 'store')}, and only ${left} would be left. Add a store first.`
    : null;
}

function retiring(
  world: StableWorld,
  store: NodeId,
): Omit<Cost, 'action' | 'heading' | 'condition'> {
  const name = nodeName(store);
  const isMember = membersOfPd(world).some(({ node }) => node === store);
  const problem = retireProblem(world) ?? (isMember ? null : `${name} is not part of the cluster.`);
  if (problem !== null)
    return { result: 'nothing happens.', isHarmful: true, points: [], note: problem };
  const held = mapRegions(world).filter(({ stores }) => stores.includes(store));
  const free = membersOfPd(world).filter(({ node }) => reaches(world, pdNode(world), node));
  const waiting = held.filter(
    (region) =>
      !availabilityOf(world, region).hasMajority ||
      (region.stores.length <= (world.pd.maxReplicas ?? 0) &&
        free.every(({ node }) => region.stores.includes(node))),
  ).length;
  const moved = held.length - waiting;
  const points: CostPoint[] = [];
  if (waiting > 0)
    points.push({
      tone: 'bad',
      title: `${plural(waiting, 'replica')} can’t move yet`,
      text: 'A move needs a majority, and a running store that doesn’t have the Region.',
    });
  if (moved > 0)
    points.push({
      tone: 'change',
      title: `PD moves ${plural(moved, 'replica')}`,
      text: `A new replica catches up on another store before the one on ${name} is removed.`,
    });
  const result =
    waiting > 0
      ? `${commas(waiting)} of its ${plural(held.length, 'replica')} can’t move yet.`
      : moved > 0
        ? `PD moves its ${plural(moved, 'replica')}.`
        : 'it leaves at once, because it is empty.';
  return { result, isHarmful: waiting > 0, points, note: 'Retiring a store stops no Region.' };
}
