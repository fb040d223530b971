// The Chronicle: every version of the keys that transactions write, in the order of timestamps, and one line that reads them all
// at one timestamp. It shows what a snapshot is.

import { memo, useEffect, useMemo, useRef, useState } from 'react';
import type { Bytes } from '../../../base/bytes.ts';
import { placeOf } from '../../../projections/state/mvcc.ts';
import { Button } from '../../kit/button.tsx';
import { px } from '../../kit/place.ts';
import { textWidth } from '../../kit/text-width.ts';
import { typeScale } from '../../kit/use-size.ts';
import { useLive, useModel } from '../../world/live.ts';
import { runLine } from '../../actions/tools.ts';
import { ChronicleAxis } from './chronicle-axis.tsx';
import { ChronicleFoot, refusedWords } from './chronicle-foot.tsx';
import {
  barTop,
  HEAD,
  newAxis,
  readingOf,
  showing,
  type Axis,
  type AxisInput,
  type Reading,
} from './chronicle-layout.ts';
import { Anomalies, Collected, Ties } from './chronicle-marks.tsx';
import { chronicleShape, type ChronicleShape } from './chronicle-model.ts';
import type { Range } from '../../viewer/chronicle-store.ts';
import { ChronicleRow } from './chronicle-row.tsx';
import { setChronicle, useChronicle } from '../../viewer/chronicle-store.ts';
import { KeyMenu } from './key-menu.tsx';
import { ReadLine } from './read-line.tsx';
import { readAtPlace } from './reading.ts';
import { useDrag } from './use-drag.ts';

export interface ChronicleProps {
  /** In the units of the drawing. */
  readonly width: number;
  readonly height: number;
  readonly phone: boolean;
}

export const ChronicleView = memo(function ChronicleView(props: ChronicleProps) {
  const shape = useModel(chronicleShape);
  return shape.keys.length === 0 ? <Empty /> : <Drawn {...props} shape={shape} />;
});

const FIRST_WRITES = ['begin', 'txn-put ann 100', 'txn-put bob 100', 'commit'];

function Empty() {
  const { session } = useLive();
  const write = async () => {
    for (const line of FIRST_WRITES) await runLine(session, line);
  };
  return (
    <div className="chronicle-empty">
      <p>
        <strong>No transaction has written a key yet.</strong> Each version that one writes will be
        a bar here, from its commit to the next one.
      </p>
      <Button onClick={() => void write()}>Write ann = 100 and bob = 100</Button>
    </div>
  );
}

/** The same one as long as nothing has moved: rows compare it. */
function useAxis({ all: { from, to }, read, ...input }: AxisInput): Axis {
  const { width, height, phone, keys, range } = input;
  // Only on a phone the axis moves under the line.
  const centre = phone ? read : 0;
  return useMemo(
    () => newAxis({ width, height, phone, keys, all: { from, to }, range, read: centre }),
    [width, height, phone, keys, from, to, range, centre],
  );
}

function Drawn({ width, height, phone, shape }: ChronicleProps & { shape: ChronicleShape }) {
  const { read: chosen, range, hidden, stopped } = useChronicle();
  const reading = readingOf(shape, chosen);
  const keys = shape.keys.filter(({ key }) => !hidden.includes(key));
  const axis = useAxis({
    width,
    height,
    phone,
    range,
    keys: keys.length,
    all: shape.all,
    read: reading.read,
  });
  return (
    <div className="chronicle" data-phone={phone || undefined}>
      {phone ? (
        <p className="chronicle-headline">
          {stopped ? refusedWords(reading.first) : 'Swipe to read at another time'}
        </p>
      ) : (
        <Headline read={reading.read} width={width} />
      )}
      <ChronicleAxis axis={axis} reading={reading} width={width} phone={phone} />
      <Rows
        axis={axis}
        reading={reading}
        keys={keys}
        width={width}
        phone={phone}
        safePoint={shape.safePoint}
        all={shape.all}
      />
      <ReadLine
        axis={axis}
        reading={reading}
        height={HEAD - 34 + Math.min(axis.height, keys.length * axis.row) + 8}
      />
      {!phone && <ChronicleFoot axis={axis} reading={reading} shape={shape} />}
    </div>
  );
}

const WHY = 'It needs no lock: whatever commits later gets a later timestamp.';
const seen = (read: number): string => `A read at timestamp ${read} sees one version of every key.`;

/** Under the stage of a phone. */
export function ChronicleCaption() {
  const chosen = useChronicle(({ read }) => read);
  const read = useModel((world) => readingOf(chronicleShape(world), chosen).read, [chosen]);
  return (
    <p className="caption">
      {seen(read)} {WHY}
    </p>
  );
}

function Headline({ read, width }: { read: number; width: number }) {
  const what = seen(read);
  const room = width - 48 - textWidth(what, 17, true);
  return (
    <p className="chronicle-headline">
      <strong>{what}</strong>
      {textWidth(WHY, 14) < room && ` ${WHY}`}
    </p>
  );
}

interface RowsProps {
  readonly axis: Axis;
  readonly reading: Reading;
  readonly keys: ChronicleShape['keys'];
  readonly safePoint: number | null;
  readonly all: Range;
  readonly width: number;
  readonly phone: boolean;
}

/** Rows that are drawn beyond what is in sight, so that scrolling finds them there. */
const AHEAD = 3;

function Rows({ axis, reading, keys, safePoint, all, width, phone }: RowsProps) {
  const scroller = useRef<HTMLDivElement>(null);
  const [scrolled, setScrolled] = useState(0);
  useSought(scroller, { keys, reading, axis }, all);
  const { row, height: room } = axis;
  const height = keys.length * row;
  const first = Math.max(0, Math.floor(scrolled / row) - AHEAD);
  const inSight = keys.slice(first, Math.ceil((scrolled + room) / row) + AHEAD);
  const places = useMemo(() => new Map(keys.map(({ key }, i) => [key, i])), [keys]);
  const topOf = (key: Bytes): number | null => {
    const place = places.get(key);
    return place === undefined ? null : barTop(axis, place);
  };
  const swipe = useDrag(
    () => reading.read,
    (held, distance) => readAtPlace(reading, axis.range, held - distance / axis.pitch),
  );
  const x = axis.x(reading.read);
  return (
    <div
      ref={scroller}
      className="chronicle-rows"
      style={{ top: px(HEAD), height: px(Math.min(room, height)) }}
      onScroll={({ currentTarget }) => setScrolled(currentTarget.scrollTop / typeScale())}
      {...(phone && swipe)}
    >
      <svg
        aria-hidden="true"
        viewBox={`0 0 ${width} ${height}`}
        style={{ width: px(width), height: px(height) }}
      >
        <defs>
          <pattern
            id="chronicle-hatch"
            width="6"
            height="6"
            patternUnits="userSpaceOnUse"
            patternTransform="rotate(45)"
          >
            <line x1="1" x2="1" y2="6" stroke="var(--lo)" strokeWidth="1.6" />
          </pattern>
        </defs>
        <Collected axis={axis} safePoint={safePoint} height={height} />
        <Ties axis={axis} topOf={topOf} />
        <path className="chronicle-read" d={`M${x} 0V${height}`} />
        {inSight.map(({ key }, i) => (
          <ChronicleRow
            key={key}
            name={key}
            y={barTop(axis, first + i)}
            axis={axis}
            read={reading.read}
          />
        ))}
        <Anomalies axis={axis} topOf={topOf} line={x} />
      </svg>
      {inSight.map(({ key, region }, i) => {
        const before = keys[first + i - 1];
        const begins = before === undefined || before.region !== region;
        return (
          <div
            key={key}
            className="chronicle-key"
            data-begins={begins || undefined}
            style={{
              top: px((first + i) * row),
              height: px(row),
              width: px(axis.left - (phone ? 4 : 10)),
            }}
          >
            <KeyMenu name={key} read={reading.read} />
            {begins && !phone && <span>R{region}</span>}
          </div>
        );
      })}
    </div>
  );
}

/** Goes to what was asked for. */
function useSought(
  scroller: { readonly current: HTMLDivElement | null },
  { keys, reading, axis }: Pick<RowsProps, 'keys' | 'reading' | 'axis'>,
  all: Range,
): void {
  const { source } = useLive();
  const sought = useChronicle((state) => state.sought);
  useEffect(() => {
    if (sought === null) return;
    setChronicle({ sought: null });
    if ('timestamp' in sought) {
      const place = placeOf(source.world.transactions, sought.timestamp);
      return readAtPlace(reading, axis.range, place ?? reading.first);
    }
    const range = showing(axis.range, all, Math.round(sought.at));
    if (range !== axis.range) setChronicle({ range });
    const place = keys.findIndex(({ key }) => key === sought.key);
    const element = scroller.current;
    if (place < 0 || element === null) return;
    const top = (place + 0.5) * axis.row * typeScale() - element.clientHeight / 2;
    element.scrollTo({ top, behavior: 'smooth' });
  }, [sought, scroller, keys, reading, axis, all, source]);
}
