// The program's calls and the requests behind them, as a tree with a bar for each. A row leads to its moment.

import { memo, useLayoutEffect, useRef, useState, type KeyboardEvent } from 'react';
import { t } from '../../../language/translate.ts';
import type { CallItem } from '../../../projections/programs/call.ts';
import type { CallLog } from '../../../projections/programs/program-calls.ts';
import { duration } from '../../../projections/state/format.ts';
import { callsMatching, type CallFilter } from '../../../projections/programs/program-words.ts';
import { Button } from '../../components/button.tsx';
import { Icon } from '../../components/icon.tsx';
import { useFrameAndLayout, useLive, useSessionState } from '../../state/cluster/live.ts';
import { axisAround, otherRows, placeOn, rowsOf, type Axis, type Row } from './call-rows.ts';
import { choose, isBusyAt, notableCall, useCallLog, useChosen } from './program-store.ts';

/** The list shows this many calls at a time, or fewer while they fly by. */
const PAGE = 80;
const PAGE_WHILE_BUSY = 24;
/** A list of more calls than this offers filters. */
const FILTERS_FROM = 8;
const OPEN_UP_TO = 3;
const NO_FILTER: CallFilter = { key: '', slow: false, errors: false };

/** It renders at the pace of `useCallLog`, and not with each change of the screen around it. */
export const CallList = memo(function CallList({ bars }: { readonly bars: boolean }) {
  const live = useLive();
  const log = useCallLog();
  const { chosen } = useChosen();
  const [filter, setFilter] = useState(NO_FILTER);
  const [toggled, setToggled] = useState<Readonly<Record<string, boolean>>>({});
  /** The last item that is listed, once you have paged back or are pointing at a list that flies by. */
  const [last, setLast] = useState<{ item: CallItem; isPointed: boolean } | null>(null);
  const now = live.source.liveAt();
  const isBusy = isBusyAt(log, now);
  const matching = callsMatching(log, filter, now);
  const { from, to } = windowOf(matching, {
    last: last?.item ?? null,
    chosen: chosen?.call ?? matching.find(({ id }) => `${id}` === chosen?.row) ?? null,
    size: isBusy && chosen === null && last?.isPointed !== false ? PAGE_WHILE_BUSY : PAGE,
  });
  const items = matching.slice(from, to);
  const newest = items.findLast((item) => item.type === 'call') ?? null;
  const focus = chosen?.call ?? (isBusy ? null : notableCall(log, now));
  const source = { world: live.source.live, now, toggled, focus, isShort: log.calls <= OPEN_UP_TO };
  const rows = items.flatMap((item) => rowsOf(item, source));
  if (to === matching.length && matching === log.items) rows.push(...otherRows(log.others, source));
  const timed = focus !== null && items.includes(focus) ? focus : newest;
  const page = (item: CallItem | undefined) => setLast(item ? { item, isPointed: false } : null);
  const holdStill = () => {
    const item = items.at(-1);
    if (isBusy && last === null && item !== undefined) setLast({ item, isPointed: true });
  };
  return (
    <section className="calls" aria-label={t('Your calls')} data-bars={bars || undefined}>
      <header className="calls-head">
        <h2>{t('Your calls, and the requests behind them.')}</h2>
        {log.calls > FILTERS_FROM ? (
          <Filters log={log} filter={filter} onChange={setFilter} />
        ) : (
          rows.length > 0 && (
            <p>
              {bars ? t('Click a row to go to that moment.') : t('Tap a row to go to that moment.')}
            </p>
          )
        )}
      </header>
      {rows.length === 0 ? (
        <NoRows log={log} isFiltered={log.calls > 0} />
      ) : (
        <Tree
          rows={rows}
          axis={bars && timed !== null ? axisAround(items, timed, now) : null}
          onToggle={({ row, isOpen }) => setToggled({ ...toggled, [row]: isOpen !== true })}
          onPoint={(isIn) => (isIn ? holdStill() : last?.isPointed === true && setLast(null))}
        />
      )}
      {(from > 0 || to < matching.length) && (
        <footer className="calls-foot">
          <span>
            {t('{count, plural, one {# call} other {# calls}} so far.', { count: log.calls })}
          </span>
          <Button look="text" disabled={from === 0} onClick={() => page(matching[from - 1])}>
            {t('Earlier')}
          </Button>
          <Button
            look="text"
            disabled={to === matching.length}
            onClick={() => page(matching[to + PAGE - 1] ?? matching.at(-1))}
          >
            {t('Later')}
          </Button>
          <Button look="text" disabled={last === null} onClick={() => setLast(null)}>
            {chosen === null ? t('Newest') : t('Back to the chosen call')}
          </Button>
        </footer>
      )}
    </section>
  );
});

function NoRows({ log, isFiltered }: { readonly log: CallLog; readonly isFiltered: boolean }) {
  // The log may have calls that the list has not drawn yet.
  const isLoading = useSessionState().phase.name === 'rerunning' || log.calls > 0;
  const words = isLoading ? t('Loading the calls…') : t('Waiting for a program…');
  return <p className="calls-empty">{isFiltered ? t('No call matches.') : words}</p>;
}

function windowOf(
  items: readonly CallItem[],
  { last, chosen, size }: { last: CallItem | null; chosen: CallItem | null; size: number },
): { from: number; to: number } {
  const paged = last === null ? -1 : items.lastIndexOf(last);
  const around = chosen === null ? -1 : items.lastIndexOf(chosen);
  const end = paged >= 0 ? paged + 1 : around >= 0 ? around + size / 2 : Infinity;
  const to = Math.min(items.length, end);
  return { from: Math.max(0, to - size), to };
}

interface FiltersProps {
  readonly log: CallLog;
  readonly filter: CallFilter;
  readonly onChange: (filter: CallFilter) => void;
}

const Filters = ({ log, filter, onChange }: FiltersProps) => (
  <div className="calls-filters" role="group" aria-label={t('Filters')}>
    <input
      type="search"
      aria-label={t('Only keys that contain')}
      placeholder={t('Key')}
      value={filter.key}
      onChange={({ target }) => onChange({ ...filter, key: target.value })}
    />
    <Button
      look="chip"
      hint={t('Only calls that took {time} or more', { time: duration(log.slow) })}
      aria-pressed={filter.slow}
      onClick={() => onChange({ ...filter, slow: !filter.slow })}
    >
      {t('Slow')}
    </Button>
    <Button
      look="chip"
      hint={t('Only calls with an error or a retry')}
      aria-pressed={filter.errors}
      onClick={() => onChange({ ...filter, errors: !filter.errors })}
    >
      {t('Errors')}
    </Button>
  </div>
);

interface TreeProps {
  readonly rows: readonly Row[];
  readonly axis: Axis | null;
  readonly onToggle: (row: Row) => void;
  /** The pointer or the focus has entered the list, or left it. */
  readonly onPoint: (isIn: boolean) => void;
}

function Tree({ rows, axis, onToggle, onPoint }: TreeProps) {
  const live = useLive();
  const chosen = useChosen((state) => state.chosen?.row ?? null);
  const [focused, setFocused] = useState<string | null>(null);
  const { box, onScroll } = useScrolling(chosen);
  const tabbed = rows.find(({ row }) => row === (focused ?? chosen)) ?? rows.at(-1);
  const open = (row: Row) =>
    row.kind === 'others'
      ? onToggle(row)
      : choose(live, row, row.kind === 'note' ? row.from : undefined);
  const onKey = (event: KeyboardEvent<HTMLElement>, row: Row) => {
    const { key, currentTarget: self } = event;
    const next = { ArrowDown: self.nextElementSibling, ArrowUp: self.previousElementSibling }[key];
    if (next !== undefined) (next as HTMLElement | null)?.focus();
    else if (key === 'Enter' || key === ' ') open(row);
    else if (key !== 'ArrowLeft' && key !== 'ArrowRight') return;
    else if (row.isOpen === (key === 'ArrowLeft')) onToggle(row);
    event.preventDefault();
    event.stopPropagation();
  };
  return (
    <div
      className="calls-scroll"
      ref={box}
      onScroll={onScroll}
      onPointerEnter={() => onPoint(true)}
      onPointerLeave={({ pointerType }) => pointerType === 'mouse' && onPoint(false)}
      onFocus={() => onPoint(true)}
    >
      <div className="calls-tree" role="treegrid" aria-label={t('Calls and requests')}>
        <Heads axis={axis} />
        <div role="rowgroup" className="calls-body">
          {rows.map((row) => (
            <div
              key={row.row}
              role="row"
              className={`calls-row calls-${row.kind}`}
              aria-level={row.kind === 'request' ? 2 : 1}
              aria-expanded={row.isOpen ?? undefined}
              aria-selected={row.row === chosen}
              data-fate={row.fate ?? undefined}
              data-color={row.tone}
              tabIndex={row === tabbed ? 0 : -1}
              onFocus={() => setFocused(row.row)}
              onClick={() => open(row)}
              onKeyDown={(event) => onKey(event, row)}
            >
              <Cells row={row} axis={axis} onToggle={onToggle} />
            </div>
          ))}
        </div>
        {axis !== null && <Lines axis={axis} />}
      </div>
    </div>
  );
}

/** A note this many rows above a call may be its cause. */
const CAUSE_WITHIN = 4;

/** Scrolls to a row and to its likely cause. A row that you chose in the list stays under your pointer. */
function reveal(row: Element | null): void {
  if (row === null) return;
  const rows = [...(row.parentElement?.children ?? [])];
  const above = rows.slice(0, rows.indexOf(row)).slice(-CAUSE_WITHIN);
  const cause = row.matches(':focus')
    ? undefined
    : above.find((each) => each.matches('.calls-note'));
  for (const each of [cause, row]) each?.scrollIntoView({ block: 'nearest' });
}

/** Keeps the newest row in sight until you scroll away or choose one. */
function useScrolling(chosen: string | null) {
  const box = useRef<HTMLDivElement>(null);
  const sticks = useRef(true);
  useLayoutEffect(() => {
    if (sticks.current && chosen === null) box.current?.scrollTo({ top: box.current.scrollHeight });
  });
  useLayoutEffect(() => {
    if (chosen === null) sticks.current = true;
    else reveal(box.current?.querySelector('[aria-selected="true"]') ?? null);
  }, [chosen]);
  const onScroll = () => {
    const { scrollTop = 0, clientHeight = 0, scrollHeight = 0 } = box.current ?? {};
    sticks.current = scrollTop + clientHeight >= scrollHeight - 8;
  };
  return { box, onScroll };
}

const Heads = ({ axis }: { readonly axis: Axis | null }) => (
  <div role="row" className="calls-row calls-heads">
    <span role="columnheader" className="calls-what">
      {t('Call or request')}
    </span>
    <span role="columnheader">{t('To')}</span>
    <span role="columnheader">{t('Answer')}</span>
    <span className="calls-time" aria-hidden="true">
      {axis?.ticks.map(({ at, label }) => (
        <span key={at} style={{ left: `${placeOn(axis, at)}%` }}>
          {label}
        </span>
      ))}
    </span>
    <span role="columnheader" className="calls-took">
      {t('Took')}
    </span>
  </div>
);

function Cells({ row, axis, onToggle }: { row: Row } & Pick<TreeProps, 'axis' | 'onToggle'>) {
  const { name, subject, isOpen } = row;
  return (
    <>
      <span role="gridcell" className="calls-what ellipsis">
        {isOpen !== null && (
          <button
            type="button"
            className="calls-arrow"
            tabIndex={-1}
            aria-label={isOpen ? t('Close (context: fold)') : t('Open (context: unfold)')}
            onClick={(event) => {
              event.stopPropagation();
              onToggle(row);
            }}
          >
            <Icon name={isOpen ? 'down' : 'right'} size={14} />
          </button>
        )}
        {name !== '' && <code title={row.tip ?? undefined}>{name}</code>} {subject}
      </span>
      {row.kind !== 'note' && (
        <>
          <span role="gridcell" className="calls-to">
            {row.to}
          </span>
          <span role="gridcell" className="calls-answer ellipsis" title={row.answer}>
            {row.answer}
          </span>
        </>
      )}
      <span className="calls-time" aria-hidden="true">
        {axis !== null && <Bar row={row} axis={axis} />}
      </span>
      <span role="gridcell" className="calls-took">
        {row.took}
      </span>
    </>
  );
}

function Bar({ row, axis }: { readonly row: Row; readonly axis: Axis }) {
  if (!(row.until >= axis.from && row.from <= axis.to)) return null;
  const left = Math.max(0, placeOn(axis, row.from));
  const width = Math.min(100, placeOn(axis, row.until)) - left;
  return <i style={{ left: `${left}%`, width: `${width}%` }} />;
}

/** The grid behind the bars, and the moment on the screen. */
function Lines({ axis }: { readonly axis: Axis }) {
  const head = useRef<HTMLElement>(null);
  useFrameAndLayout((now) => {
    if (head.current === null) return;
    head.current.hidden = now < axis.from || now > axis.to;
    head.current.style.left = `${placeOn(axis, now)}%`;
  });
  return (
    <div className="calls-row calls-lines" aria-hidden="true">
      <span className="calls-time">
        {axis.ticks.map(({ at }) => (
          <i key={at} style={{ left: `${placeOn(axis, at)}%` }} />
        ))}
        <b ref={head} />
      </span>
    </div>
  );
}
