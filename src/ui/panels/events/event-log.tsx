// Renders the event log as a virtualized space–time table, with a column for each node and a row for each event. Hovering
// a row highlights its causes and effects, and clicking it jumps to its time and subject.

import {
  memo,
  useCallback,
  useLayoutEffect,
  useMemo,
  useRef,
  useState,
  type KeyboardEvent,
} from 'react';
import { t } from '../../../language/translate.ts';
import type { World } from '../../../projections/state/world.ts';
import { clock, nameAmong, series } from '../../../projections/state/format.ts';
import { lineKey, lineText, type ListLine } from '../../../projections/topics/wording/line.ts';
import type { NodeId } from '../../../tikv/ids.ts';
import { Button } from '../../components/button.tsx';
import { useAllLines, useLive, useLiveModel, usePastView } from '../../state/cluster/live.ts';
import { useLinesForScene } from '../../state/lesson/scene-lines.ts';
import { toggleEventColumns } from '../../state/selection/panels.ts';
import { GlyphMark } from '../job-frame/glyph.tsx';
import { PanelHead } from '../job-frame/panel-frame.tsx';
import { LogFilters } from './log-filters.tsx';
import {
  logColumnsOf,
  EVERYTHING,
  filtered,
  marksOf,
  type LogFilter,
} from '../../components/log-rows.ts';
import { goTo, LINK_WORDS, linkOf, useLinks, type CausalLink } from './log-links.ts';
import { useRowWindow } from '../../components/row-window.ts';
import { px } from '../../drawing/place.ts';

const ROW_HEIGHT = 26;
/** Tall enough for a touch target and two lines of text. */
const PHONE_ROW_HEIGHT = 48;
const COLUMN_WIDTH = 34;

const nodesOf = (world: World): NodeId[] => logColumnsOf(Object.keys(world.nodes));
const regionsOf = (world: World): number[] => Object.keys(world.regions).map(Number);

/** On a phone, the log is a single list. A tap highlights a row's causes and effects, and a button jumps to its time. */
export function EventLog({ phone = false }: { phone?: boolean }) {
  const [filter, setFilter] = useState<LogFilter>(EVERYTHING);
  const columns = useLiveModel(nodesOf);
  const regions = useLiveModel(regionsOf);
  const lines = useLinesForScene(useAllLines());
  const shown = useMemo(() => filtered(lines, filter), [lines, filter]);
  const nodeButtons = columns.map((node) => (
    <button
      key={node}
      type="button"
      className={phone ? 'chip' : 'log-node-filter'}
      aria-pressed={filter.node === node}
      aria-label={t('Only {node}', { node: nameAmong(columns, node) })}
      onClick={() => setFilter({ ...filter, node: filter.node === node ? null : node })}
    >
      {nameAmong(columns, node)}
    </button>
  ));
  return (
    <section className={phone ? 'job log-list' : 'job event-log'} aria-label={t('Event log')}>
      <PanelHead title={t('Events')}>
        <Button
          look="plain small"
          hint={t('Back to the plain list')}
          shortcut="L"
          onClick={toggleEventColumns}
        >
          {t('List')}
        </Button>
      </PanelHead>
      <LogFilters filter={filter} onFilter={setFilter} regions={regions} shown={shown.length} />
      {phone ? (
        <div className="log-nodes" role="group" aria-label={t('Which node')}>
          {nodeButtons}
        </div>
      ) : (
        <div className="log-columns" style={{ gridTemplateColumns: templateOf(columns) }}>
          <span>{t('time')}</span>
          <span className="log-names">{nodeButtons}</span>
          <span className="log-words ellipsis">{t('what happens')}</span>
        </div>
      )}
      <div className="log-window">
        {phone ? <List lines={shown} /> : <Rows lines={shown} columns={columns} />}
      </div>
    </section>
  );
}

interface RowsProps {
  readonly lines: readonly ListLine[];
  readonly columns: readonly NodeId[];
}

/** Tracks the visible rows and the active one. `trace(line)` puts that line's cause and effects in `highlight`. */
function useRows(lines: readonly ListLine[], minRowHeight: number) {
  const { source } = useLive();
  const past = usePastView();
  const [active, setActive] = useState<string | null>(null);
  const view = useRowWindow(lines.length, minRowHeight, {
    anchorTo: 'end',
    followOnAppend: true,
    scrollEndThreshold: minRowHeight,
  });
  const { list } = view;
  const height = list.scrollRect?.height ?? 0;
  const lastHeight = useRef(Infinity);
  // Start at the end, and stay there if the box shrinks, as it does when the “viewing the past” bar appears.
  useLayoutEffect(() => {
    if (list.isAtEnd(lastHeight.current - height + 1)) list.scrollToEnd();
    lastHeight.current = height;
  }, [list, height]);
  const { highlight, trace } = useLinks(source);
  const rows = list.getVirtualItems().map(({ index: at, start: top }) => {
    const line = lines[at]!;
    const key = lineKey(line);
    return {
      key,
      line,
      at,
      top,
      link: linkOf(highlight, key),
      active: active === key,
      later: past !== null && line.n >= past.records,
    };
  });
  return { ...view, height, source, highlight, trace, active, setActive, rows };
}

const EmptyNote = ({ lines }: { lines: readonly ListLine[] }) =>
  lines.length === 0 && <p className="panel-empty log-none">{t('No such event yet.')}</p>;

function List({ lines }: { lines: readonly ListLine[] }) {
  const { box, rowHeight, trace, setActive, rows } = useRows(lines, PHONE_ROW_HEIGHT);
  const choose = useCallback(
    (line: ListLine) => {
      setActive(lineKey(line));
      trace(line);
    },
    [trace, setActive],
  );
  return (
    <div ref={box} className="log-rows">
      <ol
        aria-label={t('Events, oldest first')}
        style={{ height: lines.length * rowHeight, position: 'relative' }}
      >
        {rows.map(({ key, ...row }) => (
          <Item key={key} {...row} count={lines.length} onChoose={choose} />
        ))}
      </ol>
      <EmptyNote lines={lines} />
    </div>
  );
}

function Rows({ lines, columns }: RowsProps) {
  const view = useRows(lines, ROW_HEIGHT);
  const { source, box, height, rowHeight, list, rows } = view;
  const { highlight, trace, active, setActive } = view;
  const indexOf = (key: string | null | undefined) =>
    key === null || key === undefined ? -1 : lines.findLastIndex((line) => lineKey(line) === key);
  const index = indexOf(active);

  const activateRow = (at: number) => {
    const line = lines[at];
    if (line === undefined) return;
    setActive(lineKey(line));
    trace(line);
    list.scrollToIndex(at);
  };
  const go = useCallback(
    (line: ListLine) => {
      setActive(lineKey(line));
      goTo(source, line);
    },
    [source, setActive],
  );
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.ctrlKey || event.altKey || event.metaKey) return;
    const page = Math.max(1, Math.floor(height / rowHeight) - 1);
    const line = lines[index];
    const to = targetIndex(event.key, index < 0 ? lines.length : index, page, lines.length);
    if (to !== null) activateRow(to);
    else if (event.key === 'ArrowLeft') activateRow(indexOf(highlight.cause));
    else if (event.key === 'ArrowRight') activateRow(indexOf([...highlight.effects][0]));
    else if (event.key === 'Enter' && line !== undefined) go(line);
    else return;
    event.preventDefault();
    event.stopPropagation();
  };

  return (
    <div
      ref={box}
      className="log-rows"
      role="grid"
      tabIndex={0}
      aria-label={t(
        'Events, oldest first. Left arrow: the cause. Right arrow: what it caused. Enter: go there.',
      )}
      aria-rowcount={lines.length}
      aria-activedescendant={rows.some((row) => row.active) ? rowId(active) : undefined}
      onKeyDown={onKeyDown}
      onMouseLeave={() => trace(null)}
    >
      <div role="rowgroup" style={{ height: lines.length * rowHeight, position: 'relative' }}>
        {rows.map(({ key, ...row }) => (
          <Row key={key} {...row} columns={columns} onPoint={trace} onGo={go} />
        ))}
      </div>
      <EmptyNote lines={lines} />
    </div>
  );
}

/** The row index that a key moves to, or null if it is not a navigation key. */
function targetIndex(key: string, from: number, page: number, count: number): number | null {
  const step = {
    ArrowDown: 1,
    ArrowUp: -1,
    PageDown: page,
    PageUp: -page,
    Home: -count,
    End: count,
  }[key];
  return step === undefined ? null : Math.min(count - 1, Math.max(0, from + step));
}

// Untranslated: this is a CSS value.
const templateOf = (columns: readonly NodeId[]): string =>
  `${px(64)} ${px(columns.length * COLUMN_WIDTH)} 1fr`;

const rowId = (key: string | null): string => `log-row-${(key ?? '').replace(' ', '-')}`;

interface RowProps {
  readonly line: ListLine;
  readonly at: number;
  readonly top: number;
  readonly link: CausalLink;
  readonly active: boolean;
  /** Whether the event happens after the past moment that the user is viewing. */
  readonly later: boolean;
}

interface GridRowProps extends RowProps {
  readonly columns: readonly NodeId[];
  readonly onPoint: (line: ListLine | null) => void;
  readonly onGo: (line: ListLine) => void;
}

const Row = memo(function Row(props: GridRowProps) {
  const { line, columns, link } = props;
  const marks = marksOf(line, columns);
  const middle = (column: number) => column * COLUMN_WIDTH + COLUMN_WIDTH / 2;
  const width = columns.length * COLUMN_WIDTH;
  const words = lineText(line);
  return (
    <div
      id={rowId(lineKey(line))}
      className="log-row"
      role="row"
      aria-rowindex={props.at + 1}
      aria-selected={props.active}
      data-link={link ?? undefined}
      data-later={props.later || undefined}
      data-kind={line.family}
      style={{ top: props.top, gridTemplateColumns: templateOf(columns) }}
      onMouseEnter={() => props.onPoint(line)}
      onClick={() => props.onGo(line)}
    >
      <span role="gridcell" className="log-time">
        {clock(line.at)}
      </span>
      <span
        role="gridcell"
        className="log-cells"
        aria-label={series(line.nodes.map((node) => nameAmong(columns, node))) || t('all stores')}
      >
        <svg viewBox={`0 0 ${width} ${ROW_HEIGHT}`} aria-hidden="true">
          {columns.map((node, i) => (
            <path key={node} className="log-lane" d={`M${middle(i)} 0V${ROW_HEIGHT}`} />
          ))}
          {marks.actor !== null &&
            marks.others.map((other) => (
              <Arrow key={other} from={middle(marks.actor ?? 0)} to={middle(other)} />
            ))}
        </svg>
        <span
          className="log-glyph"
          style={{ insetInlineStart: px(middle(marks.actor ?? columns.length / 2 - 0.5) - 9) }}
        >
          <GlyphMark glyph={line.glyph} />
        </span>
      </span>
      <span role="gridcell" className="log-words ellipsis" title={words}>
        {line.parts.map((part, i) => (
          <span key={i} className={`part-${part.tone}`}>
            {part.text}
          </span>
        ))}
        {link !== null && <span className="log-link">{LINK_WORDS[link]()}</span>}
      </span>
    </div>
  );
});

function Arrow({ from, to }: { from: number; to: number }) {
  const direction = Math.sign(to - from);
  const start = from + direction * 9;
  const end = to - direction * 3;
  const y = ROW_HEIGHT / 2;
  return (
    <path
      className="log-arrow"
      d={`M${start} ${y}H${end}M${end - direction * 5} ${y - 4}L${end} ${y}L${end - direction * 5} ${y + 4}`}
    />
  );
}

interface ItemProps extends RowProps {
  readonly count: number;
  readonly onChoose: (line: ListLine) => void;
}

const Item = memo(function Item(props: ItemProps) {
  const { source } = useLive();
  const { line, link, active } = props;
  return (
    <li
      className="log-item"
      aria-posinset={props.at + 1}
      aria-setsize={props.count}
      data-link={link ?? undefined}
      data-later={props.later || undefined}
      data-active={active || undefined}
      style={{ top: props.top }}
    >
      <button
        type="button"
        className="log-item-line"
        aria-pressed={active}
        onClick={() => props.onChoose(line)}
      >
        <time className="log-time">{clock(line.at)}</time>
        <GlyphMark glyph={line.glyph} />
        <span className="log-item-words">
          {lineText(line)}
          {link !== null && <span className="log-link">{LINK_WORDS[link]()}</span>}
        </span>
      </button>
      {active && (
        <Button
          look="small"
          aria-label={t('Look at {time} s', { time: clock(line.at) })}
          onClick={() => goTo(source, line)}
        >
          {t('Look')}
        </Button>
      )}
    </li>
  );
});
