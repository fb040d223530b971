// Shows a lesson step's action in the picture, as a ring around its target and a button beside it. Clicking either
// performs the action.

import { useEffect, useLayoutEffect, useRef, useState, type ReactNode } from 'react';
import { equalPlain } from '../../../base/plain.ts';
import { doAction } from '../../actions/lesson/presentation-steps.ts';
import { usePresentation } from '../../actions/lesson/presentation.ts';
import { poll } from '../../clock/timers.ts';
import { wallClock } from '../../clock/wall-clock.ts';
import { Icon } from '../../components/icon.tsx';
import { isStill } from '../../components/use-drag.ts';
import { type Box, type Point } from '../../drawing/geometry.ts';
import { routeNow, useRoute } from '../../navigation/navigate.ts';
import { useIsPast } from '../../state/cluster/live.ts';
import { tryShown, useScene } from '../../state/lesson/scene-store.ts';
import { actionIcon } from '../../state/lesson/action-icon.ts';
import { actionAwaited, type ShownAction } from '../../state/lesson/step-action.ts';
import { useViewer } from '../../state/selection/viewer-store.ts';
import {
  boxOf,
  isClickOn,
  ringAround,
  positionAtEdge,
  positionBeside,
  targetBox,
} from './action-place.ts';

/** The target can move without firing an event, so its position is polled at this interval. */
const POLL_MS = 200;
const DOUBLE_CLICK_MS = 500;

export function ActionTarget({ isAlone }: { readonly isAlone: boolean }): ReactNode {
  const state = useScene();
  const isPast = useIsPast();
  const isPresented = useRoute(({ present }) => present === true);
  const hasChosen = usePresentation(({ chosen }) => chosen !== null) && isPresented && state.asking;
  const action = actionAwaited({ ...state, predicted: state.predicted || hasChosen });
  // Hide the button once the user has dragged a handle, because the picture then shows a different run.
  if (action === null || isPast || state.moves.length > 0 || state.pointed.length > 0) return null;
  return <Target {...action} isAlone={isAlone} />;
}

interface Positions {
  readonly ring: Box | null;
  readonly button: Point | null;
}

/** Set `isAlone` if the screen has no other button for the action, so that this one is shown even without its target. */
function Target({ label, step, on, isAlone }: ShownAction & { readonly isAlone: boolean }) {
  const ref = useRef<HTMLDivElement>(null);
  const [{ ring, button }, setPositions] = useState<Positions>({ ring: null, button: null });
  useLayoutEffect(() => {
    const measure = (): void => {
      const found = positionsOf(on, ref.current, isAlone);
      setPositions((before) => (equalPlain(before, found) ? before : found));
    };
    measure();
    return poll(POLL_MS, measure);
  }, [on, isAlone]);
  useEffect(() => {
    const stage = ref.current?.closest('.stage');
    return on !== null && stage ? listenToTarget(on, stage) : undefined;
  }, [on]);
  return (
    <div className="step-target" ref={ref}>
      {ring && <i style={{ left: ring.x, top: ring.y, width: ring.width, height: ring.height }} />}
      <button
        type="button"
        style={button ? { left: button.x, top: button.y } : { visibility: 'hidden' }}
        onClick={perform}
      >
        <Icon name={actionIcon(step)} />
        {label}
      </button>
    </div>
  );
}

/** Measures where the ring and the button go, relative to the corner of `layer`. */
function positionsOf(on: string | null, layer: HTMLElement | null, isAlone: boolean): Positions {
  const stage = layer?.closest('.stage');
  const button = layer?.querySelector('button');
  const entity = on !== null && stage ? targetBox(on, stage) : null;
  if (!layer || !stage || !button) return { ring: null, button: null };
  const corner = boxOf(layer);
  const local = ({ x, y }: Point): Point => ({
    x: Math.round(x - corner.x),
    y: Math.round(y - corner.y),
  });
  const ring = entity && ringAround(entity, stage);
  const size = { width: button.offsetWidth, height: button.offsetHeight };
  const spot =
    (entity && positionBeside(entity, size, stage)) ??
    (isAlone ? positionAtEdge(size, stage) : null);
  return { ring: ring && { ...ring, ...local(ring) }, button: spot && local(spot) };
}

/** Performs the action and swallows the second click of a double click, which could restart the store that was just killed. */
function perform(): void {
  const stop = new AbortController();
  const swallow = (event: MouseEvent): void => {
    if (event.detail > 1) event.stopPropagation();
  };
  for (const type of ['click', 'dblclick'] as const)
    addEventListener(type, swallow, { capture: true, signal: stop.signal });
  wallClock.after(DOUBLE_CLICK_MS, () => stop.abort());
  // The picture's button is about to disappear, so focus the lesson's button, which persists between steps.
  document.querySelector<HTMLElement>('.step-action')?.focus({ preventScroll: true });
  doAction();
}

/** Whether a click on the target has another use: on the workbench, with a tool or an open question, or on a handle. */
function hasOtherUse(on: string): boolean {
  const state = useScene.getState();
  const { tools, present } = routeNow();
  const name = on.split(':').at(-1);
  const options = state.predicted ? [] : state.scene?.script[state.steps.length]?.ask?.options;
  return (
    (tools === true && present !== true) ||
    useViewer.getState().tool !== null ||
    options?.some(({ id }) => id === name) === true ||
    tryShown(state)?.handles.some((handle) => handle.on?.split(':').at(-1) === name) === true
  );
}

function listenToTarget(on: string, stage: Element): () => void {
  let from: Point | null = null;
  const onClick = (event: MouseEvent): void => {
    const isDrag = event.detail > 0 && from !== null && !isStill(from, event);
    if (isDrag || hasOtherUse(on) || usePresentation.getState().black) return;
    if (!isClickOn(on, stage, event)) return;
    event.stopPropagation();
    perform();
  };
  const stop = new AbortController();
  const options = { capture: true, signal: stop.signal };
  // Detect drags only for the mouse. A touch drag fires no click, and a browser may shift a tap onto a nearby button.
  document.addEventListener('mousedown', ({ x, y }) => (from = { x, y }), options);
  document.addEventListener('click', onClick, options);
  return () => stop.abort();
}
