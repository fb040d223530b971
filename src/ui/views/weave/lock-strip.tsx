// Where columns are too narrow for threads, all locks are marks on one line. A click on one opens the transaction that holds
// it; beside them stands how many transactions there are.

import type { MouseEvent } from 'react';
import { t } from '../../../language/translate.ts';
import type { RegionId } from '../../../tikv/ids.ts';
import { placeOf, px } from '../../drawing/place.ts';
import { typeScale } from '../../components/use-size.ts';
import { select, setViewer, useViewer } from '../../state/selection/viewer-store.ts';
import { keyPlaces } from './key-places.ts';
import type { WeaveLayout } from './weave-layout.ts';
import { Label } from './weave-breaks.tsx';
import type { LockedKey, LockShape, WeaveShape } from './weave-shape.ts';

interface StripProps {
  readonly layout: WeaveLayout<RegionId>;
  readonly shape: LockShape;
  readonly flags: WeaveShape['flags'];
  readonly width: number;
  readonly height: number;
}

/** So far from a mark it is still meant. */
const NEAR = 8;

export function LockStrip(props: StripProps) {
  const { layout, width, height } = props;
  if (layout.locksY === null) return null;
  return (
    <>
      <svg className="weave-marks" viewBox={`0 0 ${width} ${height}`} aria-hidden="true">
        <Locks {...props} y={layout.locksY} />
      </svg>
      <LockHits {...props} />
    </>
  );
}

function LockHits({ layout, shape }: StripProps) {
  const { locksY, cloth, links, rows } = layout;
  const count = shape.threads.length + shape.moreThreads;
  if (locksY === null || count === 0) return null;
  const lockUnder = ({ clientX, currentTarget }: MouseEvent<HTMLElement>): LockedKey | null => {
    const at = cloth.x + (clientX - currentTarget.getBoundingClientRect().left) / typeScale();
    const places = keyPlaces(layout.columns, shape.locks);
    const far = ({ key }: LockedKey) => Math.abs((places.get(key) ?? -Infinity) - at);
    const [nearest] = shape.locks.toSorted((a, b) => far(a) - far(b));
    return nearest !== undefined && far(nearest) <= NEAR ? nearest : null;
  };
  return (
    <div className="weft-hits">
      {/* For the pointer alone: the list beside the picture has the same, one by one. */}
      <button
        type="button"
        className="weft-lock-hit"
        tabIndex={-1}
        aria-hidden="true"
        style={placeOf({ x: cloth.x, y: locksY - 9, width: cloth.width, height: 18 })}
        onMouseMove={(event) => {
          const lock = lockUnder(event);
          const words =
            lock === null
              ? ''
              : t('{key} is locked by {holder}', { key: lock.key, holder: lock.holder });
          event.currentTarget.title = words;
        }}
        onClick={(event) => {
          const lock = lockUnder(event);
          if (lock !== null) select({ type: 'transaction', startTs: lock.startTs });
        }}
      />
      <button
        type="button"
        className="weft-more"
        style={{
          right: `calc(100% - ${px(links.x + (rows.length - 1) * links.pitch + links.size)})`,
          top: px(locksY - 8),
        }}
        onClick={() => setViewer({ weaveShows: 'transactions' })}
      >
        {t('{count, plural, one {# transaction} other {# transactions}}', { count })}
      </button>
    </div>
  );
}

/** At the narrow levels each lock is a mark on one line. The chosen transaction ties its own together. */
function Locks({ shape, layout, flags, y }: StripProps & { readonly y: number }) {
  const chosen = useViewer((viewer) =>
    viewer.selection?.type === 'transaction' ? viewer.selection.startTs : null,
  );
  const places = keyPlaces(layout.columns, shape.locks);
  const old = new Set(flags.filter(({ kind }) => kind === 'old-lock').map(({ region }) => region));
  const own = shape.locks.filter(({ startTs }) => startTs === chosen);
  const xs = own.flatMap(({ key }) => places.get(key) ?? []);
  return (
    <g>
      <Label x={layout.headX} y={layout.heatY === null ? y : layout.heatY + 4} text={t('Heat')} />
      <Label x={layout.headX} y={y + 4} text={t('Locks')} />
      <path className="weave-locks" d={`M${layout.cloth.x} ${y + 0.5}h${layout.cloth.width}`} />
      {xs.length > 1 && (
        <path className="weave-tied" d={`M${Math.min(...xs)} ${y + 0.5}H${Math.max(...xs)}`} />
      )}
      {/* One path for all of them: there can be hundreds. */}
      <path
        className="weave-pin"
        d={shape.locks
          .map(({ key, region, startTs }) => {
            const r = old.has(region) || startTs === chosen ? 6 : 4;
            const x = places.get(key);
            return x === undefined
              ? ''
              : `M${x.toFixed(1)} ${y - r}l${r} ${r}l${-r} ${r}l${-r} ${-r}z`;
          })
          .join('')}
      />
    </g>
  );
}
