// Shows all replicas' Raft logs over a shared window of indexes: which entries each has, how durable they are, and what
// the leader knows. The window follows the newest entry until it is scrolled back, and moves by whole entries so that no
// cell is cut off.

import { useLayoutEffect, useRef, useState, type KeyboardEvent, type ReactNode } from 'react';
import { t } from '../../../language/translate.ts';
import type { NodeId } from '../../../tikv/ids.ts';
import { typeScale, type Size } from '../../components/use-size.ts';
import { LogCell, LogStrip } from '../../drawing/log-strip.tsx';
import { StoreCard } from '../../drawing/store-card.tsx';
import { useStageModel } from '../../state/cluster/live.ts';
import { select, useViewer } from '../../state/selection/viewer-store.ts';
import { clamp } from '../cluster/layout/layout.ts';
import { logBounds, logRows } from './log-model.ts';

interface Props {
  readonly size: Size;
  /** The replicas to omit. */
  readonly without: readonly NodeId[];
}

/** The height of a two-line row. */
const ROW_HEIGHT = 42;

/** Returns the widths of cards and cells. In a short but wide panel, rows use a single line (flat) and need more width. */
function widthsIn({ width, height }: Size, rows: number) {
  const scale = typeScale();
  const isNarrow = width < 470 * scale;
  const isFlat = !isNarrow && height < (rows + 0.7) * ROW_HEIGHT * scale;
  const [card, cell] = isFlat ? [230, 132] : [128, isNarrow ? 72 : 114];
  return { isFlat, card: card * scale, cell: cell * scale };
}

export function LogView({ size, without }: Props): ReactNode {
  const { stores, first, last } = useStageModel(logBounds);
  const shown = stores.filter((store) => !without.includes(store));
  const { isFlat, card, cell } = widthsIn(size, shown.length);
  const count = clamp(1, Math.floor((size.width - card - 16) / cell), last - first + 1);
  const newest = last - count + 1;
  const [scrolledTo, setScrolledTo] = useState(Infinity);
  const windowStart = clamp(first, scrolledTo, newest);
  const older = windowStart - first;
  const showFrom = (index: number): void => setScrolledTo(index >= newest ? Infinity : index);
  const scroll = useScrollByEntries(cell, older, (before) => showFrom(first + before));
  const rows = useStageModel(
    (world, _now, region) => logRows(world, region, windowStart, count),
    [windowStart, count],
  ).filter(({ store }) => shown.includes(store));
  const selected = useViewer(({ selection }) =>
    selection?.type === 'entry' ? selection.index : null,
  );
  const choose = (index: number): void => {
    // The first column stands for all compacted entries, so it cannot be selected.
    if (index === first) return;
    select({ type: 'entry', index });
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    const index = indexAfter(event.key, selected, first + 1, last);
    if (index === null) return;
    event.preventDefault();
    event.stopPropagation();
    // Focus the container, because a focused cell may scroll out of the window.
    scroll.ref.current?.focus();
    choose(index);
    showFrom(clamp(index - count + 1, windowStart, index));
  };
  return (
    <div
      className="logs"
      role="group"
      tabIndex={0}
      aria-label={t('Logs of all replicas')}
      data-flat={isFlat || undefined}
      onKeyDown={onKeyDown}
      {...scroll}
    >
      <div style={{ width: `calc(100% + ${(newest - first) * cell}px)` }}>
        <div className="logs-window" style={{ gridTemplateColumns: `${card}px ${count * cell}px` }}>
          <span>{older === 0 ? t('entry') : t('‹ {older, number} older', { older })}</span>
          <p aria-hidden="true">
            {rows[0]?.cells.map(({ index }) => (
              <span key={index}>{index}</span>
            ))}
          </p>
          {rows.map(({ store, look, name, word, under, facts, cells }) => [
            <StoreCard key={store} look={look} name={name} words={word} title={facts}>
              <span className="ellipsis">{under}</span>
            </StoreCard>,
            <LogStrip key={`log:${store}`} density="named" data-log={store}>
              {cells.map(({ index, state, term, label, title, isSetup }) => (
                <LogCell
                  key={index}
                  state={state}
                  label={label}
                  note={
                    term !== null && (isFlat ? t('T{term}', { term }) : t('term {term}', { term }))
                  }
                  title={title}
                  aria-label={title}
                  tabIndex={-1}
                  data-index={index}
                  data-setup={isSetup}
                  isSelected={index === selected}
                  onClick={() => choose(index)}
                />
              ))}
            </LogStrip>,
          ])}
        </div>
      </div>
    </div>
  );
}

/** Syncs the scrollbar with the window. `step` is a cell's width, and `older` counts the entries left of the window. */
function useScrollByEntries(step: number, older: number, scrollTo: (older: number) => void) {
  const ref = useRef<HTMLDivElement>(null);
  const scrolled = (): number => Math.round((ref.current?.scrollLeft ?? 0) / step);
  useLayoutEffect(() => {
    const box = ref.current;
    if (box !== null && Math.round(box.scrollLeft / step) !== older) box.scrollLeft = older * step;
  }, [older, step]);
  return { ref, onScroll: () => scrolled() !== older && scrollTo(scrolled()) };
}

/** The entry that a key press selects, or null for any other key. */
function indexAfter(key: string, from: number | null, first: number, last: number): number | null {
  const index = {
    ArrowLeft: from === null ? last : from - 1,
    ArrowRight: from === null ? last : from + 1,
    Enter: from ?? last,
    Home: first,
    End: last,
  }[key];
  return index === undefined ? null : clamp(first, index, last);
}
