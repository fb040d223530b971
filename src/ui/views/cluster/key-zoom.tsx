// Zooms in on a key range, by mouse wheel, pinch or buttons, when the cluster has too many Regions to tell apart.

import { select, zoom, zoomIdentity, type D3ZoomEvent } from 'd3';
import { useEffect, useMemo, type ReactNode, type RefObject } from 'react';
import { t } from '../../../language/translate.ts';
import { Button } from '../../components/button.tsx';
import { PictureHead } from '../../drawing/picture-head.tsx';

/** The number of ranges visible at maximum zoom. */
const MIN_RANGES = 16;

interface Props {
  readonly picture: RefObject<HTMLElement | null>;
  readonly count: number;
  /** The span of visible column indexes. `to` is exclusive. */
  readonly range: readonly [from: number, to: number];
  /** The visible span's start and size, as fractions of the total number of ranges. */
  readonly onZoom: (zoom: { start: number; share: number }) => void;
}

export function KeyZoom({ picture, count, range: [from, to], onZoom }: Props): ReactNode {
  const behavior = useMemo(() => zoom<HTMLElement, unknown>(), []);
  const canZoom = count > 2 * MIN_RANGES;
  useEffect(
    () => void behavior.scaleExtent([1, Math.max(1, count / MIN_RANGES)]),
    [behavior, count],
  );
  useEffect(() => {
    const element = picture.current;
    if (!canZoom || element === null) return undefined;
    const constrain = zoom().constrain();
    behavior
      .constrain((transform, extent) => constrain(transform, extent, extent))
      .filter((event: WheelEvent | TouchEvent) =>
        'touches' in event ? event.touches.length > 1 : event.type === 'wheel',
      )
      .on('zoom', ({ transform: { k, x } }: D3ZoomEvent<HTMLElement, unknown>) =>
        onZoom({ start: -x / k / element.clientWidth || 0, share: 1 / k }),
      );
    const selection = select(element).call(behavior);
    return () => behavior.transform(selection.on('.zoom', null), zoomIdentity);
  }, [behavior, canZoom, picture, onZoom]);
  if (!canZoom) return null;
  const share = (to - from) / count;
  const change = (factor: number, pages: number) => (): void => {
    if (picture.current === null) return;
    const distance = -pages * share * picture.current.clientWidth;
    behavior.scaleBy(select(picture.current), factor);
    behavior.translateBy(select(picture.current), distance, 0);
  };
  return (
    <PictureHead>
      {share < 1 && (
        <>
          <span className="picture-about">
            {t('Columns {from} to {to}', { from: from + 1, to })}
          </span>
          <Button
            look="plain small"
            icon="left"
            hint={t('Earlier keys')}
            onClick={change(1, -0.5)}
          />
          <Button look="plain small" icon="right" hint={t('Later keys')} onClick={change(1, 0.5)} />
        </>
      )}
      <Button
        className="key-zoom"
        look="plain small"
        icon="zoom-out"
        hint={t('Zoom out')}
        onClick={change(0.5, 0)}
      />
      <Button look="plain small" icon="zoom-in" hint={t('Zoom in')} onClick={change(2, 0)} />
    </PictureHead>
  );
}
