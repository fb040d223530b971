// Draws the head of a column: its Region's number and key range, the meter that fills toward its split, and its state.
// A wide column also numbers the entries of its logs.

import { memo, type ReactNode } from 'react';
import type { Bytes } from '../../../../base/bytes.ts';
import { equalPlain } from '../../../../base/plain.ts';
import { fitted, fitting, textWidth } from '../../../../language/text-width.ts';
import { t } from '../../../../language/translate.ts';
import type { DrawnRange } from '../../../../projections/pictures/cluster/cards.ts';
import type { Remark } from '../../../../projections/pictures/cluster/parts.ts';
import { borderText, columnNames } from '../../../../projections/pictures/cluster/ranges.ts';
import { series } from '../../../../projections/state/format.ts';
import type { RegionFill } from '../../../../projections/topics/cluster/region-fill.ts';
import { useScreenKind } from '../../../components/use-size.ts';
import { lockedWords, moreWords } from '../parts/card-parts.tsx';
import { styleOf } from '../parts/place.ts';
import type { CardSpace } from './card-space.ts';
import { COLUMN_HEAD } from './grid-layout.ts';

export interface ColumnHeadProps {
  readonly range: DrawnRange;
  readonly space: CardSpace;
  readonly y: number;
  readonly remark: Remark | undefined;
  readonly isFullest: boolean;
  /** The keys that are locked on a running replica, but have no tile. */
  readonly hiddenLocks: readonly Bytes[];
  /** Whether the column is wider than the rest, or null if it can be neither opened nor closed. */
  readonly isOpen: boolean | null;
  readonly isSelected: boolean;
  /** Whether a lesson or the selection refers to the Region, whose id then comes before most other words. */
  readonly isPointedAt: boolean;
  /** Whether to leave out terms and indexes. */
  readonly isPlain: boolean;
  /** What a narrow column says while it has no news. */
  readonly usualState: 'term' | 'id' | 'nothing';
  /** Whether labels lie above the first row, where the count of hidden keys would be. */
  readonly hasTags: boolean;
  /** Whether to leave out the Region's id and size. */
  readonly hidesRegion: boolean;
  /** Whether the Region's id and the number of hidden keys are buttons. */
  readonly isLive: boolean;
}

/** Alternative wordings of how full a Region is, from longest to shortest. */
export function fillWordings(fill: RegionFill): string[] {
  const { count, limit, unit, share, isHeldBack } = fill;
  if (fill.hasNoSplitKey) {
    const size =
      unit === 'keys'
        ? t('{count, plural, one {# key} other {# keys}}', { count })
        : t('{count, plural, one {# row} other {# rows}}', { count });
    return [size, size];
  }
  const percent = t('{percent}% full', { percent: Math.floor(100 * Math.min(1, share)) });
  const amount = {
    keys: t('{count, number} of {limit, number} keys', { count, limit }),
    rows: t('{count, number} of {limit, number} rows', { count, limit }),
    bytes: percent,
  }[unit];
  if (isHeldBack) return [t('{amount}: too many Regions to split', { amount }), amount, percent];
  if (share >= 1) return [t('{amount}: due to split', { amount }), amount, percent];
  const long =
    unit === 'bytes'
      ? t('{amount}, splits when full', { amount })
      : t('{amount}, then it splits', { amount });
  return [long, amount, percent];
}

function nameOf(range: DrawnRange, { size, width }: CardSpace): { text: string; size: number } {
  if (size !== 'disc')
    return fitted(columnNames(range), [13, 14], size === 'marks' ? width : width * 0.45);
  const starts = [9, 5, 4, 3].map((letters) => borderText(range.startKey, letters) ?? t('first'));
  return { text: fitting([...starts, ''], 11.5, width), size: 12 };
}

const idWordings = ({ region }: Pick<DrawnRange, 'region'>): string[] => [
  t('Region {region}', { region }),
  `${region}`,
];

/** Returns the wording of a Region's number that fits above its column's keys, or an empty string. */
export function numberIn(range: Pick<DrawnRange, 'region'>, { size, width }: CardSpace): string {
  if (size === 'stripe') return '';
  // Discs get the bare number, because the word would fit above only those with a short one.
  const ids = idWordings(range).slice(size === 'disc' ? 1 : 0);
  // These are the sizes of `.column-number` in grid.css.
  const fontSize = size === 'line' || size === 'stacked' ? 14 : 12;
  return ids.find((it) => textWidth(it, fontSize) <= width) ?? '';
}

/** The small line above a column's keys, by which a reader finds the Region that a sentence names. */
function numberOf(props: ColumnHeadProps): string {
  const { range, space, hidesRegion } = props;
  const isInState = space.size === 'marks' && stateWordings(props)[0] === idWordings(range)[0];
  return hidesRegion || isInState ? '' : numberIn(range, space);
}

function cutWordings({ cuts: [cut] }: DrawnRange): string[] {
  const key = cut === undefined ? null : borderText(cut, 12);
  return key === null ? [] : [t('cut before {key}', { key }), t('splitting')];
}

export const ColumnHead = memo(function ColumnHead(props: ColumnHeadProps): ReactNode {
  const { range, space, remark, isOpen, hidesRegion } = props;
  const { region, startKey, fill } = range;
  const isWide = space.size === 'line' || space.size === 'stacked';
  const name = nameOf(range, space);
  const keys = columnNames(range)[0] ?? '';
  const hint = isOpen
    ? t('{keys}: close this Region', { keys })
    : t('{keys}: open this Region', { keys });
  const facts = [
    keys,
    ...(hidesRegion ? [] : [t('Region {region}', { region }), fill ? fillWordings(fill)[0] : '']),
    range.membership,
    remark?.words,
  ];
  const label = series(facts.flatMap((it) => it || []));
  const details = isWide
    ? detailsOf(props, space.width - textWidth(name.text, name.size, true))
    : null;
  const number = details?.idWords ? '' : numberOf(props);
  const box = { x: space.x, y: props.y, width: space.width, height: COLUMN_HEAD };
  return (
    <div
      className="column-head"
      role="columnheader"
      style={styleOf(box)}
      aria-label={label}
      title={label}
      data-size={space.size}
    >
      {number && <p className="column-number">{number}</p>}
      <p className="column-title">
        {isOpen === null ? (
          <strong style={{ fontSize: name.size }}>{name.text}</strong>
        ) : (
          <button
            type="button"
            className="column-keys"
            style={{ fontSize: name.size }}
            tabIndex={-1}
            aria-label={hint}
            aria-expanded={isOpen}
            title={isWide ? hint : label}
            data-range={startKey}
          >
            {name.text}
          </button>
        )}
        {details && <Details {...props} details={details} />}
      </p>
      {fill && !fill.hasNoSplitKey && !hidesRegion && <Meter {...props} fill={fill} />}
      {isWide && <Ruler {...props} />}
      {space.size === 'marks' && <State {...props} />}
      {space.size === 'disc' && fill?.count === 0 && !remark && (
        <p className="column-state" style={{ fontSize: 14 }} data-tone="plain">
          {fitting([t('no keys'), ''], 14, space.width)}
        </p>
      )}
    </div>
  );
}, equalPlain);

type DetailWords = Readonly<Record<'cut' | 'state' | 'members' | 'amount' | 'idWords', string>>;

/** Chooses the words beside a wide column's name, state first. An id that does not fit here goes above the name. */
function detailsOf(props: ColumnHeadProps, width: number): DetailWords {
  const { range, remark, hidesRegion, isPointedAt } = props;
  const { region, fill, membership } = range;
  let room = width;
  const take = (wordings: readonly string[]): string => {
    const words = fitting([...wordings, ''], 14, room - 10);
    room -= words === '' ? 0 : textWidth(words, 14, true) + 10;
    return words;
  };
  const cut = take(cutWordings(range));
  const state = take(remark && cut === '' ? [remark.words] : []);
  const id = hidesRegion ? [] : [t('Region {region}', { region })];
  // The headline and PD name a Region in trouble by its id.
  const pointedId = take(isPointedAt || remark ? id : []);
  const members = take(membership === null ? [] : [membership]);
  const [long = '', ...brief] = fill && !hidesRegion ? fillWordings(fill) : [];
  // Beside other columns, “then it splits” would read as a claim that this Region is the next to split.
  const usual = props.isOpen === null || (fill?.share ?? 0) >= 1 ? long : (brief[0] ?? '');
  const first =
    props.isFullest && usual !== long ? t('fullest: {amount}', { amount: usual }) : usual;
  const amounts = brief.length > 0 ? [first, ...brief] : [];
  // The id gives way to a short wording of the size, but not to the longest.
  const idFirst =
    pointedId || take(textWidth(`${id[0]}  ${amounts[1]}`, 14, true) < room - 20 ? id : []);
  const amount = take(amounts);
  return { cut, state, members, amount, idWords: idFirst || take(id) };
}

function Details(props: ColumnHeadProps & { readonly details: DetailWords }): ReactNode {
  const { remark } = props;
  const { region } = props.range;
  const { cut, state, members, amount, idWords } = props.details;
  return (
    <>
      {idWords && props.isLive ? (
        <button type="button" tabIndex={-1} aria-pressed={props.isSelected} data-region={region}>
          {idWords}
        </button>
      ) : (
        idWords && <span>{idWords}</span>
      )}
      {cut && (
        <b data-tone="replication" data-names="mark:cut">
          {cut}
        </b>
      )}
      {state && <b data-tone={remark?.tone}>{state}</b>}
      {members && <b data-tone="replication">{members}</b>}
      {amount && (
        <span className="column-fill" data-fullest={props.isFullest || undefined}>
          {amount}
        </span>
      )}
    </>
  );
}

function Meter({
  range,
  fill,
  isFullest,
}: ColumnHeadProps & { readonly fill: RegionFill }): ReactNode {
  const share = Math.min(1, fill.share);
  return (
    <span
      className="column-meter"
      data-mark="meter"
      data-share={share.toFixed(2)}
      data-fullest={isFullest || share === 1 || undefined}
      data-torn={range.cuts.length > 0 || undefined}
    >
      <i style={{ width: `${100 * share}%` }} />
    </span>
  );
}

/** The line above the cards, which labels their parts: the term, the logs' indexes, and the data. */
function Ruler({
  range,
  space,
  isPlain,
  isLive,
  hiddenLocks,
  hasTags,
}: ColumnHeadProps): ReactNode {
  const { indexes, commit, term } = range;
  const { log, data, cellWidth, isLogNamed, size, head, perLine } = space;
  const more = perLine > 0 && !hasTags ? moreWords(range) : null;
  const locks = perLine > 0 && hiddenLocks.length > 0 ? lockedWords(hiddenLocks) : null;
  const locksWidth = locks === null ? 0 : textWidth(locks, 14, true) + 8;
  const committed = isPlain
    ? []
    : [t('committed up to {index}', { index: commit }), t('commit {index}', { index: commit })];
  // The words begin after the term, which may be wider than a small disc.
  const wordsX = Math.max(log.x, isPlain ? 0 : 54);
  const logWords =
    isLogNamed || log.width === 0
      ? ''
      : fitting([...committed, t('log')], 14, space.width - wordsX - locksWidth);
  const logEnd = isLogNamed
    ? log.x + indexes.length * cellWidth
    : wordsX + textWidth(logWords, 14, true);
  const namesData = size === 'line' && perLine > 0 && logEnd + 8 <= data.x && locks === null;
  const moreRoom = space.width - (namesData ? data.x + 40 : logEnd) - 8;
  const hidden = more && fitting([locks ?? more, more, `+${range.more}`, ''], 14, moreRoom);
  // The line is too low for a finger, so on a phone the Keys tab is the only real control.
  const More = !useScreenKind().phone && isLive ? 'button' : 'span';
  return (
    <>
      <p className="column-ruler" aria-hidden="true">
        {!isPlain && (
          <span style={{ width: head.width }}>
            {fitting([t('term {term}', { term }), t('term')], 13, log.x ? log.x - 6 : head.width)}
          </span>
        )}
        {isLogNamed &&
          indexes.map((index, i) => (
            <span
              key={index}
              style={{ left: log.x + i * cellWidth, width: cellWidth }}
              data-committed={index === commit || undefined}
            >
              {i === 0 ? fitting([t('log: {index}', { index }), `${index}`], 14, cellWidth) : index}
            </span>
          ))}
        {logWords && (
          <span style={{ left: wordsX }} data-committed={!isPlain || undefined}>
            {logWords}
          </span>
        )}
        {namesData && <span style={{ left: data.x }}>{t('data')}</span>}
      </p>
      {hidden && (
        <p className="column-ruler">
          <More
            className="column-more"
            tabIndex={More === 'button' ? -1 : undefined}
            data-tone={hidden === locks ? 'lock' : undefined}
            data-more-keys={isLive ? range.startKey : undefined}
          >
            {hidden}
          </More>
        </p>
      )}
    </>
  );
}

/** The one line of a column that has marks: its trouble, its id, that it is the fullest, or else its term. */
function stateWordings({
  range,
  remark,
  isFullest,
  isPlain,
  isPointedAt,
  usualState,
}: ColumnHeadProps): string[] {
  const { fill, term } = range;
  const ids = idWordings(range);
  const id = isPointedAt ? ids : [];
  const cut = cutWordings(range);
  const percent = fill ? fillWordings(fill).slice(-1) : [];
  const fullest = isFullest
    ? [...percent.map((amount) => t('fullest: {amount}', { amount })), t('fullest')]
    : [];
  const usual = { term: isPlain ? percent : [t('term {term}', { term })], id: ids, nothing: [''] }[
    usualState
  ];
  return [cut, remark ? [remark.words] : [], id, fullest, usual].find((it) => it.length > 0) ?? [];
}

function State(props: ColumnHeadProps): ReactNode {
  const { range, space, remark, isFullest, isPointedAt } = props;
  const cut = cutWordings(range);
  const { text, size } = fitted(stateWordings(props), [12, 14], space.width + 4);
  const tone =
    cut.length > 0
      ? 'replication'
      : (remark?.tone ?? (isFullest && !isPointedAt ? 'replication' : 'plain'));
  return (
    <p
      className="column-state"
      style={{ fontSize: size }}
      data-tone={tone}
      data-names={cut.length > 0 ? 'mark:cut' : undefined}
    >
      {text}
    </p>
  );
}
