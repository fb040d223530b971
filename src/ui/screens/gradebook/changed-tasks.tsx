// Says which of an assignment's tasks differ from the teacher's own, and offers to update them.

import type { ReactNode } from 'react';
import { revisionNumber, type Assignment } from '../../../grading/assignment.ts';
import { taskTitle } from '../../../grading/custom-rule.ts';
import { paragraph, t } from '../../../language/translate.ts';
import { Button } from '../../components/button.tsx';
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

export function ChangedTasks({ assignment, changed, onUpdate, onKeep }: Props): ReactNode {
  if (changed.length === 0) return null;
  const updated = withCurrentTasks(assignment, changed);
  const revision = revisionNumber(updated);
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
      {revision !== revisionNumber(assignment) && (
        <p className="desk-note">
          {t(
            'Updating makes revision {revision} of the assignment, which students start afresh. Earlier hand-ins are graded as before.',
            { revision },
          )}
        </p>
      )}
    </div>
  );
}
