// The student's task list, grouped and numbered as on the teacher's slides.

import type { ReactNode } from 'react';
import { keyOf, pointsWords, type Assignment, type Task } from '../../../grading/assignment.ts';
import { blocksOf, type TaskBlock } from '../../../grading/blocks.ts';
import { taskTitle } from '../../../grading/custom-rule.ts';
import type { ScoreSheet } from '../../../grading/score-sheet.ts';
import { t } from '../../../language/translate.ts';
import { Icon } from '../../components/icon.tsx';
import { useNavigation } from '../../navigation/navigate.ts';
import { useHomework } from './homework-store.ts';
import { openTask } from './open-task.ts';
import {
  blockJustDone,
  freePredictions,
  isAllFree,
  isBlockDone,
  taskProgressWords,
  taskStateOf,
} from './task-progress.ts';

interface Props {
  readonly assignment: Assignment;
  readonly sheet: ScoreSheet | null;
  readonly locked: boolean;
}

/** Scrolls to the task that the student just left, except after Back or a reload, which restore the scroll position. */
function reveal(row: HTMLElement | null): void {
  if (useNavigation.getState().by !== 'return') row?.scrollIntoView({ block: 'center' });
}

export function TaskList(props: Props): ReactNode {
  const { assignment, sheet } = props;
  const lastOpened = useHomework((homework) => homework.lastOpened);
  const blocks = blocksOf(assignment);
  const hasBlocks = blocks.length > 1;
  return (
    <section className="desk-sheet tasks" aria-label={t('Tasks')} tabIndex={0}>
      {blocks.map((block) => (
        <div key={block.id} className="task-block">
          {hasBlocks && <h2>{t('Block {number}', { number: block.number })}</h2>}
          <ol>
            {block.tasks.map(({ number, task }) => (
              <li key={keyOf(task)} value={number} ref={task === lastOpened ? reveal : null}>
                <TaskRow {...props} number={number} task={task} />
              </li>
            ))}
          </ol>
          {hasBlocks && sheet !== null && block === blockJustDone(blocks, sheet, lastOpened) && (
            <p className="task-block-done" role="status">
              <strong>{t('Block {number} is done.', { number: block.number })}</strong>{' '}
              {adviceAfter(block, blocks, sheet)}
            </p>
          )}
        </div>
      ))}
    </section>
  );
}

function adviceAfter(block: TaskBlock, blocks: readonly TaskBlock[], sheet: ScoreSheet): string {
  const unfinished = blocks.find((each) => !isBlockDone(each, sheet));
  if (unfinished === undefined) return t('That was the last one. Remember to hand in your work.');
  const { number } = unfinished;
  return number < block.number
    ? t('Block {number} still has unfinished tasks.', { number })
    : t('In class, your teacher will say when to start block {number}.', { number });
}

const KINDS: Readonly<Record<Task['kind'], () => string>> = {
  challenge: () => t('Challenge. Your best run counts.'),
  rule: () => t('Rule. Test it as often as you like.'),
  puzzle: () => t('Puzzle. Breaking it earns one half, and fixing it the other.'),
  lesson: () => t('Lesson. Your first answers count.'),
  experiment: () => t('Experiment. Any guess is fine, and your first answer counts.'),
};

function kindWords(assignment: Assignment, task: Task): string {
  if (freePredictions(assignment, task).length === 0) return KINDS[task.kind]();
  return isAllFree(assignment, task)
    ? t('Lesson. A wrong prediction costs nothing.')
    : t('Lesson. A wrong prediction costs nothing, but other answers must be right.');
}

interface RowProps extends Props {
  readonly number: number;
  readonly task: Task;
}

function TaskRow({ assignment, number, task, sheet, locked }: RowProps): ReactNode {
  const state = taskStateOf(task, sheet);
  const points = pointsWords(assignment, task);
  const numberId = `task-number-${number}`;
  return (
    <button
      type="button"
      aria-describedby={numberId}
      disabled={sheet === null || locked}
      onClick={() => openTask(task)}
    >
      <span id={numberId} className="task-number" aria-hidden="true">
        {number}
      </span>
      <span className="task-words">
        <strong>{taskTitle(task)}</strong>
        <small>
          {points !== null && `${points} · `}
          {kindWords(assignment, task)}
        </small>
      </span>
      <span className="mark" data-state={state}>
        {state === 'solved' && <Icon name="check" />}
        {taskProgressWords(assignment, task, sheet)}
      </span>
    </button>
  );
}
