// Places the clients and PD in a strip above the grid. Busy clients get the room, and idle ones a chip.

import { sum } from 'd3';
import type { Overview } from '../../../../projections/pictures/cluster/overview.ts';
import {
  isSending,
  type ClientCard,
  type PdCard,
} from '../../../../projections/pictures/cluster/parts.ts';
import type { NodeId } from '../../../../tikv/ids.ts';
import type { Box } from '../../../drawing/geometry.ts';
import {
  captionWidth,
  isLow,
  isOneLine,
  pdBoxes,
  SENDERS,
  stepsWidth,
} from '../layout/actors-layout.ts';
import { idOf, type ActorsPlan } from '../layout/layout.ts';

export const GAP = 6;
const CHIP = 44;
export const STRIP = { oneLine: 36, low: 46, twoLines: 56 };

/** Cards grow in these turns. The last three are all or nothing, because a part of their words would leave a card empty. */
const TURN = { essentials: 0, work: 1, results: 2, faults: 3, prompt: 4, routine: 5 };
/** The width of a card that invites a first request. */
const PROMPT = { oneLine: 156, twoLines: 124 };
/** The width that the card of the client that sends the traffic asks for. */
const TRAFFIC_SENDER = 420;

interface Item {
  readonly id: string;
  /** It depends on neither the phase nor the words, because it decides how many lines the strip has. */
  readonly least: number;
  /** The width that the card asks for in a turn. */
  readonly wishes: Readonly<Record<number, number>>;
}

function clientItem(client: ClientCard, area: Box, hasPrompt: boolean): Item {
  const { node: id, name = id, doing, steps, startTs, phase } = client;
  const caption = captionWidth(name, doing);
  const chip = Math.max(CHIP, name === id ? 0 : captionWidth(name));
  if (steps.length === 0) {
    const turn = phase === 'busy' ? TURN.essentials : TURN.faults;
    const prompt = hasPrompt ? PROMPT[isOneLine(area) ? 'oneLine' : 'twoLines'] : 0;
    return {
      id,
      least: chip,
      wishes: phase === 'idle' ? { [TURN.prompt]: prompt } : { [turn]: caption },
    };
  }
  const isInline = isOneLine(area);
  const least = isInline ? chip + 96 : 96;
  const holding = (head: number, rest: number): number =>
    Math.ceil(isInline ? head + rest - 10 : Math.max(head, rest));
  if (phase !== 'busy')
    return {
      id,
      least,
      wishes: { [TURN.results]: holding(caption, stepsWidth(client, area)) },
    };
  // A busy card's words change with every step, so it reserves a typical width instead of measuring them.
  const full =
    startTs === null && steps.length === 1
      ? holding(Math.ceil(caption / 40) * 40, 200)
      : holding(290, 80 + 110 * steps.length);
  return {
    id,
    least,
    wishes: { [TURN.essentials]: Math.min(full, isInline ? 300 : 190), [TURN.work]: full },
  };
}

function sendersItem(count: number, nameWidth: number, area: Box): Item {
  const least = Math.max(CHIP, count * nameWidth);
  const full = least + SENDERS.caption + (isOneLine(area) ? SENDERS.locks : 0);
  return { id: idOf.senders, least, wishes: { [TURN.faults]: full } };
}

const senderBoxes = (
  senders: readonly ClientCard[],
  width: number,
  box: Box,
): ActorsPlan['boxes'] =>
  senders.map(({ node }, i) => [node, { ...box, x: box.x + i * width, width }]);

/** The least width of PD's card. */
export const membersWidth = (pd: PdCard | null): number =>
  pd?.members.length ? pd.members.length * 66 + 12 : CHIP;

function pdItem(pd: PdCard, area: Box): Item {
  const { members, tone } = pd;
  const least = membersWidth(pd);
  // A lower card has its words beside its name, and a taller one below it.
  const [brief, routine, full] = isOneLine(area)
    ? [170, 210, 300]
    : [130, 170, isLow(area) ? 270 : 190];
  const wishes =
    tone === 'plain'
      ? { [TURN.routine]: routine }
      : { [TURN.essentials]: brief, [TURN.work]: members.length > 0 ? 300 : full };
  return { id: idOf.pd, least, wishes };
}

function widthsOf(items: readonly Item[], width: number): number[] {
  let widths = items.map(({ least }) => least);
  for (const turn of Object.values(TURN)) {
    const spare = width - sum(widths) - GAP * (items.length - 1);
    const more = widths.map((has, i) => Math.max(0, (items[i]?.wishes[turn] ?? 0) - has));
    const share = Math.min(1, spare / Math.max(1, sum(more)));
    if (share === 1 || turn < TURN.faults)
      widths = widths.map((has, i) => has + (more[i] ?? 0) * share);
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

/** Whether the clients can show typical steps beside their captions. It ignores their words, so that the rows stay put. */
export const fitsInOneLine = ({ clients }: Pick<Overview, 'clients'>, width: number): boolean =>
  sum(clients, ({ steps }) => (steps.length > 1 ? 700 : steps.length > 0 ? 260 : CHIP) + GAP) +
    CHIP <=
  width;

export interface StripOptions {
  /** Whether the first client invites a request while it is idle, if there is room. */
  readonly hasPrompt?: boolean;
  /** Whether every client needs a target as large as a finger. */
  readonly isTouched?: boolean;
  /** The client that sends the traffic, if its card belongs in this strip. */
  readonly trafficSender?: NodeId | undefined;
}

/** `area` has the height of one card. */
export function planStrip(
  { clients, pd }: Overview,
  area: Box,
  { hasPrompt = false, isTouched = false, trafficSender }: StripOptions = {},
): ActorsPlan {
  const height = pd?.members.length ? STRIP.twoLines : area.height;
  const card = { ...area, height };
  const senders = clients.filter(isSending);
  const nameWidth = isTouched || senders.length === 1 ? CHIP : SENDERS.name;
  const items = [
    ...clients.flatMap((client, i) =>
      isSending(client) ? [] : clientItem(client, card, hasPrompt && i === 0),
    ),
    ...(senders.length === 0 ? [] : [sendersItem(senders.length, nameWidth, card)]),
    ...(trafficSender === undefined
      ? []
      : [{ id: trafficSender, least: 96, wishes: { [TURN.work]: TRAFFIC_SENDER } }]),
    ...(pd === null ? [] : [pdItem(pd, card)]),
  ];
  const lines = linesOf(items, area.width);
  const boxes = lines.flatMap((line, i) => {
    const widths = widthsOf(line, area.width);
    return line.flatMap(({ id }, k): ActorsPlan['boxes'] => {
      const width = widths[k] ?? 0;
      const x = area.x + sum(widths.slice(0, k)) + k * GAP;
      const box = { x, y: area.y + i * (height + GAP), width, height };
      if (id === idOf.senders) return [[id, box], ...senderBoxes(senders, nameWidth, box)];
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
  // The clients of Requests share one card, which cannot be on two sides.
  const senders = clients.filter(isSending);
  if (groups.filter(({ actors }) => senders.some(({ node }) => actors?.includes(node))).length > 1)
    return null;
  const sides = groups.map(({ actors = [] }) => ({
    ...overview,
    clients: clients.filter(({ node }) => actors.includes(node)),
    pd: pd !== null && actors.includes(pd.node) ? pd : null,
  }));
  const area = { x: 0, y: 0, width, height: STRIP.oneLine };
  return sides.every((side) => planStrip(side, area).bottom <= area.height) ? sides : null;
}
