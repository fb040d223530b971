// What fits on a store's card of any size, and where it stands. Whatever else has to go, each key is either drawn or counted.

import { cutsAround } from '../../../base/printable.ts';
import { t } from '../../../language/translate.ts';
import { votersWho } from '../../../projections/raft/vote.ts';
import type { Box } from '../../drawing/geometry.ts';
import { codeWidth, fittingLength, textWidth } from '../../../language/text-width.ts';
import type { Size } from '../../components/use-size.ts';
import { dialWordings } from '../ring/dial-words.ts';
import { moreKeysWords, type LearnCard, type WriteBox } from './card-model.ts';

export const SMALLEST_TYPE = 12;
/** A tile that is lower than this has its key and its value on one line. */
export const TWO_LINE_TILE = 38;
export const VOTE_PITCH = { named: 38, bare: 14 } as const;

interface Frame {
  readonly pad: number;
  readonly nameSize: number;
  readonly wordSize: number;
  readonly firstLine: number;
  readonly secondLine: number | null;
  readonly tiles: { readonly y: number; readonly height: number } | null;
}

function denseFrame({ width, height }: Size): Frame {
  const pad = width >= 260 ? 16 : width >= 140 ? 10 : 7;
  if (height >= 96) {
    const firstLine = Math.round((height - 76) / 2) + 17;
    const [nameSize, wordSize] = width >= 200 ? [20, 14] : [17, 13];
    const tiles = { y: firstLine + 32, height: 27 };
    return { pad, nameSize, wordSize, firstLine, secondLine: firstLine + 22, tiles };
  }
  const hasTiles = height >= 68;
  const firstLine = Math.round((height - (hasTiles ? 58 : 30)) / 2) + 13;
  const tiles = hasTiles ? { y: firstLine + 24, height: 21 } : null;
  return { pad, nameSize: 16, wordSize: 12, firstLine, secondLine: firstLine + 17, tiles };
}

/** By the least size of the card: its padding, the sizes of its name and role, its first baseline, and its tallest tile. */
const PLAIN_FRAMES = [
  { height: 140, width: 260, pad: 16, type: [24, 16], line: 37, tile: 60, hasSecond: true },
  { height: 124, width: 200, pad: 14, type: [21, 15], line: 32, tile: 52, hasSecond: true },
  { height: 84, width: 200, pad: 12, type: [19, 14], line: 29, tile: 52, hasSecond: false },
  { height: 84, width: 130, pad: 10, type: [17, 13], line: 27, tile: 46, hasSecond: false },
  { height: 56, width: 0, pad: 7, type: [15, 12], line: 20, tile: 42, hasSecond: false },
  { height: 0, width: 0, pad: 5, type: [15, 12], line: 17, tile: 42, hasSecond: false },
] as const;

function plainFrame({ width, height }: Size): Frame {
  const frame = PLAIN_FRAMES.find((each) => height >= each.height && width >= each.width);
  const { pad, type, line, tile, hasSecond } = frame ?? PLAIN_FRAMES[5];
  const tileHeight = Math.min(tile, height - pad - line - (hasSecond ? 30 : Math.min(8, pad + 1)));
  return {
    pad,
    nameSize: type[0],
    wordSize: type[1],
    firstLine: line,
    secondLine: hasSecond ? line + 21 : null,
    tiles: tileHeight < 18 ? null : { y: height - pad - tileHeight - 1, height: tileHeight },
  };
}

export interface Tile {
  readonly write: WriteBox;
  readonly place: Box;
}

/** The width in which a key still reads as a key. It depends on the keys alone, so that all cards have the same columns. */
function leastTileWidth(writes: readonly WriteBox[], height: number, least: number): number {
  const longest = Math.max(0, ...writes.map(({ key }) => key.length));
  const letters =
    height >= TWO_LINE_TILE ? Math.min(6, Math.max(4, longest)) : Math.min(9, longest + 4);
  return codeWidth('x'.repeat(letters), least) + 4;
}

function tilesOf(card: LearnCard, { width }: Size, frame: Frame, least: number): Tile[] {
  const { pad, tiles } = frame;
  if (tiles === null) return [];
  const inner = width - 2 * pad;
  const gap = width >= 260 ? 5 : 3;
  const fitting = (inner + gap) / (leastTileWidth(card.writes, tiles.height, least) + gap);
  const writes = card.writes.filter(({ age }) => card.otherKeys === null || age + 1 <= fitting);
  // One or two keys keep the width that three would have.
  const columns = Math.max(writes.length, Math.min(3, Math.floor(fitting)));
  const each = (inner + gap) / columns - gap;
  return writes.map((write, i) => ({
    write,
    place: { x: pad + i * (each + gap), y: tiles.y, width: each, height: tiles.height },
  }));
}

/** Something on a line, which can be made shorter or be left out. */
interface Part {
  /** The widths of its forms, the longest first. */
  readonly widths: readonly number[];
  /** What each step to a shorter form costs, and what it costs to leave it out. */
  readonly step: number;
  readonly loss: number;
  /** What its last form costs, if that says so little that everything else should give way first. */
  readonly lastResort?: number;
}

const SPACE = 7;

/** The form of each part with which the line fits at the least cost. A part that is left out has −1. */
function fitLine(parts: readonly Part[], room: number): { forms: number[]; cost: number } {
  const [part, ...others] = parts;
  if (part === undefined) return { forms: [], cost: 0 };
  const without = fitLine(others, room);
  const loss = part.widths.length === 0 ? 0 : part.loss;
  let best = { forms: [-1, ...without.forms], cost: without.cost + loss };
  part.widths.forEach((width, form) => {
    if (width > room) return;
    const rest = fitLine(others, room - width - SPACE);
    const isLast = form === part.widths.length - 1;
    const cost = rest.cost + ((isLast ? part.lastResort : undefined) ?? form * part.step);
    if (cost < best.cost) best = { forms: [form, ...rest.forms], cost };
  });
  return best;
}

function countWordings(count: number, hasTiles: boolean): string[] {
  if (count === 0) return [];
  // An ellipsis fits where no number does.
  const shortest = [t('+{count}', { count }), '…'];
  return hasTiles
    ? [moreKeysWords(count), t('{count, number} more', { count }), ...shortest]
    : [t('{count, plural, one {# key} other {# keys}}', { count }), ...shortest];
}

/** What stands at the end of the first line: a fault, else the votes or the dial's time, else a quiet remark. */
function asideOf({ remark, votes, dial }: LearnCard, hasSecondLine: boolean) {
  if (remark?.isFault) return { kind: 'fault', wordings: [remark.text], loss: 60 } as const;
  if (votes !== undefined && !hasSecondLine) {
    const count = votersWho(votes, 'has').length;
    const voters = votes.length;
    const wordings = [
      t('{count} of {voters} votes', { count, voters }),
      t('{count}/{voters}', { count, voters }),
    ];
    return { kind: 'votes', wordings, loss: 12 } as const;
  }
  if (dial !== null)
    return {
      kind: 'dial',
      wordings: dialWordings(dial.kind, dial.to - dial.from),
      loss: 8,
    } as const;
  return { kind: 'remark', wordings: remark === undefined ? [] : [remark.text], loss: 1 } as const;
}

export type CardFace = ReturnType<typeof cardFace>;

/** `least` is the smallest size of type that may be used. */
export function cardFace(card: LearnCard, size: Size, least: number = SMALLEST_TYPE) {
  const frame = card.isDense ? denseFrame(size) : plainFrame(size);
  const { pad, firstLine } = frame;
  const secondLine = card.log === undefined ? frame.secondLine : null;
  const wordSize = Math.max(least, frame.wordSize);
  const nameSize = Math.max(least + 3, frame.nameSize);
  const smallSize = Math.max(least, Math.min(13, wordSize - 1));
  const tiles = tilesOf(card, size, frame, least);
  const leftOut = card.writes.filter(
    (write) => write.has !== 'no' && !tiles.some((tile) => tile.write === write),
  );
  const hiddenKeys = card.otherKeys === null ? 0 : card.otherKeys + leftOut.length;
  const counts = countWordings(hiddenKeys, tiles.length > 0);
  const aside = asideOf(card, secondLine !== null);
  const words = [card.word, card.shortWord ?? card.word];
  const small = (wordings: readonly string[], step: number, loss: number): Part => ({
    widths: wordings.map((wording) => textWidth(wording, smallSize, true)),
    step,
    loss,
  });
  const count = { ...small(counts, 3, 1000), lastResort: 500 };

  const dialRadius = wordSize >= 14 ? 9 : 6.5;
  const hasMark = card.log === undefined && (card.dial !== null || card.paused);
  const markWidth = hasMark && (size.width >= 130 || secondLine !== null) ? 2 * dialRadius + 9 : 0;
  const isCountBelow =
    secondLine !== null && (card.isDense === true || aside.wordings.length > 0 || hasMark);
  const wordX = pad + textWidth(card.name, nameSize, true) + (wordSize >= 14 ? 8 : 6);
  const end = size.width - pad - markWidth;
  const hasAside = card.log === undefined;
  const [word = -1, asideForm = -1, countAbove = -1] = fitLine(
    [
      { widths: words.map((each) => textWidth(each, wordSize, true)), step: 2, loss: 40 },
      small(hasAside ? aside.wordings : [], 1, aside.loss),
      isCountBelow ? small([], 0, 0) : count,
    ],
    end - wordX,
  ).forms;

  const voters = card.votes?.length ?? 0;
  const pitches = voters === 0 || secondLine === null ? [] : [VOTE_PITCH.named, VOTE_PITCH.bare];
  const details = secondLine === null ? [] : (card.details ?? []);
  const [detail = -1, votes = -1, countBelow = -1] = fitLine(
    [
      { ...small([], 2, 50), widths: details.map((each) => textWidth(each, smallSize)) },
      { widths: pitches.map((pitch) => pitch * voters), step: 5, loss: 30 },
      isCountBelow ? count : small([], 0, 0),
    ],
    size.width - 2 * pad,
  ).forms;

  const countText = counts[isCountBelow ? countBelow : countAbove] ?? null;
  const countWidth = countText === null ? 0 : textWidth(countText, smallSize, true) + SPACE;
  const detailText = details[detail] ?? null;
  const votesX = pad + (detailText === null ? 0 : textWidth(detailText, smallSize) + SPACE);
  const votePitch = pitches[votes] ?? null;
  const secondEnd = size.width - pad - (isCountBelow ? countWidth : 0);
  return {
    ...frame,
    nameSize,
    wordSize,
    smallSize,
    secondLine,
    wordX,
    word: words[word] ?? null,
    aside:
      asideForm < 0
        ? null
        : { kind: aside.kind, form: asideForm, text: aside.wordings[asideForm] ?? '', x: end },
    mark: markWidth === 0 ? null : { x: size.width - pad - dialRadius - 1, radius: dialRadius },
    hiddenKeys,
    count:
      countText === null
        ? null
        : {
            text: countText,
            x: isCountBelow ? size.width - pad : end - asideWidth(aside.wordings[asideForm]),
            y: isCountBelow ? (secondLine ?? firstLine) : firstLine,
          },
    detail: detailText,
    votes: votePitch === null ? null : { x: votesX, pitch: votePitch },
    /** Where the mark of a disk write begins, if the second line leaves room for it. */
    writingX: secondEnd - votesX - (votePitch ?? 0) * voters >= 12 ? secondEnd - 13 : null,
    keyArea: frame.tiles,
    tiles,
  };

  function asideWidth(text: string | undefined): number {
    return text === undefined ? 0 : textWidth(text, smallSize, true) + SPACE;
  }
}

/** A key keeps its beginning, which makes it a key, and its end, where similar keys differ. */
export function shortKey(key: string, letters: number): string {
  if (codeWidth(key, 1) <= codeWidth('x', 1) * letters) return key;
  const first = Math.max(1, Math.floor((letters - 1) * 0.4));
  const head = fittingLength(key, first, 'start');
  const tail = key.length - fittingLength(key, Math.max(1, letters - 1 - first), 'end');
  return `${key.slice(0, cutsAround(key, head).before)}…${key.slice(cutsAround(key, tail).after)}`;
}
