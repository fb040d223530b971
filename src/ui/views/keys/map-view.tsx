// Draws the ordered key map: all keys in byte order, the Regions that hold them, and an iterator that the user can move.

import { useMemo, type KeyboardEvent, type ReactNode } from 'react';
import { bytesOf } from '../../../base/bytes.ts';
import { printable } from '../../../base/printable.ts';
import { t } from '../../../language/translate.ts';
import {
  orderedMap,
  type MapKey,
  type OrderedMap,
} from '../../../projections/topics/pd/ordered-map.ts';
import { rangeName } from '../../../projections/topics/cluster/region-map.ts';
import { capital, counted, shown } from '../../../projections/state/format.ts';
import { Button } from '../../components/button.tsx';
import { useModel } from '../../state/cluster/live.ts';
import { clamp } from '../cluster/layout/layout.ts';
import {
  layOutMap,
  newestScan,
  spacedHex,
  walkOf,
  walkWords,
  type MapBand,
  type Cursor,
  type MapLayout,
  type MapRow,
  type IteratorWalk,
} from './map-model.ts';
import { KeyField, RunButton, ScrollingList, useScrollWindow } from './picture-parts.tsx';
import type { PictureProps, ScrollWindow } from './picture-parts.tsx';
import { Heading, RowsFrame, SeekArrows, useSeek, type SeekForm } from './sorted-rows.tsx';
import { figureHandlesOf } from '../figures/use-figure.ts';
import { placeOf } from '../../../lessons/road.ts';
import { useIsAhead, useScene } from '../../state/lesson/scene-store.ts';
import { RegionStatusLabel, NamedRegion, ReplicaCard } from './region-parts.tsx';
import { Handle } from '../../drawing/handle.tsx';
import { KeyTile } from '../../drawing/key-tile.tsx';
import { useHeadline } from '../../state/selection/view-words.ts';
import { isSameEntity, keyEntity, entityOf } from '../../state/selection/entities.ts';
import { select, useViewer } from '../../state/selection/viewer-store.ts';
import { mapVerdict, regionsScanned } from './key-verdicts.ts';
import { PictureVerdict } from '../../state/selection/picture-verdict.tsx';

// Untranslated: these are console lines.
const SAMPLE = ['joe 30', 'ann 100', 'tom 80', 'eve 55', 'bob 70'].map((pair) => `try put ${pair}`);

type Measures = ReturnType<typeof measuresOf>;

/** Computes the picture's measurements. Rows shrink to fit the height, and the map scrolls if it is still too long. */
function measuresOf({ width, height, projected, tools }: PictureProps, map: OrderedMap) {
  const size = width >= 860 ? 'wide' : width >= 560 ? 'medium' : 'narrow';
  const narrow = size === 'narrow';
  const margin = { wide: 32, medium: 16, narrow: projected ? 0 : 8 }[size];
  const left = margin + { wide: 228, medium: 176, narrow: 124 }[size];
  // The width that the rows leave for the Regions and, in a wide picture, the stores.
  const rest = { wide: 404, medium: 230, narrow: 146 }[size];
  const rowWidth = clamp(96, width - left - rest, narrow ? 200 : 300);
  const head = narrow ? 0 : height >= 700 ? 124 : tools && height >= 520 ? 96 : 76;
  const [pad, gap] = narrow || height < (tools ? 520 : 700) ? [2, 4] : [4, 10];
  const lines = map.keys + 1;
  const free = height - head - 20 - map.regions.length * (2 * pad + gap);
  const fitting = Math.floor(free / lines);
  const maxPitch = narrow ? (tools ? 48 : 36) : tools ? 68 : 44;
  const minPitch = narrow && !tools ? 24 : 26;
  const pitch = fitting < 20 ? 32 : clamp(projected ? 20 : minPitch, fitting, maxPitch);
  // On the workbench, place a short map slightly above center.
  const top =
    tools && !narrow ? Math.max(0, Math.floor((free - Math.max(lines, 3) * pitch) / 3)) : 0;
  const rowHeight = pitch - (pitch > 34 ? 4 : 2);
  const minHeight = map.regions.length === 1 && !narrow ? 132 : 60;
  const columns = { size, width, margin, left, rowWidth } as const;
  return { ...columns, head, top, rowHeight, pitch, pad, gap, minHeight };
}

type Seek = (to: MapKey, count?: number) => void;

/**
 * Connects the iterator to a lesson step's Seek and Next handles, so that the step's commands can run the same scan in
 * the cluster. Returns null unless the step has a Seek handle. Without a Next handle, the scan reads one key.
 */
function useScanHandles(): [Cursor, (to: Cursor) => void] | null {
  const state = useScene();
  return useMemo(() => {
    const handles = figureHandlesOf(state);
    const seek = handles.find(({ place }) => place === 'seek');
    const next = handles.find(({ place }) => place === 'next');
    if (seek === undefined) return null;
    const move = ({ key, count }: Cursor): void => {
      const sought = seek.values.find((value) => bytesOf(String(value)) === key);
      if (sought === undefined) return;
      // Set the count first, or a scan would run from the new key with the old count.
      if (next?.values.includes(count) && count !== next.value) next.move(count);
      if (sought !== seek.value) seek.move(sought);
    };
    const key = bytesOf(String(seek.value ?? ''));
    return [{ space: 'raw', key, count: Number(next?.value ?? 1) }, move];
  }, [state]);
}

const SCAN_FORM: SeekForm<Cursor> = {
  name: ({ space, count, key }) => `seek-${space}-${count}-${key}`,
  pattern: /^seek-(raw|txn)-([1-9]\d{0,5})-([^\u0100-\uffff]*)$/,
  read: (space, count, key) => ({
    space: space === 'raw' ? 'raw' : 'txn',
    count: Number(count),
    key,
  }),
};

export function MapView(props: PictureProps) {
  const map = useModel(orderedMap);
  const first = map.regions.find(({ entries }) => entries.length > 0)?.entries[0];
  const atFirst = useMemo(() => (first ? { ...first, count: 1 } : null), [first]);
  const userScan = useSeek<Cursor>(props, useModel(newestScan), atFirst, SCAN_FORM);
  const lessonScan = useScanHandles();
  const [cursor, choose] = lessonScan ?? userScan;
  const hasRegions = !useIsAhead('mark:range');
  const seek: Seek = ({ space, key }, count = 1) => choose({ space, key, count });
  const dims = measuresOf(props, map);
  const { pitch, pad, gap, minHeight } = dims;
  const layout = useMemo(
    () => layOutMap(map, cursor, { pitch, pad, gap, minHeight }),
    [map, cursor, pitch, pad, gap, minHeight],
  );
  const walk = useMemo(() => cursor && walkOf(layout, cursor), [layout, cursor]);
  const focus = (cursor?.found === undefined ? walk?.visited.at(-1) : undefined) ?? walk?.start;
  const stepsAhead = focus === walk?.start ? (walk?.visited.length ?? 0) : 0;
  const scroll = useScrollWindow(
    props.height,
    focus === undefined
      ? null
      : [focus.y - pitch, focus.y + (Math.min(stepsAhead, 4) + 2.5) * pitch],
    `${cursor?.space} ${cursor?.count} ${cursor?.key}`,
  );
  const visited = new Set(walk?.visited);
  const scannedRegions = new Set(
    walk === null ? [] : regionsScanned(map, walk).map(({ id }) => id),
  );
  useHeadline({
    what: t('The cluster stores one sorted map.'),
    then:
      walk === null
        ? t('Each key that you write will appear here, in the order of its bytes.')
        : walkWords(walk),
  });
  return (
    <RowsFrame dims={dims} gap={map.gap}>
      {dims.head > 0 && <Headings map={map} dims={dims} hasRegions={hasRegions} />}
      <ScrollingList
        scroll={scroll}
        name={t('The ordered map')}
        style={{ height: layout.height + 20 }}
      >
        {layout.bands
          .filter(({ y, height }) => hasRegions && scroll.shows(y, y + height))
          .map((band) => (
            <RegionBand
              key={band.region.id}
              band={band}
              dims={dims}
              tools={props.tools}
              isAsked={scannedRegions.has(band.region.id)}
            />
          ))}
        <ul aria-label={t('Keys, in order')}>
          {layout.rows
            .filter(({ y }) => scroll.shows(y, y + pitch))
            .map((row) => (
              <KeyRow
                key={`${row.space} ${row.key}`}
                row={row}
                tagged={map.spaces.length > 1}
                isFound={visited.has(row)}
                isSelectable={props.tools && row.entry !== null}
                onPick={cursor === null ? undefined : () => seek(row)}
              />
            ))}
        </ul>
        {walk !== null && (
          <>
            <SeekField
              walk={walk}
              layout={layout}
              dims={dims}
              seek={seek}
              readOnly={props.projected || lessonScan !== null}
            />
            <Steps walk={walk} dims={dims} scroll={scroll} seek={seek} />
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

      <p className="unseen" role="status">
        {walk && walkWords(walk)}
      </p>
    </RowsFrame>
  );
}

/** The main course's lessons do not mention bytes, so they hide the hex column. */
const useHasHex = (): boolean =>
  useScene(({ scene }) => scene === null || !placeOf(scene.id)?.stop);

function Headings(props: { map: OrderedMap; dims: Measures; hasRegions: boolean }) {
  const { map, dims, hasRegions } = props;
  const hasHex = useHasHex();
  const regions = map.regions.length;
  const stores = new Set(map.regions.flatMap((region) => region.stores)).size;
  const isEverywhere = map.regions.every((region) => region.stores.length === stores);
  const regionsTitle = t('{number} {count, plural, one {Region} other {Regions}}', {
    number: counted(regions),
    count: regions,
  });
  const storesTitle = t('{number} {count, plural, one {store} other {stores}}', {
    number: counted(stores),
    count: stores,
  });
  return (
    <div className="keys-head" style={{ height: dims.head }}>
      <Heading left={dims.left} title={t('One map')}>
        {map.spaces.length > 1 ? t('raw keys, then transactional') : t('sorted by key')}
      </Heading>
      {hasRegions && (
        <Heading left={dims.left + dims.rowWidth + 36} title={capital(regionsTitle)}>
          {regions === 1 ? t('it covers the whole map') : t('each a range of that map')}
        </Heading>
      )}
      {hasRegions && dims.size === 'wide' && (
        <Heading left={dims.width - dims.margin - 164} title={capital(storesTitle)}>
          {isEverywhere ? t('each keeps a copy') : t('they share the copies')}
        </Heading>
      )}
      <p className="keys-columns" aria-hidden="true">
        <span>{t('key')}</span>
        <span className="keys-hex">
          {hasHex && (dims.rowWidth < 260 ? t('in hex') : t('its bytes, in hex'))}
        </span>
        <span>{t('value')}</span>
      </p>
    </div>
  );
}

interface BandProps {
  readonly band: MapBand;
  readonly dims: Measures;
  readonly tools: boolean;
  /** Whether the scan sends a request to this Region's leader. */
  readonly isAsked: boolean;
}

function RegionBand({ band: { region, y, height }, dims, tools, isAsked }: BandProps): ReactNode {
  const { id, from, to, stores, leader } = region;
  // Hide the range's name and end markers until the lesson's first question is answered, as they reveal its bounds.
  const mayExplain = useScene(
    ({ scene, steps }) =>
      scene === null ||
      scene.script.every(({ ask }) => ask === null) ||
      steps.some(({ answer }) => answer !== null),
  );
  const isWhole = from === null && to === null;
  const isWide = dims.size === 'wide';
  const scanMark = isAsked ? 'mark:asked' : undefined;
  return (
    <NamedRegion
      className="keys-band"
      data-names="mark:range"
      region={id}
      keys={
        mayExplain || isWhole
          ? rangeName(region)
          : t('{from} to {to}', { from: from ?? t('(start)'), to: to ?? t('(end)') })
      }
      detail={
        !isWide && (
          <span className="ellipsis" data-names={scanMark}>
            <RegionStatusLabel id={id} />
          </span>
        )
      }
      tools={tools}
      style={{ top: y, height }}
    >
      <i
        className="keys-range"
        data-from={from !== null}
        data-to={to !== null}
        data-plain={!mayExplain || undefined}
      />
      {isWide && height >= 128 && mayExplain && (
        <>
          <small className="ellipsis">
            {from === null ? t('from the very start') : t('from {from}, included', { from })}
          </small>
          <small className="ellipsis">
            {to === null ? t('to the very end') : t('up to {to}, not included', { to })}
          </small>
        </>
      )}
      {isWide && (
        <div className="keys-stores">
          <div>
            {stores.map((store) => (
              <ReplicaCard
                key={store}
                store={store}
                region={id}
                tools={tools}
                names={store === leader ? scanMark : undefined}
              />
            ))}
          </div>
          <p className="ellipsis">
            <RegionStatusLabel id={id} />
          </p>
        </div>
      )}
    </NamedRegion>
  );
}

function tileState({ entry }: MapRow, isFound: boolean) {
  if (entry === null) return 'absent';
  if (isFound) return 'committed';
  return entry.locked ? 'locked' : 'applied';
}

interface RowProps {
  readonly row: MapRow;
  /** Whether the map has both raw and transactional keys, so that each needs a tag. */
  readonly tagged: boolean;
  readonly isFound: boolean;
  /** Whether a click also selects the key. */
  readonly isSelectable: boolean;
  readonly onPick: (() => void) | undefined;
}

function KeyRow({ row, tagged, isFound, isSelectable, onPick }: RowProps): ReactNode {
  const { key, space, entry, y } = row;
  const hasHex = useHasHex();
  const isChosen = useViewer(({ selection }) =>
    isSameEntity(entityOf(selection), keyEntity(key, space)),
  );
  return (
    <li className="keys-line" style={{ top: y }}>
      <KeyTile
        isRow
        className="keys-row"
        name={key === '' ? t('(start)') : printable(key.slice(0, 64))}
        value={entry === null ? t('not stored') : shown(entry.value)}
        state={tileState(row, isFound)}
        lock={entry?.locked === true ? {} : undefined}
        isButton={isSelectable}
        {...(isSelectable && { 'aria-pressed': isChosen, tabIndex: isFound ? 0 : -1 })}
        data-key={key}
        data-space={space}
        title={
          entry === null ? undefined : `${printable(key)} = ${printable(entry.value.slice(0, 200))}`
        }
        onClick={() => {
          onPick?.();
          if (isSelectable) select(keyEntity(key, space));
        }}
      >
        {tagged && <small>{space === 'raw' ? t('raw') : t('txn')}</small>}
        {entry?.locked === true && <span className="unseen">{t('locked')}</span>}
        <span className="keys-hex ellipsis" aria-hidden="true">
          {hasHex && spacedHex(key)}
        </span>
      </KeyTile>
    </li>
  );
}

// Untranslated: these are the names of an iterator's methods.
const METHODS = { seek: 'Seek', next: 'Next' };

interface IteratorProps {
  readonly walk: IteratorWalk;
  readonly dims: Measures;
  readonly seek: Seek;
}

function SeekField(props: IteratorProps & { layout: MapLayout; readOnly: boolean }) {
  const { walk, layout, dims, seek, readOnly } = props;
  const { start } = walk;
  const callNext = (event: KeyboardEvent): void => {
    if (event.key !== 'Enter') return;
    event.preventDefault();
    if (walk.next !== null) seek(start, walk.visited.length + 1);
  };
  return (
    <>
      {start.y > 24 && !readOnly && (
        <div className="keys-seek" style={{ top: start.y }}>
          <small>
            {dims.size === 'narrow' ? t('Drag or type') : t('Drag it, or type any key')}
          </small>
        </div>
      )}
      <Handle
        control={{ values: layout.rows, value: start, label: () => METHODS.seek, move: seek }}
        spot={({ y }) => ({ x: dims.margin, y: y + dims.rowHeight / 2 })}
        narrow={dims.size !== 'wide'}
        within={dims.left - 16}
        pageStep={10}
        data-names="mark:seek"
        field={
          <KeyField
            aria-description={t('Up and Down move to another key. Enter calls Next.')}
            value={start.key}
            readOnly={readOnly}
            onKeyDown={callNext}
            onType={(key) => seek({ space: start.space, key })}
          />
        }
      />
    </>
  );
}

/** Draws an arc for each step of the iterator, and the button for the next step. */
function Steps({ walk, dims, scroll, seek }: IteratorProps & { scroll: ScrollWindow }) {
  const { start, visited, next } = walk;
  const half = dims.rowHeight / 2;
  const steps = visited
    .map((to, i) => ({ from: visited[i - 1] ?? start, to, isFirst: i === 0 }))
    .filter(({ from, to }) => from !== to && scroll.shows(from.y, to.y));
  const last = visited.at(-1) ?? start;
  // Labels go between two rows, but never under the Seek field.
  const below = (y: number) => Math.max(y, start.y + half + (dims.pitch < 38 ? 28 : 32));
  const labelAt = (from: MapRow, to: MapRow) =>
    below(Math.max(to.y - dims.pitch, (from.y + to.y) / 2) + half + 8);
  const lastLabel = steps.at(-1);
  const end = Math.max(
    below(last.y + dims.pitch + half - 8) + 6,
    lastLabel === undefined ? 0 : labelAt(lastLabel.from, lastLabel.to) + 28,
  );
  const arcs = steps.map(({ from, to }) => ({ from: from.y, to: to.y }));
  const ahead = next === null || next === last ? [] : [{ from: last.y, to: next.y, isAhead: true }];
  return (
    <>
      <SeekArrows dims={dims} sought={start.y} steps={[...arcs, ...ahead]} />
      {steps.map(({ from, to, isFirst }) => (
        <p key={to.y} className="keys-step" style={{ top: labelAt(from, to) }} aria-hidden="true">
          <strong>{isFirst ? t('lands on {key}', { key: shown(to.key) }) : METHODS.next}</strong>
          {from.region !== to.region && (
            <small>
              {dims.size === 'wide' && dims.pitch >= 38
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
