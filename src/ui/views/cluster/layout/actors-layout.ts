// Places the clients and PD above the ring, and a client's steps inside its card.

import { sum } from 'd3';
import { textWidth } from '../../../../language/text-width.ts';
import type {
  ClientCard,
  ClientStep,
  PdCard,
} from '../../../../projections/pictures/cluster/parts.ts';
import type { Overview } from '../../../../projections/pictures/cluster/overview.ts';
import type { Box, Point } from '../../../drawing/geometry.ts';
import { clamp, idOf, isNarrow, type ActorsPlan } from './layout.ts';
import type { Size } from '../../../components/use-size.ts';

const GAP = 8;
const NARROWEST_CLIENT = 136;
/** The maximum width of a lone client's card. At full width it would look like a title. */
const WIDEST_ALONE = 348;
export const ACTOR_PADDING = 10;
const STEP_GAP = 4;

const actorHeight = ({ width, height }: Size): number =>
  height < 560 || isNarrow(width) ? 60 : 76;

/** Places the client and PD cards in lines across `area`, whose height is the whole picture's. */
export function planActors(
  { clients, pd }: Pick<Overview, 'clients' | 'pd'>,
  area: Box,
): ActorsPlan {
  if (clients.length === 0 && pd === null) return { boxes: [], bottom: area.y };
  const height = actorHeight(area);
  const memberWidth = isNarrow(area.width) ? 62 : 72;
  // Give clients as much width as possible if they show a transaction's steps.
  const hasSteps = clients.some(({ startTs }) => startTs !== null);
  const share = clients.length > 2 ? 0.2 : clients.length > 1 || hasSteps ? 0.31 : 0.45;
  const usual = clamp(110, area.width * share, 300);
  const pdWidth =
    pd === null
      ? -GAP
      : Math.min(area.width, Math.max(usual, pd.members.length * memberWidth + 12));
  const clientsThatFit = (width: number): number => Math.floor(width / (NARROWEST_CLIENT + GAP));
  const perLine = Math.max(1, clientsThatFit(area.width + GAP));
  const boxes: [string, Box][] = [];
  let y = area.y;
  const place = (line: typeof clients, available: number): void => {
    const isAlone =
      pd === null && !hasSteps && line.length === 1 && (line[0]?.steps.length ?? 0) < 2;
    const even = Math.min(isAlone ? WIDEST_ALONE : Infinity, available / line.length);
    const hasTransaction = line.some(({ startTs }) => startTs !== null);
    const idle = line.filter(
      ({ startTs, steps }) => hasTransaction && startTs === null && steps.length === 0,
    );
    const small = Math.min(even, NARROWEST_CLIENT + GAP);
    const large = even + ((even - small) * idle.length) / (line.length - idle.length);
    let { x } = area;
    for (const client of line) {
      const pitch = idle.includes(client) ? small : large;
      boxes.push([client.node, { x, y, width: pitch - GAP, height }]);
      x += pitch;
    }
  };
  let remaining = clients;
  for (; remaining.length > clientsThatFit(area.width - pdWidth); y += height + GAP) {
    place(remaining.slice(0, perLine), area.width + GAP);
    remaining = remaining.slice(perLine);
  }
  place(remaining, area.width - pdWidth);
  if (pd === null) return { boxes, bottom: y + height };
  const width = remaining.length === 0 && isNarrow(area.width) ? area.width : pdWidth;
  const x = area.x + area.width - width;
  return { boxes: [...boxes, ...pdBoxes(pd, { x, y, width, height })], bottom: y + height };
}

/** Returns the box of PD's card, and those of its members inside it. */
export function pdBoxes({ node, members }: PdCard, box: Box): ActorsPlan['boxes'] {
  const pitch = (box.width - 8) / members.length;
  const inside = members.map((member, i): [string, Box] => [
    member.node,
    { x: box.x + 6 + i * pitch, y: box.y + 23, width: pitch - 4, height: box.height - 26 },
  ]);
  return [[idOf.pd, box], ...(members.length === 0 ? [[node, box] as const] : inside)];
}

/** A card that is lower than this has its caption and its steps in one line. */
export const isOneLine = ({ height }: Size): boolean => height < 50;

export const captionWidth = ({ node, name = node, doing }: ClientCard): number =>
  textWidth(`${name}  ${doing}`, 15) + 2 * ACTOR_PADDING;

const stepWidth = (words: string, fontSize = 14): number => textWidth(words, fontSize, true) + 18;

export const stepsWidth = (steps: readonly ClientStep[]): number =>
  sum(steps, ({ words }) => stepWidth(words) + STEP_GAP) + 2 * ACTOR_PADDING;

/** Where the steps begin on a card. In one line they follow the caption, which gives way to the current step. */
export function stepsStart(client: ClientCard, card: Size): number {
  if (!isOneLine(card)) return 0;
  const current = client.steps.findLast(({ state }) => state !== 'to-do') ?? client.steps[0];
  const least = Math.min(stepsWidth(current ? [current] : []), card.width - 44);
  return Math.min(captionWidth(client) - ACTOR_PADDING, card.width - least);
}

/** The point below one of a client's steps, where its line begins. */
export function stepAnchor(client: ClientCard, card: Box, step: number): Point {
  const start = stepsStart(client, card);
  const chip = placeSteps(client.steps, card.width - start).find(({ index }) => index === step);
  const x = chip ? start + chip.x + chip.width / 2 : card.width / 2;
  return { x: card.x + x, y: card.y + card.height };
}

export interface PlacedStep {
  readonly index: number;
  readonly words: string;
  readonly state: ClientStep['state'];
  /** Measured from the card's left edge. */
  readonly x: number;
  readonly width: number;
}

/** As a card narrows, its steps get shorter labels, until only the current step is left. */
export function placeSteps(
  steps: readonly ClientStep[],
  cardWidth: number,
  fontSize = 14,
): PlacedStep[] {
  const available = cardWidth - 2 * ACTOR_PADDING;
  const lastStarted = steps.findLastIndex(({ state }) => state !== 'to-do');
  const current = Math.max(0, lastStarted);
  const labeled = (isLong: (index: number) => boolean): Omit<PlacedStep, 'x'>[] =>
    steps.map((step, index) => {
      const words = isLong(index) ? step.words : step.shortWords;
      return { index, words, state: step.state, width: stepWidth(words, fontSize) };
    });
  const long = labeled(() => true);
  const short = labeled(() => false);
  const alone = long.slice(current, current + 1);
  const isStuck = alone.some(({ state }) => state === 'blocked' || state === 'failed');
  const choices = [
    long,
    labeled((i) => i === current),
    ...(isStuck ? [alone, short] : [short, alone]),
  ];
  const fit = choices.find((line) => sum(line, ({ width }) => width + STEP_GAP) <= available);
  return (fit ?? short.slice(current, current + 1)).map((step, i, line) => ({
    ...step,
    x: ACTOR_PADDING + sum(line.slice(0, i), ({ width }) => width + STEP_GAP),
    width: Math.min(available, step.width),
  }));
}
