// The buttons at the bottom of a lesson: Back, Next (or the step's action), and Speed up. Each has a fixed position, so a
// late click never hits a different button.

import { useEffect, useRef } from 'react';
import { t } from '../../../language/translate.ts';
import { BigButton } from '../../components/big-button.tsx';
import { Button } from '../../components/button.tsx';
import { Icon } from '../../components/icon.tsx';
import { nextStep, previousStep, takeAction } from '../../actions/lesson/scene-player.ts';
import { isChallengeNext, type SceneState } from '../../state/lesson/scene-store.ts';
import { actionIcon } from '../../state/lesson/action-icon.ts';
import { actionAwaited } from '../../state/lesson/step-action.ts';
import { LessonEnd } from './lesson-end.tsx';

function footerText(state: SceneState): string {
  const { scene, steps, asking, predicted, phase, touched } = state;
  if (touched) return t('This lesson has a cluster of its own. Yours is safe.');
  if (actionAwaited(state) !== null) return t('Your turn. Time waits for you.');
  if (asking && !predicted) return t('Time is paused until you answer.');
  if (phase === 'running') return t('Time is running.');
  const isOver = steps.length === scene?.script.length && scene.challenge === null;
  return isOver ? t('End of the lesson.') : t('Time is paused while you read.');
}

/** Set `isQuiet` when the text above or the picture already has a primary button. */
export function LessonButtons({ state, isQuiet }: { state: SceneState; isQuiet: boolean }) {
  const { scene, steps, phase, hasJustEnded, asking, predicted, touched, failure, world } = state;
  const nextButton = useRef<HTMLButtonElement>(null);
  // Move focus to Next after a prediction, because the focused option has just been disabled.
  useEffect(() => {
    if (predicted) nextButton.current?.focus();
  }, [predicted]);
  if (scene === null) return null;
  const footer = <p className="lesson-foot">{footerText(state)}</p>;
  if ((asking && !predicted) || touched || failure !== null || world !== null) return footer;
  const isRunning = phase === 'running' || hasJustEnded;
  const isBusy = isRunning || phase === 'coming';
  const isQuestionNext = (scene.script[steps.length]?.ask ?? null) !== null;
  const action = actionAwaited(state);
  const isPrimary = !isQuiet || predicted;
  // Untranslated: These are class names.
  const nextClass = isPrimary ? 'big-button big-primary' : 'big-button';
  const advance = action ? takeAction : nextStep;
  const nextWords = isQuestionNext && !isBusy && !predicted ? t('Next question') : t('Next');
  return (
    <div className="lesson-turns lesson-stays">
      {footer}
      {isRunning && (
        <Button look="link" className="lesson-hurry scene-next" onClick={nextStep}>
          {t('Speed up')}
        </Button>
      )}
      <BigButton
        icon="left"
        className="lesson-back"
        aria-label={t('Back (context: one step)')}
        disabled={
          steps.length < 2 || phase === 'coming' || ((isRunning || predicted) && isQuestionNext)
        }
        onClick={previousStep}
      >
        {t('Back (context: one step)')}
      </BigButton>
      {steps.length === scene.script.length && scene.challenge === null && !isRunning ? (
        <LessonEnd id={scene.id} isPrimary={isPrimary} />
      ) : (
        // Never use `disabled` here, because the button would lose focus at every step.
        <button
          type="button"
          ref={nextButton}
          className={
            isBusy ? 'big-button' : `${nextClass} scene-next ${action ? 'step-action' : ''}`
          }
          aria-keyshortcuts="PageDown"
          aria-disabled={isBusy}
          onClick={isBusy ? undefined : advance}
        >
          {action && <Icon name={actionIcon(action.step)} size={22} />}
          <strong>
            {action?.label ?? (isChallengeNext(state) ? t('Start the challenge') : nextWords)}
          </strong>
          {!action && <Icon name="right" />}
        </button>
      )}
    </div>
  );
}
