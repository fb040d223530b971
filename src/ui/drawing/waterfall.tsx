// Renders a waterfall chart (a tree of time spans on one axis), and a single bar of their totals in the same colors.

import { useLayoutEffect, useRef, useState } from 'react';
import type {
  ComponentType,
  CSSProperties,
  KeyboardEvent,
  PropsWithChildren,
  ReactNode,
} from 'react';
import { t } from '../../language/translate.ts';
import { duration } from '../../projections/state/format.ts';
import { isWait, longestWaitIn } from '../../projections/topics/trace/parts.ts';
import { partsText, timedParts } from '../../projections/topics/trace/trace-text.ts';
import type { SpanCost, SpanKind, Trace } from '../../projections/topics/trace/trace.ts';
import type { Micros } from '../../tikv/ids.ts';
import { Icon } from '../components/icon.tsx';
import { typeScale, useSize } from '../components/use-size.ts';
import { placeMarks, waterfallRows, scaleOf, ticksOf } from './waterfall-layout.ts';
import type { Domain, DrawnSpan, WaterfallMark, WaterfallRow } from './waterfall-layout.ts';

export type { Domain, DrawnSpan, WaterfallMark };

const COLORS: Partial<Record<SpanKind | SpanCost, string>> = {
  failed: 'fault',
  retries: 'fault',
  rollback: 'fault',
  answer: 'fault',
  route: 'fault',
  start: 'fault',
  full: 'fault',
  lock: 'lock',
  resolve: 'lock',
  latch: 'lock',
  conflict: 'lock',
  write: 'commit',
  commit: 'commit',
  confirm: 'election',
  leader: 'election',
  transfer: 'election',
  deposed: 'election',
  recovery: 'election',
  replicate: 'replication',
  majority: 'replication',
  snapshot: 'replication',
  apply: 'replication',
  disk: 'replication',
  cpu: 'muted',
  room: 'fault',
};

interface AnySpan extends DrawnSpan<AnySpan> {}

const isSolid = (key: SpanKind | SpanCost): boolean => key === 'disk' || key === 'cpu';

/** Returns the key for a span's color. A wait or a group of retries is colored by what it waited for longest. */
function colorKeyOf(span: AnySpan): SpanKind | SpanCost {
  const { kind } = span;
  if (kind !== 'wait' && kind !== 'retries') return kind;
  return longestWaitIn([span])?.cost ?? kind;
}

const percent = (share: number): string => `${100 * share}%`;

export interface WaterfallProps<S> {
  /** The tree's accessible name. */
  readonly label: string;
  readonly spans: readonly S[];
  /** The time range of the axis. A span outside it gets a row but no bar. */
  readonly domain: Domain;
  /** The time that the axis labels as zero. Defaults to the start of `domain`. Pass 0 to show the cluster's clock. */
  readonly zero?: Micros;
  readonly marks?: readonly WaterfallMark[];
  /** A component that draws a line at the time being shown. */
  readonly Playhead?: ComponentType<{ readonly domain: Domain }>;
  /** The id of the selected row. */
  readonly selected?: string | null;
  readonly onSelect?: (span: S, id: string) => void;
  /** Whether a row is initially expanded. */
  readonly startsUnfolded?: (span: S, id: string) => boolean;
  /** Extra content after a row's label, such as a call's response. */
  readonly trailing?: (span: S) => ReactNode;
  /** Formats a span's length. Defaults to its `duration`. */
  readonly timeOf?: (span: S) => string;
}

/** Renders a waterfall chart. It scrolls internally, so its parent only has to limit its height. */
export function Waterfall<S extends DrawnSpan<S>>(props: WaterfallProps<S>) {
  const { label, spans, domain, zero = domain[0], marks = [], selected = null } = props;
  const [toggled, setToggled] = useState<Readonly<Record<string, boolean>>>({});
  const [focused, setFocused] = useState<string | null>(null);
  const tree = useRef<HTMLDivElement>(null);
  const [axis, size] = useSize<HTMLDivElement>();
  const width = (size?.width ?? 0) / typeScale();
  const rows = waterfallRows(
    spans,
    (span, id) => toggled[id] ?? props.startsUnfolded?.(span, id) ?? false,
  );
  const withId = (id: string | null) => rows.find((row) => row.id === id);
  const tabStop = withId(focused) ?? withId(selected) ?? rows[0];
  const scale = scaleOf(domain);
  const ticks = ticksOf(domain, zero, width);
  const placedMarks = placeMarks(marks, domain, width);
  const lanes = Math.max(0, ...placedMarks.map(({ lane }) => (lane ?? 0) + 1));
  useLayoutEffect(() => {
    if (selected === null) return;
    tree.current?.querySelector('[aria-selected="true"]')?.scrollIntoView({ block: 'nearest' });
  }, [selected]);

  const setOpen = ({ id }: WaterfallRow<S>, isUnfolded: boolean): void =>
    setToggled({ ...toggled, [id]: isUnfolded });
  /** Choosing a row expands it, and choosing it again collapses it. */
  const choose = (row: WaterfallRow<S>): void => {
    const isAgain = row.id === selected || props.onSelect === undefined;
    if (row.isUnfolded !== undefined) setOpen(row, !(isAgain && row.isUnfolded));
    props.onSelect?.(row.span, row.id);
  };
  const onKey = (event: KeyboardEvent, row: WaterfallRow<S>, i: number): void => {
    const focus = (to: number) => (tree.current?.children[to] as HTMLElement | undefined)?.focus();
    const action = {
      ArrowDown: () => focus(i + 1),
      ArrowUp: () => focus(i - 1),
      Home: () => focus(0),
      End: () => focus(rows.length - 1),
      ArrowRight: () =>
        row.isUnfolded === false ? setOpen(row, true) : row.isUnfolded && focus(i + 1),
      ArrowLeft: () =>
        row.isUnfolded ? setOpen(row, false) : focus(rows.findIndex(({ id }) => id === row.parent)),
      Enter: () => choose(row),
      ' ': () => choose(row),
    }[event.key];
    if (action === undefined || event.altKey || event.ctrlKey || event.metaKey) return;
    action();
    event.preventDefault();
    // Keep these keys from also triggering the page's shortcuts.
    event.stopPropagation();
  };

  return (
    <div className="waterfall" style={{ '--lanes': lanes } as CSSProperties}>
      <div className="waterfall-head">
        <div className="waterfall-track" ref={axis}>
          {ticks.map(({ at, label: time }) => (
            <span key={at} aria-hidden style={{ left: percent(scale(at)) }}>
              {time}
            </span>
          ))}
          {placedMarks.map(({ at, label: words, tone, left, lane }, i) => (
            <b
              key={i}
              className={lane === null ? 'unseen' : undefined}
              data-tone={tone}
              style={{ '--left': left, '--lane': lane } as CSSProperties}
            >
              {words}
              <span className="unseen"> {duration(at - zero)}</span>
            </b>
          ))}
        </div>
      </div>
      <div className="waterfall-body">
        <div role="tree" aria-label={label} ref={tree}>
          {rows.map((row, i) => (
            <div
              key={row.id}
              role="treeitem"
              className="waterfall-row"
              aria-level={row.depth + 1}
              aria-posinset={row.place + 1}
              aria-setsize={row.siblings}
              aria-expanded={row.isUnfolded}
              aria-selected={props.onSelect && row.id === selected}
              data-kind={row.span.kind}
              data-tone={row.span.tone}
              data-aside={!row.span.isDeciding || undefined}
              style={{ '--depth': row.depth } as CSSProperties}
              tabIndex={row === tabStop ? 0 : -1}
              onFocus={() => setFocused(row.id)}
              onKeyDown={(event) => onKey(event, row, i)}
              onClick={({ target }) =>
                row.isUnfolded !== undefined && (target as Element).closest('.waterfall-arrow')
                  ? setOpen(row, !row.isUnfolded)
                  : choose(row)
              }
            >
              <span className="waterfall-name">
                <span className="waterfall-arrow">
                  {row.isUnfolded !== undefined && <Icon name="right" size={16} />}
                </span>
                <span className="waterfall-words">
                  <span title={row.span.hint}>{row.span.label}</span>{' '}
                  <small>{row.span.where}</small>{' '}
                  {props.trailing && <small>{props.trailing(row.span)}</small>}
                </span>
              </span>
              <Bar span={row.span} domain={domain} time={props.timeOf?.(row.span)} />
            </div>
          ))}
        </div>
        <div className="waterfall-lines" aria-hidden>
          <div className="waterfall-track">
            {ticks.map(({ at }) => (
              <i key={at} style={{ left: percent(scale(at)) }} />
            ))}
            {props.Playhead && <props.Playhead domain={domain} />}
            {placedMarks.map(({ at, tone }, i) => (
              <i key={`mark${i}`} data-tone={tone} style={{ left: percent(scale(at)) }} />
            ))}
          </div>
        </div>
      </div>
    </div>
  );
}

interface BarProps {
  readonly span: AnySpan;
  readonly domain: Domain;
  readonly time: string | undefined;
}

function Bar({ span, domain, time = duration(span.to - span.from) }: BarProps) {
  const { kind, from, to, isOpen } = span;
  const scale = scaleOf(domain);
  const isDrawn = to >= domain[0] && from <= domain[1];
  return (
    <span className="waterfall-track">
      <span style={{ width: percent(isDrawn ? scale(from) : 1) }} />
      {isDrawn && (
        <i
          className="span-bar"
          data-tone={COLORS[colorKeyOf(span)]}
          data-solid={isSolid(colorKeyOf(span)) || undefined}
          data-wait={kind === 'wait' || kind === 'retries' || undefined}
          data-open={isOpen || to > domain[1] || undefined}
          style={{ width: percent(scale(to) - scale(from)) }}
        />
      )}
      <span className="waterfall-time">
        {isOpen ? t('{time} so far', { time }) : to > from && time}
      </span>
    </span>
  );
}

interface CostPart {
  readonly cost: SpanCost;
  readonly label: string;
  /** The part's size, relative to the other parts. */
  readonly size: number;
  /** The size as displayed, such as `20 ms` or `93%`. */
  readonly shown: string;
}

interface CostBarProps extends PropsWithChildren {
  readonly parts: readonly CostPart[];
  /** The screen reader text for the bar and its legend. */
  readonly ariaLabel: string;
}

/** Renders costs as one stacked bar with a legend. `children` are appended to the legend. */
export function CostBar({ parts, ariaLabel, children }: CostBarProps): ReactNode {
  const barProps = (cost: SpanCost) => ({
    className: 'span-bar',
    'data-tone': COLORS[cost],
    'data-solid': isSolid(cost) || undefined,
    'data-wait': isWait(cost) || undefined,
  });
  return (
    <div className="trace-bar">
      <div className="trace-bar-parts" role="img" aria-label={ariaLabel}>
        {parts.map(({ cost, size }) => (
          <i key={cost} {...barProps(cost)} style={{ flexGrow: size }} />
        ))}
      </div>
      <div className="trace-bar-legend">
        {parts.map(({ cost, label, shown }) => (
          <span key={cost} aria-hidden>
            <i {...barProps(cost)} />
            {label} <b>{shown}</b>
          </span>
        ))}
        {children}
      </div>
    </div>
  );
}

/** Renders a trace's total time per cost as one stacked bar. */
export function TraceBar({ trace, children }: PropsWithChildren<{ readonly trace: Trace }>) {
  if (trace.to === trace.from) return null;
  const parts = timedParts(trace).map((part) => ({ ...part, size: part.time }));
  return (
    <CostBar parts={parts} ariaLabel={partsText(trace)}>
      {children}
    </CostBar>
  );
}
