// Renders the screen on which a student writes a rule: the editor on the left, the interactive inputs on the right, and
// the referee's test results below.

import type { EditorView } from '@codemirror/view';
import { useEffect, useRef, useState, type RefObject } from 'react';
import { builtInExercises } from '../../../exercises/catalog.ts';
import type { Exercise } from '../../../exercises/exercise.ts';
import type { RuleVerdict } from '../../../exercises/verdict.ts';
import { mistakeWords } from '../../../projections/topics/wording/expression-mistake-words.ts';
import { postpone } from '../../clock/timers.ts';
import { BigButton } from '../../components/big-button.tsx';
import { Button } from '../../components/button.tsx';
import { Phrased } from '../../components/phrased.tsx';
import { t } from '../../../language/translate.ts';
import { placeOf } from '../../../lessons/road.ts';
import { sentence } from '../../components/sentence.tsx';
import { useScreenKind } from '../../components/use-size.ts';
import { Ticked } from '../../components/ticked.tsx';
import { listOf, useLinkAfterTask, type NavLink } from '../../actions/lesson/exit-links.ts';
import { navigate, routeNow } from '../../navigation/navigate.ts';
import { noteWork, useRuleWork, workOn } from '../../state/library/rule-work.ts';
import { useLive } from '../../state/cluster/live.ts';
import { Terms } from '../../panels/glossary/term-popover.tsx';
import { FactPicture } from './fact-picture.tsx';
import { runLive } from './open-in-cluster.ts';
import { RefereePanel } from './referee-panel.tsx';
import { insertWord, MISTAKE_ID, newRuleEditor, PROMPT_ID, replaceText } from './rule-editor.ts';
import { RuleCount, Think } from './rule-parts.tsx';
import type { ExerciseAttempt } from './use-attempt.ts';

export function Writing({ attempt }: { attempt: ExerciseAttempt }) {
  const { exercise, test } = attempt;
  const view = useRef<EditorView | null>(null);
  const verdict = test.type === 'done' && test.pictures === null ? test.verdict : null;
  return (
    <main className="rule-main">
      <section className="rule-words" aria-label={t('Your rule')}>
        <div className="rule-head" role="status">
          <RuleCount exercise={exercise} />
          {verdict === null ? <Task exercise={exercise} /> : <Verdict verdict={verdict} />}
        </div>
        <div className="rule-form">
          <Offer attempt={attempt} />
          <Editor attempt={attempt} viewRef={view} />
          <Vocabulary exercise={exercise} view={view} />
          <Actions attempt={attempt} />
        </div>
      </section>
      <FactPicture key={attempt.loads} attempt={attempt} />
      <RefereePanel attempt={attempt} />
    </main>
  );
}

function Task({ exercise: { title, intro, number } }: { exercise: Exercise }) {
  const question = number === null ? title : title.charAt(0).toLowerCase() + title.slice(1);
  return (
    <>
      <h1 className="lesson-head">
        {sentence('Write the rule: {question}', { question: <span>{question}</span> })}
      </h1>
      <p className="lesson-say">
        <Terms>{intro}</Terms>
      </p>
    </>
  );
}

const Verdict = ({ verdict: { headline, text, think, kind } }: { verdict: RuleVerdict }) => (
  <>
    <h1 className="lesson-head" data-verdict={kind}>
      <Phrased text={headline} />
    </h1>
    <p className="lesson-say">
      <Ticked>{text}</Ticked>
    </p>
    <Think>{think}</Think>
  </>
);

function Offer({ attempt }: { attempt: ExerciseAttempt }) {
  const { offered } = attempt;
  if (offered === null) return null;
  const take = (): void => {
    attempt.write(offered);
    attempt.dismissOffer();
  };
  return (
    <div className="button-row rule-offer">
      <p>
        {sentence('This link brings another rule: <code>{rule}</code>', {
          rule: offered.slice(0, 200),
        })}
      </p>
      <Button look="small" onClick={take}>
        {t('Use it instead')}
      </Button>
      <Button look="small" onClick={() => attempt.dismissOffer()}>
        {t('Keep mine')}
      </Button>
    </div>
  );
}

type View = RefObject<EditorView | null>;

/** Show errors only after this pause in typing, or a screen reader would announce every half-typed name as a mistake. */
const TYPING_PAUSE_MS = 600;

function Editor({ attempt, viewRef }: { attempt: ExerciseAttempt; viewRef: View }) {
  const { exercise, work, compiled } = attempt;
  const container = useRef<HTMLDivElement>(null);
  const latest = useRef(attempt);
  useEffect(() => {
    latest.current = attempt;
  });
  useEffect(() => {
    if (container.current === null) return undefined;
    const editor = newRuleEditor(container.current, exercise, latest.current.work.text, {
      changed: (text) => latest.current.write(text),
      test: () => latest.current.start(),
    });
    viewRef.current = editor;
    if (latest.current.isFixing) editor.focus();
    // The text can also change through a link, or in another tab.
    const stop = useRuleWork.subscribe((works) =>
      replaceText(editor, workOn(latest.current.workName, works).text),
    );
    return () => {
      stop();
      editor.destroy();
    };
  }, [exercise, viewRef]);
  const mistake =
    compiled.ok || work.text.trim() === '' ? '' : mistakeWords(compiled.problem.mistake);
  const [settledMistake, setSettledMistake] = useState(mistake);
  useEffect(() => postpone(TYPING_PAUSE_MS, () => setSettledMistake(mistake)), [mistake]);
  return (
    <div>
      <h2 id={PROMPT_ID}>{exercise.prompt}</h2>
      <div className="rule-editor" ref={container} data-wrong={mistake !== '' || undefined} />
      <p id={MISTAKE_ID} className="rule-mistake" aria-live="polite">
        <Ticked>{mistake === settledMistake ? mistake : ''}</Ticked>
      </p>
    </div>
  );
}

const COMPARE = ['==', '!=', '<', '<=', '>', '>='];
const PHONE_SIGNS = [...COMPARE, '&&', '||', '!', '(', ')', '/', '2', 'null'];

function Vocabulary({ exercise, view }: { exercise: Exercise; view: View }) {
  const { phone } = useScreenKind();
  const insertButton = (text: string, className: string) => (
    <button
      key={text}
      type="button"
      className={className}
      aria-label={t('Insert {text}', { text })}
      // Keep focus in the editor, so that a phone's keyboard stays open.
      onMouseDown={(event) => event.preventDefault()}
      onClick={() => view.current && insertWord(view.current, text)}
    >
      {text}
    </button>
  );
  return (
    <>
      {phone && (
        <div className="rule-keys">
          {exercise.facts.map(({ name }) => insertButton(name, 'rule-tag'))}
          {PHONE_SIGNS.map((sign) => insertButton(sign, 'rule-sign'))}
        </div>
      )}
      <dl className="rule-facts">
        {exercise.facts.map(({ name, about }) => (
          <div key={name}>
            <dt>
              {phone ? <code className="rule-fact">{name}</code> : insertButton(name, 'rule-tag')}
            </dt>
            <dd>{about}</dd>
          </div>
        ))}
      </dl>
      <p className="rule-signs">
        {sentence('Compare with <code>{signs}</code>', { signs: COMPARE.join(' ') })}
        <br />
        {sentence('Combine with <code>&&</code> (and), <code>||</code> (or), <code>!</code> (not)')}
      </p>
    </>
  );
}

interface MainAction {
  readonly label: string;
  readonly icon?: 'play' | 'right';
  readonly act: () => void;
}

/** Returns the primary button's label and handler. Every state uses the same button, so that it never loses focus. */
function mainAction(attempt: ExerciseAttempt, afterTask: NavLink | null): MainAction {
  const { exercise, test } = attempt;
  if (test.type === 'running') return { label: t('Stop the test'), act: () => attempt.cancel() };
  if (test.type !== 'done' || test.verdict.kind !== 'right')
    return { label: t('Test my rule'), icon: 'play', act: () => attempt.start() };
  if (afterTask !== null) return { label: afterTask.words, icon: 'right', act: afterTask.go };
  const next = builtInExercises().find(({ number }) => number === (exercise.number ?? -1) + 1);
  if (next === undefined) {
    const list = listOf(placeOf(exercise.name, 'rule'), routeNow());
    return { label: t('Choose what to do next'), act: list.go };
  }
  const openNext = (): void => navigate({ screen: 'rule', name: next.name });
  return { label: t('Next rule'), icon: 'right', act: openNext };
}

function Actions({ attempt }: { attempt: ExerciseAttempt }) {
  const { exercise, work, compiled, test } = attempt;
  const live = useLive();
  const { label, icon, act } = mainAction(attempt, useLinkAfterTask());
  const hints = exercise.hints.slice(0, work.hints);
  const link = (text: string, onClick: () => void) => (
    <Button look="link" onClick={onClick}>
      {text}
    </Button>
  );
  const { solved } = work;
  return (
    <>
      <div className="rule-go">
        <BigButton
          isPrimary={test.type !== 'running'}
          icon={icon === 'play' ? icon : undefined}
          hasArrow={icon === 'right'}
          aria-keyshortcuts="Control+Enter"
          disabled={!compiled.ok}
          onClick={act}
        >
          {label}
        </BigButton>
      </div>
      <div className="rule-hints" aria-live="polite">
        {hints.map((hint, i) => (
          <p key={hint}>
            <strong>{t('Hint {number}.', { number: i + 1 })}</strong> {hint}
          </p>
        ))}
      </div>
      <div className="rule-links">
        {hints.length < exercise.hints.length &&
          link(hints.length === 0 ? t('Show a hint') : t('Show another hint'), () =>
            noteWork(attempt.workName, { hints: hints.length + 1 }),
          )}
        {test.type === 'done' &&
          test.pictures !== null &&
          link(t('See the reproduction again'), () => attempt.showReproduction())}
        {compiled.ok &&
          link(t('Run it in a cluster'), () => void runLive(live, exercise, work.text))}
        {solved !== null &&
          solved !== work.text &&
          link(t('Back to my right rule'), () => attempt.write(solved))}
      </div>
      <p className="lesson-foot">
        {solved === null ? t('Test as often as you like.') : t('You have solved this exercise.')}
      </p>
    </>
  );
}
