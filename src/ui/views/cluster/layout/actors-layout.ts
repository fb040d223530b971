// Places the clients and PD above the stores, and a client's steps inside its card.

import { sum } from 'd3';
import { textWidth } from '../../../../language/text-width.ts';
import type { ClientStep } from '../../../../projections/pictures/cluster/parts.ts';
import type { Overview } from '../../../../projections/pictures/cluster/overview.ts';
import type { Box } from '../../../drawing/geometry.ts';
import { clamp, idOf, isNarrow, type ActorsPlan } from './layout.ts';
import type { Size } from '../../../components/use-size.ts';

const GAP = 8;
const NARROWEST_CLIENT = 136;
/** The maximum width of a lone client's card. At full width it would look like a title. */
const WIDEST_ALONE = 348;
export const ACTOR_PADDING = 10;
const STEP_GAP = 4;

export const actorHeight = ({ width, height }: Size): number =>
  height < 560 || isNarrow(width) ? 60 : 76;

/** Places the client and PD cards in rows across `area`, whose height is the whole picture's. */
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
  boxes.push([idOf.pd, { x, y, width, height }]);
  if (pd.members.length === 0) boxes.push([pd.node, { x, y, width, height }]);
  pd.members.forEach(({ node }, i) => {
    const pitch = (width - 8) / pd.members.length;
    boxes.push([node, { x: x + 6 + i * pitch, y: y + 26, width: pitch - 4, height: height - 30 }]);
  });
  return { boxes, bottom: y + height };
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
      return { index, words, state: step.state, width: textWidth(words, fontSize, true) + 18 };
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
  const fit = choices.find((row) => sum(row, ({ width }) => width + STEP_GAP) <= available);
  return (fit ?? short.slice(current, current + 1)).map((step, i, row) => ({
    ...step,
    x: ACTOR_PADDING + sum(row.slice(0, i), ({ width }) => width + STEP_GAP),
    width: Math.min(available, step.width),
  }));
}
