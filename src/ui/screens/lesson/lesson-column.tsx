// Renders a lesson's text column. It describes each step, asks for predictions, explains the answers, and offers an
// alternative run (`world`) in which another answer is right. The primary button is always the next action.

import { useEffect, useLayoutEffect, useRef, type ReactNode, type RefObject } from 'react';
import type { SceneQuestion, SceneOption, Scene, SceneStep } from '../../../scenes/scene-format.ts';
import type { StepDone, StepFailed } from '../../../scenes/scene-run.ts';
import { sceneTextRenderer, sceneTitle, stepWords } from '../../../scenes/scene-words.ts';
import { ruleLinkOf } from '../../../scenes/rule-link.ts';
import { rulesSwitchedIn, alternativeRuleLink } from '../../../scenes/step-decision.ts';
import { mainText } from '../../../language/authored.ts';
import { t } from '../../../language/translate.ts';
import { capital } from '../../../projections/state/format.ts';
import { BigButton } from '../../components/big-button.tsx';
import { Button } from '../../components/button.tsx';
import { Icon } from '../../components/icon.tsx';
import { Phrased } from '../../components/phrased.tsx';
import { sentence } from '../../components/sentence.tsx';
import { WhenSlow } from '../../components/when-slow.tsx';
import { FIELDS, hasModifier, isInside, listenToKeys } from '../../navigation/keys.ts';
import { listenToPageKeys } from './page-keys.ts';
import { optionKeys } from '../../actions/lesson/slide-text.ts';
import { submitAnswer, backTo, nextStep, playWorld } from '../../actions/lesson/scene-player.ts';
import { useIsCompared, useScene, type SceneState } from '../../state/lesson/scene-store.ts';
import { answerFeedbackOf } from '../../state/lesson/answer-feedback.ts';
import { useAwaitsOrder } from '../../state/lesson/found-orders.ts';
import { useOpenTask } from '../../state/lesson/task-store.ts';
import { CountedAnswer } from './counted-answer.tsx';
import { EarlierSteps } from './earlier-steps.tsx';
import { LinkNote } from './link-note.tsx';
import { CloseTools } from '../bars/close-tools.tsx';
import { BrokenPrinciple, NamedRule, Principle } from './lesson-rule.tsx';
import { LessonButtons } from './lesson-buttons.tsx';
import { StoryTools } from './story-tools.tsx';
import { MarkedText } from './marked-sentence.tsx';
import { TryIt } from './try-it.tsx';
import { useStepCaption } from '../../state/lesson/step-caption.ts';

export function LessonColumn() {
  const state = useScene();
  const { scene, steps } = state;
  const awaitsOrder = useAwaitsOrder();
  useEffect(() => listenToPageKeys(), []);
  if (scene === null) return null;
  return (
    <section
      className="lesson"
      aria-label={t('Lesson: {title}', { title: sceneTitle(scene) })}
      data-phase={state.hasJustEnded ? 'ending' : state.phase}
      data-step={steps.length}
      data-tried={state.moves.length > 0 || undefined}
    >
      <EarlierSteps />
      <LinkNote />
      <LessonText {...state} />
      <CloseTools />
      <LessonButtons
        state={state}
        isQuiet={awaitsOrder || chosenAlternative(state) !== undefined}
      />
    </section>
  );
}

/**
 * Renders the lesson's current text, or a short caption while a step plays. The caption's box keeps the height of the
 * previous text, so that neither the picture nor the buttons jump.
 */
function LessonText(state: SceneState): ReactNode {
  const caption = useStepCaption();
  const ref = useRef<HTMLDivElement>(null);
  const height = useRef(0);
  useLayoutEffect(() => {
    if (ref.current === null) return;
    ref.current.style.height =
      caption === null || height.current === 0 ? '' : `${height.current}px`;
    if (caption === null) height.current = ref.current.offsetHeight;
  });
  return (
    <div className="lesson-words" role="status" aria-live="polite" ref={ref}>
      {caption === null ? <StepText {...state} /> : <p className="lesson-say">{caption}</p>}
    </div>
  );
}

const Heading = ({ text }: { readonly text: string }): ReactNode => (
  <h2 className="lesson-head">
    <Phrased text={text} />
  </h2>
);

/** Says which run a step's text is about, once the reader has dragged the figure to a different one. */
const BeforeTry = (): ReactNode => <p className="lesson-asked">{t('Before your change:')}</p>;

function StepText(state: SceneState) {
  // `steps` are the completed steps. `touched` means that the user has acted outside the script.
  const { scene, steps, phase, asking, failure, touched, world } = state;
  const step = steps.at(-1);
  const next = scene?.script[steps.length];
  const isCompared = useIsCompared();
  if (scene === null) return null;
  if (isCompared) return <Compared />;
  if (failure !== null) return <Failed failure={failure} steps={steps} />;
  if (touched) return <Exploring at={Math.max(1, steps.length)} asking={asking} />;
  if (world !== null) return <AlternativeRun {...state} />;
  if (phase === 'coming' && step === undefined)
    return (
      <WhenSlow>
        <p className="lesson-say">{t('The lesson’s cluster is starting.')}</p>
      </WhenSlow>
    );
  if (next?.ask && (asking || phase === 'running')) return <Question step={next} ask={next.ask} />;
  const scriptStep = scene.script[steps.length - 1];
  if (step !== undefined && scriptStep?.ask && step.answer !== null)
    return <Answer state={state} ask={scriptStep.ask} />;
  return (
    <>
      {state.moves.length > 0 && <BeforeTry />}
      {step?.texts.title && <Heading text={stepWords(scene, step).title ?? ''} />}
      <p className="lesson-say">
        <MarkedText text={step?.texts.say ?? ''} bound={step?.bound ?? {}} />
        <NamedRule />
      </p>
      <TryIt />
      <StoryTools />
    </>
  );
}

/** Returns a function that fills in placeholders with the values that the script has captured as of this step. */
const textFormatter = (scene: Scene | null, step: StepDone | null | undefined) =>
  sceneTextRenderer(scene ?? { id: '' }, step?.bound);

function Question({ step, ask }: { step: SceneStep; ask: SceneQuestion }) {
  const { scene, answers, steps } = useScene();
  const asking = useScene((state) => state.asking && !state.predicted);
  const previous = steps.at(-1);
  // The previous step's text introduces the question, unless that step was itself a question.
  const premise = previous?.answer === null ? previous : null;
  const render = textFormatter(scene, previous);
  const options = useRef<HTMLDivElement>(null);
  useAnswerKeys(ask, asking, options);
  const chosen = answers[step.id];
  const task = useOpenTask();
  const isGraded = task !== null && !Object.hasOwn(task.answers, step.id);
  return (
    <>
      {premise !== null && (
        <p className="lesson-premise">
          {premise.texts.title && <strong>{render(premise.texts.title)} </strong>}
          <MarkedText text={premise.texts.say} bound={premise.bound} />
        </p>
      )}
      <Heading text={render(ask.question)} />
      <CountedAnswer step={step} />
      <div className="answers" role="group" aria-label={render(ask.question)} ref={options}>
        {ask.options.map((option, i) => (
          <button
            key={option.id}
            type="button"
            className="answer"
            data-chosen={chosen === option.id || undefined}
            data-passed={(step.action && !asking && chosen && chosen !== option.id) || undefined}
            disabled={!asking}
            onClick={() => submitAnswer(option.id)}
          >
            <strong>{render(option.text)}</strong>
            {option.note !== null && <span>{render(option.note)}</span>}
            <kbd className="key" aria-hidden="true">
              {optionKeys(ask)[i]}
            </kbd>
          </button>
        ))}
      </div>
      {asking && (
        <div className="lesson-stays">
          <StoryTools />
          <Button
            look="link"
            className="lesson-show"
            aria-describedby={isGraded ? 'lesson-cost' : undefined}
            onClick={() => submitAnswer(null)}
          >
            {t('Show me the answer')}
          </Button>
          {isGraded && (
            <span id="lesson-cost" className="lesson-cost">
              {task.freePredictions.includes(step.id)
                ? t('A wrong prediction costs nothing.')
                : t('That earns no points.')}
            </span>
          )}
        </div>
      )}
    </>
  );
}

/** Lets the reader answer with the key shown beside each option. These keys override the cluster's shortcuts. */
function useAnswerKeys(
  ask: SceneQuestion,
  asking: boolean,
  options: RefObject<Element | null>,
): void {
  useEffect(() => {
    if (!asking) return undefined;
    return listenToKeys('answers', (event) => {
      if (hasModifier(event) || isInside(event, FIELDS)) return null;
      // A panel may have taken the question's place.
      if (options.current?.checkVisibility?.() === false) return null;
      const option = ask.options[optionKeys(ask).indexOf(event.key)];
      return option === undefined ? null : () => submitAnswer(option.id);
    });
  }, [ask, asking, options]);
}

/** Returns the wrong option that the reader just chose, if it has an alternative run (`world`) in which it is right. */
function chosenAlternative({ scene, steps, answers }: SceneState): SceneOption | undefined {
  const step = steps.at(-1);
  const chosen = step && answers[step.id];
  const options = chosen === step?.answer ? [] : scene?.script[steps.length - 1]?.ask?.options;
  return options?.find(({ id, world }) => id === chosen && world !== null);
}

function Answer({ state, ask }: { readonly state: SceneState; readonly ask: SceneQuestion }) {
  const step = state.steps.at(-1);
  if (step === undefined) return null;
  const chosen = state.answers[step.id] ?? null;
  const picked = ask.options.find(({ id }) => id === chosen);
  const isRight = chosen === step.answer;
  const render = textFormatter(state.scene, step);
  const title = render(step.texts.title ?? '');
  const needsRightPrefix = isRight && !/^(?:yes|no)\b/i.test(mainText(step.texts.title ?? ''));
  const feedback = needsRightPrefix ? null : answerFeedbackOf(state);
  const reply = (isRight ? null : picked?.why) ?? step.texts.say;
  const chosenOption = chosenAlternative(state);
  const offer = chosenOption ?? ask.options.find(({ world }) => world !== null);
  return (
    <>
      {state.moves.length > 0 ? (
        <BeforeTry />
      ) : (
        <p className="lesson-asked">{render(ask.question)}</p>
      )}
      <Heading text={needsRightPrefix ? t('Right. {title}', { title }) : title} />
      {feedback !== null && (
        <p className="lesson-asked" data-right={feedback.isRight}>
          {feedback.text}
        </p>
      )}
      <CountedAnswer step={state.scene?.script[state.steps.length - 1]} />
      <p className="lesson-say">
        <MarkedText text={reply ?? ''} bound={step.bound} />
      </p>
      <TryIt />
      {ask.rule !== null && <Principle text={render(ask.rule)} link={ruleLinkOf(ask)} />}
      {offer !== undefined && <RerunButton option={offer} primary={chosenOption !== undefined} />}
    </>
  );
}

function RerunButton({ option, primary }: { option: SceneOption; primary: boolean }) {
  const { scene, steps } = useScene();
  const render = textFormatter(scene, steps.at(-1));
  const switchesRule = option.world?.script.some((step) => rulesSwitchedIn(step.do).length > 0);
  return (
    <button
      type="button"
      className={primary ? 'big-button big-primary' : 'lesson-link'}
      onClick={() => playWorld(option.id)}
    >
      {primary && <Icon name="play" />}
      <span>
        <strong>
          {t('See what happens if {change}', { change: render(option.world?.name ?? '') })}
        </strong>
        {primary && (
          <small>
            {switchesRule === true
              ? t('The same run, with a rule off')
              : t('The same run, changed')}
          </small>
        )}
      </span>
    </button>
  );
}

function AlternativeRun({ scene, steps, world }: SceneState) {
  const ask = scene?.script[steps.length - 1]?.ask ?? null;
  const step = world?.step ?? null;
  const option = ask?.options.find(({ id }) => id === world?.option);
  const link = ask && option?.world ? alternativeRuleLink(ask, option.world) : null;
  const render = textFormatter(scene, step ?? steps.at(-1));
  if (step === null)
    return (
      <p className="lesson-say">
        {t('The same run again, where {change}.', { change: render(option?.world?.name ?? '') })}
      </p>
    );
  return (
    <>
      <Heading text={render(step.texts.title ?? '')} />
      <p className="lesson-say">
        <MarkedText text={step.texts.say} bound={step.bound} />
      </p>
      {link !== null && ask?.rule && <BrokenPrinciple text={render(ask.rule)} link={link} />}
      <BigButton isPrimary hasArrow onClick={nextStep}>
        {steps.length === scene?.script.length ? t('Continue') : t('Next question')}
      </BigButton>
      <BigButton icon="left" onClick={() => backTo(steps.length)}>
        {t('Back to the real world')}
      </BigButton>
    </>
  );
}

/** Stands in for a closing's last step, whose words are part of the comparison. */
const Compared = (): ReactNode => (
  <>
    <Heading text={t('Compare the two designs.')} />
    <p className="lesson-say">
      {t('Both went through the same test. Each picture shows how its run ended.')}
    </p>
  </>
);

function Exploring({ at, asking }: { at: number; asking: boolean }) {
  return (
    <>
      <h2 className="lesson-head">{t('You are exploring.')}</h2>
      <p className="lesson-say">
        {asking
          ? t('The lesson waits at its question. Go back whenever you like.')
          : t('The lesson waits at step {at}. Go back whenever you like.', { at })}
      </p>
      <BigButton isPrimary icon="undo" onClick={() => backTo(at)}>
        {asking ? t('Back to the question') : t('Back to the lesson')}
      </BigButton>
    </>
  );
}

function Failed({ failure, steps }: { failure: StepFailed; steps: readonly StepDone[] }) {
  const { id, line, place, text, reason, values } = failure;
  const inLesson =
    id === null
      ? sentence('It could not start: {place} is <code>{text}</code>.', { place, text })
      : sentence('Step {id} failed: {place} is <code>{text}</code>.', { id, place, text });
  return (
    <>
      <h2 className="lesson-head">{t('This lesson cannot go on.')}</h2>
      <p className="lesson-say">
        {line === undefined
          ? inLesson
          : sentence('Line {line} of the script failed: <code>{text}</code>.', { line, text })}{' '}
        {capital(reason)}
      </p>
      {values.map((part) => (
        <p key={part.text} className="lesson-foot">
          {sentence('<code>{text}</code> is {value}.', { text: part.text, value: part.value })}
        </p>
      ))}
      <BigButton isPrimary onClick={() => backTo(Math.max(1, steps.length))}>
        {steps.length > 0 ? t('Back (context: one step)') : t('Start again')}
      </BigButton>
    </>
  );
}
