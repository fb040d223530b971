// The top of a lesson's column: the number of the step, and the steps before it. A click on one returns to it.

import { useLayoutEffect, useRef, useState, type ReactNode } from 'react';
import { t } from '../../../language/translate.ts';
import type { Scene } from '../../../scenes/scene-format.ts';
import type { StepDone } from '../../../scenes/scene-run.ts';
import { sayerOf, stepWords } from '../../../scenes/scene-words.ts';
import { backTo } from '../../actions/lesson/scene-player.ts';
import { Icon } from '../../components/icon.tsx';
import { useScreenKind } from '../../components/use-size.ts';
import { useRoute } from '../../navigation/navigate.ts';
import { isQuestionOpen, useScene, type SceneState } from '../../state/lesson/scene-store.ts';
import { useViewer } from '../../state/selection/viewer-store.ts';
import { SkipLink } from './lesson-end.tsx';

/** It counts steps, as the address does. A question shares the step that is its premise, until it has its answer. */
function stepNumber(state: SceneState): number {
  const hasAnswer = (state.steps.at(-1)?.answer ?? null) !== null;
  return Math.max(1, state.steps.length + Number(isQuestionOpen(state) && hasAnswer));
}

/** A step joins the earlier ones as soon as its words leave, so that it can still be read while the next one plays. */
function earlierOf(state: SceneState): readonly StepDone[] {
  const { steps, phase, world } = state;
  const hasLeft = phase === 'running' && world === null && !isQuestionOpen(state);
  return hasLeft ? steps : steps.slice(0, stepNumber(state) - 1);
}

/** Where the column shares its height with the picture or a panel, the earlier steps show only on request. */
function useFolds(): boolean {
  const { phone, threeColumns } = useScreenKind();
  const hasTools = useRoute((route) => route.tools === true);
  const hasPanel = useViewer((viewer) => viewer.panelOpen);
  return phone || hasTools || (hasPanel && !threeColumns);
}

export function EarlierSteps(): ReactNode {
  const state = useScene();
  const folds = useFolds();
  // Each turn of the page makes a new list of steps, and so folds them again.
  const [unfoldedAt, setUnfoldedAt] = useState<readonly StepDone[] | null>(null);
  const { scene, steps } = state;
  if (scene === null) return null;
  const at = stepNumber(state);
  const earlier = earlierOf(state);
  const isOpen = !folds || unfoldedAt === steps;
  const count = t('Step {at} of {steps}', { at, steps: scene.script.length });
  return (
    <>
      <div className="lesson-count">
        {folds && earlier.length > 0 ? (
          <button
            type="button"
            aria-expanded={isOpen}
            onClick={() => setUnfoldedAt(isOpen ? null : steps)}
          >
            {count}
            <Icon name={isOpen ? 'up' : 'down'} />
          </button>
        ) : (
          <span>{count}</span>
        )}
        <SkipLink />
        <span className="lesson-dots" aria-hidden="true">
          {scene.script.map(({ id }, i) => (
            <i key={id} data-done={i < steps.length} data-now={i === at - 1} />
          ))}
        </span>
      </div>
      {isOpen && earlier.length > 0 && <StepList scene={scene} steps={earlier} follows={!folds} />}
    </>
  );
}

interface ListProps {
  readonly scene: Scene;
  readonly steps: readonly StepDone[];
  /** The column scrolls to keep the current step in sight. */
  readonly follows: boolean;
}

function StepList({ scene, steps, follows }: ListProps): ReactNode {
  const ref = useRef<HTMLOListElement>(null);
  useLayoutEffect(() => {
    const list = ref.current;
    const column = list?.parentElement;
    if (!follows || !list || !column) return undefined;
    // The browser stops at the column's end, so the list gives up only as much room as the current step needs.
    const follow = (): void => column.scrollTo({ top: list.offsetHeight });
    const observer = new ResizeObserver(follow);
    for (const element of [column, ...column.children]) observer.observe(element);
    follow();
    return () => observer.disconnect();
  });
  return (
    <ol className="earlier-steps" aria-label={t('Earlier steps')} ref={ref}>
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
              {ask && <span>{sayerOf(scene, steps[i - 1]?.bound)(ask.question)} </span>}
              {title !== null && <strong>{title} </strong>}
              {say}
            </p>
          </li>
        );
      })}
    </ol>
  );
}
