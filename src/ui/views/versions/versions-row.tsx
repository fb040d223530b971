// One key of Versions: a bar for each version, from its commit to the next one, and what the read finds.

import { memo } from 'react';
import type { Bytes } from '../../../base/bytes.ts';
import { clippedTo, textWidth } from '../../../language/text-width.ts';
import { t } from '../../../language/translate.ts';
import { useModel } from '../../state/cluster/live.ts';
import { select, useViewer } from '../../state/selection/viewer-store.ts';
import { clamped, type Axis } from './versions-layout.ts';
import { rowModel, type BarModel, type LockModel, type PlateModel } from './versions-model.ts';

interface RowProps {
  readonly name: Bytes;
  readonly y: number;
  readonly axis: Axis;
  /** The place of the timestamp that is read at. */
  readonly read: number;
}

export const VersionsRow = memo(function VersionsRow({ name, y, axis, read }: RowProps) {
  const { range } = axis;
  const model = useModel(
    (world) => rowModel(world, name, range, read),
    [name, range.from, range.to, read],
  );
  return (
    <g transform={`translate(0 ${y})`} data-row={name}>
      {model.bars.map((bar) => (
        <Bar
          key={bar.commitTs}
          bar={bar}
          axis={axis}
          // A lock hides what is under it.
          until={model.lock === null ? null : axis.x(model.lock.from)}
          picked={bar.commitTs === model.picked}
          covered={axis.x(read)}
        />
      ))}
      {model.locked.map(({ from, to }) => {
        const start = clamped(axis, axis.x(from));
        const end = clamped(axis, axis.x(to));
        return end <= start ? null : (
          <path key={to} className="chronicle-locked" d={`M${start} ${axis.bar - 2}H${end}`} />
        );
      })}
      {model.lock !== null && <OpenLock lock={model.lock} axis={axis} covered={axis.x(read)} />}
      <Plate plate={model.plate} x={axis.x(read)} axis={axis} />
    </g>
  );
});

interface BarProps {
  readonly bar: BarModel;
  readonly axis: Axis;
  readonly until: number | null;
  readonly picked: boolean;
  /** The middle of the plate. */
  readonly covered: number;
}

/** `inside`: so much lower than its bar. */
const PLATE = { least: 42, most: 104, inside: 4 };

const useIsSelected = (startTs: number): boolean =>
  useViewer(({ selection }) => selection?.type === 'transaction' && selection.startTs === startTs);

/** The baseline of a word in the middle of a bar. */
const baseline = ({ bar, type }: Axis): number => bar / 2 + type * 0.37;
/** From the edge of a bar to its value. */
const INSET = 10;

function Bar({ bar, axis, until, picked, covered }: BarProps) {
  const isSelected = useIsSelected(bar.startTs);
  const start = clamped(axis, axis.x(bar.from));
  const end = bar.to === null ? axis.right : clamped(axis, axis.x(bar.to));
  const width = Math.max(1, end - start - 1);
  const begins = axis.x(bar.from) >= axis.left;
  const room = Math.min(end, until ?? end) - start - INSET - 4;
  const word = fitting(bar.value, room, axis.type);
  const half = Math.max(PLATE.least, textWidth(word, axis.type, true) + 14) / 2;
  // A value that the plate would cut in half: the plate has it, or is about to leave it.
  const isFree =
    start + INSET > covered + half ||
    start + INSET + textWidth(word, axis.type, true) < covered - half;
  return (
    <g
      className="chronicle-bar"
      data-kind={bar.kind}
      data-txn={bar.startTs}
      data-selected={isSelected || undefined}
      data-picked={picked || undefined}
      onClick={() => select({ type: 'transaction', startTs: bar.startTs })}
    >
      <title>{bar.says}</title>
      {bar.kind === 'deleted' ? (
        <path className="chronicle-gone" d={`M${start + 8} ${axis.bar / 2}H${end}`} />
      ) : (
        <rect x={start + 0.75} y={0.75} width={width} height={axis.bar - 1.5} rx={2} />
      )}
      {begins && bar.kind !== 'collected' && (
        <path className="chronicle-commit" d={`M${start} 0V${axis.bar}`} />
      )}
      {word !== '' && isFree && bar.kind !== 'collected' && (
        <text x={start + INSET} y={baseline(axis)}>
          {word}
        </text>
      )}
    </g>
  );
}

const TEXT = 13;

/** As much of the word as has room; nothing where that would be a letter and a dot. */
function fitting(word: string, room: number, size: number): string {
  const part = clippedTo(word, size, room, true);
  return part === word || part.length > 3 ? part : '';
}

interface LockProps {
  readonly lock: LockModel;
  readonly axis: Axis;
  readonly covered: number;
}

function OpenLock({ lock, axis, covered }: LockProps) {
  const isSelected = useIsSelected(lock.startTs);
  const start = clamped(axis, axis.x(lock.from));
  const width = axis.right - start;
  const word = t('locked by {by}', { by: lock.by });
  const wide = textWidth(word, TEXT, true) + 30;
  // The words are on the side of the plate that has more room.
  const half = PLATE.most / 2;
  const before = Math.min(axis.right, covered - half) - start;
  const after = axis.right - Math.max(start, covered + half);
  const room = covered < start - half ? width : Math.max(before, after);
  const left = room === before ? start : axis.right - room;
  if (axis.x(lock.from) > axis.right) return null;
  return (
    <g
      className="chronicle-lock"
      data-txn={lock.startTs}
      data-selected={isSelected || undefined}
      onClick={() => select({ type: 'transaction', startTs: lock.startTs })}
    >
      <title>{word}</title>
      <rect x={start} y={0.75} width={width} height={axis.bar - 1.5} rx={2} />
      {room > wide && (
        <g transform={`translate(${left + (room - wide) / 2} 0)`}>
          <rect className="chronicle-lock-ground" y={3} width={wide} height={axis.bar - 6} />
          <path className="chronicle-knot" d={`M6 ${axis.bar / 2}l6 -6l6 6l-6 6Z`} />
          <text x={24} y={axis.bar / 2 + 5}>
            {word}
          </text>
        </g>
      )}
    </g>
  );
}

function Plate({ plate, x, axis }: { plate: PlateModel; x: number; axis: Axis }) {
  const height = axis.bar - PLATE.inside;
  if (x < axis.left || x > axis.right + 1) return null;
  const word = fitting(plate.word, PLATE.most - 12, axis.type) || plate.word.slice(0, 2);
  const width = Math.max(PLATE.least, textWidth(word, axis.type, true) + axis.type + 1);
  return (
    <g
      className="chronicle-plate"
      data-kind={plate.kind}
      transform={`translate(${x - width / 2} ${PLATE.inside / 2})`}
    >
      <title>{plate.says}</title>
      <rect width={width} height={height} rx={3} />
      <text x={width / 2} y={baseline(axis) - PLATE.inside / 2} textAnchor="middle">
        {word}
      </text>
    </g>
  );
}
