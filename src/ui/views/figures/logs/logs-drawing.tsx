// Draws the Logs figure, with a row for each replica's Raft log and a side panel for whatever the lesson step is about.

import { grown } from '../../../drawing/geometry.ts';
import { t } from '../../../../language/translate.ts';
import type { LogsColumn } from '../../../../projections/pictures/figures/logs/logs-columns.ts';
import type {
  LogsFacts,
  LogsRow,
} from '../../../../projections/pictures/figures/logs/logs-facts.ts';
import { statusLabel } from '../../../../projections/pictures/figures/logs/logs-labels.ts';
import { nodeName } from '../../../../projections/state/format.ts';
import type { DrawingProps } from '../kit/drawing.ts';
import { cardLook, NameCard } from '../kit/name-card.tsx';
import { FigureSvg, Markable, Tile, Title } from '../kit/primitives.tsx';
import { ClientRow, RowCells } from './log-cells.tsx';
import { ColumnFrames, CommitBand, isCounted } from './log-columns.tsx';
import {
  copyHandles,
  copyPlanOf,
  DropTargets,
  powerHandles,
  PowerTrack,
  type CopyHandlePlan,
} from './logs-handles.tsx';
import { areReadable, boxOver, logsLayout, type LogsSidePanel } from './logs-layout.ts';
import type { LogsContext } from './logs-context.ts';
import { LinkBetween } from './marked-link.tsx';
import { NextWinners } from './next-winners-panel.tsx';
import { CommitPoints, DataColumn, ReadIndex, ReadProgress } from './read-parts.tsx';
import { LOGS } from '../../../../projections/pictures/figures/logs/logs-figure.ts';
import { figureView } from '../figure-view.tsx';

interface RowProps {
  readonly context: LogsContext;
  readonly row: LogsRow;
  readonly at: number;
  readonly copy: CopyHandlePlan | null;
}

function LogRow({ context, row, at, copy }: RowProps) {
  const { layout, columns, isMarked } = context;
  const store = `store:${row.store}`;
  const log = `log:${row.store}`;
  const last = columns.findLastIndex(({ from }) => from <= row.last);
  const band = layout.rows[at];
  if (band === undefined) return null;
  return (
    <>
      <NameCard
        name={nodeName(row.store)}
        status={statusLabel(row)}
        look={row.status === 'cut-off-leader' ? 'leader' : cardLook(row.status)}
        refs={[store]}
        box={{ ...layout.cards, ...band }}
        narrow={layout.narrow}
        isMarked={isMarked(store)}
      />
      <RowCells context={context} row={row} at={at} reserved={copy?.column ?? null} />
      {isMarked(log) && last >= 0 && (
        <Markable refs={[log]}>
          <Tile
            {...grown(boxOver(layout, [0, at], [last, at]), layout.rowGap / 2 - 2)}
            hue="ink"
            look="frame"
            radius={8}
            isMarked
          />
        </Markable>
      )}
    </>
  );
}

/** Chooses the panel beside the logs. Only one fits, and interactive panels take priority. */
function sideOf(
  { facts, handles, isSecret }: DrawingProps<LogsFacts>,
  copy: CopyHandlePlan | null,
): LogsSidePanel | null {
  if (handles.some(({ place }) => place === 'power')) return 'power';
  if (copy !== null && copy.home === null) return 'copy';
  if (facts.data !== null) return facts.read === null ? 'data' : 'read';
  if (facts.link !== null) return 'link';
  return facts.showsWinners && facts.forecasts.length > 0 && !isSecret ? 'winners' : null;
}

function planFor(props: DrawingProps<LogsFacts>, columns: readonly LogsColumn[]) {
  const { facts, narrow, isMarked, handles } = props;
  const { rows, subject, writes } = facts;
  const isAboutSubject = isMarked('mark:majority') || isMarked('mark:lost');
  const marked = columns.map(
    ({ from }) =>
      isMarked(`entry:${from}`) ||
      rows.some(({ store }) => isMarked(`entry:${store}/${from}`)) ||
      (isAboutSubject && from === subject?.entry.index),
  );
  const copyHandle = handles.find(({ place }) => place === 'copy');
  const copy = copyHandle === undefined ? null : copyPlanOf(facts, columns, copyHandle);
  const side = sideOf(props, copy);
  const needs = {
    space: props.space,
    narrow,
    rows: rows.length,
    marked,
    side,
    hasClient: writes !== null,
    hasRead: facts.read !== null,
    hasFoot: facts.showsCounts && columns.some(isCounted),
  };
  return { columns, copy, needs };
}

/** Returns the layout with as many columns as remain readable. With the link or copy panel open, only two fit on a phone. */
function bestPlan(props: DrawingProps<LogsFacts>) {
  const { columns, fewColumns } = props.facts;
  const all = planFor(props, columns);
  if (!props.narrow && areReadable(all.needs)) return all;
  const few = planFor(props, fewColumns);
  const { side, marked } = few.needs;
  const canDrop = (side === 'link' || side === 'copy') && marked[0] === false;
  return canDrop && !areReadable(few.needs) ? planFor(props, fewColumns.slice(1)) : few;
}

function subtitle({ read, terms, rows }: LogsFacts): string {
  if (read !== null)
    return t('a green line shows how far each store knows its log to be committed');
  if (rows.length === 1) return t('inside one store');
  return terms.length > 1
    ? t('the stronger the color, the newer the term')
    : t('one row for each store, with the newest entry at the right');
}

function LogsDrawing(props: DrawingProps<LogsFacts>) {
  const { facts, isMarked, isSecret, handles } = props;
  const { rows, link, read, data } = facts;
  const { columns, copy, needs } = bestPlan(props);
  const { marked, side } = needs;
  const hasData = side === 'data' || side === 'read';
  const layout = logsLayout(needs);
  const context = { facts, columns, marked, layout, isMarked, isSecret };
  const switches = powerHandles(context, handles);
  const placed = [...copyHandles(context, copy), ...switches];
  return (
    <FigureSvg width={layout.width} height={layout.height} narrow={layout.narrow} handles={placed}>
      {layout.title !== null && (
        <Title
          x={layout.cards.x}
          y={layout.title}
          width={layout.side.x + (hasData ? layout.side.width : 0) - layout.cards.x}
          narrow={false}
          about={subtitle(facts)}
        >
          {data === null ? t('Logs') : t('Logs and data')}
        </Title>
      )}
      {read !== null && <ReadIndex context={context} read={read} />}
      <CommitBand context={context}>
        {rows.map((row, at) => (
          <LogRow key={row.store} context={context} row={row} at={at} copy={copy} />
        ))}
      </CommitBand>
      <ColumnFrames context={context} />
      <ClientRow context={context} />
      {read !== null && <CommitPoints context={context} read={read} />}
      {read !== null && <ReadProgress context={context} read={read} />}
      {data !== null && hasData && <DataColumn context={context} data={data} />}
      {copy !== null && <DropTargets context={context} copy={copy} />}
      {switches.map((handle) => (
        <PowerTrack key={handle.control.name} context={context} handle={handle} />
      ))}
      {side === 'winners' && <NextWinners context={context} />}
      {side === 'link' && link !== null && <LinkBetween context={context} link={link} />}
    </FigureSvg>
  );
}

export const LogsView = figureView('logs', LOGS, LogsDrawing);
