// The ordered map with one row per version, newest first: where a read's Seek lands, which reads see each row, and what
// garbage collection has removed.

import { useMemo, type CSSProperties, type KeyboardEvent, type ReactNode } from 'react';
import { lengthInLetters } from '../../../language/text-width.ts';
import { t } from '../../../language/translate.ts';
import { freeNames, kindOfKey } from '../../../projections/actions/key-kinds.ts';
import { shown } from '../../../projections/state/format.ts';
import type { World } from '../../../projections/state/world.ts';
import { Slider } from '../../components/slider.tsx';
import { useModel } from '../../state/cluster/live.ts';
import {
  Arrow,
  Grip,
  Heading,
  RunButton,
  ScrollingList,
  useChoice,
  useDragWithin,
  useSight,
  type PictureProps,
} from './picture-parts.tsx';
import {
  hasBar,
  landingOf,
  newestRead,
  spanOf,
  stayWords,
  rowsOnDiskModel,
  withSought,
  type Landing,
  type Reading,
  type VersionRow,
  type RowsOnDiskModel,
} from './rows-on-disk-model.ts';
import { useSaying } from '../../state/selection/view-words.ts';
import { versionsVerdict } from './key-verdicts.ts';
import { PictureVerdict } from '../../state/selection/picture-verdict.tsx';

/** A raw ann that is not a sample would get a twin. */
const nameToWrite = (world: World): string =>
  kindOfKey(world, 'ann') === 'raw' && !world.samples.raw.includes('ann')
    ? freeNames(world).next().value
    : 'ann';

function WriteVersions(): ReactNode {
  const name = useModel(nameToWrite);
  // Untranslated: these are console lines.
  const lines = [100, 90, 70].flatMap((value) => ['try begin', `put ${name} ${value}`, 'commit']);
  return <RunButton lines={lines}>{t('Write {name} three times', { name })}</RunButton>;
}

type Measures = ReturnType<typeof measuresOf>;

function measuresOf({ width, height, wall }: PictureProps, rows: number, span: [number, number]) {
  const size = width >= 820 ? 'wide' : width >= 620 ? 'medium' : 'narrow';
  const narrow = size === 'narrow';
  const margin = { wide: 32, medium: 12, narrow: wall ? 0 : 8 }[size];
  const left = margin + { wide: 200, medium: 156, narrow: 132 }[size];
  const rowWidth = { wide: 192, medium: 152, narrow: Math.min(200, width - left - 100) }[size];
  const head = narrow ? 44 : height >= 700 ? 152 : 104;
  const fitting = Math.floor((height - head - (narrow ? 42 : 72)) / (rows + 1.5));
  const pitch = fitting < 14 ? 36 : Math.max(wall ? 22 : 28, Math.min(narrow ? 44 : 64, fitting));
  const [first, last] = span;
  const axisFrom = left + rowWidth + 24;
  const axisTo = width - margin;
  const step = (axisTo - axisFrom - 16) / (last - first + 0.6);
  const x = (position: number) =>
    Math.max(axisFrom, Math.min(axisTo, axisFrom + 16 + (position - first) * step));
  const rowHeight = Math.min(48, pitch - (pitch > 40 ? 10 : 4));
  return {
    size,
    margin,
    left,
    rowWidth,
    head,
    pitch,
    rowHeight,
    first,
    last,
    axisFrom,
    axisTo,
    step,
    x,
  };
}

/** The visitor's own read, until a client's is newer. While a question is ahead, only a client's read is drawn. */
function useReading({ rows, newest }: RowsOnDiskModel, { question, step }: PictureProps) {
  const read = useModel(newestRead);
  const [own, choose] = useChoice<Reading>(`${step} ${read?.op}`);
  const hidden = question === 'open' || (question === 'ahead' && read === null);
  const first = rows[0] && { key: rows[0].key, at: newest };
  return { reading: hidden || first === undefined ? null : (own ?? read ?? first), choose };
}

export function RowsOnDiskView(props: PictureProps) {
  const model = useModel(rowsOnDiskModel);
  const { reading, choose } = useReading(model, props);
  const key = reading?.key ?? null;
  const position = reading?.at ?? 0;
  const landing = useModel(
    (world) => (key === null ? null : landingOf(world, { key, at: position })),
    [key, position],
  );
  const span = useMemo(() => spanOf(model, key), [model, key]);
  const at = measuresOf(props, model.rows.length, span);
  const { rows, place } = reading ? withSought(model.rows, reading) : { ...model, place: -1 };
  const tops = topsOf(rows, at.pitch);
  const top = tops[place] ?? 0;
  const sight = useSight(
    props.height,
    reading && [top - at.pitch, top + 2 * at.pitch],
    `${position} ${key}`,
  );
  const height = (tops.at(-1) ?? 0) + at.pitch;
  const { safePoint, newest } = model;
  const style = {
    '--left': `${at.left}px`,
    '--row-width': `${at.rowWidth}px`,
    '--row-height': `${at.rowHeight}px`,
    '--margin': `${at.margin}px`,
    '--axis': `${at.axisFrom}px`,
  } as CSSProperties;
  const bars = at.size !== 'narrow' && rows.length > 0;
  const keyEnd = (tops[rows.findLastIndex((row) => row.key === key)] ?? 0) + at.pitch;
  useSaying({
    what: t('Each version of a key is a row on disk.'),
    then: landing?.sentence ?? t('Only transactions write versions. A raw key has just one value.'),
  });
  const collectTo = Math.min(position, newest);
  return (
    <div
      className="keys-versions"
      data-size={at.size}
      data-low={at.rowHeight < 36 || undefined}
      style={style}
    >
      <Head at={at} model={model} reading={reading} landing={landing} choose={choose} />
      <ScrollingList sight={sight} name={t('Versions, by key and newest first')} height={height}>
        {bars && safePoint !== null && (
          <i className="keys-safe" style={{ width: at.x(safePoint) - at.axisFrom }} />
        )}
        {bars && reading !== null && (
          <i className="keys-read-line" style={{ left: at.x(position), height: keyEnd }} />
        )}
        <ul aria-label={t('Versions')}>
          {rows.map(
            (row, i) =>
              sight.shows(tops[i] ?? 0, (tops[i] ?? 0) + at.pitch) && (
                <VersionItem
                  key={row.id}
                  row={row}
                  at={at}
                  safePoint={safePoint}
                  top={tops[i] ?? 0}
                  startsKey={i > 0 && rows[i - 1]?.key !== row.key}
                  readAt={row.id === landing?.row ? position : null}
                  onPick={reading === null ? undefined : () => choose(readingOf(row, reading))}
                />
              ),
          )}
        </ul>
        {landing !== null && (
          <SeekMarks rows={rows} tops={tops} place={place} landing={landing} at={at} />
        )}
        {rows.length === 0 && (
          <div className="keys-empty">
            <p>
              {t('No versions yet. Only transactions write them; a raw key has just one value.')}
            </p>
            {props.tools && <WriteVersions />}
          </div>
        )}
      </ScrollingList>
      <div className="keys-foot">
        {safePoint !== null && (
          <p
            className="keys-safe-words"
            style={bars ? { left: Math.min(at.x(safePoint), at.axisTo - 110) } : {}}
          >
            <span>{t('Older reads are rejected')}</span>{' '}
            <strong data-names="mark:safe-point">
              {t('Safe point {safePoint}', { safePoint })}
            </strong>
          </p>
        )}
        {props.tools && reading !== null && collectTo > (safePoint ?? 0) && (
          <RunButton
            // Untranslated: this is a console line.
            lines={[`gc to ${collectTo}`]}
          >
            {t('Collect garbage up to {collectTo}', { collectTo })}
          </RunButton>
        )}
      </div>
      <PictureVerdict verdict={landing?.sentence ?? versionsVerdict(model)} />
      {model.gap !== null && <p className="keys-note">{model.gap}</p>}
    </div>
  );
}

/** Each key's rows stand a little apart from those of the key before. */
function topsOf(rows: readonly VersionRow[], pitch: number): number[] {
  let top = 12 - pitch;
  return rows.map(({ key }, i) => (top += i > 0 && rows[i - 1]?.key !== key ? pitch * 1.3 : pitch));
}

/** A row of another key picks that key. One of the same key moves the read to where it sees that row. */
const readingOf = ({ key, from }: VersionRow, now: Reading): Reading =>
  key === now.key ? { key, at: Math.max(1, Math.ceil(from)) } : { key, at: now.at };

interface HeadProps {
  readonly at: Measures;
  readonly model: RowsOnDiskModel;
  readonly reading: Reading | null;
  readonly landing: Landing | null;
  readonly choose: (reading: Reading) => void;
}

function Head({ at, model, reading, landing, choose }: HeadProps) {
  const { first, last, step } = at;
  const moveTo = (position: number) =>
    reading && choose({ key: reading.key, at: Math.max(first, Math.min(last, position)) });
  const drag = useDragWithin('.keys-head', (x) =>
    moveTo(first + Math.round((x - at.x(first)) / step)),
  );
  const changeKey = (event: KeyboardEvent) => {
    if (reading === null || (event.key !== 'ArrowUp' && event.key !== 'ArrowDown')) return;
    // Also keeps the slider from taking these keys for a step in time.
    event.preventDefault();
    const row =
      event.key === 'ArrowUp'
        ? model.rows.findLast(({ key }) => key < reading.key)
        : model.rows.find(({ key }) => key > reading.key);
    if (row !== undefined) choose({ ...reading, key: row.key });
  };
  const changeTime = (event: KeyboardEvent) => {
    const by = { ArrowLeft: -1, ArrowRight: 1, Home: -Infinity, End: Infinity }[event.key];
    if (by === undefined || reading === null) return changeKey(event);
    event.preventDefault();
    return void moveTo(reading.at + by);
  };
  if (at.size === 'narrow')
    return (
      <div className="keys-head keys-slider" style={{ height: at.head }}>
        <strong>
          {reading === null
            ? t('By key, then newest first')
            : t('Read at {at}', { at: reading.at })}
        </strong>
        {reading !== null && (
          <Slider
            className="slider"
            name={t('Read at timestamp')}
            min={first}
            max={last}
            value={reading.at}
            says={landing?.sentence ?? ''}
            onChoose={moveTo}
            onKeyDown={changeKey}
          />
        )}
      </div>
    );
  const every = Math.ceil((String(last).length * 9 + 10) / step);
  const ticks = Array.from(
    { length: Math.floor((last - first) / every) + 1 },
    (_, i) => first + i * every,
  );
  return (
    <div className="keys-head" style={{ height: at.head }}>
      <Heading left={at.left} title={t('The same map')} under={t('by key, then newest first')} />
      <Heading
        left={at.axisFrom}
        title={t('Which reads see each row')}
        under={at.head > 110 ? t('by timestamp') : undefined}
      />
      <p className="keys-row keys-columns" aria-hidden="true">
        <span>{t('key_timestamp')}</span>
        <span>{t('value')}</span>
      </p>
      <div className="keys-axis" aria-hidden="true">
        {model.rows.length > 0 &&
          ticks.map((n) => (
            <span
              key={n}
              data-marked={n === reading?.at || n === model.safePoint || undefined}
              style={{ left: at.x(n) - at.axisFrom }}
              onClick={() => moveTo(n)}
            >
              {n}
            </span>
          ))}
      </div>
      {reading !== null && (
        <div
          className="keys-pill keys-read"
          role="slider"
          tabIndex={0}
          aria-label={t('Read at timestamp')}
          aria-description={t('Up and Down pick another key.')}
          aria-valuemin={Math.min(first, reading.at)}
          aria-valuemax={Math.max(last, reading.at)}
          aria-valuenow={reading.at}
          aria-valuetext={landing?.sentence}
          style={{ left: Math.min(at.x(reading.at), at.axisTo + at.margin - 72) }}
          onKeyDown={changeTime}
          {...drag}
        >
          <Grip />
          {t('Read at {at}', { at: reading.at })}
        </div>
      )}
    </div>
  );
}

interface ItemProps {
  readonly row: VersionRow;
  readonly top: number;
  readonly at: Measures;
  readonly startsKey: boolean;
  readonly safePoint: number | null;
  /** The position of the read that this row answers; null: it answers none. */
  readonly readAt: number | null;
  readonly onPick: (() => void) | undefined;
}

function VersionItem({ row, top, at, startsKey, safePoint, readAt, onPick }: ItemProps) {
  const state = row.removed ? 'removed' : readAt === null ? row.kind : 'found';
  const stays = stayWords(row, safePoint);
  const bar = at.size !== 'narrow' && hasBar(row);
  const from = at.x(row.from);
  const to = row.to === null ? at.axisTo : at.x(row.to) - 3;
  const word = row.removed ? t('removed') : row.value;
  const noteFrom = Math.max(to, readAt === null ? 0 : at.x(readAt) + 20) + 10;
  const noteRoom = bar ? at.axisTo + at.margin - noteFrom : 0;
  return (
    <li className="keys-version" data-state={state} style={{ top }} onClick={onPick}>
      {startsKey && (
        <i className="keys-divider" style={{ top: (at.rowHeight - at.pitch * 1.3) / 2 }} />
      )}
      <p className="keys-row" data-key={row.key} data-state={state} data-names={`mark:${state}`}>
        <code>
          <span>{shown(row.key)}</span>
          {row.suffix}
        </code>
        <b>{row.value}</b>
      </p>
      {bar && (
        <>
          <i className="keys-leader-line" style={{ width: Math.max(0, from - at.axisFrom + 14) }} />
          <span
            className="keys-bar"
            style={{ left: from, width: Math.max(3, to - from) }}
            aria-hidden="true"
          >
            {readAt === null && to - from > Math.min(62, 12 + 8 * lengthInLetters(word)) && word}
          </span>
          {readAt !== null && row.kind === 'value' && (
            <b className="keys-chip" style={{ left: at.x(readAt) }} aria-hidden="true">
              {row.value}
            </b>
          )}
        </>
      )}
      {stays !== null && (
        <p className="keys-stays" style={bar ? { left: Math.min(noteFrom, at.axisTo - 64) } : {}}>
          <strong>{t('Must stay')}</strong>{' '}
          <small className={noteRoom < 160 || at.rowHeight < 32 ? 'unseen' : undefined}>
            {stays}
          </small>
        </p>
      )}
      {row.removed && <span className={bar ? 'unseen' : 'keys-stays'}>{t('removed')}</span>}
    </li>
  );
}

interface MarksProps {
  readonly rows: readonly VersionRow[];
  readonly tops: readonly number[];
  /** Of the row that was sought. */
  readonly place: number;
  readonly landing: Landing;
  readonly at: Measures;
}

/** Left of the rows: Seek, where it lands, and brackets around the rows that it skips and those that are gone. */
function SeekMarks({ rows, tops, place, landing, at }: MarksProps) {
  const sought = rows[place];
  if (sought === undefined) return null;
  const middle = (i: number) => (tops[i] ?? 0) + at.rowHeight / 2;
  const landed = rows.findIndex(({ id }) => id === landing.row);
  const placesOf = (is: (row: VersionRow, i: number) => boolean) =>
    rows.flatMap((row, i) => (row.key === sought.key && is(row, i) ? [i] : []));
  const isRejected = landing.outcome === 'rejected';
  const skipped = placesOf(
    (row, i) => !isRejected && i < place && row.kind !== 'lock' && !row.removed,
  );
  const removed = placesOf(
    (row, i) => !isRejected && at.size !== 'narrow' && row.removed && i > place + 1,
  );
  const bracket = (places: readonly number[], words: string) =>
    places.length > 0 && (
      <p
        className="keys-bracket"
        style={{
          top: tops[places[0] ?? 0],
          height: middle(places.at(-1) ?? 0) - middle(places[0] ?? 0) + at.rowHeight,
        }}
      >
        {words}
      </p>
    );
  const x = at.left - 2;
  return (
    <div aria-hidden="true">
      {bracket(
        skipped,
        at.pitch * skipped.length < 56 ? t('Too new') : t('Too new,\nso Seek skips'),
      )}
      {bracket(
        removed,
        at.pitch * removed.length < 56 ? t('Removed') : t('Removed: no read\ncan see them now'),
      )}
      <svg className="keys-arrows">
        {!isRejected && (
          <Arrow x={x} from={middle(place)} to={middle(place)} reach={80} tone="seek" />
        )}
        {landed > place && (
          <Arrow
            x={x}
            from={middle(place) + 8}
            to={middle(landed)}
            reach={at.size === 'narrow' ? 18 : 32}
            tone="step"
          />
        )}
      </svg>
      <div className="keys-seek" style={{ top: tops[place] }}>
        <p className="keys-pill" data-names="mark:seek" data-outcome={landing.outcome}>
          {t('Seek')}{' '}
          <code>
            <span>{shown(sought.key)}</span>
            {sought.suffix}
          </code>
        </p>
      </div>
      <p
        className="keys-step keys-landing"
        data-outcome={landing.outcome}
        style={{ top: middle(place) + Math.max(22, at.pitch - 18) }}
      >
        <strong>{landing.label}</strong>
      </p>
    </div>
  );
}
