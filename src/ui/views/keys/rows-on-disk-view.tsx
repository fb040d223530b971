// Shows MVCC versions as they are sorted on disk: one row per version, by key and then newest first. It marks where a
// read's Seek lands, which reads see each row, and what garbage collection has removed.

import { range, scaleLinear } from 'd3';
import { useEffect, useMemo, type KeyboardEvent, type ReactNode } from 'react';
import { printable } from '../../../base/printable.ts';
import { paragraph, t } from '../../../language/translate.ts';
import {
  freeNames,
  kindOfKey,
  plainKind,
} from '../../../projections/explanations/actions/key-kinds.ts';
import { shortKey } from '../../../projections/pictures/cluster/ranges.ts';
import { shown } from '../../../projections/state/format.ts';
import type { World } from '../../../projections/state/world.ts';
import { Handle, type HandlePlacement } from '../../drawing/handle.tsx';
import { KeyTile } from '../../drawing/key-tile.tsx';
import { clamp } from '../cluster/layout/layout.ts';
import { EmptyPicture } from '../controls/empty-picture.tsx';
import { useLive, useModel } from '../../state/cluster/live.ts';
import { useIsAhead } from '../../state/lesson/scene-store.ts';
import { RunButton, ScrollingList, useScrollWindow, type PictureProps } from './picture-parts.tsx';
import {
  Heading,
  RowsFrame,
  rowFontSize,
  SeekArrows,
  useSeek,
  type SeekForm,
} from './sorted-rows.tsx';
import {
  hasBar,
  versionsVerdict,
  seekResultOf,
  lockWords,
  newestRead,
  positionOf,
  axisRangeOf,
  stayWords,
  rowsOnDiskModel,
  withSought,
  type SeekResult,
  type VersionRead,
  type VersionRow,
} from './rows-on-disk-model.ts';
import {
  ReadLabel,
  ReadLine,
  Ruler,
  SafePointArea,
  SafePointLabel,
  VersionBar,
  versionState,
} from './version-axis.tsx';
import { barEnd, clampedX } from './time-scale.ts';
import { setViewer, useViewer } from '../../state/selection/viewer-store.ts';
import { useHeadline } from '../../state/selection/view-words.ts';
import { PictureVerdict } from '../../state/selection/picture-verdict.tsx';

/** The key that the example transactions write: `ann`, or an unused name if the user has written a raw key named `ann`. */
const nameToWrite = (world: World): string =>
  kindOfKey(world, 'ann') === 'raw' && !world.samples.raw.includes('ann')
    ? freeNames(world).next().value
    : 'ann';

const writesVersions = (world: World): boolean => plainKind(world, nameToWrite(world)) === 'txn';

function Empty(): ReactNode {
  const name = useModel(nameToWrite);
  const isPlain = useModel(writesVersions);
  // Untranslated: these are console lines.
  const lines = [100, 90, 70].flatMap((value) =>
    isPlain ? `put ${name} ${value}` : ['try begin', `put ${name} ${value}`, 'commit'],
  );
  return (
    <EmptyPicture lines={lines} button={t('Write {name} three times', { name })}>
      {isPlain
        ? t('No versions yet. Each write of a key adds one.')
        : t(
            'No versions yet. Only transactions write them. Any other write makes a raw key, which has just one value.',
          )}
    </EmptyPicture>
  );
}

type Measures = ReturnType<typeof measuresOf>;

function measuresOf(
  { width, height, projected }: PictureProps,
  rows: number,
  [from, to]: [number, number],
) {
  const size = width >= 820 ? 'wide' : width >= 620 ? 'medium' : 'narrow';
  const narrow = size === 'narrow';
  const margin = { wide: 32, medium: 12, narrow: projected ? 0 : 8 }[size];
  const left = margin + { wide: 200, medium: 156, narrow: 132 }[size];
  const rowWidth = { wide: 208, medium: 160, narrow: Math.min(200, width - left - 100) }[size];
  const head = narrow ? 64 : height >= 700 ? 140 : 108;
  const fitting = Math.floor((height - head - (narrow ? 44 : 72)) / (rows + 1.5));
  const minPitch = narrow ? 26 : 28;
  const pitch = fitting < 14 ? 36 : clamp(projected ? 22 : minPitch, fitting, narrow ? 44 : 84);
  const rowHeight = Math.min(60, pitch - (pitch > 40 ? 10 : 4));
  // A narrow picture omits the bars that show each version's lifetime, so its time axis spans the whole width.
  const start = narrow ? margin : left + rowWidth + 24;
  const step = (width - margin - start - 16) / (to - from + 0.6);
  const axis = {
    range: { from, to },
    left: start,
    right: width - margin,
    pitch: step,
    bar: Math.min(40, rowHeight),
    fontSize: Math.min(17, rowFontSize({ size, rowHeight })),
    x: scaleLinear([from, from + 1], [start + 16, start + 16 + step]),
  };
  return { size, margin, left, rowWidth, head, pitch, rowHeight, axis } as const;
}

const READ_FORM: SeekForm<VersionRead> = {
  name: ({ at, key }) => `read-${at}-${key}`,
  pattern: /^read-(\d{1,6})-([^\u0100-\uffff]*)$/,
  read: (at, key) => ({ at: Number(at), key }),
};

export function RowsOnDiskView(props: PictureProps) {
  const model = useModel(rowsOnDiskModel);
  const { safePoint, newest } = model;
  const defaultRead = model.rows[0] ? { key: model.rows[0].key, at: newest } : null;
  const clientRead = useModel(newestRead);
  const [shownRead, setRead] = useSeek<VersionRead>(
    props,
    defaultRead && clientRead,
    defaultRead,
    READ_FORM,
  );
  const key = shownRead?.key ?? null;
  useRequestedRead(key, setRead);
  const readAt = shownRead?.at ?? 0;
  const seekResult = useModel(
    (world) => {
      if (key === null) return null;
      const sought = { key, at: readAt };
      return { ...seekResultOf(world, sought), atLock: lockWords(world, sought) };
    },
    [key, readAt],
  );
  const span = useMemo(() => axisRangeOf(model, key), [model, key]);
  const dims = measuresOf(props, model.rows.length, span);
  const { rows, place } = shownRead ? withSought(model.rows, shownRead) : { ...model, place: -1 };
  const tops = topsOf(rows, dims.pitch);
  const seekTop = tops[place] ?? 0;
  const scroll = useScrollWindow(
    props.height,
    shownRead && [seekTop - dims.pitch, seekTop + 2 * dims.pitch],
    `${readAt} ${key}`,
  );
  const height = (tops.at(-1) ?? 0) + dims.pitch;
  const { axis } = dims;
  const hasAxis = !useIsAhead('mark:bars') && rows.length > 0;
  const showsBars = dims.size !== 'narrow' && hasAxis;
  const { from, to } = axis.range;
  const handle: HandlePlacement<number> | null = shownRead && {
    control: {
      // Extend the range to include the current read, because a client's read may lie outside the axis.
      values: range(Math.min(from, readAt), Math.max(to, readAt) + 1),
      value: readAt,
      label: (value) => t('Read at {at}', { at: value }),
      move: (requested) => setRead({ ...shownRead, at: clamp(from, requested, to) }),
    },
    spot: (value) => ({ x: clampedX(axis, value), y: dims.head - 46 }),
  };
  const changeKey = (event: KeyboardEvent): void => {
    if (key === null || (event.key !== 'ArrowUp' && event.key !== 'ArrowDown')) return;

    event.preventDefault();
    const row =
      event.key === 'ArrowUp'
        ? model.rows.findLast((each) => each.key < key)
        : model.rows.find((each) => each.key > key);
    if (row !== undefined) setRead({ key: row.key, at: readAt });
  };
  // End the read's timestamp line at the last row, or it would seem to point at the safe point's label.
  const lineEnd = (tops.at(-1) ?? 0) + dims.rowHeight / 2;
  const description = seekResult ? paragraph([seekResult.sentence, seekResult.atLock]) : undefined;
  useHeadline({
    what: t('Each version of a key is a row on disk.'),
    then: description ?? t('Only transactions write versions. A raw key has just one value.'),
  });
  const isRejected = seekResult?.outcome === 'rejected';
  const collectTo = Math.min(readAt, newest);
  // Untranslated: this is a console line.
  const gcLines = [`gc to ${collectTo}`];
  if (rows.length === 0 && props.tools) return <Empty />;
  return (
    <RowsFrame dims={dims} gap={model.gap}>
      <div className="keys-head" style={{ height: dims.head }}>
        {dims.size !== 'narrow' && (
          <>
            <Heading left={dims.left} title={t('Rows on disk')}>
              {t('by key, then newest first')}
            </Heading>
            {showsBars && (
              <Heading left={axis.left} title={t('Which reads see each row')}>
                {dims.head > 110 && t('by timestamp')}
              </Heading>
            )}
            <p className="keys-columns" aria-hidden="true">
              <span>{t('key @timestamp')}</span>
              <span>{t('value')}</span>
            </p>
          </>
        )}
        {hasAxis && (
          <Ruler axis={axis} marked={[readAt, safePoint]} onRead={handle?.control.move} />
        )}
        {hasAxis && handle !== null && (
          <Handle
            {...handle}
            name={t('Read at timestamp')}
            narrow={dims.size !== 'wide'}
            within={props.width}
            pageStep={10}
            aria-description={t('Up and Down pick another key.')}
            aria-valuetext={description}
            onKeyDown={changeKey}
          />
        )}
      </div>
      <ScrollingList
        scroll={scroll}
        name={t('Versions, by key and newest first')}
        style={{ height }}
      >
        {showsBars && <SafePointArea axis={axis} safePoint={safePoint} />}
        {showsBars && handle !== null && <ReadLine {...handle} axis={axis} height={lineEnd} />}
        <ul aria-label={t('Versions')}>
          {rows.map(
            (row, i) =>
              scroll.shows(tops[i] ?? 0, (tops[i] ?? 0) + dims.pitch) && (
                <VersionItem
                  key={row.id}
                  row={row}
                  dims={dims}
                  bars={showsBars}
                  safePoint={safePoint}
                  top={tops[i] ?? 0}
                  startsKey={i > 0 && rows[i - 1]?.key !== row.key}
                  readAt={row.id === seekResult?.row ? readAt : null}
                  lineAt={shownRead?.at ?? null}
                  onPick={shownRead === null ? undefined : () => setRead(readingOf(row, shownRead))}
                />
              ),
          )}
        </ul>
        {showsBars && (isRejected || seekResult?.outcome === 'locked') && (
          <div className="keys-line" style={{ top: seekTop }} aria-hidden="true">
            <ReadLabel
              axis={axis}
              at={readAt}
              text={isRejected ? t('rejected') : t('locked')}
              tone={isRejected ? 'fault' : 'lock'}
            />
          </div>
        )}
        {seekResult !== null && (
          <SeekMarks rows={rows} tops={tops} place={place} landing={seekResult} dims={dims} />
        )}
      </ScrollingList>
      <div className="keys-foot">
        <SafePointLabel axis={showsBars ? axis : null} safePoint={safePoint} />
        {props.tools && shownRead !== null && collectTo > (safePoint ?? 0) && (
          <RunButton lines={gcLines}>
            {t('Collect garbage up to {collectTo}', { collectTo })}
          </RunButton>
        )}
      </div>
      <PictureVerdict verdict={seekResult?.sentence ?? versionsVerdict(model)} />
    </RowsFrame>
  );
}

/** Moves the read line to the position that a menu or the console requested. */
function useRequestedRead(shownKey: string | null, choose: (reading: VersionRead) => void): void {
  const { source } = useLive();
  const requested = useViewer((viewer) => viewer.read);
  useEffect(() => {
    if (requested === null) return;
    setViewer({ read: null });
    const { key = shownKey, timestamp = Infinity } = requested;
    if (key !== null) choose({ key, at: Math.floor(positionOf(source.world, timestamp)) });
  }, [requested, shownKey, choose, source]);
}

/** Returns the top of each row, with a small extra gap between the rows of different keys. */
function topsOf(rows: readonly VersionRow[], pitch: number): number[] {
  let top = 12 - pitch;
  return rows.map(({ key }, i) => (top += i > 0 && rows[i - 1]?.key !== key ? pitch * 1.3 : pitch));
}

/** Clicking another key's row switches the read to that key. Otherwise the read moves to a timestamp that sees the row. */
const readingOf = ({ key, from }: VersionRow, now: VersionRead): VersionRead =>
  key === now.key ? { key, at: Math.max(1, Math.ceil(from)) } : { key, at: now.at };

/** The width of a note such as “Must stay” when its reason is hidden. */
const SHORT_NOTE = 80;

interface ItemProps {
  readonly row: VersionRow;
  readonly top: number;
  readonly dims: Measures;
  readonly bars: boolean;
  readonly startsKey: boolean;
  readonly safePoint: number | null;
  /** The read's position on the time axis if it finds this row, or null otherwise. */
  readonly readAt: number | null;
  /** The read's position on the time axis, where a vertical line runs through all rows. */
  readonly lineAt: number | null;
  readonly onPick: (() => void) | undefined;
}

function VersionItem(props: ItemProps): ReactNode {
  const { row, top, dims, bars, startsKey, safePoint, readAt, lineAt, onPick } = props;
  const { axis } = dims;
  const mark = row.removed ? 'removed' : readAt === null ? row.kind : 'found';
  const state = versionState(row, readAt !== null);
  const stayReason = stayWords(row, safePoint);
  const bar = bars && hasBar(row);
  const hasLabel = readAt !== null && row.kind === 'value';
  const end = barEnd(axis, row.to);
  // Keep the note clear of the value's label, the safe point's line and the read line.
  const free = Math.max(end, axis.x(safePoint ?? 0), readAt === null ? 0 : axis.x(readAt) + 20) + 8;
  const readLineX = lineAt === null ? -Infinity : axis.x(lineAt);
  const noteFrom = readLineX < free + SHORT_NOTE ? Math.max(free, readLineX + 12) : free;
  const noteEnd = readLineX > noteFrom ? readLineX : axis.right + dims.margin;
  const noteWidth = bar ? noteEnd - noteFrom : 0;
  return (
    <li className="keys-line" style={{ top }} onClick={onPick}>
      {startsKey && (
        <i className="keys-divider" style={{ top: (dims.rowHeight - dims.pitch * 1.3) / 2 }} />
      )}
      <KeyTile
        isRow
        className="keys-row"
        name={`${shortKey(shown(row.key), 9)}${row.suffix}`}
        value={row.value}
        state={state}
        lock={row.kind === 'lock' ? {} : undefined}
        title={`${printable(row.key)}${row.suffix}`}
        data-key={row.key}
        data-names={`mark:${mark}`}
      />
      {bar && (
        <div aria-hidden="true">
          <i
            className="keys-leader-line"
            style={{ left: axis.left - 18, width: Math.max(0, axis.x(row.from) - axis.left + 14) }}
          />
          <VersionBar axis={axis} span={row} state={state} value={hasLabel ? '' : row.value} />
          {hasLabel && <ReadLabel axis={axis} at={readAt} text={row.value} tone="commit" />}
        </div>
      )}
      {(stayReason !== null || row.removed) && (
        <p className="keys-stays" style={bar ? { left: Math.min(noteFrom, axis.right - 64) } : {}}>
          {row.removed ? t('removed') : <strong>{t('Must stay')}</strong>}{' '}
          <small className={noteWidth < 160 || dims.rowHeight < 32 ? 'unseen' : undefined}>
            {stayReason}
          </small>
        </p>
      )}
    </li>
  );
}

interface MarksProps {
  readonly rows: readonly VersionRow[];
  readonly tops: readonly number[];
  /** The index of the row that Seek looks for. */
  readonly place: number;
  readonly landing: SeekResult;
  readonly dims: Measures;
}

/** Draws the marks left of the rows: the Seek, where it lands, and brackets around skipped and removed rows. */
function SeekMarks({ rows, tops, place, landing, dims }: MarksProps) {
  const sought = rows[place];
  if (sought === undefined) return null;
  const topOf = (i = 0): number => tops[i] ?? 0;
  const landed = rows.findIndex(({ id }) => id === landing.row);
  const indexesOf = (test: (row: VersionRow, i: number) => boolean) =>
    rows.flatMap((row, i) => (row.key === sought.key && test(row, i) ? [i] : []));
  const isRejected = landing.outcome === 'rejected';
  const skipped = indexesOf(
    (row, i) => !isRejected && i < place && row.kind !== 'lock' && !row.removed,
  );
  const removed = indexesOf(
    (row, i) => !isRejected && dims.size !== 'narrow' && row.removed && i > place + 1,
  );
  const bracket = (places: readonly number[], words: string) =>
    places.length > 0 && (
      <p
        className="keys-bracket"
        style={{
          top: topOf(places[0]),
          height: topOf(places.at(-1)) - topOf(places[0]) + dims.rowHeight,
        }}
      >
        {words}
      </p>
    );
  const steps = landed > place ? [{ from: topOf(place), to: topOf(landed) }] : [];
  return (
    <div aria-hidden="true">
      {bracket(
        skipped,
        dims.pitch * skipped.length < 56 ? t('Too new') : t('Too new,\nso Seek skips'),
      )}
      {bracket(
        removed,
        dims.pitch * removed.length < 56 ? t('Removed') : t('Removed: no read\ncan see them now'),
      )}
      <SeekArrows dims={dims} sought={isRejected ? null : topOf(place)} steps={steps} />
      <div className="keys-seek" style={{ top: tops[place] }}>
        <p
          className="picture-pill"
          data-narrow={dims.size !== 'wide' || undefined}
          data-names="mark:seek"
          data-outcome={landing.outcome}
        >
          {t('Seek')}{' '}
          <code className="ellipsis">{`${shortKey(shown(sought.key), 9)}${sought.suffix}`}</code>
        </p>
      </div>
      <p
        className="keys-step keys-landing"
        data-tone={isRejected ? 'fault' : 'ink'}
        data-outcome={landing.outcome}
        style={{ top: topOf(place) + dims.rowHeight / 2 + Math.max(22, dims.pitch - 18) }}
      >
        <strong>{landing.label.replace(' @', '\u00a0@')}</strong>
      </p>
    </div>
  );
}
