// Renders a key on one replica as a tile with its name, its value, and any pending write or lock.

import { createContext, use, type ReactNode } from 'react';
import { printable } from '../../../../base/printable.ts';
import { codeWidth, textWidth } from '../../../../language/text-width.ts';
import { t } from '../../../../language/translate.ts';
import type { TileModel } from '../../../../projections/pictures/cluster/cards.ts';
import type { KeyState } from '../../../../projections/pictures/cluster/parts.ts';
import { shortKey } from '../../../../projections/pictures/cluster/ranges.ts';
import {
  nextWords,
  spokenTile,
  valuesOf,
} from '../../../../projections/pictures/cluster/tile-words.ts';
import { STATE_WORDS } from '../../../../projections/topics/raft/entry-state-words.ts';
import { series, shown } from '../../../../projections/state/format.ts';
import type { Box } from '../../../drawing/geometry.ts';
import { KeyTile } from '../../../drawing/key-tile.tsx';
import { useIsAhead } from '../../../state/lesson/scene-store.ts';
import { LOW_TILE } from '../layout/tiles-layout.ts';
import { clamp } from '../layout/layout.ts';
import { namesOf, styleOf } from './place.ts';
import type * as Faces from './topic-faces.tsx';

/** Provides the special tile contents that some lesson topics use. Null until they load, after the first screen. */
export const TopicFaces = createContext<typeof Faces | null>(null);

interface Props {
  readonly tile: TileModel;
  /** Relative to the card's corner. */
  readonly box: Box;
  readonly isSelected: boolean;
  /** A small tile has only the key's name. */
  readonly isSmall: boolean;
}

/** The size of a pending value relative to the current one. It must match `--size-small`, or the text is clipped. */
const SMALL_TEXT = 0.8;
/** The line height of `.tile-face`. */
const LINE_HEIGHT = 1.2;
/** The least height of a tile that has a status line below its value. */
const WITH_NEWS = 60;

/** The name of each state in the legend. */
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

/** Describes the progress of a write that is still only in the log. */
function progressWords({ state, outcome, isCalm }: TileModel): string[] {
  if (isCalm || (state !== 'disk' && state !== 'memory')) return [];
  if (outcome === 'doomed') return [t('not committed')];
  return [state === 'disk' ? t('in the log') : STATE_WORDS[state]()];
}

// Draws the key's name with a tag, its value, and a status line. `tile.role` (the key's role in its transaction) and
// `tile.news` (the transaction's effect on it so far) are lists of wordings, of which the first that fits is used.
function UsualFace({ tile, box }: Props): ReactNode {
  const { key, owner } = tile;
  const isFaded = tile.emphasis === 'weak';
  const isLow = box.height < LOW_TILE;
  const inner = box.width - 8;
  const nameSize =
    !isFaded && box.height >= 72 && box.width >= 96
      ? 16
      : box.width < 60 || (!isLow && box.height < 40)
        ? 12
        : 14;
  const letters = Math.floor((isLow ? inner * 0.6 : inner) / codeWidth('a', nameSize));
  const name = shortKey(printable(key) || shown(key), Math.max(3, letters));
  const widthBesideName = inner - codeWidth(name, nameSize) - 6;
  const role = useIsAhead('mark:primary') ? [] : tile.role;
  const news = tile.news.find(
    (words) => box.height >= WITH_NEWS && textWidth(words, 14, true) <= inner,
  );
  const showsOwner = !isFaded && owner !== null && news !== tile.news[0];
  const tags = showsOwner ? [...role.map((words) => `${owner} · ${words}`), ...role, owner] : role;
  // If there is no room for the status line, show the lock's expiry in preference to its role.
  const expiry = tile.lock && news === undefined ? tile.news.slice(1) : [];
  // A long tag must stay clear of the padlock.
  const tagWidth = widthBesideName - (!tile.lock ? 0 : box.width < 130 ? 20 : 28);
  const tagSize = box.width < 130 ? 12 : 14;
  const tag = [...expiry, ...tags, ...(news ? [] : progressWords(tile))].find(
    (words) => !isLow && textWidth(words, tagSize, true) <= tagWidth,
  );
  const { before, main, after: pending } = valuesOf(tile);
  const valueWidth = isLow ? widthBesideName - (tile.lock ? 8 : 0) : inner;
  // To avoid truncation on a narrow tile, show a dash for a missing value and omit the arrow before the pending one.
  const fits = (text: string): boolean => textWidth(text, 12, true) <= valueWidth;
  const mainText = tile.state === 'absent' && !fits(main) ? '–' : main;
  const after =
    main === '' && tile.state !== 'undone' && !fits(pending)
      ? nextWords(tile.next ?? null)
      : pending;
  const extra = before + after;
  // The extra text (such as the pending value) uses a smaller font than the current value, but at least 12 px.
  const sizeFor = (small: string): number =>
    Math.min(
      valueWidth / (textWidth(mainText, 1, true) + SMALL_TEXT * textWidth(small, 1, true)),
      (valueWidth - textWidth(small, 12, true)) / (textWidth(mainText, 1, true) || 0.1),
    );
  const hasOwnLine = box.height >= (news ? 96 : 56);
  const isInline = extra !== '' && (sizeFor(extra) >= (hasOwnLine ? 16 : 12) || mainText === '');
  const proportional = Math.min((box.height - (news ? 14 : 0)) * 0.4, box.width * 0.3);
  const wanted = isLow || tile.instead !== null ? 16 : clamp(17, proportional, isFaded ? 20 : 42);
  // Below the name, the value gets only the height that keeps both lines clear of the border.
  const largest = isLow ? wanted : Math.min(wanted, (box.height - 4) / LINE_HEIGHT - nameSize);
  return (
    <span className="tile-face">
      <span className="tile-name" style={{ fontSize: nameSize }}>
        <code>{name}</code>
        {tag && <small style={{ fontSize: tagSize }}>{tag}</small>}
      </span>
      <b style={{ fontSize: Math.floor(clamp(12, sizeFor(isInline ? extra : ''), largest)) }}>
        {isInline && before && <small>{before}</small>}
        {mainText}
        {isInline && after && <small>{after}</small>}
      </b>
      {!isInline && after !== '' && hasOwnLine && (
        <b>
          <small>{after}</small>
        </b>
      )}
      {news && <span className="tile-news">{news}</span>}
    </span>
  );
}

export function ReplicaKey(rawProps: Props): ReactNode {
  // Until the lesson reveals the total, do not show that a read would return this lock's pending value. That is a spoiler.
  const isSecret = useIsAhead('mark:total') && rawProps.tile.isNextRead === true;
  const props = isSecret
    ? { ...rawProps, tile: { ...rawProps.tile, isNextRead: false, news: [t('still locked')] } }
    : rawProps;
  const { tile, box, isSelected, isSmall } = props;
  const { key, space, state, next, lock, owner, print: caption } = tile;
  const pending = lock && next !== undefined ? `→${nextWords(next)}` : undefined;
  const role = useIsAhead('mark:primary') ? [] : tile.role;
  const isRecord = caption?.kind === 'commit' || caption?.kind === 'rollback';
  const isStrong = tile.emphasis === 'strong' && tile.instead === null;
  // What a locked key counts as explains the bank's total, so a tile with no status line gets small print to say it.
  const needsPrint = isStrong && tile.isNextRead && box.height < WITH_NEWS && box.width >= 110;
  const isLarge =
    caption || needsPrint
      ? box.height >= (box.width < 140 ? 46 : 50)
      : isStrong && box.width >= 170 && box.height >= 64;
  const isOpen = lock && tile.outcome !== null;
  const padlock = { isPrimary: lock?.isPrimary, isLogged: tile.isLockLogged, isOpen };
  const faces = use(TopicFaces);
  const Face = (isSmall ? faces?.SmallFace : isLarge ? faces?.PrintedFace : null) ?? UsualFace;
  return (
    <KeyTile
      isButton
      state={state}
      lock={lock || tile.isLockLogged ? padlock : undefined}
      tabIndex={-1}
      style={styleOf(box)}
      aria-label={spokenTile(tile)}
      aria-description={lock && series([pending, role[0], tile.news[0]].flatMap((it) => it || []))}
      aria-pressed={isSelected}
      title={`${spokenTile(tile)} ${pending ?? ''}`.trim()}
      data-key={key}
      data-space={space}
      data-mark={tile.outcome === 'decided' ? 'decided' : MARKS[state]}
      data-names={namesOf(
        tile.isNamesake !== true && `key:${key}`,
        tile.decides && 'mark:primary',
        (lock !== undefined || caption?.kind === 'none') && `lock:${key}`,
        lock !== undefined && `txn:${owner}`,
        isRecord && 'mark:records',
      )}
      data-record={isRecord ? caption.kind : undefined}
      data-result={tile.outcome ?? undefined}
      data-calm={tile.isCalm}
      data-quiet={tile.emphasis === 'weak' || undefined}
      data-low={box.height < LOW_TILE || undefined}
    >
      <Face {...props} />
      {tile.check && faces && <faces.CheckAbove {...props} />}
    </KeyTile>
  );
}
