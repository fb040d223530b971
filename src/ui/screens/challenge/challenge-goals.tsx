// A challenge's goals, each checked off once it is met.

import type { Challenge, GoalSource, Scene } from '../../../scenes/scene-format.ts';
import { sceneText } from '../../../scenes/scene-words.ts';
import { t } from '../../../language/translate.ts';
import { Icon } from '../../components/icon.tsx';
import { useSceneText } from '../../state/lesson/use-scene-text.ts';

interface GoalsProps {
  readonly goals: Challenge['goals'];
  readonly met: readonly boolean[];
  /** The scene that the goals belong to. Defaults to the open one. */
  readonly scene?: Scene;
}

export function Goals({ goals, met, scene }: GoalsProps) {
  const textOf = useSceneText();
  const wordsOf = ({ text }: GoalSource): string => (scene ? sceneText(scene, text) : textOf(text));
  return (
    <ul className="goals" aria-label={t('Goals')}>
      {goals.map((goal, i) => (
        <li key={i} data-met={met[i] || undefined}>
          <i aria-hidden="true">{met[i] === true && <Icon name="check" />}</i>
          {goal.then ? t('Then: {goal}', { goal: wordsOf(goal) }) : wordsOf(goal)}
          <span className="unseen">{met[i] === true ? t(', done') : t(', not yet')}</span>
        </li>
      ))}
    </ul>
  );
}
