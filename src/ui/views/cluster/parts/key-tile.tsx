// A key as one replica has it: its name, its value, and the write or the lock that waits on it.

import type { ReactNode } from 'react';
import type { Bytes } from '../../../../base/bytes.ts';
import { printable } from '../../../../base/printable.ts';
import { codeWidth, textWidth } from '../../../../language/text-width.ts';
import { t } from '../../../../language/translate.ts';
import type { Tile } from '../../../../projections/picture/cards.ts';
import type { KeyState } from '../../../../projections/picture/parts.ts';
import { shortKey } from '../../../../projections/picture/rows.ts';
import { series, shown } from '../../../../projections/state/format.ts';
import { Icon } from '../../../components/icon.tsx';
import type { Box } from '../../../drawing/geometry.ts';
import { useIsAhead } from '../../../state/lesson/scene-store.ts';
import { LOW_TILE } from '../layout/cards-layout.ts';
import { clamp } from '../layout/layout.ts';
import { namesOf, styleOf } from './place.ts';

interface Props {
  readonly tile: Tile;
  /** It counts from the card's corner. */
  readonly box: Box;
  readonly namesOwner: boolean;
  readonly isSelected: boolean;
  readonly isAfterSplit: boolean;
}

/** These are the legend's names. */
const MARKS: Readonly<Record<KeyState, string>> = {
  absent: 'missed',
  applied: 'key',
  memory: 'memory',
  disk: 'on-disk',
  locked: 'lock',
  committed: 'fresh',
  undone: 'undone',
  'not-kept': 'not-kept',
};

const nextWords = (next: Bytes | null): string => (next === null ? t('deleted') : shown(next));

/** `zoe, 100, locked by A`. */
function spoken({ key, state, value, next = null, lock, owner }: Tile): string {
  const change = nextWords(next);
  const parts = [
    shown(key),
    state === 'not-kept' ? t('not kept') : value === null ? t('no value') : shown(value),
    owner !== null && t('locked by {owner}', { owner }),
    lock?.isPrimary === true && t('primary'),
    state === 'memory' && t('in the log, in memory: {change}', { change }),
    state === 'disk' && t('in the log, on disk: {change}', { change }),
    state === 'committed' && t('just committed'),
    state === 'undone' && t('a write was just undone'),
  ];
  return series(parts.filter((part) => part !== false));
}

export function KeyTile({ tile, box, namesOwner, isSelected, isAfterSplit }: Props): ReactNode {
  const { key, space, state, value, next, lock, owner } = tile;
  const isLow = box.height < LOW_TILE;
  const room = box.width - 8;
  const nameSize = box.height >= 72 && box.width >= 96 ? 16 : box.width < 60 ? 12 : 14;
  const letters = Math.floor((isLow ? room * 0.6 : room) / codeWidth('a', nameSize));
  const name = shortKey(printable(key) || shown(key), Math.max(3, letters));
  const beside = room - codeWidth(name, nameSize) - 6;
  const role = useIsAhead('mark:primary') ? [] : tile.role;
  const news = tile.news.find((words) => box.height >= 64 && textWidth(words, 14, true) <= room);
  const named = namesOwner && owner !== null && news !== tile.news[0];
  const tags = named ? [...role.map((words) => `${owner} · ${words}`), owner] : role;
  const tagSize = box.width < 130 ? 12 : 14;
  const tag = tags.find((words) => !isLow && textWidth(words, tagSize, true) <= beside);
  const empty = state === 'not-kept' ? t('not kept') : next === undefined ? '–' : '';
  const now = value === null ? empty : shown(value);
  const then = next === undefined ? '' : `→${nextWords(next)}`;
  const sizeFor = (after: string): number =>
    (isLow ? beside : room) / (textWidth(now, 1, true) + 0.75 * textWidth(after, 1, true));
  const hasNext = then !== '' && (sizeFor(then) >= 14 || now === '');
  const largest = isLow ? 16 : clamp(17, Math.min(box.height * 0.4, box.width * 0.3), 42);
  return (
    <button
      type="button"
      className="key-tile"
      tabIndex={-1}
      style={styleOf(box)}
      aria-label={spoken(tile)}
      aria-description={lock && series([then, role[0], tile.news[0]].flatMap((it) => it || []))}
      aria-pressed={isSelected}
      title={`${spoken(tile)}${lock ? ` ${then}` : ''}`}
      data-key={key}
      data-space={space}
      data-state={state}
      data-mark={MARKS[state]}
      data-names={namesOf(
        `key:${key}`,
        tile.isPrimary && 'mark:primary',
        ...(lock ? [`lock:${key}`, `txn:${owner}`] : []),
      )}
      data-low={isLow || undefined}
    >
      {isAfterSplit && <i className="tile-split" />}
      <span className="tile-face">
        <span className="tile-name" style={{ fontSize: nameSize }}>
          <code>{name}</code>
          {tag && <small style={{ fontSize: tagSize }}>{tag}</small>}
        </span>
        <b style={{ fontSize: Math.floor(clamp(13, sizeFor(hasNext ? then : ''), largest)) }}>
          {now}
          {hasNext && <small>{then}</small>}
        </b>
        {!hasNext && then !== '' && box.height >= (news ? 96 : 56) && (
          <b>
            <small>{then}</small>
          </b>
        )}
        {news && <span className="tile-news">{news}</span>}
      </span>
      {lock && (
        <span className="padlock" data-primary={lock.isPrimary || undefined}>
          <Icon name="lock" />
        </span>
      )}
    </button>
  );
}
