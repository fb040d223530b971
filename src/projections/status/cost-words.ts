// What it would cost to kill, pause, cut off or retire a store, before one does it.

import { paragraph, rich, t, type Part } from '../../language/translate.ts';
import { needsPdWords } from '../pd/pd-group-words.ts';
import { pdLeader, pdNode } from '../cluster/pd-group.ts';
import type { NodeId, RegionId } from '../../tikv/ids.ts';
import { availabilityOf, costOfLosing, type Fate, type RegionCost } from './availability.ts';
import { mapRegions, reaches } from '../cluster/region-map.ts';
import { listed, nodeName } from '../state/format.ts';
import type { StableWorld } from '../state/world.ts';
import { missingVoters, troubleWords } from './outage-words.ts';
import { asSentence } from '../wording/line.ts';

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
  /** `If you kill S5, 4 of 10 Regions stop.`, with the result emphasized. */
  readonly summary: readonly Part[];
  /** `4 of 10 Regions stop.` */
  readonly result: string;
  readonly isHarmful: boolean;
  readonly points: readonly CostPoint[];
  readonly note: string | null;
}

/** What a loss leads to, whichever way the store is lost. */
type Effect = Omit<Cost, 'action' | 'heading' | 'summary'>;

const FRAMES: Readonly<Record<Loss, (store: string, result: string) => Omit<Cost, keyof Effect>>> =
  {
    kill: (store, result) => ({
      action: t('Kill {store}', { store }),
      heading: t('What killing {store} would cost', { store }),
      summary: rich('If you kill {store}, <strong>{result}</strong>', { store, result }),
    }),
    pause: (store, result) => ({
      action: t('Pause {store}', { store }),
      heading: t('What pausing {store} would cost', { store }),
      summary: rich('If you pause {store}, <strong>{result}</strong>', { store, result }),
    }),
    cut: (store, result) => ({
      action: t('Cut off {store}', { store }),
      heading: t('What cutting off {store} would cost', { store }),
      summary: rich('If you cut off {store}, <strong>{result}</strong>', { store, result }),
    }),
    retire: (store, result) => ({
      action: t('Retire {store}', { store }),
      heading: t('What retiring {store} would cost', { store }),
      summary: rich('If you retire {store}, <strong>{result}</strong>', { store, result }),
    }),
  };

type Outage = Exclude<Loss, 'retire'>;

const REMEDIES: Readonly<Record<Outage, (store: string) => string>> = {
  kill: (store) => t('Restarting {store} would bring the majority back.', { store }),
  pause: (store) => t('Resuming {store} would bring the majority back.', { store }),
  cut: (store) => t('Reconnecting {store} would bring the majority back.', { store }),
};

export function costWords(world: StableWorld, loss: Loss, store: NodeId): Cost {
  const effect = loss === 'retire' ? retiring(world, store) : losing(world, loss, store);
  return { ...FRAMES[loss](nodeName(store), effect.result), ...effect };
}

function losing(world: StableWorld, outage: Outage, store: NodeId): Effect {
  const costs = costOfLosing(world, store);
  const isHarmful = costs.some(({ fate }) => fate === 'stops');
  const points = FATES.flatMap((fate) => {
    const regions = costs.filter((cost) => cost.fate === fate);
    const [first] = regions;
    if (first === undefined) return [];
    const why = () => stopsWords(world, store, regions);
    return [POINTS[fate](regions.length, first.id, why)];
  });
  const isSafe = world.broken.length === 0 && world.nodes[store]?.diskFault.type !== 'lying';
  const note = isHarmful
    ? paragraph([
        isSafe ? t('No committed write would be lost.') : null,
        REMEDIES[outage](nodeName(store)),
      ])
    : null;
  return { result: resultWords(costs), isHarmful, points, note };
}

function resultWords(costs: readonly RegionCost[]): string {
  const stops = costs.filter(({ fate }) => fate === 'stops');
  const [first] = stops;
  if (first === undefined)
    return costs.some(({ fate }) => fate === 'stopped')
      ? t('no more Regions stop.')
      : t('every Region keeps a majority.');
  if (costs.length === 1) return t('Region {region} stops.', { region: first.id });
  return t(
    '{count, plural, one {# of {total, number} Regions stops.} other {# of {total, number} Regions stop.}}',
    { count: stops.length, total: costs.length },
  );
}

/** The worst comes first. */
const FATES: readonly Fate[] = ['stops', 'stopped', 'elects', 'works'];

/** A single Region is named, and several are counted. */
const POINTS: Readonly<
  Record<Fate, (count: number, region: RegionId, whyStops: () => string) => CostPoint>
> = {
  stops: (count, region, whyStops) => ({
    tone: 'bad',
    title: t(
      '{count, plural, =1 {Region {region} loses its majority} other {# Regions lose their majority}}',
      { count, region },
    ),
    text: whyStops(),
  }),
  stopped: (count, region) => ({
    tone: 'bad',
    title: t(
      '{count, plural, =1 {Region {region} has stopped already} other {# Regions have stopped already}}',
      { count, region },
    ),
    text: t('There is no majority even now.'),
  }),
  elects: (count, region) => ({
    tone: 'change',
    title: t(
      '{count, plural, =1 {Region {region} elects a new leader} other {# Regions elect new leaders}}',
      { count, region },
    ),
    text: t('Requests wait briefly, then carry on.'),
  }),
  works: (count, region) => ({
    tone: 'good',
    title: t('{count, plural, =1 {Region {region} keeps working} other {# Regions keep working}}', {
      count,
      region,
    }),
    text: t('The leader still reaches a majority.'),
  }),
};

function stopsWords(world: StableWorld, store: NodeId, stops: readonly RegionCost[]): string {
  const missing = missingVoters(
    world,
    stops.map(({ after }) => after),
  );
  const others = missing.filter((each) => each !== store);
  return paragraph([
    others.length === 0 ? null : asSentence(troubleWords(world, others)),
    t('{keys} could not be read or written.', { keys: keysWords(stops) }),
  ]);
}

/** `Keys before m`, with neighboring Regions joined into one range. */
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

const membersOfPd = ({ pd }: StableWorld) =>
  Object.values(pd.stores).filter(({ state }) => state !== 'Offline' && state !== 'Tombstone');

/** Why PD would refuse to retire any store; null where it would agree. */
export function retireProblem(world: StableWorld): string | null {
  if (pdLeader(world) === null) return needsPdWords(world);
  const left = Math.max(0, membersOfPd(world).length - 1);
  const needed = world.pd.maxReplicas ?? 1;
  return left < needed
    ? t(
        'Every Region needs {needed, plural, one {# store} other {# stores}}, and only {left} would be left. Add a store first.',
        { needed, left },
      )
    : null;
}

function retiring(world: StableWorld, store: NodeId): Effect {
  const name = nodeName(store);
  const isMember = membersOfPd(world).some(({ node }) => node === store);
  const problem =
    retireProblem(world) ??
    (isMember ? null : t('{store} is not part of the cluster.', { store: name }));
  if (problem !== null)
    return { result: t('nothing happens.'), isHarmful: true, points: [], note: problem };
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
      title: t('{waiting, plural, one {# replica} other {# replicas}} can’t move yet', { waiting }),
      text: t('A move needs a majority, and a running store that doesn’t have the Region.'),
    });
  if (moved > 0)
    points.push({
      tone: 'change',
      title: t('PD moves {moved, plural, one {# replica} other {# replicas}}', { moved }),
      text: t('A new replica catches up on another store before the one on {store} is removed.', {
        store: name,
      }),
    });
  const result =
    waiting > 0
      ? t(
          '{waiting, number} of its {held, plural, one {# replica} other {# replicas}} can’t move yet.',
          { waiting, held: held.length },
        )
      : moved > 0
        ? t('PD moves its {moved, plural, one {# replica} other {# replicas}}.', { moved })
        : t('it leaves at once, because it is empty.');
  return { result, isHarmful: waiting > 0, points, note: t('Retiring a store stops no Region.') };
}
