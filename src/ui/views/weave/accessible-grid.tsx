// The grid over the cells: a name for each replica, arrows to move between them, Enter to select one, and the names of
// stores and Regions. Dragging a replica or a leader to another store asks PD for the move.

import { memo, useMemo, useRef, useState, type CSSProperties, type KeyboardEvent } from 'react';
import { t } from '../../../language/translate.ts';
import { equalPlain } from '../../../base/plain.ts';
import { series } from '../../../projections/state/format.ts';
import { untilChange } from '../../../projections/state/until-change.ts';
import type { RegionId } from '../../../tikv/ids.ts';
import { placeOf } from '../../drawing/place.ts';
import { useLive, useModel } from '../../state/cluster/live.ts';
import { useTouch } from '../controls/use-touch.ts';
import { select, setViewer, useViewer } from '../../state/selection/viewer-store.ts';
import type { Column } from './columns.ts';
import { NodeName, RegionName } from '../controls/named-thing.tsx';
import { focusByArrows } from '../../components/arrow-focus.ts';
import {
  isArrow,
  stepFrom,
  twinModel,
  type Place,
  type TwinCell,
} from './accessible-grid-model.ts';
import { DropPlace, useDrag } from './weave-drag.tsx';
import { cellBox, type Row, type WeaveLayout } from './weave-layout.ts';
import type { WeaveShape } from './weave-shape.ts';

export interface TwinProps {
  readonly layout: WeaveLayout<RegionId>;
  readonly shape: WeaveShape;
}

/** Chooses a replica: its Region is the one that all views look at, its store the thing inspected. */
function choose(place: Place): void {
  setViewer({ region: place.region });
  select({ type: 'node', node: place.store });
}

export const WeaveTwin = memo(function WeaveTwin({ layout, shape }: TwinProps) {
  const { source } = useLive();
  const [focus, setFocus] = useState<Place | null>(null);
  const stores = shape.stores.map(({ node }) => node);
  const regions = shape.regions.map(({ id }) => id);
  const middle = Math.max(0, focus === null ? 0 : regions.indexOf(focus.region));
  const key = `${stores.join(' ')} ${regions.join(' ')}`;
  const model = useModel(
    useMemo(
      () => untilChange((world) => twinModel(world, stores, regions, middle)),
      // The key stands for both lists.
      // oxlint-disable-next-line react/exhaustive-deps
      [key, middle],
    ),
  );
  const grid = useRef<HTMLDivElement>(null);
  const { drag, cancel, handlers } = useDrag(layout, grid);
  const first = model.rows.flatMap(({ cells }) => cells)[0] ?? null;
  const current = focus ?? first;
  const columns = columnsById(layout);

  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key === 'Escape' && drag !== null) {
      event.stopPropagation();
      return cancel();
    }
    if (current === null || !(event.target as HTMLElement).matches('[role=gridcell]')) return;
    if (event.key === 'Enter' || event.key === ' ') {
      event.preventDefault();
      event.stopPropagation();
      return choose(current);
    }
    if (!isArrow(event.key)) return;
    event.preventDefault();
    const holds = ({ store, region }: Place) =>
      source.world.replicas[store]?.[region] !== undefined;
    const next = stepFrom(current, event.key, { stores, regions, holds });
    if (next === null) return;
    setFocus(next);
    requestAnimationFrame(() =>
      grid.current
        ?.querySelector<HTMLElement>(`[data-cell="${next.store} ${next.region}"]`)
        ?.focus(),
    );
  };
  return (
    <div
      ref={grid}
      className="weave-twin"
      role="grid"
      aria-label={t('Replicas: a row for each store, a column for each Region')}
      aria-colcount={model.columns + 1}
      onKeyDown={onKeyDown}
      data-dragging={drag !== null || undefined}
      {...handlers}
    >
      <ColumnHeads layout={layout} shape={shape} />
      {drag !== null && <DropPlace drag={drag} layout={layout} />}
      {model.rows.map(({ store, cells }) => {
        const row = layout.rows.find(({ name }) => name === store);
        return row === undefined ? null : (
          <div key={store} role="row">
            <RowHead row={row} layout={layout} shape={shape} />
            {cells.map((cell) => {
              const column = columns.get(cell.region);
              return column === undefined ? null : (
                <Cell
                  key={cell.region}
                  cell={cell}
                  style={placeOf(cellBox(column, row))}
                  stop={current?.store === store && current.region === cell.region}
                  onFocus={setFocus}
                />
              );
            })}
          </div>
        );
      })}
    </div>
  );
});

function columnsById(layout: WeaveLayout<RegionId>): Map<RegionId, Column<RegionId>> {
  return new Map(layout.columns.flatMap((column) => column.ids.map((id) => [id, column] as const)));
}

/** A button over the name of each Region that has room for one, or under its flag. */
function ColumnHeads({ layout, shape }: TwinProps) {
  const { regionsY, flagsY, rulerY, cloth } = layout;
  const wide = layout.columns.filter(({ level, look }) => level <= 1 || look !== 'quiet');
  if (wide.length === 0 || shape.regions.length === 0) return null;
  return (
    <div role="row" onKeyDown={focusByArrows('button')}>
      {wide.map((column, i) => {
        const [id] = column.ids;
        if (id === undefined) return null;
        const place = layout.columns.indexOf(column);
        const top = regionsY === null ? (flagsY ?? rulerY) : regionsY - 15;
        return (
          <span role="columnheader" key={id} aria-colindex={place + 2}>
            <RegionName
              region={id}
              className="weave-column-head"
              tabIndex={i === 0 ? 0 : -1}
              aria-label={t('Region {id}', { id })}
              style={placeOf({
                x: column.x - 2,
                y: top,
                width: Math.max(16, column.width - 4),
                height: regionsY === null ? cloth.y - top : 22,
              })}
            />
          </span>
        );
      })}
    </div>
  );
}

function RowHead({ row, layout, shape }: TwinProps & { row: Row }) {
  const head = shape.stores.find(({ node }) => node === row.name);
  const words = series([
    ...(head?.out === null ? [head.leads, head.replicas] : [head?.out.join(' ') ?? '']),
    ...(head?.state === null || head?.state === undefined
      ? []
      : [t('{state} to PD', { state: head.state })]),
    ...(head?.place === null || head?.place === undefined ? [] : [head.place[1]]),
  ]);
  return (
    <span role="rowheader">
      <NodeName
        node={row.name}
        className="weave-row-head"
        style={placeOf({
          x: layout.headX - 8,
          y: row.cellY,
          width: layout.cloth.x - layout.headX - 2,
          height: row.cellHeight,
        })}
        aria-label={`${head?.name ?? row.name}, ${words}`}
        title={words}
      />
    </span>
  );
}

interface CellProps {
  readonly cell: TwinCell;
  readonly style: CSSProperties;
  readonly stop: boolean;
  readonly onFocus: (place: Place) => void;
}

const Cell = memo(function Cell({ cell, style, stop, onFocus }: CellProps) {
  const { store, region, ariaLabel, column } = cell;
  const { chooseNode } = useTouch(null);
  const chosen = useViewer(
    (viewer) =>
      viewer.region === region &&
      viewer.selection?.type === 'node' &&
      viewer.selection.node === store,
  );
  return (
    <div
      role="gridcell"
      className="weave-cell"
      data-cell={`${store} ${region}`}
      data-leads={cell.leads}
      data-mark={cell.mark}
      data-chosen={chosen}
      aria-selected={chosen}
      aria-colindex={column + 1}
      aria-label={ariaLabel}
      title={ariaLabel}
      tabIndex={stop ? 0 : -1}
      style={style}
      onFocus={() => onFocus({ store, region })}
      onClick={() => {
        if (useViewer.getState().tool === null) choose({ store, region });
        else chooseNode(store);
      }}
    />
  );
}, equalPlain);
