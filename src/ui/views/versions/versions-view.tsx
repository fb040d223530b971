// Versions: every version of the keys that transactions write, in the order of timestamps, and one line that reads them all
// at one timestamp. It shows what a snapshot is.

import { memo, useEffect, useMemo, type ReactNode, type RefObject } from 'react';
import { t } from '../../../language/translate.ts';
import type { Bytes } from '../../../base/bytes.ts';
import { placeOf } from '../../../projections/state/mvcc.ts';
import { EmptyPicture } from '../controls/empty-picture.tsx';
import { PictureHead } from '../../drawing/picture-head.tsx';
import type { ViewProps } from '../../drawing/view-props.ts';
import { useLive, useModel } from '../../state/cluster/live.ts';
import { setVersions, useVersions } from '../../state/selection/versions-store.ts';
import { useSaying } from '../../state/selection/view-words.ts';
import { ScrollingList, useDrag, useSight } from '../keys/picture-parts.tsx';
import { NamedRegion } from '../keys/region-parts.tsx';
import { ReadLine, SafeGround, SafeWords, type ReadProps } from '../keys/time-axis.tsx';
import { VersionsControls, VersionsHead } from './versions-head.tsx';
import {
  afterZoom,
  barTop,
  newAxis,
  readingOf,
  showing,
  type Axis,
  type AxisInput,
} from './versions-layout.ts';
import {
  commitsIn,
  versionsShape,
  type CommitModel,
  type VersionsShape,
} from './versions-model.ts';
import { VersionsRow } from './versions-row.tsx';
import { marksOf } from './worth-a-look.ts';
import { WriteSkew } from './write-skew.tsx';

export const VersionsView = memo(function VersionsView(props: ViewProps) {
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

/** Rows are drawn again when the axis changes. Only on a phone does it move under the line. */
function useAxis({ width, height, phone, keys, all, range, read }: AxisInput): Axis {
  const middle = phone ? read : 0;
  return useMemo(
    () => newAxis({ width, height, phone, keys, all, range, read: middle }),
    [width, height, phone, keys, all, range, middle],
  );
}

function Drawn({
  width,
  height,
  scale,
  phone,
  shape,
}: ViewProps & { shape: VersionsShape }): ReactNode {
  const { read: chosen, range, hidden, stopped, zoom } = useVersions();
  const { all } = shape;
  const reading = readingOf(shape, chosen);
  const { read, first, last } = reading;
  const keys = shape.keys.filter(({ key }) => !hidden.includes(key));
  const axis = useAxis({ width, height, phone, range, keys: keys.length, all, read });
  const commits = useModel(
    (world) => commitsIn(world, axis.range),
    [axis.range.from, axis.range.to],
  );
  // Only the picture knows which timestamps are in sight, so it carries out a wish to zoom or to move.
  useEffect(() => {
    if (zoom !== null) setVersions({ zoom: null, range: afterZoom(axis.range, all, zoom) });
  }, [zoom, axis.range, all]);
  useSaying({
    what: t('A read at timestamp {read} sees one version of every key.', { read }),
    then: t('It needs no lock: whatever commits later gets a later timestamp.'),
  });
  /** What is in sight follows the line. At the end, the line goes on with the newest timestamp. */
  const onRead = (wanted: number): void => {
    const to = Math.min(last, Math.max(first, Math.round(wanted)));
    const seen = showing(axis.range, { from: Math.min(first, axis.range.from), to: last }, to);
    setVersions({
      read: to === last ? null : to,
      stopped: wanted < first,
      ...(seen !== axis.range && { range: to === last ? null : seen }),
    });
  };
  const line = { axis, reading, onRead };
  const safePoint = shape.safePoint && Math.ceil(shape.safePoint);
  return (
    <div
      className="keys chronicle"
      data-phone={phone || undefined}
      style={{ width, height, scale: `${scale}`, paddingTop: axis.top }}
    >
      <PictureHead
        title={t('{count, plural, one {# key} other {# keys}}', { count: shape.keys.length })}
        about={phone ? t('swipe to read at another time') : t('with every version, by timestamp')}
      >
        <VersionsControls range={axis.range} all={all} phone={phone} />
      </PictureHead>
      <VersionsHead {...line} commits={commits} />
      <Rows {...line} shape={{ ...shape, keys }} commits={commits} phone={phone} />
      <div className="keys-foot">
        {stopped && safePoint !== null ? (
          <p className="chronicle-stopped" role="status">
            {t('Reads before {first} are refused: those versions are gone.', { first })}
          </p>
        ) : (
          <>
            <p className="chronicle-sign">{t('locked')}</p>
            <SafeWords axis={phone ? null : axis} safePoint={safePoint} />
          </>
        )}
      </div>
    </div>
  );
}

interface RowsProps extends ReadProps {
  readonly axis: Axis;
  /** It leaves out the hidden keys. */
  readonly shape: VersionsShape;
  readonly commits: readonly CommitModel[];
  readonly phone: boolean;
}

function Rows(props: RowsProps): ReactNode {
  const { shape, commits, phone, ...line } = props;
  const { axis, reading, onRead } = line;
  const { keys } = shape;
  const { row } = axis;
  const sight = useSight(axis.height, null, '');
  useSought(sight.ref, props);
  const { conflicts, skews } = useModel(marksOf);
  const swipe = useDrag(({ dx, held }) => onRead(held - dx / axis.pitch), reading.read);
  const places = new Map(keys.map(({ key }, i) => [key, i]));
  const topOf = (key: Bytes): number | null => {
    const place = places.get(key);
    return place === undefined ? null : barTop(axis, place);
  };
  const starts = [...keys.keys()].filter((i) => keys[i - 1]?.region !== keys[i]?.region);
  const height = keys.length * row;
  return (
    <ScrollingList sight={sight} name={t('Versions')} style={{ height }} {...(phone && swipe)}>
      {starts.map((start, i) => {
        const top = start * row;
        const bottom = (starts[i + 1] ?? keys.length) * row;
        const region = keys[start]?.region ?? 0;
        return (
          !phone &&
          sight.shows(top, bottom) && (
            <NamedRegion
              key={start}
              className="chronicle-region"
              region={region}
              keys={shape.regions[region] ?? ''}
              tools
              style={{ top: top + 1, height: bottom - top - 2 }}
            />
          )
        );
      })}
      <SafeGround axis={axis} safePoint={shape.safePoint} />
      {/* A thread ties the keys of one commit to its name. */}
      {commits.map(({ at, startTs, down }) => (
        <i
          key={startTs}
          className="chronicle-tie"
          style={{ left: axis.x(at), height: topOf(down) ?? 0 }}
        />
      ))}
      <ReadLine {...line} height={height} />
      <ul>
        {keys.map(
          ({ key }, i) =>
            sight.shows(i * row, (i + 1) * row) && (
              <VersionsRow
                key={key}
                name={key}
                top={barTop(axis, i)}
                axis={axis}
                read={reading.read}
                conflicts={conflicts}
              />
            ),
        )}
      </ul>
      {skews.map((pair) => (
        <WriteSkew key={`${pair[0].id} ${pair[1].id}`} pair={pair} axis={axis} topOf={topOf} />
      ))}
    </ScrollingList>
  );
}

/** Goes to what was asked for. */
function useSought(
  list: RefObject<HTMLElement | null>,
  { shape, reading, axis, onRead }: RowsProps,
): void {
  const { source } = useLive();
  const sought = useVersions((state) => state.sought);
  useEffect(() => {
    if (sought === null) return;
    setVersions({ sought: null });
    if ('timestamp' in sought)
      return onRead(placeOf(source.world.transactions, sought.timestamp) ?? reading.first);
    const range = showing(axis.range, shape.all, Math.round(sought.at));
    if (range !== axis.range) setVersions({ range });
    const place = shape.keys.findIndex(({ key }) => key === sought.key);
    const top = (place + 0.5) * axis.row - axis.height / 2;
    if (place >= 0) list.current?.scrollTo({ top, behavior: 'smooth' });
  }, [sought, list, shape, reading, axis, onRead, source]);
}
