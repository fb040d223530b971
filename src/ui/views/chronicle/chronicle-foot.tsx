// Under the rows: what is left of the safe point, what the marks mean, and how much is in sight.

import { Button } from '../../kit/button.tsx';
import { px } from '../../kit/place.ts';
import { clamped, moved, scaled, type Axis, type Reading } from './chronicle-layout.ts';
import type { ChronicleShape } from './chronicle-model.ts';
import { setChronicle, useChronicle } from '../../viewer/chronicle-store.ts';

interface FootProps {
  readonly axis: Axis;
  readonly reading: Reading;
  readonly shape: ChronicleShape;
}

export const refusedWords = (first: number): string =>
  `Reads before ${first} are refused: those versions are gone.`;

export function ChronicleFoot({ axis, reading, shape }: FootProps) {
  const { hidden, stopped } = useChronicle();
  return (
    <div className="chronicle-foot">
      {stopped && shape.safePoint !== null ? (
        <p className="chronicle-stopped" role="status" style={{ left: px(axis.left) }}>
          {refusedWords(reading.first)}
        </p>
      ) : (
        <SafePoint axis={axis} at={shape.safePoint} first={reading.first} />
      )}
      <div className="chronicle-tools">
        {hidden.length > 0 && (
          <Button look="text" onClick={() => setChronicle({ hidden: [] })}>
            Show {hidden.length} hidden
          </Button>
        )}
        <span className="chronicle-sign" data-sign="locked">
          locked
        </span>
        <span className="chronicle-sign" data-sign="committed">
          committed
        </span>
        <Zoom axis={axis} shape={shape} />
      </div>
    </div>
  );
}

function SafePoint({ axis, at, first }: { axis: Axis; at: number | null; first: number }) {
  if (at === null) return null;
  const x = axis.x(at);
  if (x <= axis.left || x > axis.right - 220) return null;
  return (
    <p className="chronicle-gc" style={{ left: px(clamped(axis, x)) }}>
      {x - axis.left > 150 && <span>older versions are gone</span>}
      <strong>GC safe point {first}</strong>
    </p>
  );
}

/** What dragging and the wheel do, for those who have neither. */
function Zoom({ axis, shape: { all } }: { axis: Axis; shape: ChronicleShape }) {
  const { range } = axis;
  const show = (next: typeof range) => setChronicle({ range: next });
  const isAll = range.from <= all.from && range.to >= all.to;
  const step = Math.max(1, Math.round((range.to - range.from) / 2));
  return (
    <span className="chronicle-zoom">
      {!isAll && (
        <>
          <Button
            look="bare small"
            icon="left"
            hint="Earlier timestamps"
            disabled={range.from <= all.from}
            onClick={() => show(moved(range, all, -step))}
          />
          <Button
            look="bare small"
            icon="right"
            hint="Later timestamps"
            disabled={range.to >= all.to}
            onClick={() => show(moved(range, all, step))}
          />
        </>
      )}
      <Button look="bare small" hint="Zoom out" onClick={() => show(scaled(range, all, 2))}>
        −
      </Button>
      <Button look="bare small" hint="Zoom in" onClick={() => show(scaled(range, all, 0.5))}>
        +
      </Button>
    </span>
  );
}
