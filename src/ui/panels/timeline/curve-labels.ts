// Builds the labels for events on the traffic charts. The label for a traffic change names only what changed. Stores
// that join together share a label, as do PD moves in quick succession.

import { must } from '../../../base/assert.ts';
import { textWidth } from '../../../language/text-width.ts';
import { t } from '../../../language/translate.ts';
import { nodeName, series } from '../../../projections/state/format.ts';
import type { MoveMark } from '../../../projections/state/timeline.ts';
import { movedLoad } from '../../../projections/topics/pd/moves.ts';
import type { TimelineWindow } from '../../state/selection/timeline-window.ts';
import type { World } from '../../../projections/state/world.ts';
import type { Command } from '../../../sim/command.ts';
import type { Load } from '../../../tikv/client/load.ts';
import { trafficOptions } from '../../../tikv/client/traffic.ts';
import type { Plot } from './curves-model.ts';
import type { TimelineLayout } from './timeline-layout.ts';
import type { CommandModel } from './timeline-model.ts';
import { SECOND } from '../../../tikv/ids.ts';

export function curveLabels(
  { timeline }: World,
  commands: readonly CommandModel[],
): CommandModel[] {
  const { faults } = timeline;
  let joinedAt = -Infinity;
  return commands.flatMap((mark) => {
    const { at, command } = mark;
    if (command.type === 'join') {
      if (at < joinedAt + SECOND) return [];
      joinedAt = at;
      const count = faults.filter(
        (each) => each.command.type === 'join' && each.at >= at && each.at < at + SECOND,
      ).length;
      return count > 1 ? { ...mark, text: t('+{count} stores', { count }) } : mark;
    }
    const load = trafficIn(command);
    if (load === null) return mark;
    const previous = faults.findLast(
      (each) => each.at < at && ['load', 'load-stop'].includes(each.command.type),
    );
    return { ...mark, text: changeWords(load, trafficIn(previous?.command) ?? load) };
  });
}

/** Returns the leader and replica moves that PD started within the window and that shifted load. */
export const pdMovesIn = ({ timeline }: World, { from, to }: TimelineWindow): MoveMark[] =>
  timeline.moves.filter(
    (move) => move.by === 'pd' && move.at >= from && move.at <= to && movedLoad(move),
  );

/** Moves closer than this many pixels, the width of the shortest label, share one label. */
const MIN_GAP = 32;

export interface MoveLabel {
  /** The label's right edge, just before its first move. */
  readonly x: number;
  /** The label's baseline. */
  readonly y: number;
  readonly text: string;
  /** The text to display, shortened if it does not fit. */
  readonly shown: string;
}

/** How far a label and its halo extend above its baseline, and below it. */
const ASCENT = 12;
const DESCENT = 6;

/** Places the labels in the latency plot, below or above its curve. `curveBetween` gives the curve's y coordinates. */
export function moveLabels(
  moves: readonly MoveMark[],
  layout: TimelineLayout,
  plot: Plot,
  curveBetween: (from: number, to: number) => readonly number[],
): MoveLabel[] {
  const below = plot.foot - 3;
  const above = plot.top + 5;
  const xs = moves.map(({ at }) => layout.x(at));
  const groupStarts = xs.flatMap((x, i) => (x - (xs[i - 1] ?? -Infinity) >= MIN_GAP ? i : []));
  return groupStarts.map((first, i) => {
    const { at, part, to } = must(moves[first], 'a move');
    const count = (groupStarts[i + 1] ?? moves.length) - first;
    const text =
      count > 1
        ? t('PD: {count} moves', { count })
        : t('PD: {part, select, leader {lead} other {replica}} to {store}', {
            part,
            store: nodeName(to),
          });
    const x = layout.x(at) - 4;
    const fits = x - textWidth(text, 12) >= (xs[first - 1] ?? layout.left);
    const short = nodeName('pd');
    const places = (fits ? [text, short] : [short]).flatMap((shown) =>
      [below, above].map((y) => ({ y, shown })),
    );
    const clear = places.find(({ y, shown }) => {
      const curve = curveBetween(x - textWidth(shown, 12, true), x);
      return curve.every((each) => each < y - ASCENT) || curve.every((each) => each > y + DESCENT);
    });
    return { x, text, ...(clear ?? { y: below, shown: short }) };
  });
}

const trafficIn = (command?: Command): Load | null =>
  command?.type === 'load' && command.load.kind === 'traffic' ? command.load : null;

function changeWords(load: Load, before: Load): string {
  const old = trafficOptions(before);
  const { reads, keys, path } = trafficOptions(load);
  const changes = [
    reads !== old.reads &&
      t('{reads, plural, =0 {writes} =100 {reads} other {#% reads}}', { reads }),
    keys !== old.keys &&
      t('{keys, select, growing {growing keys} one {one key} other {all keys}}', { keys }),
    path !== old.path &&
      reads > 0 &&
      t('{path, select, any {follower reads} other {leader reads}}', { path }),
  ].filter((words) => words !== false);
  const hasRate = load.rate !== before.rate || changes.length === 0;
  return series(hasRate ? [t('{rate}/s', { rate: load.rate }), ...changes] : changes);
}
