// Transactions over the cloth: a thread for each, from key to key. Its knots are the locks, here and on every replica that
// has applied them. Pointing at a thread lets all else step back; a click opens the transaction, the other button its menu.

import { memo, type CSSProperties } from 'react';
import { clipped } from '../../../base/printable.ts';
import { t } from '../../../language/translate.ts';
import type { RegionId } from '../../../tikv/ids.ts';
import { nodeName } from '../../../projections/state/format.ts';
import { placeOf, px } from '../../drawing/place.ts';
import { clippedToLetters, lengthInLetters, textWidth } from '../../../language/text-width.ts';
import { touch } from '../../actions/touch.ts';
import { useLive, useModel } from '../../state/cluster/live.ts';
import { select, setViewer, useViewer } from '../../state/selection/viewer-store.ts';
import { keyPlaces } from './key-places.ts';
import { diamond, letterOf } from './knot.ts';
import { LockStrip } from './lock-strip.tsx';
import { namedKeys, placeThreads, type ThreadPlace, type WaitPlace } from './thread-layout.ts';
import { rowsOf, threadSays, type Knot, type Thread } from './thread-model.ts';
import { ThreadFlights } from './thread-messages.tsx';
import type { WeaveLayout } from './weave-layout.ts';
import { lockShape, type LockShape, type WeaveShape } from './weave-shape.ts';

interface WeaveThreadsProps {
  readonly flags: WeaveShape['flags'];
  readonly layout: WeaveLayout<RegionId>;
  readonly width: number;
  readonly height: number;
  /** The transaction that is pointed at; null: none. */
  readonly pointed: number | null;
  readonly onPoint: (startTs: number | null) => void;
}

export interface ThreadsProps extends WeaveThreadsProps {
  readonly shape: LockShape;
}

/** The tool in hand works on its client. */
function useLookAt(): (startTs: number) => void {
  const live = useLive();
  return (startTs) => {
    const target = { type: 'transaction', startTs } as const;
    if (!touch(live, target)) select(target);
  };
}

export const WeaveThreads = memo(function WeaveThreads(props: WeaveThreadsProps) {
  const shape = useModel(lockShape);
  const { layout } = props;
  return layout.keysY === null ? (
    <LockStrip {...props} shape={shape} />
  ) : (
    <Threads {...props} shape={shape} y={layout.keysY} />
  );
});

function Threads(props: ThreadsProps & { readonly y: number }) {
  const { shape, layout, width, height, pointed, y: keysY } = props;
  const { threadY, cloth } = layout;
  const rows = rowsOf(shape.threads, threadY.length);
  const places = placesOf(layout, shape, rows);
  const threads = placeThreads(rows, threadY, (key) => places.get(key), cloth.x - 8);
  const on = (startTs: number) => pointed === null || pointed === startTs;
  return (
    <>
      <svg
        className="weave-marks weave-threads"
        viewBox={`0 0 ${width} ${height}`}
        aria-hidden="true"
      >
        <Hairlines
          isOn={(key) =>
            pointed === null ||
            threads.some(
              ({ thread, knots }) =>
                thread.startTs === pointed &&
                (thread.waits?.key === key || knots.some((knot) => knot.key === key)),
            )
          }
          layout={layout}
          places={places}
          shape={shape}
          y={keysY}
        />
        {threads.map((place) => (
          <ThreadRow
            key={place.thread.startTs}
            {...props}
            place={place}
            on={on(place.thread.startTs)}
          />
        ))}
        <ReplicaLocks layout={layout} shape={shape} places={places} on={on} />
      </svg>
      <ThreadHits {...props} threads={threads} places={places} />
      <ThreadFlights
        pointed={pointed}
        threads={threads}
        left={cloth.x - 8}
        width={width}
        height={height}
      />
    </>
  );
}

/** Every key that has a knot, at one x wherever it stands. */
function placesOf(
  layout: WeaveLayout<RegionId>,
  { locks }: LockShape,
  rows: readonly Thread[],
): Map<string, number> {
  const waits = rows.flatMap((row) => (row.waits === null ? [] : [row.waits]));
  return keyPlaces(layout.columns, [...rows.flatMap(({ knots }) => knots), ...waits, ...locks]);
}

interface HairlinesProps {
  readonly layout: WeaveLayout<RegionId>;
  readonly places: ReadonlyMap<string, number>;
  readonly shape: LockShape;
  readonly y: number;
  readonly isOn: (key: string) => boolean;
}

/** From the name of each key down to the first replica that holds it. */
function Hairlines({ layout, places, shape, y, isOn }: HairlinesProps) {
  const named = namedKeys(places);
  const keys = [...shape.threads.flatMap(({ knots }) => knots), ...shape.locks];
  const regions = new Map(keys.map(({ key, region }) => [key, region]));
  return (
    <g className="weft-keys">
      {[...places].map(([key, x]) => {
        const stores = shape.homes[regions.get(key) ?? 0] ?? [];
        const row = layout.rows.find(({ name }) => stores.includes(name));
        const at = Math.round(x) + 0.5;
        return (
          <g key={key} className="weft" data-on={isOn(key)} data-key={key}>
            {row !== undefined && <path d={`M${at} ${y + 5}V${row.cellY}`} />}
            {named.has(key) && (
              <text x={x} y={y} textAnchor="middle">
                {key}
              </text>
            )}
          </g>
        );
      })}
    </g>
  );
}

interface RowProps extends ThreadsProps {
  readonly place: ThreadPlace;
  readonly on: boolean;
}

function ThreadRow({ place, on, layout }: RowProps) {
  const { thread, y, knots, lines, wait } = place;
  const end = endOf(layout);
  const last = Math.max(layout.cloth.x, ...knots.map(({ x }) => x), wait?.to ?? 0);
  const room = end - last - (wait === null ? 20 : 28 + textWidth(wait.words, 12, true));
  return (
    <g className="weft" data-on={on} data-tone={thread.tone} data-name={thread.name}>
      <ThreadName thread={thread} x={layout.headX} y={y + 6} room={layout.cloth.x - layout.headX} />
      {lines.map(({ from, to, look }) => (
        <path key={from} className={`weft-line weft-${look}`} d={`M${from} ${y}H${to}`} />
      ))}
      {wait !== null && <WaitMark wait={wait} y={y} />}
      {knots.map((knot) => (
        <KnotMark key={knot.key} knot={knot} x={knot.x} y={y} r={10} name={thread.name} />
      ))}
      <text className="weft-says" x={end} y={y + 5} textAnchor="end">
        {fitted(thread.says, room)}
      </text>
    </g>
  );
}

/** Where the squares of the links end. */
const endOf = ({ links, rows }: WeaveLayout<RegionId>): number =>
  links.x + (rows.length - 1) * links.pitch + links.size;

function fitted(words: string, room: number): string {
  let most = words.length;
  while (most > 4 && textWidth(clipped(words, most), 13, true) > room) most--;
  return clipped(words, most);
}

interface NameProps {
  readonly thread: Thread;
  readonly x: number;
  readonly y: number;
  readonly room: number;
}

/** The letter, and the client where it has room. */
function ThreadName({ thread, x, y, room }: NameProps) {
  const { name, client } = thread;
  const size = lengthInLetters(name) <= 2 ? 17 : 13;
  const width = textWidth(name, size, true);
  const rest = width + 8 + textWidth(nodeName(client), 13);
  return (
    <>
      <text className="weft-name" x={x} y={y} fontSize={size}>
        {clippedToLetters(name, 11)}
      </text>
      {rest < room - 8 && (
        <text className="weave-label weft-client" x={x + width + 8} y={y}>
          {nodeName(client)}
        </text>
      )}
    </>
  );
}

function WaitMark({ wait, y }: { wait: WaitPlace; y: number }) {
  const { from, to, holderY, refused, words } = wait;
  const up = holderY !== null && holderY < y;
  // It ends where the knot of the holder begins.
  const tip = holderY === null ? y : up ? holderY + 13 : holderY - 13;
  const back = up ? 8 : -8;
  return (
    <g className={refused ? 'weft-wait weft-refused' : 'weft-wait'} data-mark="wait">
      <path d={`M${from} ${y}H${to}${holderY === null ? '' : `V${tip + back}`}`} />
      {holderY === null ? (
        <path className="weft-tip" d={`M${to} ${y}l-8 -5v10z`} />
      ) : (
        <path className="weft-tip" d={`M${to} ${tip}l-5 ${back}h10z`} />
      )}
      {/* Where the line comes from the right, the words are above it. */}
      <text x={to + 14} y={to < from ? y - 8 : y + 4}>
        {words}
      </text>
    </g>
  );
}

interface KnotProps {
  readonly knot: Pick<Knot, 'end' | 'key'>;
  readonly x: number;
  readonly y: number;
  readonly r: number;
  readonly name: string;
}

function KnotMark({ knot, x, y, r, name }: KnotProps) {
  const place = `translate(${x.toFixed(1)} ${y})`;
  if (knot.end === 'committed')
    return (
      <g className="weft-knot weft-tick" data-mark="settled" transform={place}>
        <circle r={r + 1} />
        <path d="M-5 .5l3.5 3.5 6.5 -7" />
      </g>
    );
  if (knot.end === 'undone')
    return (
      <g className="weft-knot weft-cross" transform={place}>
        <circle r={r + 1} />
        <path d="M-4 -4l8 8M-4 4l8 -8" />
      </g>
    );
  const open = knot.end === 'open';
  return (
    <g
      className={open ? 'weft-knot weft-open' : 'weft-knot'}
      data-mark="knot"
      data-key={knot.key}
      transform={place}
    >
      <path d={diamond(open ? r - 2 : r)} />
      {!open && r >= 9 && (
        <text y="4.2" textAnchor="middle">
          {letterOf(name)}
        </text>
      )}
    </g>
  );
}

interface LocksProps {
  readonly layout: WeaveLayout<RegionId>;
  readonly shape: LockShape;
  readonly places: ReadonlyMap<string, number>;
  readonly on: (startTs: number) => boolean;
}

/** The lock on the upper edge of the cell of each replica that has applied it, with the letter of its holder. */
function ReplicaLocks({ layout, shape, places, on }: LocksProps) {
  return lockSpots(layout, shape, places).map(({ lock, store, x, y, r }) => (
    <g key={`${lock.key} ${store}`} className="weft" data-on={on(lock.startTs)}>
      <KnotMark knot={{ end: 'locked', key: lock.key }} x={x} y={y} r={r} name={lock.holder} />
    </g>
  ));
}

function lockSpots(
  { level, rows }: WeaveLayout<RegionId>,
  { locks }: LockShape,
  places: ReadonlyMap<string, number>,
) {
  const byName = new Map(rows.map((row) => [row.name, row]));
  const crowded = new Set<RegionId>();
  const last = new Map<RegionId, number>();
  for (const { key, region } of locks.toSorted(
    (a, b) => (places.get(a.key) ?? 0) - (places.get(b.key) ?? 0),
  )) {
    const x = places.get(key) ?? 0;
    if (x - (last.get(region) ?? -Infinity) < 20) crowded.add(region);
    last.set(region, x);
  }
  return locks.flatMap((lock) => {
    const x = places.get(lock.key);
    return lock.stores.flatMap((store) => {
      const row = byName.get(store);
      if (x === undefined || row === undefined) return [];
      const r = level > 0 || crowded.has(lock.region) ? 5 : 9;
      // A large knot sits higher, clear of the role below it.
      return [{ lock, store, x, y: row.cellY - (r > 5 ? 3 : 0), r }];
    });
  });
}

interface HitsProps extends ThreadsProps {
  readonly threads: readonly ThreadPlace[];
  readonly places: ReadonlyMap<string, number>;
}

/** What pointer, keyboard and screen reader meet: a button for each thread, and one for who is waited for. */
function ThreadHits({ threads, layout, shape, places, onPoint }: HitsProps) {
  const chosen = useViewer((viewer) =>
    viewer.selection?.type === 'transaction' ? viewer.selection.startTs : null,
  );
  const lookAt = useLookAt();
  const x = layout.headX - 8;
  const width = endOf(layout) + 8 - x;
  const more = shape.moreThreads + shape.threads.length - threads.length;
  const point = (startTs: number) => ({
    'data-txn': startTs,
    onPointerEnter: () => onPoint(startTs),
    onPointerLeave: () => onPoint(null),
    onFocus: () => onPoint(startTs),
    onBlur: () => onPoint(null),
  });
  return (
    <div className="weft-hits">
      <ul aria-label={t('Transactions under way')}>
        {threads.map(({ thread, y }) => (
          <li key={thread.startTs}>
            <button
              type="button"
              className="weft-hit"
              aria-pressed={thread.startTs === chosen}
              aria-label={threadSays(thread)}
              style={placeOf({ x, y: y - 14, width, height: 28 })}
              onClick={() => lookAt(thread.startTs)}
              {...point(thread.startTs)}
            />
            {thread.waits !== null && (
              <HolderHit thread={thread} y={y} end={endOf(layout)} holder={thread.waits} />
            )}
          </li>
        ))}
      </ul>
      {lockSpots(layout, shape, places).map(({ lock, store, x: at, y, r }) => (
        <button
          key={`${lock.key} ${store}`}
          type="button"
          className="weft-lock-hit"
          tabIndex={-1}
          aria-hidden="true"
          title={
            lock.holder === ''
              ? t('{key} is locked', { key: lock.key })
              : t('{key} is locked by {holder}', { key: lock.key, holder: lock.holder })
          }
          style={placeOf({ x: at - r, y: y - r, width: 2 * r, height: 2 * r })}
          onClick={() => lookAt(lock.startTs)}
          {...point(lock.startTs)}
        />
      ))}
      {more > 0 && (
        <button
          type="button"
          className="weft-more"
          style={
            { left: px(layout.headX), top: px((layout.keysY ?? 0) - 12) } satisfies CSSProperties
          }
          aria-label={t('{count} more transactions: show them all', { count: more })}
          onClick={() => setViewer({ weaveShows: 'transactions' })}
        >
          {t('+ {count} more', { count: more })}
        </button>
      )}
    </div>
  );
}

interface HolderProps {
  readonly thread: Thread;
  readonly holder: NonNullable<Thread['waits']>;
  readonly y: number;
  readonly end: number;
}

/** `waits for B` leads to B. */
function HolderHit({ thread, holder, y, end }: HolderProps) {
  const lookAt = useLookAt();
  const width = textWidth(thread.says, 13, true) + 8;
  return (
    <button
      type="button"
      className="weft-hit weft-holder"
      aria-label={t('{holder}, which {name} waits for', {
        holder: holder.holder,
        name: thread.name,
      })}
      data-txn={holder.lockTs}
      style={placeOf({ x: end - width + 4, y: y - 11, width, height: 22 })}
      onClick={() => lookAt(holder.lockTs)}
    />
  );
}
