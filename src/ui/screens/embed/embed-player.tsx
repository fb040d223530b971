// Implements playback for an embedded Loom. In a lesson, each step gets an equal part of the slider. In a shared run, the
// slider follows the narrated replay and marks the actions.

import { useMemo, useSyncExternalStore, type ReactNode } from 'react';
import { t } from '../../../language/translate.ts';
import { shortClock } from '../../../projections/state/format.ts';
import type { Micros } from '../../../tikv/ids.ts';
import {
  isUnfinished,
  planReplay,
  playPlan,
  type ReplayPlan,
} from '../../actions/lesson/replay-plan.ts';
import { backTo } from '../../actions/lesson/scene-player.ts';
import { forward } from '../../actions/lesson/presentation-steps.ts';
import { Icon } from '../../components/icon.tsx';
import { print } from '../../navigation/address.ts';
import { pageSearch, useRoute } from '../../navigation/navigate.ts';
import { useLive, useLiveModel, useSessionState, type Live } from '../../state/cluster/live.ts';
import { hasActions } from '../../state/cluster/world-queries.ts';
import { fractionAt, timeAtFraction, type ReplayPart } from '../../state/cluster/replay-pace.ts';
import { useNarratorVersion } from '../../state/view/narration.ts';
import { useScene } from '../../state/lesson/scene-store.ts';
import { Controls } from './embed-controls.tsx';
import { isOffScript } from './embed-store.ts';

/** How long it takes to replay one lesson step or the whole run, in real time. */
const REPLAY_MS = 6000;

/** Returns the time range to replay: from the start of the current lesson step (or of the run) until now. */
function segmentOf({ source }: Live): ReplayPart {
  const stepStart = (useScene.getState().steps.at(-2)?.at ?? 0) * 1000;
  const from = Math.max(stepStart, source.lookBack.begins());
  return { from, to: source.liveAt(), wallMs: REPLAY_MS };
}

function showFraction(live: Live, parts: readonly ReplayPart[], fraction: number): void {
  live.session.stop();
  live.source.lookBack.to(timeAtFraction(parts, fraction));
}

/** The slider's latest position, in steps. It may change while the lesson is still seeking to an earlier one. */
let seekTarget = 0;

/** Seeks within the current step if the lesson is between steps (`standing`). Otherwise, loads the step first. */
function seek(live: Live, position: number): void {
  seekTarget = position;
  const { steps, phase } = useScene.getState();
  const step = Math.max(1, Math.ceil(position));
  if (phase === 'standing' && step === steps.length)
    showFraction(live, [segmentOf(live)], position - step + 1);
  else backTo(step, () => useScene.getState().failure === null && seek(live, seekTarget));
}

/** Toggles the replay if the past is shown. In the present, it pauses, resumes, or advances or restarts the lesson. */
function playOrPause(live: Live): void {
  const { session, source } = live;
  const state = useScene.getState();
  const pastAt = source.lookBack.targetAt;
  if (source.looking?.replaying) return source.lookBack.toggleReplay();
  if (pastAt !== null) {
    const segment = segmentOf(live);
    return source.lookBack.replay({ from: pastAt, to: segment.to, parts: [segment] });
  }
  if (session.state().playing) return session.stop();
  if (isOffScript(state) || state.phase === 'running') return session.play();
  return state.steps.length === state.scene?.script.length ? backTo(1) : forward(live);
}

const timeWords = (at: Micros | null): string =>
  at === null ? t('Now') : t('{time}\u00a0s', { time: shortClock(at) });

export function Player(): ReactNode {
  const { source } = useLive();
  const isRun = useScene(({ scene }) => scene === null);
  const hasStory = useLiveModel(hasActions);
  const opened = useMemo(
    () => ({ history: source.history, records: source.live.records }),
    [source],
  );
  const isAsShared = (): boolean =>
    source.history === opened.history && source.live.records === opened.records;
  return isRun && hasStory ? <StoryPlayer isAsShared={isAsShared} /> : <StepPlayer />;
}

function StepPlayer(): ReactNode {
  const live = useLive();
  const state = useScene();
  const isTimeSlider = isOffScript(state);
  const at = isTimeSlider ? 1 : state.steps.length;
  const steps = isTimeSlider ? 1 : (state.scene?.script.length ?? 1);
  return (
    <Controls
      max={steps}
      step={isTimeSlider ? 0.005 : 0.05}
      marks={Array.from({ length: steps - 1 }, (_, i) => i + 1)}
      positionOf={(past) => at - 1 + fractionAt([segmentOf(live)], past ?? Infinity)}
      wordsOf={(past) =>
        isTimeSlider ? timeWords(past) : t('Step {at} of {steps}', { at, steps })
      }
      onSeek={(position) =>
        isTimeSlider ? showFraction(live, [segmentOf(live)], position) : seek(live, position)
      }
      onPlay={() => playOrPause(live)}
    />
  );
}

/** Returns the plan for the narrated replay, or null while the simulation runs, because planning replays the whole journal. */
function usePlan(): ReplayPlan | null {
  const live = useLive();
  const { playing } = useSessionState();
  const narratorVersion = useNarratorVersion();
  const version = useSyncExternalStore(live.source.subscribe, () =>
    playing ? null : live.source.liveVersion,
  );
  // Replan when the narrator's version changes, because its text about traffic loads later and affects the headlines.
  return useMemo(
    () => (version !== null && narratorVersion ? planReplay(live) : null),
    [live, version, narratorVersion],
  );
}

/**
 * The player for a shared run. If the run is still as it was shared, Play at its end restarts the replay. Once the run
 * has gone further, Play resumes the simulation.
 */
function StoryPlayer({ isAsShared }: { readonly isAsShared: () => boolean }): ReactNode {
  const live = useLive();
  const { session, source } = live;
  const plan = usePlan();
  const { parts = [], actions = [] } = plan ?? {};
  const replay = (from: Micros): void => {
    session.stop();
    const onEnd = (): void => {
      if (isUnfinished(live)) session.play();
    };
    playPlan(live, plan ?? planReplay(live), { from, onEnd });
  };
  const play = (): void => {
    const from = source.lookBack.targetAt ?? (isAsShared() ? 0 : null);
    if (from === null || parts.length === 0 || source.looking?.replaying) playOrPause(live);
    else replay(from);
  };
  const wordsOf = (past: Micros | null): string => {
    const number = actions.findLastIndex((at) => past !== null && at <= past) + 1;
    const time = timeWords(past);
    return number === 0
      ? time
      : t('Action {number} of {count}, {time}', { number, count: actions.length, time });
  };
  return (
    <Controls
      max={1}
      step={0.005}
      marks={actions.map((at) => fractionAt(parts, at))}
      positionOf={(past) => fractionAt(parts, past ?? Infinity)}
      wordsOf={wordsOf}
      onSeek={(position) => showFraction(live, (plan ?? planReplay(live)).parts, position)}
      onPlay={play}
      onReplay={() => replay(0)}
    />
  );
}

export function OpenInLoom(): ReactNode {
  const route = useRoute((now) => now);
  const step = useScene(({ steps }) => steps.length);
  const query = new URLSearchParams(pageSearch());
  query.delete('embed');
  // What the link added to its step, such as a dragged handle, does not apply to another step.
  const atStep =
    route.screen === 'scene' && step > 0
      ? { ...route, place: { step }, linked: route.place?.step === step ? route.linked : undefined }
      : route;
  // Drop the step from the link, because the full schedule screen shows all steps at once.
  const target = route.screen === 'schedule' ? { ...route, step: undefined } : atStep;
  return (
    <a
      className="button button-plain"
      href={location.pathname + print(target, `?${query}`)}
      target="_blank"
      rel="noreferrer"
    >
      {t('Open in Loom')}
      <Icon name="right" size={14} />
    </a>
  );
}
