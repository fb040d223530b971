// The top of a lesson's text column, with the step number and the earlier steps. Clicking a step returns to it.

import { useLayoutEffect, useRef, useState, type ReactNode } from 'react';
import { t } from '../../../language/translate.ts';
import type { Scene } from '../../../scenes/scene-format.ts';
import type { StepDone } from '../../../scenes/scene-run.ts';
import { sceneTextRenderer, stepWords } from '../../../scenes/scene-words.ts';
import { backTo } from '../../actions/lesson/scene-player.ts';
import { Icon } from '../../components/icon.tsx';
import { useScreenKind } from '../../components/use-size.ts';
import { useRoute } from '../../navigation/navigate.ts';
import { isQuestionOpen, useScene, type SceneState } from '../../state/lesson/scene-store.ts';
import { SkipLink, StartOverLink } from './lesson-end.tsx';

/** Returns the step number used in the URL. An unanswered question has the same number as the step that introduces it. */
function stepNumber(state: SceneState): number {
  const hasAnswer = (state.steps.at(-1)?.answer ?? null) !== null;
  return Math.max(1, state.steps.length + Number(isQuestionOpen(state) && hasAnswer));
}

/** Returns the steps to list. A step is listed as soon as the next one starts playing, so that it can still be read. */
function earlierSteps(state: SceneState): readonly StepDone[] {
  const { steps, phase, world } = state;
  const isNextPlaying = phase === 'running' && world === null && !isQuestionOpen(state);
  return isNextPlaying ? steps : steps.slice(0, stepNumber(state) - 1);
}

export function EarlierSteps(): ReactNode {
  const state = useScene();
  const { phone } = useScreenKind();
  // A column that shares its height with the picture, or has the workbench's width, has no room for the list.
  const isCramped = useRoute((route) => route.tools === true) || phone;
  // Every step change creates a new `steps` array, which collapses the list again.
  const [expandedAt, setExpandedAt] = useState<readonly StepDone[] | null>(null);
  const { scene, steps, asking, touched, world } = state;
  const isExpanded = expandedAt === steps;
  const counter = useRef<HTMLDivElement>(null);
  const place = [steps.length, asking, touched, world?.option].join();
  const shownPlace = useRef(place);
  // New text starts at the top, wherever the reader had scrolled to. A list does its own scrolling.
  useLayoutEffect(() => {
    if (shownPlace.current === place) return;
    shownPlace.current = place;
    const column = counter.current?.parentElement;
    if (column && !column.querySelector('.earlier-steps')) column.scrollTop = 0;
  }, [place]);
  if (scene === null) return null;
  const at = stepNumber(state);
  const earlier = earlierSteps(state);
  const count = t('Step {at} of {steps}', { at, steps: scene.script.length });
  return (
    <>
      <div className="lesson-count" ref={counter}>
        {earlier.length > 0 ? (
          <button
            type="button"
            aria-expanded={isExpanded}
            onClick={() => setExpandedAt(isExpanded ? null : steps)}
          >
            {count}
            <Icon name={isExpanded ? 'up' : 'down'} />
          </button>
        ) : (
          <span>{count}</span>
        )}
        <StartOverLink />
        <SkipLink />
        <span className="lesson-dots" aria-hidden="true">
          {scene.script.map(({ id }, i) => (
            <i key={id} data-done={i < steps.length} data-now={i === at - 1} />
          ))}
        </span>
      </div>
      {(isExpanded || !isCramped) && earlier.length > 0 && (
        <StepList scene={scene} steps={earlier} isBrief={!isExpanded} />
      )}
    </>
  );
}

interface ListProps {
  readonly scene: Scene;
  readonly steps: readonly StepDone[];
  /** Whether each step gets only one line, and the column scrolls to keep the current step in view. */
  readonly isBrief: boolean;
}

function StepList({ scene, steps, isBrief }: ListProps): ReactNode {
  const ref = useRef<HTMLOListElement>(null);
  useLayoutEffect(() => {
    const list = ref.current;
    const column = list?.parentElement;
    if (!isBrief || !list || !column) return undefined;
    // Scroll past the list. The browser clamps the position, so this goes only far enough to show the current step.
    const follow = (): void => column.scrollTo({ top: list.offsetHeight });
    const observer = new ResizeObserver(follow);
    for (const element of [column, ...column.children]) observer.observe(element);
    follow();
    return () => observer.disconnect();
  });
  return (
    <ol
      className="earlier-steps"
      aria-label={t('Earlier steps')}
      data-brief={isBrief || undefined}
      ref={ref}
    >
      {steps.map((step, i) => {
        const { title, say } = stepWords(scene, step);
        const ask = scene.script[i]?.ask;
        return (
          <li key={step.id}>
            <button
              type="button"
              aria-label={t('Return to step {step}', { step: i + 1 })}
              onClick={() => backTo(i + 1)}
            >
              {i + 1}
            </button>
            <p>
              {ask && <span>{sceneTextRenderer(scene, steps[i - 1]?.bound)(ask.question)} </span>}
              {title !== null && <strong>{title} </strong>}
              <span className="earlier-words">{say}</span>
            </p>
          </li>
        );
      })}
    </ol>
  );
}
