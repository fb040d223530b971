// Above the rows of Versions: the buttons that choose what is in sight, the read's handle, the ruler, and who committed when.

import { useEffect, useRef, type ReactNode } from 'react';
import { textWidth } from '../../../language/text-width.ts';
import { t } from '../../../language/translate.ts';
import { hiddenRowsAction, versionsZoom } from '../../actions/table/picture-actions.ts';
import { setVersions, useVersions, type Range } from '../../state/selection/versions-store.ts';
import { select } from '../../state/selection/viewer-store.ts';
import { ActionButton } from '../controls/action-button.tsx';
import { ReadHandle, Ruler, type ReadProps } from '../keys/time-axis.tsx';
import { HEAD, namesWithRoom } from './versions-layout.ts';
import type { CommitModel } from './versions-model.ts';

interface ControlsProps {
  readonly range: Range;
  readonly all: Range;
  readonly phone: boolean;
}

/** The buttons do what dragging does, for those who cannot drag. A phone swipes instead. */
export function VersionsControls({ range, all, phone }: ControlsProps): ReactNode {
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

export function VersionsHead({
  commits,
  ...line
}: ReadProps & { commits: readonly CommitModel[] }): ReactNode {
  const { axis, reading, onRead } = line;
  const handle = useRef<HTMLDivElement>(null);
  useEffect(() => {
    // The arrows belong to the line, unless the viewer is busy elsewhere.
    const active = document.activeElement;
    const isFree = active === document.body || active?.closest('.view-tabs') !== null;
    if (isFree) handle.current?.focus({ preventScroll: true });
  }, []);
  const roomy = namesWithRoom(
    commits.map(({ at, name }) => ({ x: axis.x(at), width: textWidth(name, 14, true) })),
  );
  return (
    <>
      <div className="keys-head" style={{ height: HEAD - 22 }}>
        <p className="chronicle-caption" style={{ width: axis.left }}>
          {t('Timestamp')}
        </p>
        <Ruler
          axis={axis}
          marked={[reading.read]}
          last={reading.last}
          onRead={onRead}
          onZoom={(range) => setVersions({ range })}
        />
        <ReadHandle {...line} ref={handle} />
      </div>
      <div className="keys-head" style={{ height: 22 }}>
        <p className="chronicle-caption" style={{ width: axis.left }}>
          {t('Commit of')}
        </p>
        {commits.map(
          ({ at, startTs, name }, i) =>
            roomy[i] && (
              <b
                key={startTs}
                className="chronicle-name"
                data-txn={startTs}
                style={{ left: axis.x(at) }}
                onClick={() => select({ type: 'transaction', startTs })}
              >
                {name}
              </b>
            ),
        )}
      </div>
    </>
  );
}
