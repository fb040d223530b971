// Key tile contents that only some pictures need: small tiles with just a name, and large tiles with lock details.

import type { ReactNode } from 'react';
import { cutsAround, printable } from '../../../../base/printable.ts';
import {
  codeWidth,
  fittingLength,
  lengthInLetters,
  textWidth,
} from '../../../../language/text-width.ts';
import type { TileModel } from '../../../../projections/pictures/cluster/cards.ts';
import { shortKey } from '../../../../projections/pictures/cluster/ranges.ts';
import { valuesOf } from '../../../../projections/pictures/cluster/tile-words.ts';
import { shown } from '../../../../projections/state/format.ts';
import type { Box } from '../../../drawing/geometry.ts';
import { useIsAhead } from '../../../state/lesson/scene-store.ts';
import { clamp } from '../layout/layout.ts';

interface Props {
  readonly tile: TileModel;
  readonly box: Box;
}

/**
 * A small tile with only the key's name. A shortened name keeps its start, unless it ends in a number. Then it keeps
 * its end, which is the part that differs between keys.
 */
export function SmallFace({ tile: { key }, box }: Props): ReactNode {
  const name = printable(key) || shown(key);
  const letters = Math.floor((box.width - 6) / codeWidth('a', 14));
  const end = name.slice(
    cutsAround(name, name.length - fittingLength(name, Math.min(3, letters - 1), 'end')).after,
  );
  const start = name.slice(0, cutsAround(name, fittingLength(name, letters - 1, 'start')).before);
  const short = /\d\d$/.test(name) ? `…${end}` : `${start}…`;
  return (
    <span className="tile-face tile-name">
      <code>{lengthInLetters(name) <= letters ? name : short}</code>
    </span>
  );
}

/** The tile height needed to show what a reader found when it checked the key. On a shorter tile, that text goes above. */
const WITH_CHECK = 84;

const Check = ({ tile: { check, print }, box }: Props): ReactNode =>
  check && (
    <span
      className="tile-check ellipsis"
      data-names="mark:checks"
      data-tone={print?.wasMissing ? 'fault' : 'replication'}
      data-narrow={textWidth(check, 14, true) > box.width - 26 || undefined}
    >
      {check}
    </span>
  );

/** A large tile shows its name and value as a heading, with lines of detail below. */
export function PrintedFace(props: Props): ReactNode {
  const { tile, box } = props;
  const role = useIsAhead('mark:primary') ? [] : tile.role;
  const lines = tile.print?.lines ?? [tile.news, role].filter((wordings) => wordings.length > 0);
  const hasCheck = Boolean(tile.check) && box.height >= WITH_CHECK;
  const height = box.height - (hasCheck ? 26 : 0);
  const largeSize = Math.floor(clamp(16, Math.min(height / 6, box.width / 15), 24));
  const size = box.width < 140 ? 12 : height >= 90 ? largeSize : 14;
  const inner = box.width - (tile.print ? 6 : 16);
  const name = shortKey(shown(tile.key), 8);
  const values = valuesOf(tile);
  const { main } = values;
  // A heading that is too long even in the smallest type keeps only the key and its current value.
  const least =
    codeWidth(name, 14) + textWidth(` ${values.before}${main}${values.after}`, 14, true);
  const { before, after } = least <= inner ? values : { before: '', after: '' };
  const width =
    codeWidth(name, 0.7) + textWidth(` ${main}`, 1, true) + textWidth(before + after, 0.72, true);
  const largest = Math.min((height - 12) / 1.2 - 2 * size, (inner - 20) / width);
  return (
    <span
      className="tile-face"
      style={{ fontSize: size, lineHeight: height < 56 ? 1.1 : undefined }}
    >
      <b style={{ fontSize: Math.floor(clamp(14, largest, 48)) }}>
        <code>{name}</code> {before && <small>{before}</small>}
        {main}
        {after && <small>{after}</small>}
      </b>
      {lines.map((wordings, i) => (
        <span key={i} className="tile-print">
          {wordings.find((words) => textWidth(words, size) <= inner) ?? wordings.at(-1)}
        </span>
      ))}
      {hasCheck && <Check {...props} />}
    </span>
  );
}

export const CheckAbove = (props: Props): ReactNode =>
  props.box.height < WITH_CHECK && <Check {...props} />;
