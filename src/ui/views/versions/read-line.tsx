// The read line: a timestamp that can be pulled, with the keys of a slider.

import { useEffect, useRef, type KeyboardEvent } from 'react';
import { t } from '../../../language/translate.ts';
import { px } from '../../drawing/place.ts';
import type { Axis, Reading } from './versions-layout.ts';
import { readAtPlace } from './reading.ts';
import { useDrag } from './use-drag.ts';

const PAGE = 10;

interface ReadLineProps {
  readonly axis: Axis;
  readonly reading: Reading;
  readonly height: number;
}

export function ReadLine({ axis, reading, height }: ReadLineProps) {
  const line = useRef<HTMLDivElement>(null);
  const { read, first, last } = reading;
  useEffect(() => {
    // The arrows belong to the line, unless the viewer is busy elsewhere.
    const active = document.activeElement;
    const isFree = active === document.body || active?.closest('.view-tabs') !== null;
    if (isFree) line.current?.focus({ preventScroll: true });
  }, []);
  const drag = useDrag(
    () => read,
    (held, distance) => readAtPlace(reading, axis.range, held + distance / axis.pitch),
  );
  const onKey = (event: KeyboardEvent) => {
    const to = goal(event.key, reading);
    if (to === null) return;
    event.preventDefault();
    readAtPlace(reading, axis.range, to);
  };
  const x = axis.x(read);
  const isInSight = x >= axis.left && x <= axis.right + 1;
  return (
    <div
      ref={line}
      className="chronicle-line"
      role="slider"
      tabIndex={0}
      aria-label={t('Read at timestamp')}
      aria-valuemin={first}
      aria-valuemax={last}
      aria-valuenow={read}
      hidden={!isInSight}
      style={{ left: px(x), height: px(height) }}
      onKeyDown={onKey}
      {...drag}
    >
      <span className="chronicle-pill">{t('read at {read}', { read })}</span>
    </div>
  );
}

function goal(key: string, { read, first, last }: Reading): number | null {
  switch (key) {
    case 'ArrowLeft':
    case 'ArrowDown':
      return read - 1;
    case 'ArrowRight':
    case 'ArrowUp':
      return read + 1;
    case 'PageDown':
      return read - PAGE;
    case 'PageUp':
      return read + PAGE;
    case 'Home':
      return first;
    case 'End':
      return last;
    default:
      return null;
  }
}
