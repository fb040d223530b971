// Places the clients and PD in a strip above the grid. Busy clients get the room, and idle ones a chip.

import { sum } from 'd3';
import { textWidth } from '../../../../language/text-width.ts';
import type { Overview } from '../../../../projections/pictures/cluster/overview.ts';
import type { ClientCard, PdCard } from '../../../../projections/pictures/cluster/parts.ts';
import type { Box } from '../../../drawing/geometry.ts';
import { captionWidth, pdBoxes, stepsWidth } from '../layout/actors-layout.ts';
import { idOf, type ActorsPlan } from '../layout/layout.ts';

const GAP = 6;
const CHIP = 44;
export const STRIP = { oneLine: 36, twoLines: 56 };

interface Item {
  readonly id: string;
  readonly least: number;
  readonly wanted: number;
  /** Items get the width that they want in this order, lowest first. */
  readonly turn: number;
}

/** Rounds a width up, so that the strip does not move whenever a few letters change. */
const steady = (width: number): number => Math.ceil(width / 40) * 40;

function clientItem(client: ClientCard, hasTwoLines: boolean): Item {
  const { node: id, steps, status } = client;
  const caption = captionWidth(client);
  if (steps.length === 0)
    return {
      id,
      least: CHIP,
      wanted: Math.max(206, steady(caption)),
      turn: status === 'up' ? 2 : 1,
    };
  const wanted = hasTwoLines ? Math.max(caption, stepsWidth(steps)) : caption + stepsWidth(steps);
  return { id, least: hasTwoLines ? 120 : 170, wanted: steady(wanted), turn: 0 };
}

function pdItem({ doing, members, tone }: PdCard): Item {
  const least = members.length > 0 ? members.length * 66 + 12 : CHIP;
  const wanted = Math.max(least, 200, steady(textWidth(doing, 14) + 48));
  // A move or a fault keeps some words even beside busy clients.
  return {
    id: idOf.pd,
    least: tone === 'plain' ? least : Math.max(least, 120),
    wanted,
    turn: tone === 'plain' ? 1 : 0,
  };
}

function widthsOf(items: readonly Item[], width: number): number[] {
  const widths = items.map(({ least }) => least);
  for (const turn of [0, 1, 2]) {
    const spare = width - sum(widths) - GAP * (items.length - 1);
    const wishes = items.map((it) => (it.turn === turn ? Math.max(0, it.wanted - it.least) : 0));
    const share = Math.min(1, spare / Math.max(1, sum(wishes)));
    wishes.forEach((wish, i) => (widths[i] = (widths[i] ?? 0) + wish * share));
  }
  return widths;
}

function linesOf(items: readonly Item[], width: number): Item[][] {
  const lines: Item[][] = [];
  for (const item of items) {
    const line = lines.at(-1);
    if (line && sum(line, ({ least }) => least + GAP) + item.least <= width) line.push(item);
    else lines.push([item]);
  }
  return lines;
}

/** Whether the busy clients can show all their steps beside their captions. */
export const fitsInOneLine = ({ clients, pd }: Overview, width: number): boolean =>
  sum(clients, (it) => (it.steps.length > 0 ? clientItem(it, false).wanted : CHIP) + GAP) <=
  width - (pd === null ? 0 : pdItem(pd).least);

/** `area` has the height of one card. */
export function planStrip({ clients, pd }: Overview, area: Box): ActorsPlan {
  const height = pd?.members.length ? STRIP.twoLines : area.height;
  const items = [
    ...clients.map((client) => clientItem(client, height >= STRIP.twoLines)),
    ...(pd === null ? [] : [pdItem(pd)]),
  ];
  const lines = linesOf(items, area.width);
  const boxes = lines.flatMap((line, i) => {
    const widths = widthsOf(line, area.width);
    return line.flatMap(({ id }, k): ActorsPlan['boxes'] => {
      const width = widths[k] ?? 0;
      const x = area.x + sum(widths.slice(0, k)) + k * GAP;
      const box = { x, y: area.y + i * (height + GAP), width, height };
      if (id !== idOf.pd || pd === null) return [[id, box]];
      return pdBoxes(pd, { ...box, x: area.x + area.width - width });
    });
  });
  return { boxes, bottom: area.y + Math.max(0, lines.length * (height + GAP) - GAP) };
}

/**
 * Returns each side's clients and PD during a partition. It is null unless each of them is on exactly one side, and every
 * side's fit in one line of this width.
 */
export function actorsBySide(overview: Overview, width: number): Overview[] | null {
  const { groups, groupedBy, clients, pd } = overview;
  const nodes = [...clients, ...(pd === null ? [] : [pd])].map(({ node }) => node);
  const sidesOf = (node: string): number => groups.filter((it) => it.actors?.includes(node)).length;
  if (groupedBy !== 'side' || nodes.length === 0 || pd?.members.length) return null;
  if (nodes.some((node) => sidesOf(node) !== 1)) return null;
  const sides = groups.map(({ actors = [] }) => ({
    ...overview,
    clients: clients.filter(({ node }) => actors.includes(node)),
    pd: pd !== null && actors.includes(pd.node) ? pd : null,
  }));
  const area = { x: 0, y: 0, width, height: STRIP.oneLine };
  return sides.every((side) => planStrip(side, area).bottom <= area.height) ? sides : null;
}
