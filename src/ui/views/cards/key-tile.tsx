// One key on a store's card: its value, or why the store lacks it.

import { t } from '../../../language/translate.ts';
import {
  clippedTo,
  clippedToLetters,
  codeWidth,
  lengthInLetters,
  textWidth,
} from '../../../language/text-width.ts';
import { shortKey, TWO_LINE_TILE, type Tile } from './card-face.ts';
import type { WriteBox } from './card-model.ts';
import { CardBox } from './large-card.tsx';

const LACKS: Readonly<Record<NonNullable<WriteBox['lack']>, () => string>> = {
  missed: () => t('missed'),
  coming: () => t('not yet'),
  deleted: () => t('deleted'),
  none: () => t('none'),
};

interface Props extends Tile {
  /** The smallest size of type. */
  readonly least: number;
}

/** The legend explains a tile by this name. */
function markOf({ has, lack, isFresh }: Props['write']): string | undefined {
  if (lack === 'missed') return 'missed';
  if (has === 'open') return 'on-disk';
  if (has === 'memory') return 'memory';
  if (has === 'no') return undefined;
  return isFresh ? 'fresh' : 'key';
}

export function KeyTile(props: Props) {
  const { write, place } = props;
  const { has } = write;
  const mark = markOf(write);
  const Words = has === 'no' ? Lack : place.height < TWO_LINE_TILE ? OneLine : TwoLines;
  return (
    <CardBox place={place} has={has} name={write.key} mark={mark}>
      <Words {...props} />
    </CardBox>
  );
}

function Lack({ write: { lack }, place: { width, height }, least }: Props) {
  const words = lack === undefined ? '' : LACKS[lack]();
  if (textWidth(words, least) > width - 2) return null;
  return (
    <text className="learn-lacks" x={width / 2} y={height / 2 + 4.5} fontSize={least}>
      {words}
    </text>
  );
}

function OneLine({ write: { key, value }, place: { width, height }, least }: Props) {
  const letters = Math.floor((width - 3) / codeWidth('x', least));
  const name = shortKey(key, Math.max(letters - 1 - value.length, Math.min(5, letters - 2)));
  return (
    <text className="learn-pair" x={width / 2} y={height / 2 + 3.5} fontSize={least}>
      {t('{key}={value}', {
        key: name,
        value: clippedToLetters(value, letters - 1 - lengthInLetters(name)),
      })}
    </text>
  );
}

/** A long key or value gets smaller type first, and then loses letters. */
function TwoLines({ write: { key, value, lack }, place: { width, height }, least }: Props) {
  const room = width - 4;
  const middle = width / 2;
  // An old value says so in a third line, if the tile has room for one.
  const hasThird = lack === 'missed' && height >= 52 && least < 14 && width >= 46;
  const [keyMost, valueMost] = hasThird ? [12, 15] : height >= 56 ? [14, 21] : [13, height * 0.36];
  const sizeFor = (most: number, widthAtOne: number) =>
    Math.max(least, Math.floor(Math.min(most, room / widthAtOne)));
  const keySize = sizeFor(keyMost, codeWidth(key, 1));
  const valueSize = sizeFor(valueMost, textWidth(value, width < 44 ? 1 : 1.1, true));
  const [keyY, valueY] = hasThird ? [0.27, 0.59] : height >= 56 ? [0.37, 0.79] : [0.38, 0.8];
  return (
    <>
      <text className="learn-key" x={middle} y={height * keyY} style={{ fontSize: keySize }}>
        {shortKey(key, Math.floor((room + 1) / codeWidth('x', keySize)))}
      </text>
      <text className="learn-value" x={middle} y={height * valueY} style={{ fontSize: valueSize }}>
        {clippedTo(value, valueSize, room + 1, true)}
      </text>
      {hasThird && (
        <text className="learn-lacks" x={middle} y={height * 0.88} fontSize={least}>
          {LACKS.missed()}
        </text>
      )}
    </>
  );
}
