// The side panel beside a request trace: the “Why?” summary, and a button that replays the selected step.

import { useEffect } from 'react';
import { t } from '../../../language/translate.ts';
import type { TraceSpan } from '../../../projections/topics/trace/trace.ts';
import { closeTrace, showWithTrace } from '../../actions/open-trace.ts';
import { Button } from '../../components/button.tsx';
import { CloseButton } from '../../components/close-button.tsx';
import { useReducedMotion } from '../../components/use-size.ts';
import { WholeLines } from '../../components/whole-lines.tsx';
import { unbroken } from '../../drawing/words.ts';
import { routeNow } from '../../navigation/navigate.ts';
import { routeKindOf, tracedIn } from '../../navigation/route.ts';
import { useLive, type Live } from '../../state/cluster/live.ts';
import { closeSide, showSide } from '../../state/selection/panels.ts';
import { setViewer, useViewer } from '../../state/selection/viewer-store.ts';
import { useWhy } from '../../state/selection/why-store.ts';
import { useView } from '../../state/view/use-view.ts';
import { absenceWords } from '../../views/trace/trace-view.tsx';
import { useStep, useTrace } from '../../views/trace/use-trace.ts';
import { SummaryLead } from './summary-lead.tsx';

/** A step's replay lasts this long in real time, regardless of its virtual duration. */
const WATCH_MS = 2500;

function play({ session, source }: Live, { from, to }: TraceSpan, reducesMotion: boolean): void {
  session.stop();
  if (reducesMotion || to === from) return source.lookBack.to((from + to) / 2);
  source.lookBack.replay({ from, to, parts: [{ from, to, wallMs: WATCH_MS }] });
}

/** The trace's headline, which a phone also shows while the panel is closed. */
export function TraceQuestion(): string {
  const { found } = useTrace();
  return found === null ? t('Trace') : unbroken(found.brief.question);
}

export function TracePanel() {
  const live = useLive();
  const { key, subject, found } = useTrace();
  const span = useStep(key)?.span;
  const isTraceHidden = useView() !== 'trace';
  const reducesMotion = useReducedMotion();
  const switchPicture = (): void => {
    showWithTrace(isTraceHidden ? 'trace' : null, subject ?? undefined);
    if (!isTraceHidden && span !== undefined) play(live, span, reducesMotion);
  };
  return (
    <section
      className="job why-panel trace-panel"
      aria-label={t('Trace')}
      data-away={isTraceHidden || undefined}
    >
      <header className="why-top">
        <h2>
          <TraceQuestion />
        </h2>
        <CloseButton closes={t('Close the trace')} onClose={closeTrace} />
      </header>
      <WholeLines className="why-body">
        {found !== null && <SummaryLead brief={found.brief} trace={found.trace} />}
        {found === null && isTraceHidden && <p className="job-text">{absenceWords(subject)}</p>}
      </WholeLines>
      {found !== null && (
        <footer className="job-foot">
          <p className="job-note ellipsis">
            {span?.label ?? (isTraceHidden ? null : t('Select a step to go to its moment.'))}
          </p>
          {(isTraceHidden || span !== undefined) && (
            <Button
              look="primary"
              className="job-button"
              icon={isTraceHidden ? 'left' : 'play'}
              onClick={switchPicture}
            >
              {isTraceHidden ? t('Back to the trace') : t('Watch the selected step')}
            </Button>
          )}
        </footer>
      )}
    </section>
  );
}

/** Shows the trace view while the route names a trace. A lesson's route cannot name a view, so this sets it directly. */
export function TraceLayer(): null {
  const { source } = useLive();
  useEffect(() => {
    const { history } = source;
    const cameFrom = source.lookBack.target;
    // A link can have opened Why or a selection over the trace.
    if (useWhy.getState().open === null && useViewer.getState().selection === null) showSide('now');
    if (routeKindOf(routeNow()) !== 'cluster') setViewer({ view: 'trace' });
    return () => {
      const route = routeNow();
      if (tracedIn(route) !== undefined) return;
      source.lookBack.restore(source.history === history ? cameFrom : null);
      // The trace opened a phone's sheet, which would go on hiding the actions and the timeline.
      closeSide('now');
      const isWanted = route.screen === 'bench' && route.view === 'trace';
      if (!isWanted && useViewer.getState().view === 'trace') setViewer({ view: null });
    };
  }, [source]);
  return null;
}
