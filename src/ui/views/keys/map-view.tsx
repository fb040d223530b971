// The ordered map: all keys in the order of their bytes, the Regions that hold them, and an iterator to move by hand.

import { useMemo, useState, type CSSProperties, type KeyboardEvent } from 'react';
import { bytesOfPrintable, printable } from '../../../base/printable.ts';
import { lengthInLetters } from '../../../language/text-width.ts';
import { t } from '../../../language/translate.ts';
import {
  orderedMap,
  rangeWords,
  type MapKey,
  type OrderedMap,
} from '../../../projections/pd/ordered-map.ts';
import { capital, counted, nodeName, shown } from '../../../projections/state/format.ts';
import { Button } from '../../components/button.tsx';
import { useModel } from '../../state/cluster/live.ts';
import {
  layOutMap,
  neighborOf,
  newestScan,
  spacedHex,
  walkOf,
  walkWords,
  type Band,
  type Cursor,
  type MapLayout,
  type Row,
  type Walk,
} from './map-model.ts';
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
  type Sight,
} from './picture-parts.tsx';
import { useScene } from '../../state/lesson/scene-store.ts';
import { Leads, RegionTitle, Replicas } from './region-parts.tsx';
import { button } from '../../drawing/press.ts';
import { useSaying } from '../../state/selection/view-words.ts';
import { isSameThing, keyThing, thingOf } from '../../state/selection/things.ts';
import { select, useViewer } from '../../state/selection/viewer-store.ts';
import { mapVerdict, regionsAsked } from './key-verdicts.ts';
import { PictureVerdict } from '../../state/selection/picture-verdict.tsx';

// Untranslated: these are console lines.
const SAMPLE = ['joe 30', 'ann 100', 'tom 80', 'eve 55', 'bob 70'].map((pair) => `try put ${pair}`);

type Measures = ReturnType<typeof measuresOf>;

/** Rows shrink until the map fits. One that is too long for that scrolls. */
function measuresOf({ width, height, wall, tools }: PictureProps, map: OrderedMap) {
  const size = width >= 860 ? 'wide' : width >= 560 ? 'medium' : 'narrow';
  const narrow = size === 'narrow';
  const margin = { wide: 32, medium: 16, narrow: wall ? 0 : 8 }[size];
  const left = margin + { wide: 228, medium: 176, narrow: 124 }[size];
  // What the rows leave is for the Regions and, in a wide picture, the stores.
  const rest = { wide: 404, medium: 230, narrow: 136 }[size];
  const rowWidth = Math.max(96, Math.min(narrow ? 200 : 300, width - left - rest));
  const head = narrow ? 0 : height >= 700 ? 124 : tools && height >= 520 ? 96 : 76;
  const [pad, gap] = narrow || height < (tools ? 520 : 700) ? [2, 4] : [4, 10];
  const lines = map.regions.reduce((sum, { entries }) => sum + entries.length, 1);
  const room = height - head - 20 - map.regions.length * (2 * pad + gap);
  const fitting = Math.floor(room / lines);
  const most = narrow ? (tools ? 48 : 36) : tools ? 68 : 44;
  const pitch = fitting < 20 ? 32 : Math.max(wall ? 20 : 26, Math.min(most, fitting));
  // A short map stands a little above the middle of the workbench's picture.
  const top =
    tools && !narrow ? Math.max(0, Math.floor((room - Math.max(lines, 3) * pitch) / 3)) : 0;
  return { size, margin, left, rowWidth, head, pitch, pad, gap, top, least: 60 } as const;
}

/** The visitor's own cursor, until a client's scan is newer. While a question is ahead, only a scan brings one. */
function useCursor(map: OrderedMap, { question, step }: PictureProps) {
  const scan = useModel(newestScan);
  const [own, setOwn] = useChoice<Cursor>(`${step} ${scan?.op}`);
  const first = map.regions.find(({ entries }) => entries.length > 0)?.entries[0];
  const space = first?.space;
  const key = first?.key;
  const cursor = useMemo((): Cursor | null => {
    if (question === 'open' || (question === 'ahead' && scan === null)) return null;
    if (own !== null) return own;
    return scan ?? (space === undefined || key === undefined ? null : { space, key, count: 1 });
  }, [question, scan, own, space, key]);
  const seek = (to: MapKey, count = 1) => setOwn({ space: to.space, key: to.key, count });
  return { cursor, seek };
}

type Seek = ReturnType<typeof useCursor>['seek'];

export function MapView(props: PictureProps) {
  const map = useModel(orderedMap);
  const { cursor, seek } = useCursor(map, props);
  const at = measuresOf(props, map);
  const { pitch, pad, gap, least } = at;
  const layout = useMemo(
    () => layOutMap(map, cursor, { pitch, pad, gap, least }),
    [map, cursor, pitch, pad, gap, least],
  );
  const walk = useMemo(() => cursor && walkOf(layout, cursor), [layout, cursor]);
  const tip = (cursor?.found === undefined ? walk?.visited.at(-1) : undefined) ?? walk?.start;
  const reach = tip === walk?.start ? (walk?.visited.length ?? 0) : 0;
  const sight = useSight(
    props.height,
    tip === undefined ? null : [tip.y - pitch, tip.y + (Math.min(reach, 4) + 2.5) * pitch],
    `${cursor?.space} ${cursor?.count} ${cursor?.key}`,
  );
  const visited = new Set(walk?.visited);
  const asked = new Set(walk === null ? [] : regionsAsked(map, walk).map(({ id }) => id));
  useSaying({
    what: t('The cluster stores one sorted map.'),
    then:
      walk === null
        ? t('Each key that you write will appear here, in the order of its bytes.')
        : walkWords(walk),
  });
  const style = {
    paddingTop: at.top,
    '--left': `${at.left}px`,
    '--row-width': `${at.rowWidth}px`,
    '--row-height': `${pitch - (pitch > 34 ? 4 : 2)}px`,
    '--margin': `${at.margin}px`,
  } as CSSProperties;
  return (
    <div
      className="keys-map"
      data-size={at.size}
      data-low={pitch < 38 || undefined}
      data-tall={pitch >= 56 || undefined}
      style={style}
    >
      {at.head > 0 && <Headings map={map} at={at} />}
      <ScrollingList sight={sight} name={t('The ordered map')} height={layout.height + 20}>
        {layout.bands
          .filter(({ y, height }) => sight.shows(y, y + height))
          .map((band) => (
            <RegionBand
              key={band.region.id}
              band={band}
              tools={props.tools}
              isAsked={asked.has(band.region.id)}
            />
          ))}
        <ul aria-label={t('Keys, in order')}>
          {layout.rows
            .filter(({ y }) => sight.shows(y, y + pitch))
            .map((row) => (
              <KeyRow
                key={`${row.space} ${row.key}`}
                row={row}
                tagged={map.spaces.length > 1}
                state={row.entry === null ? 'sought' : visited.has(row) ? 'found' : 'plain'}
                isThing={props.tools && row.entry !== null}
                onPick={cursor === null ? undefined : () => seek(row)}
              />
            ))}
        </ul>
        {walk !== null && (
          <>
            <SeekField walk={walk} layout={layout} at={at} seek={seek} readOnly={props.wall} />
            <Steps walk={walk} at={at} sight={sight} seek={seek} />
          </>
        )}
        {layout.rows.length === 0 && (
          <div className="keys-empty">
            <p>{t('No keys yet.')}</p>
            {props.tools && <RunButton lines={SAMPLE}>{t('Write five keys')}</RunButton>}
          </div>
        )}
      </ScrollingList>
      <PictureVerdict verdict={mapVerdict(map, walk)} />
      {map.gap !== null && <p className="keys-note">{map.gap}</p>}
      <p className="unseen" role="status">
        {walk && walkWords(walk)}
      </p>
    </div>
  );
}

function Headings({ map, at }: { map: OrderedMap; at: Measures }) {
  const regions = map.regions.length;
  const stores = new Set(map.regions.flatMap((region) => region.stores)).size;
  const keys = map.regions.reduce((sum, { entries }) => sum + entries.length, 0);
  const isEverywhere = map.regions.every((region) => region.stores.length === stores);
  return (
    <div className="keys-head" style={{ height: at.head }}>
      <Heading
        left={at.left}
        title={t('One map')}
        under={
          map.spaces.length > 1
            ? t('raw keys, then transactional')
            : keys > 20
              ? t('{count, plural, one {# key} other {# keys}}, sorted', { count: keys })
              : t('sorted by key')
        }
      />
      <Heading
        left={at.left + at.rowWidth + 36}
        title={capital(
          t('{number} {count, plural, one {Region} other {Regions}}', {
            number: counted(regions),
            count: regions,
          }),
        )}
        under={regions === 1 ? t('it covers the whole map') : t('each a range of that map')}
      />
      {at.size === 'wide' && (
        <p className="keys-heading keys-stores">
          <strong>
            {capital(
              t('{number} {count, plural, one {store} other {stores}}', {
                number: counted(stores),
                count: stores,
              }),
            )}
          </strong>
          {isEverywhere ? t('each keeps a copy') : t('they share the copies')}
        </p>
      )}
      <p className="keys-row keys-columns" aria-hidden="true">
        <span>{t('key')}</span>
        <span className="keys-hex">{at.rowWidth < 260 ? t('in hex') : t('its bytes, in hex')}</span>
        <span>{t('value')}</span>
      </p>
    </div>
  );
}

interface BandProps {
  readonly band: Band;
  readonly tools: boolean;
  /** The scan sends a request to its leader. */
  readonly isAsked: boolean;
}

function RegionBand({ band: { region, y, height }, tools, isAsked }: BandProps) {
  const { id, from, to, stores } = region;
  // A lesson's first question is about the ends of a range, and words, brackets and dots would each answer it.
  const mayExplain = useScene(
    ({ scene, steps }) =>
      scene === null ||
      scene.script.every(({ ask }) => ask === null) ||
      steps.some(({ answer }) => answer !== null),
  );
  const range = mayExplain
    ? rangeWords(region)
    : t('{from} to {to}', { from: from ?? '−∞', to: to ?? '+∞' });
  const names = isAsked ? 'mark:asked' : undefined;
  const leads = <Leads id={id} />;
  return (
    <div className="keys-band" data-band={id} style={{ top: y, height }}>
      <i
        className="keys-range"
        data-from={from !== null}
        data-to={to !== null}
        data-plain={!mayExplain || undefined}
      />
      {height >= 128 && mayExplain && (
        <>
          <small>
            {from === null ? t('from the very start') : t('from {from}, included', { from })}
          </small>
          <small>
            {to === null ? t('to the very end') : t('up to {to}, not included', { to })}
          </small>
        </>
      )}
      <div className="keys-region">
        <p>
          <RegionTitle id={id} tools={tools} />
          <code title={range}>{range}</code>
          <span className="keys-leader" data-names={names}>
            {leads}
          </span>
        </p>
        <p className="keys-stores">
          {tools ? <Replicas region={region} /> : <b>{stores.map(nodeName).join(', ')}</b>}
          <span data-names={names}>{leads}</span>
        </p>
      </div>
    </div>
  );
}

interface RowProps {
  readonly row: Row;
  /** The map has keys of both spaces. */
  readonly tagged: boolean;
  readonly state: 'plain' | 'found' | 'sought';
  /** A press also selects it. */
  readonly isThing: boolean;
  readonly onPick: (() => void) | undefined;
}

function KeyRow({ row: { key, space, entry, y }, tagged, state, isThing, onPick }: RowProps) {
  const isChosen = useViewer(({ selection }) =>
    isSameThing(thingOf(selection), keyThing(key, space)),
  );
  const choose = (): void => select(keyThing(key, space));
  const tags = [tagged && space, entry?.locked === true && t('locked')].filter(Boolean).join(', ');
  return (
    <li
      className="keys-row"
      data-key={key}
      data-space={space}
      data-chosen={isThing && isChosen}
      data-state={state}
      style={{ top: y }}
      title={
        entry === null ? undefined : `${printable(key)} = ${printable(entry.value.slice(0, 200))}`
      }
      onClick={() => {
        onPick?.();
        if (isThing) choose();
      }}
    >
      <code {...(isThing && state === 'found' && button(choose))}>
        <span>{key === '' ? t('(start)') : printable(key.slice(0, 64))}</span>
        {tags !== '' && <small>{tags}</small>}
      </code>
      <span className="keys-hex" aria-hidden="true">
        {spacedHex(key)}
      </span>
      <b>{entry === null ? t('not stored') : shown(entry.value)}</b>
    </li>
  );
}

// Untranslated: this is the name of an iterator’s method.
const SEEK = 'Seek';
// Untranslated: this is the name of an iterator’s method.
const NEXT = 'Next';

const KEY_STEPS: Readonly<Record<string, number>> = {
  ArrowUp: -1,
  ArrowDown: 1,
  PageUp: -10,
  PageDown: 10,
};

interface IteratorProps {
  readonly walk: Walk;
  readonly at: Measures;
  readonly seek: Seek;
}

function SeekField(props: IteratorProps & { layout: MapLayout; readOnly: boolean }) {
  const { walk, layout, at, seek, readOnly } = props;
  const { start } = walk;
  // Half of an escape such as \x6 must stay as it was typed.
  const [draft, setDraft] = useState('');
  const text = bytesOfPrintable(draft) === start.key ? draft : printable(start.key);
  const drag = useDragWithin('.keys-sheet', (_x, y) => {
    const under = layout.rows.findLast((row) => row.y <= y) ?? layout.rows[0];
    if (under !== undefined && under !== start) seek(under);
  });
  const onKeyDown = (event: KeyboardEvent) => {
    const by = KEY_STEPS[event.key];
    if (by === undefined && event.key !== 'Enter') return;
    event.preventDefault();
    const to = by === undefined ? null : neighborOf(layout, start, by);
    if (to !== null) seek(to);
    if (by === undefined && walk.next !== null) seek(start, walk.visited.length + 1);
  };
  return (
    <div className="keys-seek" style={{ top: start.y }}>
      {start.y > 24 && !readOnly && (
        <small>{at.size === 'narrow' ? t('Drag or type') : t('Drag it, or type any key')}</small>
      )}
      <label className="keys-pill" data-names="mark:seek" {...drag}>
        <Grip />
        {SEEK}
        <input
          className="keys-field"
          aria-description={t('Up and Down move to another key. Enter calls Next.')}
          style={{ width: `${Math.max(3, lengthInLetters(text)) + 0.5}ch` }}
          value={text}
          readOnly={readOnly}
          spellCheck={false}
          autoCapitalize="none"
          autoComplete="off"
          onFocus={({ target }) => target.select()}
          onKeyDown={onKeyDown}
          onChange={({ target: { value } }) => {
            setDraft(value);
            seek({ space: start.space, key: bytesOfPrintable(value) });
          }}
        />
      </label>
    </div>
  );
}

/** One arc for each step of the iterator, and the button for the next. */
function Steps({ walk, at, sight, seek }: IteratorProps & { sight: Sight }) {
  const { start, visited, next } = walk;
  const half = (at.pitch - (at.pitch > 34 ? 4 : 2)) / 2;
  const x = at.left - 2;
  const reach = at.size === 'narrow' ? 20 : 34;
  const arc = (from: Row, to: Row, tone: 'step' | 'next') => (
    <Arrow
      key={to.y}
      x={x}
      reach={reach}
      tone={tone}
      from={from.y + half + 6}
      to={to.y + half - 3}
    />
  );
  const steps = visited
    .map((to, i) => ({ from: visited[i - 1] ?? start, to, isFirst: i === 0 }))
    .filter(({ from, to }) => from !== to && sight.shows(from.y, to.y));
  const last = visited.at(-1) ?? start;
  // Labels stand between two rows, but never under the field.
  const below = (y: number) => Math.max(y, start.y + half + (at.pitch < 38 ? 28 : 32));
  const labelAt = (from: Row, to: Row) =>
    below(Math.max(to.y - at.pitch, (from.y + to.y) / 2) + half + 8);
  const lastLabel = steps.at(-1);
  const end = Math.max(
    below(last.y + at.pitch + half - 8) + 6,
    lastLabel === undefined ? 0 : labelAt(lastLabel.from, lastLabel.to) + 28,
  );
  return (
    <>
      <svg className="keys-arrows" aria-hidden="true">
        <Arrow
          x={x}
          from={start.y + half}
          to={start.y + half}
          reach={at.left - at.margin - 60}
          tone="seek"
        />
        {steps.map(({ from, to }) => arc(from, to, 'step'))}
        {next !== null && next !== last && arc(last, next, 'next')}
      </svg>
      {steps.map(({ from, to, isFirst }) => (
        <p key={to.y} className="keys-step" style={{ top: labelAt(from, to) }} aria-hidden="true">
          <strong>{isFirst ? t('lands on {key}', { key: shown(to.key) }) : NEXT}</strong>
          {from.region !== to.region && (
            <small>
              {at.size === 'wide' && at.pitch >= 38
                ? t('a new request, to Region {id}', { id: to.region.id })
                : t('a new request')}
            </small>
          )}
        </p>
      ))}
      <div className="keys-step" style={{ top: end }}>
        <Button
          look="small"
          aria-disabled={next === null}
          onClick={() => next !== null && seek(start, visited.length + 1)}
        >
          {next === null ? t('No more keys') : t('Call Next')}
        </Button>
      </div>
    </>
  );
}
