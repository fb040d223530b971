// Determines and describes which leader and replica moves shifted load, and who made them.

import { t } from '../../../language/translate.ts';
import type { Micros } from '../../../tikv/ids.ts';
import { regionsOverlap } from '../../../tikv/raftstore/region.ts';
import { listed, nodeName, nodeNames } from '../../state/format.ts';
import type { MoveMark, SplitMark } from '../../state/timeline.ts';
import type { StableWorld } from '../../state/world.ts';
import { mapped, rangeName } from '../cluster/region-map.ts';

/** A move must be measured for at least this many seconds, because a one-second count is mostly noise. */
const MIN_SECONDS = 2;
/** A move is significant if it carries this share of all requests, or half of an average Region's share if that is less. */
const BUSY_SHARE = 0.08;
/** The maximum number of moves to describe individually. Beyond that, only the count is given. */
const MAX_NAMED = 2;

const isMeasured = ({ seconds, allRequests }: MoveMark): boolean =>
  seconds >= MIN_SECONDS && allRequests > 0;

export const movedLoad = (move: MoveMark): boolean =>
  isMeasured(move) && move.requests >= move.allRequests * Math.min(BUSY_SHARE, 0.5 / move.regions);

export interface MoveCredits {
  /** The moves that shifted load and were still in effect at the end. */
  readonly carried: readonly MoveMark[];
  /** The user's moves that shifted almost no load. */
  readonly idle: readonly MoveMark[];
  /** The splits that created the Regions in the `carried` moves. */
  readonly splits: readonly SplitMark[];
}

export function moveCredits({ timeline }: StableWorld, from: Micros, to: Micros): MoveCredits {
  // Skip moves that are too recent to have been measured, so that they neither count nor cancel an earlier move.
  const moves = timeline.moves.filter(
    (move) => move.at >= from && move.at <= to && isMeasured(move),
  );
  const carried = moves.filter(movedLoad).reduce(withMove, []);
  const isUsed = ({ at, parts }: SplitMark): boolean =>
    carried.some((move) => move.at >= at && parts.some(({ id }) => id === move.region.id));
  return {
    carried,
    splits: timeline.splits.filter((split) => split.at >= from && isUsed(split)),
    idle: moves.filter((move) => move.by === 'user' && !movedLoad(move)),
  };
}

/** Adds a move to those still in effect. Consecutive moves by the same actor are merged, and a round trip cancels out. */
function withMove(inEffect: readonly MoveMark[], move: MoveMark): readonly MoveMark[] {
  const { part, from, region } = move;
  const before = inEffect.findLast(
    (each) => each.part === part && each.to === from && regionsOverlap(each.region, region),
  );
  if (before === undefined) return [...inEffect, move];
  const others = inEffect.filter((each) => each !== before);
  // If the Region has split or merged since the earlier move, that move was not enough, so credit only the new one.
  if (before.region.epoch.version !== region.epoch.version) return [...others, move];
  if (before.from === move.to) return others;
  return before.by === move.by
    ? withMove(others, { ...move, from: before.from })
    : [...inEffect, move];
}

const rangeOf = ({ region }: MoveMark): string => rangeName(mapped(region));

export function creditSentences({ carried, idle, splits }: MoveCredits): string[] {
  const movers = [...new Set(carried.toSorted((a, b) => a.at - b.at).map(({ by }) => by))];
  // Only a run without the user's move could show that it was needed, and Loom has not made one.
  const isAfterPd = movers[0] === 'pd' && movers.includes('user');
  return [
    ...splits.map(({ before, key }) =>
      t('The split of “{range}” at {key} let its parts move separately.', {
        range: rangeName(mapped(before)),
        key,
      }),
    ),
    ...movers.flatMap((by) => {
      const moves = carried.filter((move) => move.by === by);
      return moves.length > MAX_NAMED ? countedWords(by, moves) : moves.map(carriedWords);
    }),
    ...(isAfterPd ? [t('PD moved first, and that may have been enough by itself.')] : []),
    ...idle.map((move) =>
      t('Your move of “{range}” changed little, because that Region was nearly idle.', {
        range: rangeOf(move),
      }),
    ),
  ];
}

const carriedWords = (move: MoveMark): string =>
  t(
    '{by, select, pd {PD} other {You}} moved {part, select, leader {the leader} other {a replica}} of “{range}” from {from} to {to}, and with it {rate, plural, one {# request} other {# requests}} a second.',
    {
      by: move.by,
      part: move.part,
      range: rangeOf(move),
      from: nodeName(move.from),
      to: nodeName(move.to),
      rate: Math.round(move.requests / move.seconds),
    },
  );

function countedWords(by: MoveMark['by'], moves: readonly MoveMark[]): string {
  const leaders = moves.filter(({ part }) => part === 'leader').length;
  const replicas = moves.length - leaders;
  const counts = [
    replicas > 0 && t('{count, plural, one {# replica} other {# replicas}}', { count: replicas }),
    leaders > 0 && t('{count, plural, one {# leader} other {# leaders}}', { count: leaders }),
  ];
  return t('{by, select, pd {PD} other {You}} moved {counts} of busy Regions to {stores}.', {
    by,
    counts: listed(counts.filter((words) => words !== false)),
    stores: nodeNames([...new Set(moves.map(({ to }) => to))].toSorted()),
  });
}
