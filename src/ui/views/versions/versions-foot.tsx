// Around the rows of Versions: the buttons that choose what is in sight, the safe point, and what the marks mean.

import { t } from '../../../language/translate.ts';
import { hiddenRowsAction, versionsZoom } from '../../actions/table/picture-actions.ts';
import { ActionButton } from '../controls/action-button.tsx';
import { px } from '../../drawing/place.ts';
import { useVersions, type Range } from '../../state/selection/versions-store.ts';
import { clamped, type Axis, type Reading } from './versions-layout.ts';

interface ControlsProps {
  readonly axis: Axis;
  readonly all: Range;
  readonly phone: boolean;
}

/** The buttons do what dragging does, for those who cannot drag. A phone swipes instead. */
export function VersionsControls({ axis: { range }, all, phone }: ControlsProps) {
  const hidden = useVersions((state) => state.hidden.length);
  const zoom = versionsZoom();
  const isAll = range.from <= all.from && range.to >= all.to;
  return (
    <>
      {hidden > 0 && <ActionButton look="small" action={hiddenRowsAction(hidden)} />}
      {!phone && (
        <span className="chronicle-zoom">
          {!isAll && (
            <>
              <ActionButton look="bare" action={zoom.earlier} disabled={range.from <= all.from} />
              <ActionButton look="bare" action={zoom.later} disabled={range.to >= all.to} />
            </>
          )}
          <ActionButton look="bare" action={zoom.out} />
          <ActionButton look="bare" action={zoom.in} />
        </span>
      )}
    </>
  );
}

interface FootProps {
  readonly axis: Axis;
  readonly reading: Reading;
  readonly safePoint: number | null;
  readonly top: number;
}

export function VersionsFoot({ axis, reading: { first }, safePoint, top }: FootProps) {
  const isStopped = useVersions(({ stopped }) => stopped) && safePoint !== null;
  return (
    <div className="chronicle-foot" style={{ top: px(top) }}>
      {isStopped ? (
        <p className="chronicle-stopped" role="status">
          {t('Reads before {first} are refused: those versions are gone.', { first })}
        </p>
      ) : (
        <>
          <SafePoint axis={axis} at={safePoint} first={first} />
          <p className="chronicle-signs">
            <span data-sign="locked">{t('locked')}</span>
            <span data-sign="committed">{t('committed')}</span>
          </p>
        </>
      )}
    </div>
  );
}

function SafePoint({ axis, at, first }: { axis: Axis; at: number | null; first: number }) {
  if (at === null) return null;
  const x = axis.x(at);
  if (x <= axis.left || x > axis.right - 320) return null;
  return (
    <p className="chronicle-gc" style={{ left: px(clamped(axis, x)) }}>
      {x - axis.left > 150 && <span>{t('older versions are gone')}</span>}
      <strong>{t('GC safe point {first}', { first })}</strong>
    </p>
  );
}
