// Opens and closes the “Why?” panel, which explains the causes of an event. While it is open, time is paused and the
// cluster diagram shows one step of the explanation.

import { onLanguageChange, t } from '../../language/translate.ts';
import type {
  ElectionLink,
  WhySummary,
} from '../../projections/explanations/why/answer/summary.ts';
import type { World } from '../../projections/state/world.ts';
import type { Cut } from '../../sim/replay.ts';
import type { Micros } from '../../tikv/ids.ts';
import { FIELDS, isInside, listenToKeys } from '../navigation/keys.ts';
import {
  closeLayer,
  isCurrent,
  openLayer,
  routeNow,
  setMode,
  useNavigation,
} from '../navigation/navigate.ts';
import { isOnBench, routeKindOf, type Route } from '../navigation/route.ts';
import { useScene } from '../state/lesson/scene-store.ts';
import { closeSide, showSide, usePanels } from '../state/selection/panels.ts';
import { setViewer, showAnswer, showStatus, useViewer } from '../state/selection/viewer-store.ts';
import { useShownStep, useWhyMarks } from '../state/selection/why-marks.ts';
import { useWhy, type WhyTarget } from '../state/selection/why-store.ts';
import type { Live } from '../state/cluster/live.ts';
import { answerAbout, operationIn, regionAbout, usesFullHistory } from './why-answer.ts';
import { wallClock } from '../clock/wall-clock.ts';
import { headlineWhy } from './headline-why.ts';
import { onCommand } from './on-command.ts';
import { showWithTrace } from './open-trace.ts';

/** The state of the open “Why?” panel, including what to restore on closing. It carries over to follow-up questions. */
interface WhyContext {
  readonly live: Live;
  readonly visit: string;
  readonly wasPlaying: boolean;
  /** The past moment that was on the screen before the panel opened, or null for the present. */
  readonly cameFrom: Cut | null;
  /** The element that had the focus before the panel opened. */
  readonly focus: Element | null;
  /** Removes the listeners that `watch` installed for the current question. */
  readonly stop: () => void;
}

let context: WhyContext | null = null;
/** The index of the explanation's most recently selected step. The user may since have moved to another time. */
let selectedStep: number | null = null;

/** Whether the screen has no place for the panel. A presented challenge keeps its usual screen. */
const isProjected = ({ present }: Route): boolean =>
  present === true && !useScene.getState().scene?.challenge;

const cutAt = ({ at, records }: World, now: Micros): Cut => ({
  at: Math.max(at, Math.floor(now)),
  records,
});

/** Opens the “Why?” panel to explain `about` at the time being shown. The default is the selection, or else the headline. */
export function askWhy(live: Live, about: WhyTarget | null = useViewer.getState().selection): void {
  // The open panel covers the headline, which by now describes one of the answer's steps.
  if (about === null && context !== null) return;
  const { source, session } = live;
  const broken = session.state().violations.map(({ violation }) => violation);
  openWhy(live, about ?? headlineWhy(source.world, source.shownAt(), broken));
}

/**
 * Pauses the simulation and opens the “Why?” panel to explain `about`. `step` is the index of the step to show first, by
 * default the one where the first symptom appears.
 */
export function openWhy(live: Live, about: WhyTarget | null, step?: number): void {
  if (isProjected(routeNow()))
    return showStatus('why', t('To ask why, press Esc to leave the talk first.'), true);
  if (about === null)
    return showAnswer(
      t('Select something first, such as a store or a write.'),
      true,
      () => useViewer.getState().selection === null,
    );
  if (context !== null && context.live.session !== live.session) closeWhy();
  const before = context;
  before?.stop();
  const wasPlaying = before?.wasPlaying ?? live.session.state().playing;
  live.session.stop();
  const { source } = live;
  const cameFrom = before === null ? source.lookBack.target : before.cameFrom;
  const askedAt = cutAt(source.world, source.shownAt());
  const knownUpTo = usesFullHistory(about) ? cutAt(source.live, source.liveAt()) : askedAt;
  const answer = answerAbout(live, about);
  const op = routeKindOf(routeNow()) === 'cluster' ? operationIn(about) : null;
  const region = regionAbout(live, about, answer);
  useWhy.setState({ open: { about, answer, region, askedAt, knownUpTo, wasPlaying } });
  if (isOnBench(routeNow())) {
    setViewer({ selection: null, panelOpen: false });
    showSide('why');
  } else setViewer({ selection: null, panelOpen: true });
  if (op === null) closeLayer('why');
  else openLayer('why', op);
  const { steps, symptom } = answer.brief;
  const isStep = step !== undefined && step in steps;
  setMode({ whyStep: isStep && op !== null ? step + 1 : undefined });
  moveTo(live, answer.brief, isStep ? step : symptom);
  context = {
    live,
    visit: useNavigation.getState().visit,
    wasPlaying,
    cameFrom,
    focus: before?.focus ?? document.activeElement,
    stop: watch(live, answer.brief, op),
  };
}

// Rebuild the explanation when the language changes, because it holds translated text. Showing a step has moved the
// playhead, so first return to the time at which the question was asked.
onLanguageChange(() => {
  const { open } = useWhy.getState();
  if (context === null || open === null) return;
  const { live } = context;
  live.source.lookBack.restore(open.askedAt);
  live.source.lookBack.frame(wallClock.now());
  openWhy(live, open.about, selectedStep ?? undefined);
});

/** Pauses the simulation and shows the cluster as it was at the given step of the current answer. */
export function showWhyStep(index: number): void {
  const { open } = useWhy.getState();
  if (context === null || open === null) return;
  context.live.session.stop();
  moveTo(context.live, open.answer.brief, index);
  if (routeNow().why !== undefined) setMode({ whyStep: index + 1 });
}

/** Closes the “Why?” panel and opens the election diagram, paused at the given election. */
export function showElection({ region, at }: ElectionLink): void {
  if (context === null) return;
  const { source } = context.live;
  context = { ...context, wasPlaying: false };
  showWithTrace('election', undefined);
  closeWhy();
  setViewer({ region });
  source.lookBack.to(at);
}

function moveTo({ source }: Live, summary: WhySummary, index: number | null): void {
  const step = index === null ? undefined : summary.steps[index];
  const isTooOld = step !== undefined && step.at < source.lookBack.begins();
  if (isTooOld) {
    source.lookBack.backToNow();
    showAnswer(t('That step was too long ago to show, so the picture shows the present.'), false);
  } else if (step !== undefined) source.lookBack.to(step.at);
  selectedStep = isTooOld ? null : index;
  highlight(summary, selectedStep);
}

function highlight({ steps, trace }: WhySummary, current: number | null): void {
  const marks = { steps: steps.map(({ at }) => at), current, op: trace?.op ?? null };
  const region = useWhy.getState().open?.region ?? null;
  useWhyMarks.setState({ marks: { ...marks, region, show: showWhyStep } });
  const step = current === null ? undefined : steps[current];
  const shown = step && { node: step.node, exchange: step.exchange ?? null };
  useShownStep.setState({ step: shown ? { ...shown, number: (current ?? 0) + 1 } : null });
}

/**
 * Installs listeners that close the “Why?” panel when the user moves on, for example by navigating or running a command.
 * They also highlight the selected step only while the playhead is on it. Returns a function that removes them.
 */
function watch({ source }: Live, summary: WhySummary, op: number | null): () => void {
  const { history } = source;
  const { visit, route } = useNavigation.getState();
  const isBench = isOnBench(route);
  const stops = [
    source.subscribeStage(() => {
      if (source.history !== history) return closeAt(null);
      // A jump to the past has been requested but not drawn yet, so leave the highlight as it is.
      if (source.looking === null && !source.lookBack.isLive) return;
      const isAtStep =
        selectedStep !== null && summary.steps[selectedStep]?.at === source.shownAt();
      const current = isAtStep ? selectedStep : null;
      if (current !== useWhyMarks.getState().marks?.current) highlight(summary, current);
    }),
    useNavigation.subscribe((now) => {
      const hasLeft = now.visit !== visit || isOnBench(now.route) !== isBench;
      if (hasLeft || isProjected(now.route) || (op !== null && now.route.why === undefined))
        closeWhy();
    }),
    isBench
      ? usePanels.subscribe(({ side, isSheetOpen }) => {
          if (side !== 'why' || !isSheetOpen) closeWhy();
        })
      : useViewer.subscribe(({ panelOpen, selection }) => {
          if (!panelOpen || selection !== null) closeWhy();
        }),
    onCommand(() => closeAt(null)),
    listenToKeys('why', (event) => (isEscapeFor(event) ? closeWhy : null)),
  ];
  return () => {
    for (const stop of stops) stop();
  };
}

/** Whether this key press is an Esc that should close the “Why?” panel. Menus, dialogs, tools and selections take priority. */
function isEscapeFor(event: KeyboardEvent): boolean {
  const { selection, tool } = useViewer.getState();
  if (event.key !== 'Escape' || event.defaultPrevented || isInside(event, FIELDS)) return false;
  return selection === null && tool === null;
}

/** Closes the “Why?” panel, and returns to the moment that was on the screen before it opened. */
export const closeWhy = (): void => closeAt(context?.cameFrom ?? null);

/** Closes the panel, shows `moment` (null for the present), and resumes the simulation if it was playing before. */
function closeAt(moment: Cut | null): void {
  if (context === null) return;
  const { live, visit, wasPlaying, focus, stop } = context;
  context = null;
  stop();
  const hasFocus = document.activeElement?.closest('.why-panel') !== null;
  useWhy.setState({ open: null });
  useWhyMarks.setState({ marks: null });
  useShownStep.setState({ step: null });
  live.source.lookBack.restore(moment);
  closeSide('why');
  if (useViewer.getState().selection === null) setViewer({ panelOpen: false });
  // Remove the question from the URL only on the same screen. A new screen's URL may contain a different question.
  if (isCurrent(visit)) closeLayer('why');
  const isShown = isCurrent(visit) || routeKindOf(routeNow()) === 'cluster';
  if (wasPlaying && isShown) live.session.play();
  if (hasFocus && (focus instanceof HTMLElement || focus instanceof SVGElement)) focus.focus();
}
