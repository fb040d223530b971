// The Trace view, which shows an operation or transaction as a waterfall of spans, with any faults injected meanwhile.

import { useEffect, useRef } from 'react';
import { t } from '../../../language/translate.ts';
import { spanTime } from '../../../projections/topics/trace/trace-text.ts';
import type { Trace, TraceSpan } from '../../../projections/topics/trace/trace.ts';
import type { TraceSubject } from '../../../projections/explanations/why/explained-trace.ts';
import { reasonSentence } from '../../../projections/explanations/why/answer/summary.ts';
import { commandClause } from '../../../projections/explanations/why/answer/command-clauses.ts';
import { closeTrace } from '../../actions/open-trace.ts';
import { PictureHead } from '../../drawing/picture-head.tsx';
import type { ViewProps } from '../../drawing/view-props.ts';
import { TraceBar, Waterfall, type WaterfallMark } from '../../drawing/waterfall.tsx';
import { useRoute } from '../../navigation/navigate.ts';
import { isOnBench, tracedIn } from '../../navigation/route.ts';
import { useLive } from '../../state/cluster/live.ts';
import { isQuestionOpen, useScene } from '../../state/lesson/scene-store.ts';
import { perspectiveAt } from '../../state/lesson/scene-perspective.ts';
import { PictureVerdict } from '../../state/selection/picture-verdict.tsx';
import { Crumb } from '../controls/picture-switch.tsx';
import { WaterfallPlayhead } from '../controls/waterfall-playhead.tsx';
import { spanWithId } from '../../drawing/waterfall-layout.ts';
import { useViewFocus } from '../../state/view/view-focus.ts';
import { markStep, selectStep, useStep, useTrace } from './use-trace.ts';

const ROW_HEIGHT = 34;
/** Assume at least this many rows, so that the trace of a single call starts expanded even on a phone. */
const ROWS_MIN = 8;
/** Scales the view down on a projector, relative to other diagrams, so that span names and bars fit side by side. */
const PROJECTOR_SCALE = 0.75;

export function TraceView({ width, height, scale, isPresented }: ViewProps) {
  const { key, subject, found } = useTrace();
  const scene = useScene();
  const hasPanel = useRoute(isOnBench) && isPresented !== true;
  const title = found?.trace.title ?? t('Trace');
  const projectorStyle = {
    width: width / PROJECTOR_SCALE,
    height: height / PROJECTOR_SCALE,
    scale: `${scale * PROJECTOR_SCALE}`,
  };
  return (
    <div
      className="trace"
      data-view="trace"
      data-wall={isPresented}
      // On a projector the view is scaled as a whole. On the page it scales with `--px`.
      style={isPresented ? projectorStyle : undefined}
    >
      <PictureHead title={hasPanel ? <Crumbs title={title} /> : title} />
      {isPresented === true && <h2 className="picture-title">{title}</h2>}
      {found === null ? (
        <p className="trace-empty">{absenceWords(subject)}</p>
      ) : (
        <>
          <Spans
            key={key}
            traceKey={key}
            trace={found.trace}
            maxRows={Math.max(ROWS_MIN, height / ROW_HEIGHT)}
          />
          {!hasPanel && !isQuestionOpen(scene) && <TraceBar trace={found.trace} />}
          <PictureVerdict
            verdict={reasonSentence(found.brief.reason, (at, command) =>
              perspectiveAt(scene, at, command),
            )}
          />
        </>
      )}
    </div>
  );
}

export function absenceWords(subject: TraceSubject | null): string {
  if (subject === null) return t('No client has sent a request yet.');
  return subject.type === 'operation'
    ? t('Operation {op} has not begun, or its events are no longer kept.', { op: subject.op })
    : t('Transaction {name} has not begun, or its events are no longer kept.', {
        name: subject.name,
      });
}

const Crumbs = ({ title }: { readonly title: string }) => (
  <span className="region-title trace-title">
    <Crumb onClick={closeTrace}>{t('Cluster')}</Crumb>
    <span className="ellipsis">{title}</span>
  </span>
);

/** The time axis may extend past the response by this fraction of the trace's duration, to show background work. */
const BACKGROUND = 0.25;

const lengthOf = ({ from, to }: Pick<TraceSpan, 'from' | 'to'>): number => to - from;

interface SpansProps {
  readonly trace: Trace;
  readonly traceKey: string;
  /** The approximate number of visible rows. */
  readonly maxRows: number;
}

function Spans({ trace, traceKey: key, maxRows }: SpansProps) {
  const live = useLive();
  const scene = useScene();
  const selected = useStep(key)?.id ?? null;
  const box = useRef<HTMLDivElement>(null);
  const isRequested = useRoute(tracedIn) !== undefined;
  useEffect(() => {
    // Focus the trace, because the control that opened it has unmounted. Skip this if the focus is in the trace panel.
    if (isRequested && document.activeElement?.closest('.trace-panel') === null)
      box.current?.querySelector<HTMLElement>('[tabindex="0"]')?.focus({ preventScroll: true });
  }, [isRequested]);
  const { spans } = trace;
  useViewFocus(selected === null ? undefined : `step-${selected}`, /^step-(.+)$/, (id) => {
    const span = spanWithId(spans, id);
    if (span !== undefined) markStep({ key, id, span });
  });
  const end = Math.max(trace.to, ...spans.map(({ to }) => to));
  // A span that took most of the time starts expanded, unless that would push the response out of view.
  const isMain = (span: TraceSpan): boolean =>
    span.isDeciding &&
    2 * lengthOf(span) > lengthOf(trace) &&
    spans.length + span.children.length <= maxRows;
  const marks = trace.marks.map(({ given, at }): WaterfallMark => ({
    at,
    label: commandClause(given, perspectiveAt(scene, at, given.command)),
    tone: 'fault',
  }));
  return (
    <div className="trace-spans" ref={box}>
      <Waterfall
        label={trace.title}
        spans={spans}
        domain={[trace.from, Math.min(end, trace.to + BACKGROUND * lengthOf(trace))]}
        marks={marks}
        timeOf={(span) => spanTime(span, trace.from)}
        Playhead={WaterfallPlayhead}
        selected={selected}
        onSelect={(span, id) => selectStep(live, { key, id, span })}
        startsUnfolded={(span, id) => selected?.startsWith(`${id}.`) === true || isMain(span)}
      />
    </div>
  );
}
