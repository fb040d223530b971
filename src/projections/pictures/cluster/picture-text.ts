// Describes the cluster picture as lines of text, for printing and for screen readers.

import { t } from '../../../language/translate.ts';
import type { RegionId } from '../../../tikv/ids.ts';
import { duration, nameIn, nodeName, nodeNames, series } from '../../state/format.ts';
import { entryAt } from '../../state/log-window.ts';
import type { World } from '../../state/world.ts';
import { cardsOf, timeLeft, type CardModel } from './cards.ts';
import type { Overview } from './overview.ts';

/** Returns one line per store that describes its replica of a Region, such as `S3, leader, term 6, log ends at 9, commit 9`. */
export function storeLines(world: World, { heads }: Overview, region: RegionId): string[] {
  const { cards } = cardsOf(world, world.at, {
    capacityOf: (range) => (range.region === region ? { tiles: 0, cells: 0 } : null),
    chosen: [],
    inUse: [],
    detail: 'numbers',
  });
  return heads.map(({ node, status, remark }) => {
    const card = cards.find(({ store }) => store === node);
    const replica =
      card === undefined ? [t('no replica')] : [card.role, ...card.notes, ...card.numbers];
    const state = remark === null ? [] : [remark.words];
    const details = status === 'up' ? [...replica, ...state] : [...state, ...replica];
    return series([nodeName(node), ...details]);
  });
}

/** Returns one line of text for each client, followed by the lines for PD. */
export const actorLines = ({ clients, pd }: Overview): string[] => [
  ...clients.map(({ node, doing, steps }) => {
    const reached = steps.filter(({ state }) => state !== 'to-do').map(({ words }) => words);
    return t('Client {name}: {does}', { name: node, does: series([doing, ...reached]) });
  }),
  ...(pd === null ? [] : [t('Placement driver: {does}', { does: pd.doing })]),
  ...(pd?.members ?? []).map(({ name, words }) =>
    t('Placement driver {name}, {state}', { name, state: words }),
  ),
];

/** Describes the sides of a partition, the links between zones, and any faulty links. */
export function linkLines(
  world: World,
  { groups, groupedBy, faults, zoneLinks = [] }: Overview,
): string[] {
  const sides = series(
    groups.map((group, i) => {
      const stores = nodeNames(group.stores);
      return i === 0 ? t('{stores} on one side', { stores }) : t('{stores} on another', { stores });
    }),
  );
  const members = (group: number): string => {
    const { stores = [], actors = [] } = groups[group] ?? {};
    return series([...stores, ...actors].map(nodeName));
  };
  const line = (a: string, b: string, words: string): string =>
    t('Link between {a} and {b}: {words}', { a, b, words });
  return [
    ...(groupedBy === 'side' ? [t('The network is split: {sides}', { sides })] : []),
    ...zoneLinks.map(({ from, to, delay, isCut }) =>
      line(members(from), members(to), isCut ? t('cut') : duration(delay)),
    ),
    ...faults.map(({ from, to, words }) => line(nameIn(world, from), nameIn(world, to), words)),
  ];
}

interface EntryLine {
  readonly words: string;
  /** True if this replica does not yet know that the entry is committed. */
  readonly isOpen: boolean;
}

export function logLines(world: World, { store, region, log }: CardModel): EntryLine[] {
  const replica = world.replicas[store]?.[region];
  return log.flatMap(({ index, state, label }) => {
    const entry = replica && state !== 'missing' ? entryAt(replica.log, index) : null;
    if (entry === null) return [];
    const words = t('#{index} term {term}: {what}', { index, term: entry.term, what: label });
    return { words, isOpen: state === 'memory' || state === 'disk' };
  });
}

/** Describes a replica's election timer, but only once the leader's heartbeats have stopped. */
export function timerLine(world: World, { store, region }: CardModel): string[] {
  const replica = world.replicas[store]?.[region];
  const time = replica && timeLeft(world, replica, world.at, false);
  return time ? [t('asks in {time}', { time: duration(time.left) })] : [];
}
