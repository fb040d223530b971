// Shows a student's submitted challenge run beside the cluster diagram, after replaying and regrading it.

import { useEffect, useState } from 'react';
import { startJudges } from '../../../browser/page/judge-pool.ts';
import { assignmentOfChallenges } from '../../../grading/assignment.ts';
import { noteWords, ruleOffWords } from '../../../grading/diagnosis-words.ts';
import { goalsMet, isRun, type Diagnosis } from '../../../grading/diagnosis.ts';
import { listedResult } from '../../../grading/hand-in-list.ts';
import type { HandIn } from '../../../grading/hand-in.ts';
import { WorkGrader } from '../../../grading/work-grader.ts';
import { workOfHandIn } from '../../../grading/work.ts';
import { t } from '../../../language/translate.ts';
import { LIBRARY } from '../../../lessons/library.ts';
import { printCommand } from '../../../lab/commands/print-command.ts';
import type { Scene } from '../../../scenes/scene-format.ts';
import { sceneTitle } from '../../../scenes/scene-words.ts';
import { clock } from '../../../projections/state/format.ts';
import { BigButton } from '../../components/big-button.tsx';
import { Goals } from './challenge-goals.tsx';
import { CloseTools } from '../bars/close-tools.tsx';
import { useRoute } from '../../navigation/navigate.ts';
import { sceneNamed } from '../../state/library/known-scenes.ts';
import { storeLinkedScene } from '../../state/library/custom-scenes.ts';
import { openScene } from '../../actions/lesson/scene-player.ts';
import { reportFailure } from '../../state/selection/viewer-store.ts';

interface Props {
  readonly scene: Scene;
  readonly handIn: HandIn;
}

export function HandInColumn({ scene, handIn }: Props) {
  const diagnosis = useDiagnosis(scene, handIn);
  // The gradebook has the teacher's own challenge, even if it is only in an assignment.
  const isFromGradebook = useRoute(
    (route) => route.screen === 'run' && route.table === 'gradebook',
  );
  const run = isRun(diagnosis) ? diagnosis : null;
  const rule = run && ruleOffWords(run);
  const actions = run?.attempt?.actions ?? 0;
  const { challenge } = scene;
  const note = diagnosis === undefined ? '' : noteWords(diagnosis);
  if (challenge === null) return null;
  // Only the grader knows where the script ends. A run that it could not judge is listed in full.
  const studentCommands =
    diagnosis === undefined ? [] : handIn.moment.recording.commands.slice(run?.attempt?.scripted);
  return (
    <section
      className="lesson challenge"
      aria-label={t('Handed in: {title}', { title: sceneTitle(scene) })}
    >
      <p className="lesson-premise">{handIn.by === '' ? t('No name') : handIn.by}</p>
      <h2 className="lesson-head">
        {diagnosis === undefined
          ? t('Replaying the run.')
          : t('{text}.', { text: listedResult(diagnosis) })}
      </h2>
      <Goals goals={challenge.goals} met={run === null ? [] : goalsMet(run)} />
      {note !== '' && <p className="lesson-say">{note}</p>}
      {!isFromGradebook && !sceneNamed(scene.id).ok && (
        <p className="lesson-rule">
          {t(
            'The challenge came with this link. To grade the run against your own file, add both to the gradebook.',
          )}
        </p>
      )}
      {run !== null && (
        <dl className="result">
          {rule !== null && (
            <>
              <dt>{t('Rule off')}</dt>
              <dd>{rule}</dd>
            </>
          )}
          <dt>{t('Actions (context: of a learner)')}</dt>
          <dd>
            {challenge.budget.actions === null
              ? actions
              : t('{count} of {all}', { count: actions, all: challenge.budget.actions })}
          </dd>
          {run.hints !== null && (
            <>
              <dt>{t('Hints')}</dt>
              <dd>{t('{count} of {all}', { count: run.hints, all: challenge.hints.length })}</dd>
            </>
          )}
        </dl>
      )}
      <ol
        className="handed-lines"
        aria-label={t('{count, plural, one {# command} other {# commands}}', {
          count: studentCommands.length,
        })}
      >
        {studentCommands.map(({ at, command }, i) => (
          <li key={i}>
            <span>{clock(at)}</span> <code>{printCommand(command)}</code>
          </li>
        ))}
      </ol>
      <BigButton icon="play" onClick={() => openScene(storeLinkedScene(scene))}>
        {t('Try it yourself')}
      </BigButton>
      <p className="lesson-foot">{t('Loom has replayed this run and judged it again.')}</p>
      <CloseTools />
    </section>
  );
}

/** Replays and grades the submission. Returns undefined until that has finished. */
function useDiagnosis(scene: Scene, handIn: HandIn): Diagnosis | undefined {
  const [diagnosis, setDiagnosis] = useState<Diagnosis>();
  useEffect(() => {
    const { judges, end } = startJudges();
    const assignment = assignmentOfChallenges([{ scene, isOwn: false }]);
    let isMounted = true;
    new WorkGrader(assignment, LIBRARY, judges)
      .mark(workOfHandIn(handIn, [scene.id]))
      .then((marks) => isMounted && setDiagnosis(Object.values(marks)[0]))
      .catch(reportFailure)
      .finally(end);
    return () => {
      isMounted = false;
      end();
    };
  }, [scene, handIn]);
  return diagnosis;
}
