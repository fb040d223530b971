// The words of a challenge: its goals, the rule that may be broken, hints, and in the end the result to hand in.

import { useEffect, useState } from 'react';
import { revisionOf } from '../../../grading/challenge-revision.ts';
import { handInQuery, writeHandIn } from '../../../grading/hand-in.ts';
import { readRecording } from '../../../lab/recording/recording-format.ts';
import type { Challenge, Scene } from '../../../scenes/scene-format.ts';
import { carryScene } from '../../../scenes/scene-link.ts';
import { t } from '../../../language/translate.ts';
import { placeOf, type ItemPlace } from '../../../lessons/road.ts';
import { BUILT_IN } from '../../../lessons/catalogue.ts';
import { attemptFailureWords } from '../../../scenes/attempt.ts';
import { sceneText, sceneTitle, stepWords } from '../../../scenes/scene-words.ts';
import { ruleIdOf } from '../../../sim/broken-rules.ts';
import { Button } from '../../components/button.tsx';
import { Icon } from '../../components/icon.tsx';
import { navigate, openList, useRoute } from '../../navigation/navigate.ts';
import { saveHandIn } from '../../actions/save-hand-in.ts';
import { copy } from '../../platform/copy.ts';
import { addressOf, linksLeadNowhere } from '../../platform/public-address.ts';
import { useSession } from '../../state/cluster/live.ts';
import { act } from '../../actions/tools.ts';
import { backTo } from '../../actions/lesson/scene-player.ts';
import { isOwn } from '../../state/library/own-scenes.ts';
import { LinkNote } from '../lesson/link-note.tsx';
import { useScene } from '../../state/lesson/scene-store.ts';
import { ChallengeCountdown } from './challenge-countdown.tsx';
import { Budget } from './challenge-tools.tsx';
import { CloseTools } from '../bars/close-tools.tsx';
import { itemAfter, listOf } from '../../actions/lesson/item-list.ts';
import { Marked } from '../lesson/marked.tsx';
import { hasBusyStores, isOperated } from './operator-lines.ts';
import { hintsOf, noteHints, noteSolved, useProgress } from '../../state/library/progress.ts';
import { useAttempt } from '../../state/lesson/referee-store.ts';
import { useSceneText } from '../../state/lesson/use-scene-text.ts';

interface Props {
  readonly scene: Scene;
  readonly challenge: Challenge;
}

/** The attempts whose time was started, by the steps that led to them. Opening all tools must not end a pause. */
const started = new WeakSet<object>();

export function ChallengeColumn({ scene, challenge }: Props) {
  const attempt = useAttempt((state) => state.attempt);
  const tools = useRoute((route) => route.tools === true);
  const solved = attempt !== null && attempt.solvedAt !== null;
  const failed = attempt?.failed ?? null;
  const session = useSession();
  useEffect(() => {
    if (!solved) return;
    noteSolved(scene.id, attempt.actions);
    session.stop();
  }, [solved, scene.id, attempt?.actions, session]);
  // Nobody has to start time: in a challenge the cluster lives.
  const steps = useScene((state) => state.steps);
  useEffect(() => {
    if (!started.has(steps)) session.play();
    started.add(steps);
  }, [session, steps]);
  // Traffic that nobody can act on anymore would only keep the computer busy.
  useEffect(() => {
    if (failed !== null && hasBusyStores(scene)) session.stop();
  }, [failed, scene, session]);
  const homework = useRoute(({ screen }) => screen === 'task');
  const foot = solved
    ? t('The link replays your whole run.')
    : t('This challenge has a cluster of its own.');
  const isOver = solved || failed !== null;
  useEffect(() => (isOver ? undefined : session.expectViolations()), [session, isOver]);
  return (
    <section
      className="lesson challenge"
      aria-label={t('Challenge: {title}', { title: sceneTitle(scene) })}
    >
      <LinkNote />
      <h2 className="lesson-head">
        {sceneText(scene, solved ? challenge.solved : challenge.task)}
      </h2>
      {solved && attempt.because !== null && (
        <p className="challenge-because">
          <strong>{t('Why it worked.')}</strong> {sceneText(scene, attempt.because)}
        </p>
      )}
      {!isOver && (isOperated(challenge) || hasBusyStores(scene)) && <Briefing scene={scene} />}
      <Goals
        goals={challenge.goals}
        met={challenge.goals.map((_, i) => (attempt?.goals[i] ?? null) !== null)}
      />
      {!isOver && attempt !== null && <ChallengeCountdown attempt={attempt} />}
      {failed !== null && <Over reason={attemptFailureWords(scene, failed)} />}
      {solved ? (
        <Result scene={scene} challenge={challenge} />
      ) : (
        failed === null && (
          <>
            {tools && <Budget most={challenge.budget.actions} />}
            {!homework && <SolvedBefore id={scene.id} />}
            <Rules challenge={challenge} off={attempt?.rule ?? null} />
            <Hints id={scene.id} hints={challenge.hints.map((hint) => sceneText(scene, hint))} />
            <StartAgain />
          </>
        )
      )}
      {!solved && !homework && <HandInEarly scene={scene} challenge={challenge} />}
      <p className="lesson-foot">
        {homework ? t('Your best run is kept for your hand-in.') : foot}
      </p>
      <CloseTools />
    </section>
  );
}

/** The last step's words, which the challenge would otherwise replace at once. */
function Briefing({ scene }: { scene: Scene }) {
  const step = useScene(({ steps }) => steps.at(-1));
  return (
    <p className="challenge-because">
      {step?.texts.title && <strong>{stepWords(scene, step).title} </strong>}
      <Marked text={scene.script.at(-1)?.say ?? ''} bound={step?.bound ?? {}} />
    </p>
  );
}

interface GoalsProps {
  readonly goals: Challenge['goals'];
  readonly met: readonly boolean[];
}

export function Goals({ goals, met }: GoalsProps) {
  const textOf = useSceneText();
  return (
    <ul className="goals" aria-label={t('Goals')}>
      {goals.map((goal, i) => (
        <li key={i} data-met={met[i] || undefined}>
          <i aria-hidden="true">{met[i] === true && <Icon name="check" />}</i>
          {textOf(goal.text)}
          <span className="unseen">{met[i] === true ? t(', done') : t(', not yet')}</span>
        </li>
      ))}
    </ul>
  );
}

/** A run does not outlast a reload; that it was solved does. */
function SolvedBefore({ id }: { id: string }) {
  const before = useProgress(({ challenges }) => Object.hasOwn(challenges, id));
  const fresh = useAttempt(({ attempt }) => attempt?.actions === 0);
  if (!before || !fresh) return null;
  return (
    <p className="lesson-rule">
      {t(
        'You solved this before. This is a new attempt: solve it again if you need a link to hand in.',
      )}
    </p>
  );
}

function StartAgain() {
  return (
    <Button icon="restart" className="challenge-again" onClick={() => backTo(Infinity)}>
      {t('Start again')}
    </Button>
  );
}

function Over({ reason }: { reason: string }) {
  return (
    <div className="challenge-over" role="status">
      <p className="lesson-say">
        <strong>{t('Not solved.')}</strong> {reason}
      </p>
      <button type="button" className="big-button big-primary" onClick={() => backTo(Infinity)}>
        <Icon name="restart" />
        <strong>{t('Try again')}</strong>
      </button>
    </div>
  );
}

function Rules({ challenge, off }: { challenge: Challenge; off: string | null }) {
  const session = useSession();
  const textOf = useSceneText();
  if (challenge.rules.length === 0) return null;
  const choose = async (id: string | null) => {
    if (off !== null) await act(session, { type: 'mutate', rule: off, on: false });
    if (id !== null && id !== off) await act(session, { type: 'mutate', rule: id, on: true });
  };
  return (
    <fieldset className="break-rules">
      <legend>{t('You may break one rule. Which?')}</legend>
      {challenge.rules.map(({ rule, text }) => {
        const id = ruleIdOf(rule);
        const isOff = id !== null && id === off;
        return (
          <label key={rule} data-off={isOff || undefined}>
            <input type="checkbox" checked={isOff} onChange={() => void choose(id)} />
            <span>{isOff ? <s>{textOf(text)}</s> : textOf(text)}</span>
            {isOff && <b>{t('off (context: a rule)')}</b>}
          </label>
        );
      })}
    </fieldset>
  );
}

/** A hint that was read stays read, also in the next attempt and after a reload. */
const useHintsRead = (id: string, { length }: readonly unknown[]): number =>
  useProgress((progress) => Math.min(length, hintsOf(progress, id)));

function Hints({ id, hints }: { id: string; hints: readonly string[] }) {
  const read = useHintsRead(id, hints);
  const next = () => noteHints(id, read + 1);
  if (hints.length === 0) return null;
  if (read === 0)
    return (
      <button type="button" className="lesson-link" onClick={next}>
        {t('Show a hint')}
      </button>
    );
  return (
    <div className="lesson-rule hint" role="status">
      {hints.slice(0, read).map((hint, i) => (
        <p key={hint}>
          <strong>{t('Hint {number} of {total}.', { number: i + 1, total: hints.length })}</strong>{' '}
          {hint}
        </p>
      ))}
      {read < hints.length && (
        <button type="button" className="lesson-link" onClick={next}>
          {t('Next hint')}
        </button>
      )}
    </div>
  );
}

function Onward({ id }: { readonly id: string }) {
  const screen = useRoute((route) => route.screen);
  const place = placeOf(id);
  const next = itemAfter(place);
  const { go } = listOf(place, { screen });
  return (
    <button
      type="button"
      className="lesson-link"
      onClick={next === null ? go : () => navigate({ screen: 'scene', source: next.id })}
    >
      {onwardWords(place, next)}
    </button>
  );
}

function onwardWords(place: ItemPlace | null, next: ItemPlace | null): string {
  if (place?.kind !== 'drill') return next === null ? t('Choose what to do next') : t('Next case');
  return next === null
    ? t('This is the last drill. Choose another')
    : t('Next drill: {title}', { title: builtInTitle(next.id) });
}

const builtInTitle = (id: string): string =>
  sceneText({ id }, BUILT_IN.find((scene) => scene.id === id)?.title ?? id);

function Result({ scene, challenge }: Props) {
  const { attempt } = useAttempt();
  const hints = useHintsRead(scene.id, challenge.hints);
  const homework = useRoute(({ screen }) => screen === 'task');
  if (attempt === null) return null;
  const rule = challenge.rules.find((each) => ruleIdOf(each.rule) === attempt.rule);
  // An operator goes on to the next drill; a student hands in first.
  const onward = !homework && <Onward id={scene.id} />;
  return (
    <>
      {isOperated(challenge) && onward}
      <dl className="result">
        {rule !== undefined && (
          <>
            <dt>{t('Rule off')}</dt>
            <dd>{sceneText(scene, rule.text)}</dd>
          </>
        )}
        <dt>{t('Actions (context: of a learner)')}</dt>
        <dd>
          {challenge.budget.actions === null
            ? attempt.actions
            : t('{count} of {all}', { count: attempt.actions, all: challenge.budget.actions })}
        </dd>
        <dt>{t('Hints')}</dt>
        <dd>{t('{count} of {all}', { count: hints, all: challenge.hints.length })}</dd>
      </dl>
      {homework ? (
        <button type="button" className="big-button big-primary" onClick={openList}>
          <strong>{t('All tasks')}</strong>
        </button>
      ) : (
        <HandIn scene={scene} challenge={challenge} />
      )}
      <button type="button" className="big-button" onClick={() => backTo(Infinity)}>
        <strong>{rule === undefined ? t('Try again') : t('Try it with another rule')}</strong>
      </button>
      {!isOperated(challenge) && onward}
    </>
  );
}

/** An attempt that is not solved is worth handing in too, but the form for it stays out of the way. */
function HandInEarly(props: Props) {
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <button
        type="button"
        className="lesson-link"
        aria-expanded={isOpen}
        onClick={() => setOpen(!isOpen)}
      >
        {t('Hand in this attempt')}
      </button>
      {isOpen && <HandIn {...props} />}
    </>
  );
}

function HandIn({ scene, challenge }: Props) {
  const hints = useHintsRead(scene.id, challenge.hints);
  const session = useSession();
  const [name, setName] = useState('');
  const [said, setSaid] = useState<string | null>(null);
  const handedIn = { challenge: scene.id, revision: revisionOf(scene), by: name, hints };
  const copyLink = async () => {
    const made = await session.link();
    if (!made.ok) return setSaid(made.reason);
    const address = `${addressOf('')}${handInQuery(handedIn)}${made.fragment}${isOwn(scene.id) ? carryScene(scene) : ''}`;
    const copied = await copy({
      text: address,
      title: t('Link to hand in'),
      link: { save: () => void save() },
      feedback: 'caller',
    });
    return setSaid(
      copied ? t('Copied. The link has {count} characters.', { count: address.length }) : null,
    );
  };
  const save = async () => {
    const read = readRecording(await session.exportRecording());
    if (!read.ok) return setSaid(read.reason);
    const moment = { recording: read.recording, hash: read.hash ?? '', build: __BUILD_ID__ };
    const file = `${name.trim() || 'run'}-${scene.id}`.replace(/[^\p{L}\p{N}]+/gu, '-');
    return setSaid(saveHandIn(writeHandIn({ ...handedIn, moment }), file));
  };
  return (
    <>
      <label className="result-name">
        {t('Your name')}
        <input
          className="input"
          value={name}
          maxLength={60}
          autoComplete="name"
          onChange={({ target }) => setName(target.value)}
        />
      </label>
      {linksLeadNowhere() ? (
        <button type="button" className="big-button big-primary" onClick={() => void save()}>
          <Icon name="download" />
          <strong>{t('Save a file to hand in')}</strong>
        </button>
      ) : (
        <>
          <button type="button" className="big-button big-primary" onClick={() => void copyLink()}>
            <Icon name="link" />
            <strong>{t('Copy the link to hand in')}</strong>
          </button>
          <button type="button" className="lesson-link" onClick={() => void save()}>
            {t('Save a file to hand in')}
          </button>
        </>
      )}
      {said !== null && (
        <p className="result-said" role="status">
          {said}
        </p>
      )}
    </>
  );
}
