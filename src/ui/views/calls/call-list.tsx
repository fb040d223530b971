// Renders an external program's calls and their requests as a waterfall. Clicking a row jumps to that point in time.

import { memo, useLayoutEffect, useRef, useState, type ReactNode, type UIEvent } from 'react';
import { t } from '../../../language/translate.ts';
import { hasRetries, type CallItem } from '../../../projections/topics/programs/call.ts';
import type { CallLog } from '../../../projections/topics/programs/program-calls.ts';
import { duration } from '../../../projections/state/format.ts';
import {
  callsMatching,
  type CallFilter,
} from '../../../projections/topics/programs/program-words.ts';
import { Button } from '../../components/button.tsx';
import { Waterfall } from '../../drawing/waterfall.tsx';
import { spanWithId } from '../../drawing/waterfall-layout.ts';
import { useViewFocus } from '../../state/view/view-focus.ts';
import { useLive, useSessionState } from '../../state/cluster/live.ts';
import { WaterfallPlayhead } from '../controls/waterfall-playhead.tsx';
import { domainAround, OTHERS, othersSpan, callSpanOf, type CallSpan } from './call-spans.ts';
import {
  selectCallRow,
  isBusyAt,
  notableCall,
  useCallLog,
  useCallSelection,
} from './program-store.ts';

/** The number of calls shown at a time. Fewer are shown while calls arrive quickly. */
const PAGE = 80;
const PAGE_WHILE_BUSY = 24;
/** Filters are offered once the list has more calls than this. */
const FILTERS_ABOVE = 8;
const EXPANDED_CALLS_MAX = 3;
const NO_FILTER: CallFilter = { key: '', slow: false, errors: false };

/** Memoized, so that it renders when `useCallLog` updates and not on every change to the surrounding screen. */
export const CallList = memo(function CallList({ phone }: { readonly phone: boolean }) {
  const live = useLive();
  const log = useCallLog();
  const { chosen } = useCallSelection();
  const [filter, setFilter] = useState(NO_FILTER);
  /** The last item listed, once the user has paged back or is hovering over a fast-moving list. */
  const [last, setLast] = useState<{ item: CallItem; isHovered: boolean } | null>(null);
  const now = live.source.liveAt();
  const isBusy = isBusyAt(log, now);
  const matching = callsMatching(log, filter, now);
  const { from, to } = windowOf(matching, {
    last: last?.item ?? null,
    chosen: chosen?.call ?? matching.find(({ id }) => `${id}` === chosen?.row) ?? null,
    size: isBusy && chosen === null && last?.isHovered !== false ? PAGE_WHILE_BUSY : PAGE,
  });
  const items = matching.slice(from, to);
  const newest = items.findLast((item) => item.type === 'call') ?? null;
  const focus = chosen?.call ?? (isBusy ? null : notableCall(log, now));
  const source = { world: live.source.live, now, kept: live.session.kept() };
  const spans = items.map((item) => callSpanOf(item, source));
  if (to === matching.length && matching === log.items && log.others.length > 0)
    spans.push(othersSpan(log.others, source));
  const axisCall = focus !== null && items.includes(focus) ? focus : newest;
  const page = (item: CallItem | undefined) => setLast(item ? { item, isHovered: false } : null);
  const freezeList = () => {
    const item = items.at(-1);
    if (isBusy && last === null && item !== undefined) setLast({ item, isHovered: true });
  };
  const select = ({ call, request, at }: CallSpan, row: string) => {
    if (row !== OTHERS) selectCallRow(live, { call, request, row }, at);
  };
  useViewFocus(
    chosen === null ? undefined : `call-${chosen.row}`,
    /^call-((\d+).*)$/,
    (row, id) => {
      const item = log.items.find((each) => `${each.id}` === id);
      const span = item && spanWithId([callSpanOf(item, source)], row);
      if (span)
        selectCallRow(live, { call: span.call, request: span.request, row }, live.source.shownAt());
    },
  );
  const startsUnfolded = ({ call, request }: CallSpan) =>
    call !== null &&
    request === null &&
    (log.calls <= EXPANDED_CALLS_MAX || call === focus || hasRetries(call));
  const { box, onScroll } = useScrolling(chosen?.row ?? null);
  const hint = phone
    ? t('Tap a row to go to that moment.')
    : t('Click a row to go to that moment.');
  return (
    <section className="calls" aria-label={t('Your calls')}>
      <header className="calls-head">
        <h2>{t('Your calls, and the requests behind them.')}</h2>
        {log.calls > FILTERS_ABOVE ? (
          <Filters log={log} filter={filter} onChange={setFilter} />
        ) : (
          spans.length > 0 && <p>{hint}</p>
        )}
      </header>
      {spans.length === 0 ? (
        <NoRows isFiltered={matching !== log.items} />
      ) : (
        <div
          className="calls-rows"
          ref={box}
          onScrollCapture={onScroll}
          onPointerEnter={freezeList}
          onPointerLeave={({ pointerType }) =>
            pointerType === 'mouse' && last?.isHovered === true && setLast(null)
          }
          onFocus={freezeList}
        >
          <Waterfall
            label={t('Calls and requests')}
            spans={spans}
            domain={domainAround(items, axisCall, now)}
            zero={0}
            Playhead={WaterfallPlayhead}
            selected={chosen?.row ?? null}
            onSelect={select}
            startsUnfolded={startsUnfolded}
            trailing={answerOf}
          />
        </div>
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

function NoRows({ isFiltered }: { readonly isFiltered: boolean }) {
  const isLoading = useSessionState().phase.name === 'rerunning';
  const words = isFiltered ? t('No call matches.') : t('Waiting for a program…');
  return <p className="calls-empty">{isLoading ? t('Loading the calls…') : words}</p>;
}

/** Returns the range of items to list. It ends at `last`, or else surrounds `chosen`, or else has the newest. */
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
      className="input"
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

const answerOf = ({ answer, status }: CallSpan): ReactNode =>
  answer !== undefined && (
    <span className="calls-answer" data-result={status}>
      {answer}
    </span>
  );

/** How many rows above a call to search for a note, such as a killed store, that may explain it. */
const CAUSE_ROWS_MAX = 4;

/** Scrolls to a row and its likely cause. A row that the user clicked stays under the pointer. */
function reveal(row: Element | null): void {
  if (row === null) return;
  const rows = [...(row.parentElement?.children ?? [])];
  const above = rows.slice(0, rows.indexOf(row)).slice(-CAUSE_ROWS_MAX);
  const cause = row.matches(':focus')
    ? undefined
    : above.find((each) => each.matches('[data-tone]'));
  for (const each of [cause, row]) each?.scrollIntoView({ block: 'nearest' });
}

/** Keeps the newest row in view until the user scrolls away or selects a row. */
function useScrolling(chosen: string | null) {
  const box = useRef<HTMLDivElement>(null);
  const followsEnd = useRef(true);
  useLayoutEffect(() => {
    const list = box.current?.firstElementChild;
    if (followsEnd.current && chosen === null) list?.scrollTo({ top: list.scrollHeight });
  });
  useLayoutEffect(() => {
    if (chosen === null) followsEnd.current = true;
    const rows = box.current;
    if (chosen === null || rows === null) return undefined;
    // Scroll to the selected row now, and again if the list shrinks, as it does when the “viewing the past” bar appears.
    const observer = new ResizeObserver(() => reveal(rows.querySelector('[aria-selected="true"]')));
    observer.observe(rows);
    return () => observer.disconnect();
  }, [chosen]);
  const onScroll = ({ target }: UIEvent) => {
    const { scrollTop, clientHeight, scrollHeight } = target as Element;
    followsEnd.current = scrollTop + clientHeight >= scrollHeight - 8;
  };
  return { box, onScroll };
}
