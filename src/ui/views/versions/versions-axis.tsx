// The axis of Versions: the timestamps as PD has issued them, and which transaction committed at which. Pulling across it
// zooms in; a click on a timestamp reads there.

import { useState, type PointerEvent } from 'react';
import { textWidth } from '../../../language/text-width.ts';
import { t } from '../../../language/translate.ts';
import { px } from '../../drawing/place.ts';
import { typeScale } from '../../components/use-size.ts';
import { useModel } from '../../state/cluster/live.ts';
import { select } from '../../state/selection/viewer-store.ts';
import {
  HEAD,
  namesWithRoom,
  numbersOf,
  zoomed,
  type Axis,
  type Reading,
} from './versions-layout.ts';
import { commitsIn } from './versions-model.ts';
import { setVersions } from '../../state/selection/versions-store.ts';
import { readAtPlace } from './reading.ts';

const NUMBERS = 45;
const NAMES = 63;
/** A pull that is shorter is a click. */
const LEAST_PULL = 8;

interface AxisProps {
  readonly axis: Axis;
  readonly reading: Reading;
  readonly width: number;
  readonly phone: boolean;
}

export function VersionsAxis({ axis, reading, width, phone }: AxisProps) {
  const { range } = axis;
  const commits = useModel((world) => commitsIn(world, range), [range.from, range.to]);
  const [pulled, setPulled] = useState<readonly [number, number] | null>(null);
  const placeIn = (event: PointerEvent) =>
    (event.clientX - event.currentTarget.getBoundingClientRect().left) / typeScale() + axis.left;
  const end = (event: PointerEvent) => {
    setPulled(null);
    if (pulled === null) return;
    const to = placeIn(event);
    if (Math.abs(to - pulled[0]) < LEAST_PULL) readAtPlace(reading, range, axis.at(to));
    else setVersions({ range: zoomed(axis, pulled[0], to) });
  };
  const heads = commits.map(({ at, name }) => ({
    x: axis.x(at),
    width: textWidth(name, 13, true),
  }));
  const roomy = namesWithRoom(heads);
  const line = axis.x(reading.read);
  return (
    <svg className="chronicle-axis" viewBox={`0 0 ${width} ${HEAD}`} style={{ height: px(HEAD) }}>
      {!phone && (
        <>
          <text x={32} y={NUMBERS}>
            {t('Timestamp')}
          </text>
          <text x={32} y={NAMES}>
            {t('Commit of')}
          </text>
        </>
      )}
      {numbersOf(axis).map((n) => {
        const x = axis.x(n);
        const isOut = x < axis.left || x > axis.right - 4 || n > reading.last;
        const hidden = isOut || Math.abs(x - line) < 14;
        return hidden ? null : (
          <text key={n} x={x} y={NUMBERS} textAnchor="middle">
            {n}
          </text>
        );
      })}
      {pulled !== null && (
        <rect
          className="chronicle-pulled"
          x={Math.min(...pulled)}
          y={NUMBERS - 18}
          width={Math.abs(pulled[1] - pulled[0])}
          height={HEAD - NUMBERS + 18}
        />
      )}
      <rect
        className="chronicle-pull"
        x={axis.left}
        y={NUMBERS - 16}
        width={axis.right - axis.left}
        height={20}
        onPointerDown={(event) => {
          event.currentTarget.setPointerCapture(event.pointerId);
          const from = placeIn(event);
          setPulled([from, from]);
        }}
        onPointerMove={(event) => pulled !== null && setPulled([pulled[0], placeIn(event)])}
        onPointerUp={end}
        onPointerCancel={() => setPulled(null)}
      >
        <title>{t('Click to read there, drag to zoom in')}</title>
      </rect>
      {commits.map(({ startTs, name }, i) => {
        const x = heads[i]?.x ?? 0;
        return roomy[i] === true && Math.abs(x - line) > 6 ? (
          <text
            key={startTs}
            className="chronicle-name"
            data-txn={startTs}
            x={x}
            y={NAMES}
            textAnchor="middle"
            onClick={() => select({ type: 'transaction', startTs })}
          >
            {name}
          </text>
        ) : null;
      })}
    </svg>
  );
}
