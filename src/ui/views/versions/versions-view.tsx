// Versions: every version of the keys that transactions write, in the order of timestamps, and one line that reads them all
// at one timestamp. It shows what a snapshot is.

import { memo, useEffect, useMemo, useRef, useState, type CSSProperties } from 'react';
import { t } from '../../../language/translate.ts';
import type { Bytes } from '../../../base/bytes.ts';
import { placeOf } from '../../../projections/state/mvcc.ts';
import { EmptyPicture } from '../controls/empty-picture.tsx';
import { PictureHead } from '../../drawing/picture-head.tsx';
import { px } from '../../drawing/place.ts';
import { typeScale } from '../../components/use-size.ts';
import { useLive, useModel } from '../../state/cluster/live.ts';
import { useSaying } from '../../state/selection/view-words.ts';
import { VersionsAxis } from './versions-axis.tsx';
import { VersionsControls, VersionsFoot } from './versions-foot.tsx';
import {
  afterZoom,
  barTop,
  HEAD,
  newAxis,
  readingOf,
  showing,
  type Axis,
  type AxisInput,
  type Reading,
} from './versions-layout.ts';
import { Anomalies, Collected, Ties } from './versions-marks.tsx';
import { versionsShape, type VersionsShape } from './versions-model.ts';
import type { Range } from '../../state/selection/versions-store.ts';
import { VersionsRow } from './versions-row.tsx';
import { setVersions, useVersions } from '../../state/selection/versions-store.ts';
import { KeyName } from './key-name.tsx';
import { ReadLine } from './read-line.tsx';
import { readAtPlace } from './reading.ts';
import { useDrag } from './use-drag.ts';

export interface VersionsProps {
  /** In the units of the drawing. */
  readonly width: number;
  readonly height: number;
  readonly phone: boolean;
}

export const VersionsView = memo(function VersionsView(props: VersionsProps) {
  const shape = useModel(versionsShape);
  return shape.keys.length === 0 ? <Empty /> : <Drawn {...props} shape={shape} />;
});

// Untranslated: this is a console line.
const TRANSFER = ['try move'];

function Empty() {
  useSaying({
    what: t('No transaction has written a key yet.'),
    then: t('Only transactions write versions. A raw key has just one value.'),
  });
  return (
    <>
      <PictureHead title={t('No versions')} />
      <EmptyPicture lines={TRANSFER} button={t('Move money')}>
        {t('Each version of a key will be a bar here, from its commit to the next one.')}
      </EmptyPicture>
    </>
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

function Drawn({ width, height, phone, shape }: VersionsProps & { shape: VersionsShape }) {
  const { read: chosen, range, hidden } = useVersions();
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
  useSaying({
    what: t('A read at timestamp {read} sees one version of every key.', { read: reading.read }),
    then: t('It needs no lock: whatever commits later gets a later timestamp.'),
  });
  const count = shape.keys.length;
  const style = { top: px(axis.top), '--value-type': axis.type } as CSSProperties;
  return (
    <div className="chronicle" data-phone={phone || undefined}>
      <PictureHead
        title={t('{count, plural, one {# key} other {# keys}}', { count })}
        about={phone ? t('swipe to read at another time') : t('with every version, by timestamp')}
      >
        <VersionsControls axis={axis} all={shape.all} phone={phone} />
      </PictureHead>
      <div className="chronicle-sheet" style={style}>
        <VersionsAxis axis={axis} reading={reading} width={width} phone={phone} />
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
          height={HEAD + Math.min(axis.height, keys.length * axis.row)}
        />
        <VersionsFoot
          axis={axis}
          reading={reading}
          safePoint={shape.safePoint}
          top={HEAD + Math.min(axis.height, keys.length * axis.row)}
        />
      </div>
    </div>
  );
}

interface RowsProps {
  readonly axis: Axis;
  readonly reading: Reading;
  readonly keys: VersionsShape['keys'];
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
  useZoomWish(axis.range, all);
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
            <line x1="1" x2="1" y2="6" stroke="var(--lock)" strokeWidth="1.6" />
          </pattern>
        </defs>
        <Collected axis={axis} safePoint={safePoint} height={height} />
        <Ties axis={axis} topOf={topOf} />
        <path className="chronicle-read" d={`M${x} 0V${height}`} />
        {inSight.map(({ key }, i) => (
          <VersionsRow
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
            <KeyName name={key} read={reading.read} />
            {begins && !phone && <span>R{region}</span>}
          </div>
        );
      })}
    </div>
  );
}

/** Only the picture knows which timestamps are in sight, so it carries out a wish to zoom or to move. */
function useZoomWish(range: Range, all: Range): void {
  const wish = useVersions((state) => state.zoom);
  useEffect(() => {
    if (wish !== null) setVersions({ zoom: null, range: afterZoom(range, all, wish) });
  }, [wish, range, all]);
}

/** Goes to what was asked for. */
function useSought(
  scroller: { readonly current: HTMLDivElement | null },
  { keys, reading, axis }: Pick<RowsProps, 'keys' | 'reading' | 'axis'>,
  all: Range,
): void {
  const { source } = useLive();
  const sought = useVersions((state) => state.sought);
  useEffect(() => {
    if (sought === null) return;
    setVersions({ sought: null });
    if ('timestamp' in sought) {
      const place = placeOf(source.world.transactions, sought.timestamp);
      return readAtPlace(reading, axis.range, place ?? reading.first);
    }
    const range = showing(axis.range, all, Math.round(sought.at));
    if (range !== axis.range) setVersions({ range });
    const place = keys.findIndex(({ key }) => key === sought.key);
    const element = scroller.current;
    if (place < 0 || element === null) return;
    const top = (place + 0.5) * axis.row * typeScale() - element.clientHeight / 2;
    element.scrollTo({ top, behavior: 'smooth' });
  }, [sought, scroller, keys, reading, axis, all, source]);
}
