// Where a solved challenge leads in an assignment: to the next task that has not been started, or else to the list.

import type { ReactNode } from 'react';
import { keyOf } from '../../../grading/assignment.ts';
import { t } from '../../../language/translate.ts';
import { openList, useRoute } from '../../navigation/navigate.ts';
import { useHomework } from '../homework/homework-store.ts';
import { openTask } from '../homework/open-task.ts';
import { OnwardButton } from './onward-button.tsx';
import { taskTitle } from '../../../grading/own-rule.ts';

export function NextTask(): ReactNode {
  const key = useRoute((route) => (route.screen === 'task' ? route.task : null));
  const { assignment, sheet } = useHomework();
  const tasks = assignment?.tasks ?? [];
  const later = tasks.slice(tasks.findIndex((task) => keyOf(task) === key) + 1);
  const next = later.find((task) => sheet?.standings[keyOf(task)] === undefined);
  if (next === undefined) return <OnwardButton words={t('All tasks')} go={openList} />;
  return (
    <>
      <OnwardButton
        words={t('Next task: {title}', { title: taskTitle(next) })}
        go={() => openTask(next)}
      />
      <button type="button" className="lesson-link" onClick={openList}>
        {t('All tasks')}
      </button>
    </>
  );
}
