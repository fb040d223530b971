// A key as one replica has it: its name, its value, and the write or the lock that waits on it.

import type { ReactNode } from 'react';
import type { Bytes } from '../../../../base/bytes.ts';
import { cutsAround, printable } from '../../../../base/printable.ts';
import {
  codeWidth,
  fittingLength,
  lengthInLetters,
  textWidth,
} from '../../../../language/text-width.ts';
import { t } from '../../../../language/translate.ts';
import type { Tile } from '../../../../projections/picture/cards.ts';
import type { KeyState } from '../../../../projections/picture/parts.ts';
import { shortKey } from '../../../../projections/picture/rows.ts';
import { STATE_WORDS } from '../../../../projections/raft/entry-state-words.ts';
import { series, shown } from '../../../../projections/state/format.ts';
import { Icon } from '../../../components/icon.tsx';
import type { Box } from '../../../drawing/geometry.ts';
import { useIsAhead } from '../../../state/lesson/scene-store.ts';
import { LOW_TILE } from '../layout/cards-layout.ts';
import { clamp } from '../layout/layout.ts';
import { namesOf, styleOf } from './place.ts';
import { CUT_HEIGHT } from '../layout/topic-tiles.ts';

interface Props {
  readonly tile: Tile;
  /** It counts from the card's corner. */
  readonly box: Box;
  readonly namesOwner: boolean;
  readonly isSelected: boolean;
  readonly isAfterSplit: boolean;
  /** A small tile has only the key's name. */
  readonly isSmall: boolean;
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
function spoken({
  key,
  state,
  value,
  next = null,
  lock,
  owner,
  print,
  check,
  instead,
}: Tile): string {
  const change = nextWords(next);
  const parts = [
    shown(key),
    state === 'not-kept' ? instead : value === null ? t('no value') : shown(value),
    owner !== null && t('locked by {owner}', { owner }),
    lock?.isPrimary === true && print?.kind !== 'lock' && t('primary'),
    ...(print?.lines ?? []).flatMap((wordings) => wordings.slice(0, 1)),
    check ?? false,
    state === 'memory' && t('in the log, in memory: {change}', { change }),
    state === 'disk' && t('in the log, on disk: {change}', { change }),
    state === 'committed' && t('just committed'),
    state === 'undone' && t('a write was just undone'),
  ];
  return series(parts.filter((part) => typeof part === 'string'));
}

/** Where a write is while it is only in the log. */
const placeWords = (state: KeyState): string[] =>
  state === 'disk' || state === 'memory' ? [STATE_WORDS[state]()] : [];

function UsualFace({ tile, box, namesOwner }: Props): ReactNode {
  const { key, state, value, next, owner } = tile;
  const isLow = box.height < LOW_TILE;
  const room = box.width - 8;
  const nameSize =
    !tile.isQuiet && box.height >= 72 && box.width >= 96 ? 16 : box.width < 60 ? 12 : 14;
  const letters = Math.floor((isLow ? room * 0.6 : room) / codeWidth('a', nameSize));
  const name = shortKey(printable(key) || shown(key), Math.max(3, letters));
  const beside = room - codeWidth(name, nameSize) - 6;
  const role = useIsAhead('mark:primary') ? [] : tile.role;
  const news = tile.news.find((words) => box.height >= 64 && textWidth(words, 14, true) <= room);
  const named = namesOwner && !tile.isQuiet && owner !== null && news !== tile.news[0];
  const tags = named ? [...role.map((words) => `${owner} · ${words}`), owner] : role;
  // Without a line for the news, the end of a lock's life matters more than its role.
  const life = tile.lock && news === undefined ? tile.news.slice(1) : [];
  // A long tag must stay clear of the padlock.
  const tagRoom = box.width < 170 ? beside : beside - 30;
  const tagSize = box.width < 130 ? 12 : 14;
  const tag = [
    ...life,
    ...tags,
    ...(tile.isDoomed ? [t('not committed')] : placeWords(state)),
  ].find((words) => !isLow && textWidth(words, tagSize, true) <= tagRoom);
  const empty = tile.instead ?? (next === undefined ? '–' : '');
  const now = value === null ? empty : shown(value);
  // An undone write did not necessarily start from the value that the key has now.
  const then = next === undefined ? '' : `${state === 'undone' ? '\u2002' : '→'}${nextWords(next)}`;
  const width = isLow ? beside : room;
  // The waiting value is smaller than the value, but never under 12 px.
  const sizeFor = (after: string): number =>
    Math.min(
      width / (textWidth(now, 1, true) + 0.75 * textWidth(after, 1, true)),
      (width - textWidth(after, 12, true)) / (textWidth(now, 1, true) || 0.1),
    );
  const hasOwnLine = box.height >= (news ? 96 : 56);
  const hasNext = then !== '' && (sizeFor(then) >= (hasOwnLine ? 16 : 12) || now === '');
  const largest =
    isLow || tile.instead !== null
      ? 16
      : clamp(
          17,
          Math.min((box.height - (news ? 20 : 0)) * 0.4, box.width * 0.3),
          tile.isQuiet ? 20 : 42,
        );
  return (
    <span className="tile-face">
      <span className="tile-name" style={{ fontSize: nameSize }}>
        <code>{name}</code>
        {tag && <small style={{ fontSize: tagSize }}>{tag}</small>}
      </span>
      <b style={{ fontSize: Math.floor(clamp(12, sizeFor(hasNext ? then : ''), largest)) }}>
        {now}
        {hasNext && <small>{then}</small>}
      </b>
      {!hasNext && then !== '' && hasOwnLine && (
        <b>
          <small>{then}</small>
        </b>
      )}
      {news && <span className="tile-news">{news}</span>}
    </span>
  );
}

/** Keys that fill a Region differ at their ends. */
function SmallFace({ tile: { key }, box }: Props): ReactNode {
  const name = printable(key) || shown(key);
  const letters = Math.floor((box.width - 6) / codeWidth('a', 14));
  const end = name.slice(
    cutsAround(name, name.length - fittingLength(name, Math.min(3, letters - 1), 'end')).after,
  );
  return (
    <span className="tile-face tile-name">
      <code>{lengthInLetters(name) <= letters ? name : `…${end}`}</code>
    </span>
  );
}

/** A lower tile has no room for what a reader found, which then goes above it. */
const WITH_CHECK = 84;

const Check = ({ tile: { check }, box }: Props): ReactNode =>
  check && (
    <span
      className="tile-check ellipsis"
      data-names="mark:checks"
      data-narrow={box.width < 190 || undefined}
    >
      {check}
    </span>
  );

function PrintedFace(props: Props): ReactNode {
  const { tile, box } = props;
  const { key, value, next, print, check } = tile;
  const hasCheck = Boolean(check) && box.height >= WITH_CHECK;
  const height = box.height - (hasCheck ? 26 : 0);
  const size = box.width < 140 ? 12 : height >= 96 ? 16 : 14;
  const room = box.width - 6;
  return (
    <span className="tile-face" style={{ fontSize: size }}>
      <b style={{ fontSize: Math.floor(clamp(14, Math.min(height * 0.33, box.width / 8), 28)) }}>
        <code>{shortKey(shown(key), 8)}</code> {value === null ? '–' : shown(value)}
        {next !== undefined && <small>→{nextWords(next)}</small>}
      </b>
      {print?.lines.map((wordings, i) => (
        <span key={i} className="tile-print">
          {wordings.find((words) => textWidth(words, size) <= room) ?? wordings.at(-1)}
        </span>
      ))}
      {hasCheck && <Check {...props} />}
    </span>
  );
}

function Cut({ tile, box }: Props): ReactNode {
  return (
    <p className="tile-cut" style={{ top: box.y - CUT_HEIGHT - 1, height: CUT_HEIGHT }}>
      <span className="ellipsis" data-names="mark:cut">
        {t('cut before {key}', { key: shortKey(shown(tile.key), box.width < 50 ? 4 : 12) })}
      </span>
    </p>
  );
}

export function KeyTile(props: Props): ReactNode {
  const { tile, box, isSelected, isAfterSplit, isSmall } = props;
  const { key, space, state, next, lock, owner, print } = tile;
  const waiting = lock && next !== undefined ? `→${nextWords(next)}` : undefined;
  const role = useIsAhead('mark:primary') ? [] : tile.role;
  const isRecord = print?.kind === 'commit' || print?.kind === 'rollback';
  const Face = isSmall
    ? SmallFace
    : print && box.height >= (box.width < 140 ? 46 : 50)
      ? PrintedFace
      : UsualFace;
  return (
    <>
      {isSmall && tile.isAfterSplit && <Cut {...props} />}
      <button
        type="button"
        className="key-tile"
        tabIndex={-1}
        style={styleOf(box)}
        aria-label={spoken(tile)}
        aria-description={
          lock && series([waiting, role[0], tile.news[0]].flatMap((it) => it || []))
        }
        aria-pressed={isSelected}
        title={`${spoken(tile)} ${waiting ?? ''}`.trim()}
        data-key={key}
        data-space={space}
        data-state={state}
        data-mark={MARKS[state]}
        data-names={namesOf(
          `key:${key}`,
          tile.decides && 'mark:primary',
          (lock !== undefined || print?.kind === 'none') && `lock:${key}`,
          lock !== undefined && `txn:${owner}`,
          isRecord && 'mark:records',
        )}
        data-record={isRecord ? print.kind : undefined}
        data-doomed={tile.isDoomed || undefined}
        data-quiet={tile.isQuiet}
        data-low={box.height < LOW_TILE || undefined}
      >
        {isAfterSplit && !(isSmall && tile.isAfterSplit) && <i className="tile-split" />}
        <Face {...props} />
        {lock && (
          <span className="padlock" data-primary={lock.isPrimary || undefined}>
            <Icon name="lock" />
          </span>
        )}
        {box.height < WITH_CHECK && <Check {...props} />}
      </button>
    </>
  );
}
