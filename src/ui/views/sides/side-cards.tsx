// The cards of the two sides: a store with its newest entries, and a client with its request.

import { clipped } from '../../../base/printable.ts';
import { t } from '../../../language/translate.ts';
import { nodeName, series } from '../../../projections/state/format.ts';
import type { Box } from '../../drawing/geometry.ts';
import { textWidth } from '../../../language/text-width.ts';
import { CardBox, LargeCard } from '../cards/large-card.tsx';
import { isRow } from './sides-layout.ts';
import type { EntryBox, SideClient, SideStore } from './sides-model.ts';

interface CardProps<Card> {
  readonly card: Card;
  readonly box: Box;
  readonly isSelected: boolean;
  readonly onChoose: (node: string, keep: boolean) => void;
}

/** Cuts the text short if it would be wider than `room`. */
function fitted(text: string, size: number, room: number): string {
  let most = text.length;
  while (most > 2 && textWidth(clipped(text, most), size, size > 13) > room) most--;
  return clipped(text, most);
}

/** The place of the nth entry, from the card's corner. */
export function entryPlace(card: Box, n: number): Box {
  const [left, pad] = isRow(card)
    ? [Math.min(104, card.width * 0.3), 4]
    : card.height < 120
      ? [12, 12]
      : [16, 16];
  const height = isRow(card) ? card.height - 2 * pad : card.height - pad - (pad === 16 ? 56 : 42);
  const space = isRow(card) ? 4 : 9;
  const width = (card.width - left - pad - 2 * space) / 3;
  return { x: left + n * (width + space), y: card.height - pad - height, width, height };
}

function entryLabel({ index, has, top, bottom, isWrite }: EntryBox): string {
  if (has === 'no') return t('no entry {index}', { index });
  const content = `${top}${isWrite ? ' =' : ''} ${bottom}`;
  return has === 'yes'
    ? t('entry {index} {content}', { index, content })
    : t('entry {index} {content} (not committed)', { index, content });
}

const roleWords = ({ word, wasLeader }: SideStore): string =>
  wasLeader ? t('{role}, was the leader', { role: word }) : word;

export function SideStoreCard({ card, box, isSelected, onChoose }: CardProps<SideStore>) {
  const { node, boxes, struck } = card;
  const contents = [
    ...boxes.map(entryLabel),
    ...(struck === null ? [] : [t('{write} was replaced', { write: struck })]),
  ];
  const Heading = isRow(box) ? RowHeading : CardHeading;
  return (
    <LargeCard
      node={node}
      label={`${nodeName(node)}, ${roleWords(card)}: ${series(contents)}`}
      box={box}
      looks={[card.look]}
      isInPartition
      isRow={isRow(box)}
      isSelected={isSelected}
      onChoose={onChoose}
      heading={<Heading card={card} box={box} />}
    >
      {boxes.map((entry, n) => (
        <Entry key={`${entry.index} ${entry.top}`} entry={entry} place={entryPlace(box, n)} />
      ))}
    </LargeCard>
  );
}

type HeadingProps = Pick<CardProps<SideStore>, 'card' | 'box'>;

/** In a card that is one row high, the name and the role are to the left of the entries. */
function RowHeading({ card: { node, struck, shortWord }, box }: HeadingProps) {
  const { x } = entryPlace(box, 0);
  return (
    <>
      <text className="learn-name" x={8} y={box.height / 2 - 1}>
        {nodeName(node)}
        {struck !== null && (
          <tspan className="side-struck" dx={6}>
            {fitted(struck, 13, x - 40)}
          </tspan>
        )}
      </text>
      <text className="learn-word" x={8} y={box.height / 2 + 14}>
        {fitted(shortWord, 13, x - 6)}
      </text>
    </>
  );
}

function CardHeading({ card, box }: HeadingProps) {
  const { node, word, struck } = card;
  const { x } = entryPlace(box, 0);
  const role = roleWords(card);
  const line = box.height < 120 ? 30 : 36;
  return (
    <>
      <text className="learn-name" x={x} y={line}>
        {nodeName(node)}
        <tspan className="learn-word" dx={7}>
          {struck === null && textWidth(role, 16) < box.width - 70 ? role : word}
        </tspan>
      </text>
      {struck !== null && (
        <text className="side-struck" x={box.width - x} y={line} textAnchor="end">
          {struck}
        </text>
      )}
    </>
  );
}

function Entry({ entry, place }: { readonly entry: EntryBox; readonly place: Box }) {
  const { index, has, isWrite } = entry;
  const { width, height } = place;
  const isTight = textWidth(entry.top, 12) > width - 2;
  const [top, bottom] = (isTight ? entry.narrow : undefined) ?? [entry.top, entry.bottom];
  const middle = { x: width / 2, y: height / 2 };
  const isLow = height < 44;
  return (
    <CardBox place={place} has={has} index={index}>
      {isWrite && isLow ? (
        <text className="side-pair" x={middle.x} y={middle.y + 4}>
          {fitted(`${top} = ${bottom}`, 14, width - 4)}
        </text>
      ) : (
        <>
          <text
            className={isWrite ? 'learn-key' : 'side-note'}
            x={middle.x}
            y={middle.y - (isWrite ? 7 : 3)}
          >
            {fitted(top, isWrite ? 15 : 12, width - 2)}
          </text>
          <text
            className={isWrite ? 'learn-value' : 'side-note'}
            x={middle.x}
            y={middle.y + (isWrite ? 17 : isLow ? 10 : 14)}
          >
            {fitted(bottom, isWrite ? 21 : 12, width - 2)}
          </text>
        </>
      )}
    </CardBox>
  );
}

export function SideClientCard({ card, box, isSelected, onChoose }: CardProps<SideClient>) {
  const { node, does, tone } = card;
  const isLow = box.height < 50;
  const state = isLow ? (card.shortState ?? card.state) : card.state;
  const line = isLow ? box.height / 2 + 5 : box.height / 2 - 6;
  const room = box.width - 76 - (isLow ? textWidth(state, 13, true) : 0);
  const heading = (
    <>
      <path className="side-diamond" d={`M${isLow ? 15 : 23} ${line - 12}l6 6l-6 6l-6 -6z`} />
      <text className="learn-name side-client" x={isLow ? 27 : 38} y={line}>
        {node}
        <tspan className="side-does" dx={8}>
          {fitted(does, isLow ? 12 : 15, room)}
        </tspan>
      </text>
    </>
  );
  return (
    <LargeCard
      node={node}
      label={`${node} ${does}: ${card.state}`}
      box={box}
      isInPartition
      isRow={isLow}
      isSelected={isSelected}
      onChoose={onChoose}
      heading={heading}
    >
      <text
        className="side-state"
        data-tone={tone}
        {...(isLow ? { x: box.width - 8, y: line, textAnchor: 'end' } : { x: 16, y: line + 26 })}
      >
        {state}
      </text>
    </LargeCard>
  );
}
