// Renders a solved challenge: what was achieved, why it worked, and what to do next.

import { useEffect, type ReactNode } from 'react';
import type { Challenge, Scene } from '../../../scenes/scene-format.ts';
import { paragraph, t } from '../../../language/translate.ts';
import { creditSentences, moveCredits } from '../../../projections/topics/pd/moves.ts';
import { sceneText } from '../../../scenes/scene-words.ts';
import { ruleIdOf } from '../../../sim/broken-rules.ts';
import { Button } from '../../components/button.tsx';
import { Icon } from '../../components/icon.tsx';
import { openList, useRoute } from '../../navigation/navigate.ts';
import { backTo } from '../../actions/lesson/scene-player.ts';
import { useLiveModel } from '../../state/cluster/live.ts';
import { useScene } from '../../state/lesson/scene-store.ts';
import { noteSolved } from '../../state/library/progress.ts';
import { useHintsRead } from './challenge-hints.tsx';
import type { ChallengeAttempt } from '../../../scenes/attempt.ts';
import { useOpenTask } from '../../state/lesson/task-store.ts';
import { HandInLink } from './hand-in-link.tsx';
import type { NavLink } from '../../actions/lesson/exit-links.ts';
import { BigButton } from '../../components/big-button.tsx';
import { nextLink } from './next-challenge.ts';
import { WinningMoment } from './winning-moment.tsx';

interface Props {
  readonly scene: Scene;
  readonly challenge: Challenge;
  readonly attempt: ChallengeAttempt;
}

export function ChallengeWin({ scene, challenge, attempt }: Props): ReactNode {
  const { actions, because } = attempt;
  const screen = useRoute((route) => route.screen);
  const hints = useHintsRead(scene.id, challenge.hints);
  const rule = challenge.rules.find((each) => ruleIdOf(each.rule) === attempt.rule);
  useEffect(() => noteSolved(scene.id, actions), [scene.id, actions]);
  return (
    <>
      <p className="challenge-solved" role="alert">
        <strong>
          <Icon name="check" />
          {t('Solved')}
        </strong>{' '}
        <span className="challenge-cost">
          {t(
            '{actions, plural, one {# action} other {# actions}}, {hints, plural, =0 {no hints} one {# hint} other {# hints}}',
            { actions, hints },
          )}
        </span>
      </p>
      <h2 className="lesson-head">{sceneText(scene, challenge.solved)}</h2>
      {because !== null && (
        <p className="challenge-because">
          <strong>{t('Why it worked.')}</strong> {sceneText(scene, because)}
        </p>
      )}
      <MoveCredits solvedAt={attempt.solvedAt ?? 0} />
      {rule !== undefined && (
        <p className="challenge-because">
          {t('Rule off: {rule}', { rule: sceneText(scene, rule.text) })}
        </p>
      )}
      <div className="challenge-ways">
        {screen === 'task' ? <NextTask /> : <NextButton {...nextLink(scene.id, screen)} />}
        <Button look="link" onClick={() => backTo(Infinity)}>
          {rule === undefined ? t('Try again') : t('Try it with another rule')}
        </Button>
        <WinningMoment moment={challenge.moment} />
        {screen !== 'task' && <HandInLink scene={scene} challenge={challenge} />}
      </div>
    </>
  );
}

/** Says which moves the user made and which ones PD made, because the author's prewritten explanation cannot. */
function MoveCredits({ solvedAt }: { readonly solvedAt: number }): ReactNode {
  const beganAt = useScene(({ steps }) => steps.at(-1)?.at ?? 0);
  const words = useLiveModel(
    (world) => paragraph(creditSentences(moveCredits(world, beganAt * 1000, solvedAt * 1000))),
    [beganAt, solvedAt],
  );
  return words !== '' && <p className="challenge-because">{words}</p>;
}

function NextTask(): ReactNode {
  const onward = useOpenTask((task) => task?.onward);
  if (onward === undefined) return null;
  const { words, nextTitle, go } = onward;
  if (nextTitle === null) return <NextButton words={words()} go={go} />;
  return (
    <>
      <NextButton words={t('Next task: {title}', { title: nextTitle() })} go={go} />
      <Button look="link" onClick={openList}>
        {t('All tasks')}
      </Button>
    </>
  );
}

/** The primary button that leads to the next item after a challenge is solved. */
const NextButton = ({ words, go }: NavLink): ReactNode => (
  <BigButton isPrimary hasArrow onClick={go}>
    {words}
  </BigButton>
);
