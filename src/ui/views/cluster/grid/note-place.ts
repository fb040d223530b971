// Chooses where a replica's note lies on its card, which depends on how much room its log leaves.

import { textWidth } from '../../../../language/text-width.ts';
import { logEndWords } from '../../../../projections/pictures/cluster/card-words.ts';
import type { CardModel } from '../../../../projections/pictures/cluster/cards.ts';
import type { Layout } from '../layout/layout.ts';
import { cardSpace, type CardSpace } from './card-space.ts';
import { hasYetToSplit, logSpaceOf } from './card-columns.ts';

/** The least width beside the log in which a note fits. */
const NOTE_WIDTH = 130;

const isChanging = ({ status }: CardModel): boolean => status === 'empty' || status === 'learner';

/** Whether a card has a note, or is likely to show the words of a move or a countdown to an election. */
export function expectsNote(layout: Layout, card: CardModel): boolean {
  if (card.notes.length + card.gap.length > 0) return true;
  const group = layout.cards.filter(({ region }) => region === card.region);
  const hasLeader = group.some(({ status }) => status === 'leader');
  return card.status !== 'down' && (!hasLeader || group.some(isChanging));
}

/** The place is relative to the card's corner. */
export function notePlace(layout: Layout, card: CardModel): CardSpace['note'] {
  const { x: left, head, height, note } = cardSpace(layout.plan, card.startKey);
  // A card that has not split yet says so where its second disc will be.
  if (head.width > 64 && height >= 60 && hasYetToSplit(layout, card))
    return { kind: 'caption', x: 10, y: 0, width: head.width - 14, height: head.height };
  const { x: logLeft, log, cellWidth, isLogNamed } = logSpaceOf(layout, card);
  // A low one has its disc and its log in another column, which leaves their room to the note.
  if (note.kind === 'caption' && note.x > 10 && logLeft > left && hasYetToSplit(layout, card))
    return { ...note, x: 10, y: (head.height - note.height) / 2, width: note.x + note.width - 10 };
  if (note.kind !== 'tag') return note;
  const held = card.log.findLastIndex(({ state }) => state !== 'missing') + 1;
  // A log that ends before these indexes says so in the place of its cells.
  const end = held === 0 && isLogNamed ? textWidth(logEndWords(card.lastIndex), 14) : 0;
  const used =
    card.log.length === 0 ? 0 : (end || (isLogNamed ? card.log.length : held) * cellWidth) + 10;
  const beside = { x: logLeft - left + log.x + used, width: log.width - used };
  if (beside.width < NOTE_WIDTH) return note;
  if (isLogNamed) return { ...log, ...beside, kind: 'below' };
  // A tag in the line of the marks covers the oldest ones only if it does not fit after the newest.
  return note.y <= log.y ? { ...note, ...beside } : note;
}
