// The draggable controls (handles) of the Logs figure: an entry to drop on a follower, and a store's power switch.

import { fitted } from '../../../../language/text-width.ts';
import { t } from '../../../../language/translate.ts';
import type { LogsColumn } from '../../../../projections/pictures/figures/logs/logs-columns.ts';
import type { LogsFacts } from '../../../../projections/pictures/figures/logs/logs-facts.ts';
import { nodeName } from '../../../../projections/state/format.ts';
import type { HandleValue } from '../../../../scenes/scene-format.ts';
import { centreOf, type Box, type Point } from '../../../drawing/geometry.ts';
import { minFontSize, type FigureHandle, type HandleRef } from '../kit/drawing.ts';
import { handleSize } from '../../../drawing/handle.tsx';
import { Arrow, LabeledTile } from '../kit/primitives.tsx';
import { boxOver } from './logs-layout.ts';
import type { LogsContext } from './logs-context.ts';

/** The column and row indexes for dragging a copy of the leader's newest entry. */
export interface CopyHandlePlan {
  /** The handle. Its values are the stores that the entry can be dropped on. */
  readonly control: HandleRef;
  readonly column: number;
  readonly source: number;
  /** The rows that are valid drop targets and do not have the entry yet. */
  readonly targets: readonly number[];
  /** The row whose empty cell holds the handle when it is not being dragged, or null if it sits beside the logs. */
  readonly home: number | null;
}

export function copyPlanOf(
  facts: LogsFacts,
  columns: readonly LogsColumn[],
  control: HandleRef,
): CopyHandlePlan | null {
  const source = facts.rows.findIndex(({ store }) => store === facts.leader);
  const column = columns.findLastIndex(({ cells }) => (cells[source] ?? null) !== null);
  const cells = columns[column]?.cells;
  if (cells === undefined) return null;
  const free = cells.flatMap((cell, row) => (cell === null || cell.kind === 'held' ? [row] : []));
  const targets = free.filter((row) => control.values.includes(facts.rows[row]?.store ?? ''));
  const home = free.find((row) => !targets.includes(row)) ?? null;
  return { control, column, source, targets, home };
}

function restingPoint({ layout }: LogsContext, { column, source, home }: CopyHandlePlan): Point {
  const box = boxOver(layout, [column, home ?? source]);
  return centreOf(home === null ? { ...box, ...layout.side } : box);
}

export function DropTargets({ context, copy }: { context: LogsContext; copy: CopyHandlePlan }) {
  const { facts, layout } = context;
  const minSize = minFontSize(layout.narrow);
  const [first] = copy.targets;
  if (first === undefined) return null;
  const source = boxOver(layout, [copy.column, copy.source]);
  const home = restingPoint(context, copy);
  const isBetween = copy.home === copy.source + 1;
  // End the arrow at the handle if reaching the target would cross a row that already has the entry.
  const end = first === copy.source + 2 ? boxOver(layout, [copy.column, first]).y : home.y;
  return (
    <>
      {isBetween && (
        <Arrow
          from={{ x: home.x, y: source.y + source.height }}
          to={{ x: home.x, y: end }}
          hue="replication"
        />
      )}
      {copy.home === null && (
        <Arrow from={{ x: source.x + source.width, y: home.y }} to={home} hue="replication" />
      )}
      {copy.targets.map((row) => {
        const box = boxOver(layout, [copy.column, row]);
        const wordings = [t('Drop it here'), t('Drop here'), t('Here')];
        const words = fitted(wordings, [minSize, minSize + 1], box.width - 4);
        const drop = (): void => copy.control.move(facts.rows[row]?.store ?? '');
        return (
          <g key={row} className="logs-drop-place" onClick={drop}>
            <LabeledTile box={box} hue="replication" look="dashed" weight={400} {...words} />
          </g>
        );
      })}
    </>
  );
}

export function copyHandles(context: LogsContext, copy: CopyHandlePlan | null): FigureHandle[] {
  if (copy === null || copy.targets.length === 0) return [];
  const { facts, layout } = context;
  const { narrow, gap } = layout;
  const { control, column, targets } = copy;
  const values = targets.map((row) => facts.rows[row]?.store ?? '');
  const boxOf = (value: HandleValue): Box =>
    boxOver(layout, [column, facts.rows.findIndex(({ store }) => store === value)]);
  const available = copy.home === null ? layout.side.width : boxOf(values[0] ?? '').width;
  const label = (value: HandleValue): string =>
    handleSize(control.label(value), narrow).width <= available + gap
      ? control.label(value)
      : t('Copy');
  const spot = (value: HandleValue): Point => centreOf(boxOf(value));
  const name = control.label(values[0] ?? '');
  return [
    { control: { ...control, values, label }, spot, home: restingPoint(context, copy), name },
  ];
}

export function powerHandles(
  { facts, layout }: LogsContext,
  handles: readonly HandleRef[],
): FigureHandle[] {
  const { side, narrow } = layout;
  return handles.flatMap((control) => {
    const row = layout.rows[facts.rows.findIndex(({ store }) => store === control.of)];
    if (control.place !== 'power' || row === undefined) return [];
    const y = row.y + row.height / 2;
    const spot = (value: HandleValue): Point => {
      const half = handleSize(control.label(value), narrow).width / 2;
      return { x: value === control.values[0] ? side.x + half : side.x + side.width - half, y };
    };
    return { control, spot, name: t('Power of {store}', { store: nodeName(control.of ?? '') }) };
  });
}

export function PowerTrack({ context, handle }: { context: LogsContext; handle: FigureHandle }) {
  const { control, spot } = handle;
  const other = control.values.find((value) => value !== control.value) ?? '';
  const height = handleSize('', context.layout.narrow).height - 8;
  const box = { ...context.layout.side, y: spot(other).y - height / 2, height };
  return (
    <rect
      className="logs-power-track"
      {...box}
      rx={height / 2}
      onClick={() => control.move(other)}
    />
  );
}
