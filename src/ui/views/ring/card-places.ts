// Where the words of a card stand, for each size of card. Pure numbers from the drawings.

import { LEARNER_HEIGHT, type CardSize } from './cluster-layout.ts';

const SIZES: readonly CardSize[] = ['large', 'middle', 'small', 'tiny'];

/** For cards of each size, from large to tiny. */
const PLACES = {
  pad: [14, 14, 10, 8],
  nameY: [27, 27, 23, 20],
  wordX: [44, 44, 37, 33],
  wordSize: [13, 13, 12, 12],
  termY: [53, 52, 43, 36],
  termX: [44, 44, 38, 36],
  noteX: [66, 62, 60, 56],
  lastY: [80, 68, 60, 50],
  voteRadius: [5, 5, 4, 3.5],
  /** Of the dial: its middle, from the right edge and from above, and its radius. */
  dialRight: [26, 17, 15, 17],
  dialY: [24, 23, 19, 30.5],
  dialRadius: [9, 8, 6.5, 6],
} as const;

export type CardPlaces = Readonly<Record<keyof typeof PLACES, number>>;

/** On the lower card of a learner the lines stand closer. */
export function cardPlaces(size: CardSize, learner: boolean): CardPlaces {
  const of = SIZES.indexOf(size);
  const places = Object.entries(PLACES).map(([name, sizes]) => [name, sizes[of]]);
  const at = Object.fromEntries(places) as CardPlaces;
  if (!learner) return at;
  const nameY = Math.round(at.nameY * LEARNER_HEIGHT) + 2;
  const lastY = Math.round(at.lastY * LEARNER_HEIGHT) + 3;
  const dialY = Math.round(at.dialY * LEARNER_HEIGHT) + 1;
  return { ...at, nameY, termY: Math.round((nameY + lastY) / 2), lastY, dialY };
}
