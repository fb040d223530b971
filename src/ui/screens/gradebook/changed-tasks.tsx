// Says which of an assignment's tasks differ from the teacher's own, and offers to update them.

import type { ReactNode } from 'react';
import { revisionNumber, type Assignment } from '../../../grading/assignment.ts';
import { taskTitle } from '../../../grading/custom-rule.ts';
import { paragraph, t } from '../../../language/translate.ts';
import { Button } from '../../components/button.tsx';
import { changesAnAnswer } from './changed-questions.ts';
import { withCurrentTasks, type ChangedTask } from './task-versions.ts';

interface Props {
  readonly assignment: Assignment;
  readonly changed: readonly ChangedTask[];
  readonly onUpdate: (updated: Assignment) => void;
  readonly onKeep?: () => void;
}

const changeWords = ({ task, current }: ChangedTask): string =>
  paragraph([
    t('This assignment’s copy of “{task}” differs from the one in Your own lessons.', {
      task: taskTitle(task),
    }),
    current === null ? t('That one has a mistake, or nothing to grade.') : null,
  ]);

/** Says what an update does to earlier hand-ins, or returns null if it does nothing to them. */
function effectWords(
  assignment: Assignment,
  updated: Assignment,
  changed: readonly ChangedTask[],
): string | null {
  const revision = revisionNumber(updated);
  if (revision !== revisionNumber(assignment))
    return t(
      'Updating makes revision {revision} of the assignment, which students start afresh. Earlier hand-ins are graded as before.',
      { revision },
    );
  return changed.some(({ task, current }) => current !== null && changesAnAnswer(task, current))
    ? t('Earlier hand-ins will be graded by the new answer.')
    : null;
}

export function ChangedTasks({ assignment, changed, onUpdate, onKeep }: Props): ReactNode {
  if (changed.length === 0) return null;
  const updated = withCurrentTasks(assignment, changed);
  const effect = effectWords(assignment, updated, changed);
  return (
    <div className="changed-tasks">
      <p role="status">{paragraph(changed.map(changeWords))}</p>
      <div className="teach-line">
        {changed.some(({ current }) => current !== null) && (
          <Button look="primary" onClick={() => onUpdate(updated)}>
            {t('Update the copy')}
          </Button>
        )}
        {onKeep && <Button onClick={onKeep}>{t('Keep the copy')}</Button>}
      </div>
      {effect !== null && <p className="desk-note">{effect}</p>}
    </div>
  );
}
