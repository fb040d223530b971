// Places the clients and PD above the ring, and chooses the words that fit in each card.

import { sum } from 'd3';
import { textWidth, wrapped } from '../../../../language/text-width.ts';
import { t } from '../../../../language/translate.ts';
import type {
  ClientCard,
  ClientStep,
  PdCard,
} from '../../../../projections/pictures/cluster/parts.ts';
import type { Overview } from '../../../../projections/pictures/cluster/overview.ts';
import { capital } from '../../../../projections/state/format.ts';
import type { Box, Point } from '../../../drawing/geometry.ts';
import { unbroken } from '../../../drawing/words.ts';
import { clamp, idOf, isNarrow, type ActorsPlan } from './layout.ts';
import type { Size } from '../../../components/use-size.ts';

const GAP = 8;
const NARROWEST_CLIENT = 136;
/** The maximum width of a lone client's card. At full width it would look like a title. */
const WIDEST_ALONE = 348;
const ACTOR_PADDING = 10;
/** A card's padding and border on both sides. */
const INSETS = 2 * ACTOR_PADDING + 2;
const STEP_GAP = 4;

/** The widths on the card of the clients of Requests: of each one's name, of their caption, and of the count of locks. */
export const SENDERS = { name: 32, caption: 124, locks: 106 };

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
export const isOneLine = ({ height }: Size): boolean => height < 44;

/** A card that is lower than this has no room for a third line, or for padding around two. */
export const isLow = ({ height }: Size): boolean => height < 50;

/** The width of a card that holds only a name and these words. */
export const captionWidth = (name: string, words = ''): number =>
  textWidth(`${name}  ${words}`, 15, true) + INSETS;

const stepWidth = (words: string, fontSize: number): number =>
  textWidth(words, fontSize, true) + 16;

const stepFont = ({ isLarge }: ClientCard, card: Size): number =>
  !isLarge ? 14 : isLow(card) && !isOneLine(card) ? 17 : card.height > 60 ? 28 : 22;

/** The width of a card that holds only the client's steps, in full. */
export const stepsWidth = (client: ClientCard, card: Size): number =>
  sum(client.steps, ({ words }) => stepWidth(words, stepFont(client, card)) + STEP_GAP) + INSETS;

interface PlacedStep {
  readonly index: number;
  readonly words: string;
  readonly state: ClientStep['state'];
  readonly width: number;
  readonly fontSize: number;
}

const lineWidth = (line: readonly PlacedStep[]): number =>
  sum(line, ({ width }) => width + STEP_GAP) - STEP_GAP;

/** What a client's card shows. Every word is whole: what does not fit is reworded or left out. */
export interface ClientFace {
  readonly caption: string;
  /** Where the steps begin. In one line they follow the caption. */
  readonly start: number;
  readonly steps: readonly PlacedStep[];
}

/** As a card narrows, its caption and its steps get shorter, until only the current step is left. */
export function clientFace(client: ClientCard, card: Size): ClientFace {
  const { node, name = node, doing, shorter, steps } = client;
  const current = Math.max(
    0,
    steps.findLastIndex(({ state }) => state !== 'to-do'),
  );
  const labeled = (
    label: (step: ClientStep, index: number) => string,
    fontSize = stepFont(client, card),
  ): PlacedStep[] =>
    steps.map((step, index) => {
      const words = label(step, index);
      return { index, words, state: step.state, width: stepWidth(words, fontSize), fontSize };
    });
  const alone = (line: PlacedStep[]): PlacedStep[] => line.slice(current, current + 1);
  const long = labeled((it) => it.words);
  const mixed = labeled((it, i) => (i === current ? it.words : (it.middleWords ?? it.shortWords)));
  const short = labeled((it) => it.shortWords);
  const state = steps[current]?.state;
  const isStuck = state === 'blocked' || state === 'failed';
  const hasEnded = state === 'done' || state === 'committed' || state === 'failed';
  const choices = [
    long,
    mixed,
    ...(isStuck ? [alone(long), short] : [short, alone(long)]),
    alone(short),
    ...[14, 12].map((size) => alone(labeled((it) => it.shortWords, size))),
    hasEnded ? alone(labeled(() => capital(isStuck ? t('failed') : t('done')), 14)) : [],
  ];
  const isBeside = isOneLine(card) && steps.length > 0;
  const captionBeside = (line: PlacedStep[], wordings: readonly string[]): string | undefined =>
    wordings.find(
      (words) =>
        captionWidth(name, words) + (isBeside ? lineWidth(line) + ACTOR_PADDING : 0) <= card.width,
    );
  // The other steps give way before the caption falls to its last wording, which says little.
  const caption =
    captionBeside(mixed, [doing, ...shorter.slice(0, -1)]) ??
    captionBeside(alone(long), [doing, ...shorter]) ??
    '';
  const start = isBeside ? captionWidth(name, caption) - INSETS + ACTOR_PADDING : 0;
  const fit = choices.find((line) => start + lineWidth(line) + INSETS <= card.width);
  return { caption, start, steps: fit ?? [] };
}

/** The point below one of a client's steps, where its line begins. */
export function stepAnchor(client: ClientCard, card: Box, step: number): Point {
  const { start, steps } = clientFace(client, card);
  const at = steps.findIndex(({ index }) => index === step);
  const chip = steps[at];
  const x = chip
    ? start + ACTOR_PADDING + lineWidth(steps.slice(0, at + 1)) - chip.width / 2
    : card.width / 2;
  return { x: card.x + x, y: card.y + card.height };
}

/** In a card that is lower than this, two lines below the name come close to the border. */
const ROOMY_HEIGHT = 60;

/** Returns PD's longest wording that fits. It takes two lines in a roomy card, and in a lower one only if it must. */
export function pdCaption({ doing, shorter, members }: PdCard, card: Size): string {
  const isBeside = members.length > 0 || isOneLine(card);
  const width = card.width - (isBeside ? captionWidth('PD') : INSETS);
  const most = isBeside || isLow(card) ? 1 : 2;
  const longestIn = (count: number): string | undefined =>
    [doing, ...shorter].map(unbroken).find((words) => {
      const lines = wrapped(words, 14.5, width);
      return lines.length <= count && lines.every((line) => textWidth(line, 14.5) <= width);
    });
  return longestIn(card.height < ROOMY_HEIGHT ? 1 : most) ?? longestIn(most) ?? '';
}
