// The handles of the figure Logs: an entry to drop on a follower, and a store's power switch.

import { fitted } from '../../../../language/text-width.ts';
import { t } from '../../../../language/translate.ts';
import type { Column } from '../../../../projections/pictures/figures/logs/logs-columns.ts';
import type { LogsFacts } from '../../../../projections/pictures/figures/logs/logs-facts.ts';
import { nodeName } from '../../../../projections/state/format.ts';
import type { HandleValue } from '../../../../scenes/scene-format.ts';
import type { Box, Point } from '../../../drawing/geometry.ts';
import { leastType, type Held } from '../kit/drawing.ts';
import { Handle, handleSize } from '../kit/handle.tsx';
import { Arrow, Label, Tile } from '../kit/sheet.tsx';
import { boxOver } from './logs-layout.ts';
import type { LogsSheet } from './logs-sheet.ts';

/** The places of the leader's newest entry, as numbers of a column and of rows. */
export interface Copy {
  readonly held: Held;
  readonly column: number;
  readonly source: number;
  /** These rows are among the handle's values and still lack the entry. */
  readonly targets: readonly number[];
  /** The handle rests in this row's empty place, or beside the logs if there is none. */
  readonly home: number | null;
}

export function copyOf(facts: LogsFacts, columns: readonly Column[], held: Held): Copy | null {
  const source = facts.rows.findIndex(({ store }) => store === facts.leader);
  const column = columns.findLastIndex(({ cells }) => (cells[source] ?? null) !== null);
  const cells = columns[column]?.cells;
  if (cells === undefined) return null;
  const free = cells.flatMap((cell, row) => (cell === null || cell.kind === 'held' ? [row] : []));
  const targets = free.filter((row) => held.values.includes(facts.rows[row]?.store ?? ''));
  const home = free.find((row) => !targets.includes(row)) ?? null;
  return { held, column, source, targets, home };
}

const middle = ({ x, y, width, height }: Box): Point => ({ x: x + width / 2, y: y + height / 2 });

function homeOf({ layout }: LogsSheet, { column, source, home }: Copy): Point {
  const box = boxOver(layout, [column, home ?? source]);
  return middle(home === null ? { ...box, ...layout.side } : box);
}

export function DropPlaces({ sheet, copy }: { sheet: LogsSheet; copy: Copy }) {
  const { layout } = sheet;
  const { narrow } = layout;
  const boxes = copy.targets.map((row) => boxOver(layout, [copy.column, row]));
  const [first] = boxes;
  if (first === undefined) return null;
  const source = boxOver(layout, [copy.column, copy.source]);
  const home = homeOf(sheet, copy);
  const isBetween = copy.home === copy.source + 1;
  // The arrow never crosses a row that has the entry already.
  const end = copy.targets[0] === copy.source + 2 ? first.y : home.y;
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
      {boxes.map((box) => {
        const wordings = [t('Drop it here'), t('Drop here'), t('Here')];
        const { text, size } = fitted(
          wordings,
          [leastType(narrow), leastType(narrow) + 1],
          box.width - 4,
        );
        return (
          <g key={box.y}>
            <Tile {...box} hue="replication" look="dashed" />
            <Label {...middle(box)} size={size} anchor="middle" hue="replication" ink="hue">
              {text}
            </Label>
          </g>
        );
      })}
    </>
  );
}

export function CopyHandle({ sheet, copy }: { sheet: LogsSheet; copy: Copy }) {
  const { facts, layout } = sheet;
  const { narrow, gap } = layout;
  const { held, column, targets } = copy;
  if (targets.length === 0) return null;
  const values = targets.map((row) => facts.rows[row]?.store ?? '');
  const boxOf = (value: HandleValue): Box =>
    boxOver(layout, [column, facts.rows.findIndex(({ store }) => store === value)]);
  const room = copy.home === null ? layout.side.width : boxOf(values[0] ?? '').width;
  const label = (value: HandleValue): string =>
    handleSize(held.label(value), narrow).width <= room + gap ? held.label(value) : t('Copy');
  return (
    <>
      {values.map((store) => (
        <rect
          key={store}
          className="logs-drop-place"
          {...boxOf(store)}
          onClick={() => held.move(store)}
        />
      ))}
      <Handle
        held={{ ...held, values, label }}
        spot={(value) => middle(boxOf(value))}
        home={homeOf(sheet, copy)}
        narrow={narrow}
        within={layout.width}
        name={held.label(values[0] ?? '')}
      />
    </>
  );
}

export function PowerSwitch({ sheet, held }: { sheet: LogsSheet; held: Held }) {
  const { facts, layout } = sheet;
  const { side, narrow } = layout;
  const row = layout.rows[facts.rows.findIndex(({ store }) => store === held.of)];
  if (row === undefined) return null;
  const y = row.y + row.height / 2;
  const other = held.values.find((value) => value !== held.value) ?? '';
  const spot = (value: HandleValue): Point => {
    const half = handleSize(held.label(value), narrow).width / 2;
    return { x: value === held.values[0] ? side.x + half : side.x + side.width - half, y };
  };
  const { height } = handleSize('', narrow);
  return (
    <>
      <rect
        className="logs-power-track"
        {...side}
        y={y - height / 2 + 4}
        height={height - 8}
        rx={height / 2 - 4}
        onClick={() => held.move(other)}
      />
      <Handle
        held={held}
        spot={spot}
        narrow={narrow}
        within={layout.width}
        name={t('Power of {store}', { store: nodeName(held.of ?? '') })}
      />
    </>
  );
}
