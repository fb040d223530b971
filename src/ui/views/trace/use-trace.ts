// Computes the trace being shown and its summary, recomputes it while it can still change, and tracks the selected step.

import { create } from 'zustand';
import { NONE } from '../../../base/lists.ts';
import { languageNow } from '../../../language/translate.ts';
import type { TraceSpan } from '../../../projections/topics/trace/trace.ts';
import { newestSubject } from '../../../projections/topics/trace/newest-subject.ts';
import {
  explainTrace,
  type ExplainedTrace,
  type TraceSubject,
} from '../../../projections/explanations/why/explained-trace.ts';
import type { Micros } from '../../../tikv/ids.ts';
import { queryAt } from '../../actions/why-answer.ts';
import { useRoute } from '../../navigation/navigate.ts';
import { tracedIn } from '../../navigation/route.ts';
import { useLive, useLiveModel, useSessionState, type Live } from '../../state/cluster/live.ts';
import { stepShown, useScene, type SceneState } from '../../state/lesson/scene-store.ts';
import { postpone } from '../../clock/timers.ts';
import { wallClock } from '../../clock/wall-clock.ts';

export interface TraceResult {
  /** A key that is unique to the trace's subject and history. */
  readonly key: string;
  /** Null if nothing was requested and no client has sent a request. */
  readonly subject: TraceSubject | null;
  readonly found: ExplainedTrace | null;
}

/** The longest delay between the response and the start of any background work. */
const AFTERMATH: Micros = 1_000_000;
/** During playback, tracing may use at most 1 / COOLDOWN_FACTOR of the main thread's time. */
const COOLDOWN_FACTOR = 10;

const hasOpenEnd = (spans: readonly TraceSpan[]): boolean =>
  spans.some(({ isOpen, children }) => isOpen || hasOpenEnd(children));

/** The most recently computed trace, cached because both the view and the side panel need it. */
let cached: {
  readonly measured: TraceResult;
  readonly language: unknown;
  readonly version: number;
  readonly isFinal: boolean;
} | null = null;

/** `isStale` means that the trace has changed during the current cooldown. */
let cooldown: { isStale: boolean } | null = null;
const useRefreshCount = create<number>()(() => 0);

function startCooldown(ms: number): void {
  cooldown = { isStale: false };
  postpone(ms, () => {
    const isStale = cooldown?.isStale;
    cooldown = null;
    if (isStale) useRefreshCount.setState((count) => count + 1);
  });
}

function computeTrace(live: Live, subject: TraceSubject | null, isPlaying: boolean): TraceResult {
  const { history, liveVersion: version } = live.source;
  const key = JSON.stringify([history, subject]);
  const language = languageNow();
  const began = wallClock.now();
  if (cached?.measured.key === key && cached.language === language) {
    if (cached.isFinal || cached.version === version) return cached.measured;
    if (isPlaying && cooldown !== null) {
      cooldown.isStale = true;
      return cached.measured;
    }
  }
  const found =
    subject && explainTrace(queryAt(live, live.source.live, live.source.liveAt()), subject);
  const trace = found?.trace ?? null;
  const isFinal =
    trace !== null &&
    trace.end !== 'open' &&
    !hasOpenEnd(trace.spans) &&
    live.source.liveAt() > trace.to + AFTERMATH;
  if (isPlaying && cooldown === null)
    startCooldown((COOLDOWN_FACTOR - 1) * (wallClock.now() - began));
  cached = { measured: { key, subject, found }, language, version, isFinal };
  return cached.measured;
}

/** Returns what the lesson highlights: the running step's highlight, or else that of the last completed step. */
const highlightOf = (scene: SceneState): readonly string[] =>
  (scene.phase === 'running' ? stepShown(scene) : scene.steps.at(-1))?.highlight ?? NONE;

/** Traces the live state even when the timeline is rewound, because selecting a span rewinds the timeline to it. */
export function useTrace(): TraceResult {
  const live = useLive();
  const requested = useRoute(tracedIn);
  const highlight = useScene(highlightOf);
  const { playing } = useSessionState();
  const refreshCount = useRefreshCount();
  return useLiveModel(
    (world) => computeTrace(live, requested ?? newestSubject(world, highlight), playing),
    [live, requested, highlight, playing, refreshCount],
  );
}

interface Step {
  /** The `key` of the trace that the step belongs to. */
  readonly key: string;
  readonly id: string;
  readonly span: TraceSpan;
}

const useSelected = create<{ readonly step: Step | null }>()(() => ({ step: null }));

export const useStep = (key: string): Step | null =>
  useSelected(({ step }) => (step?.key === key ? step : null));

export const markStep = (step: Step): void => useSelected.setState({ step });

export function selectStep({ session, source }: Live, step: Step): void {
  markStep(step);
  session.stop();
  source.lookBack.to(step.span.from);
}
