// The logs of all replicas on one window of indexes: what each has, how safe it is, and what the leader knows of it. The
// window follows the newest entry until it is scrolled back, and it moves by whole entries, so that no cell is cut.

import { memo, useLayoutEffect, useMemo, useRef, useState, type KeyboardEvent } from 'react';
import { t } from '../../../language/translate.ts';
import type { NodeId } from '../../../tikv/ids.ts';
import { Patterns } from '../../drawing/patterns.tsx';
import { typeScale } from '../../components/use-size.ts';
import { useStageModel } from '../../state/cluster/live.ts';
import { select, setViewer, useViewer } from '../../state/selection/viewer-store.ts';
import { layoutLogs, type LogLayout } from './log-layout.ts';
import { logBounds, logModel } from './log-model.ts';
import { Row } from './log-row.tsx';

interface LogViewProps {
  readonly width: number;
  readonly height: number;
  /** Replicas that are left out. */
  readonly without?: readonly NodeId[];
  /** The corner above the names holds a button, and therefore no words. */
  readonly isCornerFree?: boolean;
  /** It is called after an entry has been selected. */
  readonly onChoose?: () => void;
}

/** Room for scrollbars that are not drawn over the content. */
const SCROLLBAR = 10;

export const LogView = memo(function LogView(props: LogViewProps) {
  const { without = [], isCornerFree = false, onChoose } = props;
  const width = props.width - SCROLLBAR;
  const height = props.height - SCROLLBAR;
  const { stores, first: firstIndex, last: lastIndex } = useStageModel(logBounds);
  const [from, setFrom] = useState<number | null>(null);
  const rows = stores.filter((store) => !without.includes(store)).length;
  const layout = useMemo(
    () => layoutLogs({ rows, firstIndex, lastIndex, from, width, height }),
    [rows, firstIndex, lastIndex, from, width, height],
  );
  const { columns, hidden, older } = layout;
  const start = columns[0]?.index ?? 0;
  const end = columns.at(-1)?.index ?? 0;
  const model = useStageModel(
    (world, _now, region) => logModel(world, region, start, end),
    [start, end],
  );
  const chosen = useViewer(({ selection }) =>
    selection?.type === 'entry' ? selection.index : null,
  );
  const hot = useViewer(({ hoveredIndex }) => hoveredIndex) ?? chosen ?? model.question;
  const scrollTo = (before: number): void => setFrom(before >= hidden ? null : firstIndex + before);
  const scroll = useScrollByEntries(layout, scrollTo);
  const choose = (index: number): void => {
    if (index < firstIndex || index > lastIndex) return;
    select({ type: 'entry', index });
    onChoose?.();
  };
  const keyed = (event: KeyboardEvent): void => {
    const index = indexAfter(event.key, chosen, firstIndex, lastIndex);
    if (index === null) return;
    event.preventDefault();
    event.stopPropagation();
    choose(index);
    if (index < firstIndex + older) scrollTo(index - firstIndex);
    else if (index > end) scrollTo(older + index - end);
  };
  const px = (units: number): number => units * typeScale();
  return (
    <div
      className="logs"
      role="group"
      tabIndex={0}
      aria-label={t('Logs of all replicas')}
      data-density={layout.density}
      data-narrow={layout.isNarrow}
      onKeyDown={keyed}
      onMouseOver={({ target }) => setViewer({ hoveredIndex: indexAt(target) })}
      onMouseLeave={() => setViewer({ hoveredIndex: null })}
      onClick={({ target }) => choose(indexAt(target) ?? 0)}
      {...scroll}
    >
      <div style={{ width: `calc(100% + ${px(hidden * layout.pitch)}px)` }}>
        <svg
          viewBox={`0 0 ${width} ${layout.height}`}
          style={{ width: px(width), height: px(layout.height) }}
        >
          <Patterns prefix="logs" />
          {isCornerFree && (
            <text className="log-under" y="15">
              {older === 0 ? t('entry') : t('‹ {older, number} older', { older })}
            </text>
          )}
          <Heads layout={layout} hot={hot} />
          {model.rows
            .filter(({ store }) => !without.includes(store))
            .map((row, i) => (
              <Row
                key={row.store}
                row={row}
                top={layout.rowTops[i] ?? 0}
                layout={layout}
                written={model.written}
              />
            ))}
        </svg>
      </div>
    </div>
  );
});

/** Keeps the scrollbar and the window in step. */
function useScrollByEntries({ pitch, older }: LogLayout, scrollTo: (older: number) => void) {
  const ref = useRef<HTMLDivElement>(null);
  const step = pitch * typeScale();
  const scrolled = (): number => Math.round((ref.current?.scrollLeft ?? 0) / step);
  useLayoutEffect(() => {
    const box = ref.current;
    if (box !== null && Math.round(box.scrollLeft / step) !== older) box.scrollLeft = older * step;
  }, [older, step]);
  return { ref, onScroll: () => scrolled() !== older && scrollTo(scrolled()) };
}

function indexAt(target: EventTarget): number | null {
  const index =
    target instanceof Element ? target.closest('[data-index]')?.getAttribute('data-index') : null;
  return index ? Number(index) : null;
}

/** The entry that a key selects. It is null for any other key. */
function indexAfter(key: string, from: number | null, first: number, last: number): number | null {
  const index = {
    ArrowLeft: from === null ? last : from - 1,
    ArrowRight: from === null ? last : from + 1,
    Enter: from ?? last,
    Home: first,
    End: last,
  }[key];
  return index === undefined ? null : Math.max(first, Math.min(last, index));
}

function Heads({ layout, hot }: { readonly layout: LogLayout; readonly hot: number | null }) {
  return layout.columns.map(({ index, x, width }) => (
    <g key={index} className="log-head" data-index={index} data-hot={index === hot}>
      <rect x={x - 2} width={width + 4} height={layout.height} rx="4" />
      <text className="log-under" x={x + width / 2} y="15">
        {index}
      </text>
    </g>
  ));
}
