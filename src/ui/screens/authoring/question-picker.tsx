// Lets a lesson author pick a suggested question. It lists the lesson's steps and the questions for the chosen step.

import { Tabs } from 'radix-ui';
import { useEffect, useRef, type ReactNode } from 'react';
import { paragraph, t } from '../../../language/translate.ts';
import type {
  StepSuggestions,
  QuestionSuggestion,
} from '../../../scenes/questions/suggest-questions.ts';
import type { Scene } from '../../../scenes/scene-format.ts';
import { focusByArrows } from '../../components/arrow-focus.ts';
import { Icon } from '../../components/icon.tsx';

export interface PickerProps {
  readonly scene: Scene;
  readonly steps: readonly StepSuggestions[];
  /** The indexes of the steps that the author may be looking at, most likely first. */
  readonly near: readonly number[];
  readonly choose: (index: number, suggestion: QuestionSuggestion) => void;
}

/** The step to show first: the author's current one if it has suggestions, or else the one with the best question. */
function openingStep({ steps, near }: PickerProps): number {
  const interests = steps.map(({ questions }) => questions[0]?.interest ?? 0);
  return (
    near.find((index) => (interests[index] ?? 0) > 0) ?? interests.indexOf(Math.max(...interests))
  );
}

export function QuestionPicker(props: PickerProps): ReactNode {
  const { scene, steps, choose } = props;
  const root = useRef<HTMLDivElement>(null);
  useEffect(() => {
    root.current?.querySelector('[aria-selected=true]')?.scrollIntoView({ block: 'center' });
    root.current?.querySelector<HTMLElement>('.picker-question')?.focus();
  }, []);
  return (
    <Tabs.Root
      className="question-picker"
      orientation="vertical"
      defaultValue={`${openingStep(props)}`}
      ref={root}
    >
      <Tabs.List className="picker-steps" aria-label={t('Steps')}>
        {steps.map(({ words, questions }, index) => (
          <Tabs.Trigger key={index} value={`${index}`} disabled={questions.length === 0}>
            <b>{index + 1}</b>
            <span>{words}</span>
            <small>
              {scene.script[index]?.ask
                ? t('Already has a question')
                : t('{count, plural, =0 {Nothing to ask} one {# question} other {# questions}}', {
                    count: questions.length,
                  })}
            </small>
          </Tabs.Trigger>
        ))}
      </Tabs.List>
      {steps.map(({ questions }, index) => (
        <Tabs.Content
          key={index}
          value={`${index}`}
          className="picker-questions"
          tabIndex={-1}
          onKeyDown={focusByArrows('.picker-question')}
        >
          <p>
            {t('Your class has just read: “{words}”', { words: steps[index - 1]?.words ?? '' })}
          </p>
          {questions.map((suggestion, i) => (
            <QuestionCard key={i} {...suggestion} add={() => choose(index, suggestion)} />
          ))}
        </Tabs.Content>
      ))}
    </Tabs.Root>
  );
}

function QuestionCard(props: QuestionSuggestion & { readonly add: () => void }): ReactNode {
  const { fields, right, earlier = [], add } = props;
  const { ask } = fields;
  return (
    <button type="button" className="picker-question" onClick={add}>
      <strong>{ask.question}</strong>
      <Icon name="add" />
      <span className="picker-options">
        {ask.options.map(({ id, text }) => (
          <span key={id} data-right={id === right || undefined}>
            {id === right && <Icon name="check" />}
            {text}
            {id === right && <span className="unseen">{t('(the right answer)')}</span>}
          </span>
        ))}
      </span>
      {earlier.map(({ index, wording }) => (
        <small key={index}>
          {t('To keep the answer open, step {number} will say: “{words}”', {
            number: index + 1,
            words: paragraph([wording.title ?? null, wording.say ?? null]),
          })}
        </small>
      ))}
    </button>
  );
}
