// Renders a challenge's text column: the task during the attempt, and the result afterward.

import { useEffect, type ReactNode } from 'react';
import { tellsStories, type Challenge, type Scene } from '../../../scenes/scene-format.ts';
import { t } from '../../../language/translate.ts';
import { attemptFailureWords, earlyGoalWords } from '../../../scenes/attempt.ts';
import { sceneText, sceneTitle, stepWords } from '../../../scenes/scene-words.ts';
import { BigButton } from '../../components/big-button.tsx';
import { Button } from '../../components/button.tsx';
import { useRoute } from '../../navigation/navigate.ts';
import { useSession } from '../../state/cluster/live.ts';
import { backTo } from '../../actions/lesson/scene-player.ts';
import { LinkNote } from '../lesson/link-note.tsx';
import { useScene } from '../../state/lesson/scene-store.ts';
import { ChallengeCountdown } from './challenge-countdown.tsx';
import { Budget } from './challenge-tools.tsx';
import { CloseTools } from '../bars/close-tools.tsx';
import { MarkedText } from '../lesson/marked-sentence.tsx';
import { hasBusyStores, usesPdCtl } from './operator-lines.ts';
import { useProgress } from '../../state/library/progress.ts';
import { useAttempt } from '../../state/lesson/referee-store.ts';
import { Hints } from './challenge-hints.tsx';
import { Goals } from './challenge-goals.tsx';
import { ruleIdOf } from '../../../sim/broken-rules.ts';
import { act } from '../../actions/tools.ts';
import { useSceneText } from '../../state/lesson/use-scene-text.ts';
import { ChallengeWin } from './challenge-win.tsx';
import { HandInLink } from './hand-in-link.tsx';

interface Props {
  readonly scene: Scene;
  readonly challenge: Challenge;
}

/** The attempts that have already started, keyed by their steps. A remount must not restart one that the user paused. */
const started = new WeakSet<object>();

export function ChallengeColumn({ scene, challenge }: Props) {
  const attempt = useAttempt((state) => state.attempt);
  const solved = attempt !== null && attempt.solvedAt !== null;
  const failed = attempt?.failed ?? null;
  const session = useSession();
  const steps = useScene((state) => state.steps);
  useEffect(() => {
    if (!started.has(steps) && !solved) session.play();
    started.add(steps);
  }, [session, steps, solved]);
  // After a failure, stop the traffic, which would only waste CPU.
  useEffect(() => {
    if (failed !== null && hasBusyStores(scene)) session.stop();
  }, [failed, scene, session]);
  const homework = useRoute(({ screen }) => screen === 'task');
  const isOver = solved || failed !== null;
  useEffect(() => (isOver ? undefined : session.expectViolations()), [session, isOver]);
  return (
    <section
      className="lesson challenge"
      data-solved={solved || undefined}
      aria-label={t('Challenge: {title}', { title: sceneTitle(scene) })}
    >
      <LinkNote />
      {solved ? (
        <ChallengeWin scene={scene} challenge={challenge} attempt={attempt} />
      ) : (
        <Task scene={scene} challenge={challenge} />
      )}
      {(homework || !solved) && (
        <p className="lesson-foot">
          {homework
            ? t('Your best run is kept for your hand-in.')
            : t('This challenge has a cluster of its own.')}
        </p>
      )}
      <CloseTools />
    </section>
  );
}

function Task({ scene, challenge }: Props): ReactNode {
  const attempt = useAttempt((state) => state.attempt);
  const tools = useRoute((route) => route.tools === true);
  const homework = useRoute(({ screen }) => screen === 'task');
  if (attempt === null) return null;
  const { failed, goals, rule } = attempt;
  return (
    <>
      <h2 className="lesson-head">{sceneText(scene, challenge.task)}</h2>
      {failed === null && hasBriefing(scene, challenge, attempt?.actions ?? 0) && (
        <Briefing scene={scene} />
      )}
      <Goals goals={challenge.goals} met={goals.map((at) => at !== null)} />
      {earlyGoalWords(scene, attempt).map((words) => (
        <p key={words} className="lesson-rule">
          {words}
        </p>
      ))}
      {failed === null ? (
        <>
          <ChallengeCountdown attempt={attempt} />
          {tools && <Budget most={challenge.budget.actions} />}
          {!homework && <SolvedBefore id={scene.id} />}
          <Rules challenge={challenge} off={rule} />
          <Hints id={scene.id} hints={challenge.hints.map((hint) => sceneText(scene, hint))} />
          <Button icon="restart" className="challenge-again" onClick={() => backTo(Infinity)}>
            {t('Start again')}
          </Button>
        </>
      ) : (
        <div className="challenge-over" role="status">
          <p className="lesson-say">
            <strong>{t('Not solved.')}</strong> {attemptFailureWords(scene, failed)}
          </p>
          <BigButton isPrimary icon="restart" onClick={() => backTo(Infinity)}>
            {t('Try again')}
          </BigButton>
        </div>
      )}
      {!homework && (
        <div className="challenge-ways">
          <HandInLink scene={scene} challenge={challenge} />
        </div>
      )}
    </>
  );
}

/**
 * A script of one step only prepares the cluster, unless an operator needs its facts. The text of a final question has
 * been read before the challenge starts. A story's last sentence describes one moment, so it leaves at the first action.
 */
function hasBriefing(scene: Scene, challenge: Challenge, actions: number): boolean {
  if (scene.script.at(-1)?.ask !== null) return false;
  if (usesPdCtl(challenge) || hasBusyStores(scene)) return true;
  return scene.script.length > 1 && (actions === 0 || !tellsStories(scene));
}

/** Shows the last step's text, which the challenge would otherwise replace at once. */
function Briefing({ scene }: { scene: Scene }) {
  const step = useScene(({ steps }) => steps.at(-1));
  return (
    <p className="challenge-because">
      {step?.texts.title && <strong>{stepWords(scene, step).title} </strong>}
      <MarkedText text={step?.texts.say ?? ''} bound={step?.bound ?? {}} />
    </p>
  );
}

/** Tells the user that they have solved this challenge before, since the run itself is lost on a reload. */
function SolvedBefore({ id }: { id: string }) {
  const wasSolved = useProgress(({ challenges }) => Object.hasOwn(challenges, id));
  const isUntouched = useAttempt(({ attempt }) => attempt?.actions === 0);
  if (!wasSolved || !isUntouched) return null;
  return <p className="lesson-rule">{t('You solved this before. This is a new attempt.')}</p>;
}

/** Lists the protocol rules that a challenge offers. The user may break one of them, and `off` is its id. */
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
