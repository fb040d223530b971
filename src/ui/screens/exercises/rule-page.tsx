// The page of a rule exercise. It loads the exercise, keeps it in the URL, and shows either the editor or the run that
// refutes the student's rule.

import { useEffect, useState } from 'react';
import type { Exercise } from '../../../exercises/exercise.ts';
import { t } from '../../../language/translate.ts';
import { placeOf } from '../../../lessons/road.ts';
import { BigButton } from '../../components/big-button.tsx';
import { openList, replaceRoute, routeNow, useRoute } from '../../navigation/navigate.ts';
import {
  exerciseAddress,
  exerciseAt,
  type ExerciseLookup,
} from '../../state/library/custom-exercises.ts';
import { copy } from '../../platform/copy.ts';
import { listOf } from '../../actions/lesson/exit-links.ts';
import { LearnBar } from '../bars/learn-bar.tsx';
import { Refuted } from './refuted.tsx';
import { useExerciseAttempt } from './use-attempt.ts';
import { Writing } from './writing.tsx';
import { backFromExercise } from '../../actions/lesson/open-exercise.ts';
import { TopButton } from '../../components/top-button.tsx';

interface Props {
  /** The exercise's name or number, or the path of its file. */
  readonly name: string;
  /** A rule from a shared link, offered for the editor. */
  readonly answer?: string | undefined;
  readonly link?: string | undefined;
}

/** Reads its props only on mount. It then removes `answer` and `link` from the URL, so that a reload ignores them. */
export function RulePage(props: Props) {
  const [{ name, answer: offered = null, link = '' }] = useState(props);
  const [found, setFound] = useState<ExerciseLookup | null>(null);
  useEffect(() => {
    let isMounted = true;
    void exerciseAt(name, link).then((read) => {
      if (!isMounted) return;
      setFound(read);
      const route = routeNow();
      if (read.ok && route.screen === 'rule')
        replaceRoute({ ...route, name: read.exercise.name, answer: undefined, link: undefined });
    });
    return () => void (isMounted = false);
  }, [name, link]);
  if (found === null) return null;
  if (found.ok)
    return <OpenExercise key={found.exercise.name} exercise={found.exercise} offered={offered} />;
  return (
    <div className="rules">
      <LearnBar back={{ words: t('Course'), go: openList }} title={t('Write the rule')} />
      <main className="rule-words">
        <h1 className="lesson-head">{t('Loom could not open this exercise.')}</h1>
        <p className="lesson-say rule-refusal">{found.reason}</p>
        <BigButton isPrimary onClick={openList}>
          {t('Open the course')}
        </BigButton>
      </main>
    </div>
  );
}

function OpenExercise({ exercise, offered }: { exercise: Exercise; offered: string | null }) {
  const attempt = useExerciseAttempt(exercise, offered);
  const share = (): void =>
    void copy({
      text: exerciseAddress(exercise, attempt.work.text.trim().slice(0, 1000)),
      title: t('Link to this rule'),
      about: t('This link opens the exercise with your rule in the editor.'),
      link: {},
    });
  const { refuted } = attempt;
  const screen = useRoute((route) => route.screen);
  const back = backFromExercise() ?? listOf(placeOf(exercise.name, 'rule'), { screen });
  return (
    <div className="rules" data-screen={refuted === null ? 'write' : 'refuted'}>
      <LearnBar back={back} group={t('Write the rule')} title={exercise.title}>
        <TopButton
          icon="upload"
          words={t('Share')}
          hint={t('Copy a link to your rule')}
          onClick={share}
        />
      </LearnBar>
      {refuted === null ? (
        <Writing attempt={attempt} />
      ) : (
        <Refuted attempt={attempt} {...refuted} />
      )}
    </div>
  );
}
