// Lists an assignment's tasks as students will see them, numbered and in blocks, with controls to rearrange them.

import { useRef, useState, type ReactNode } from 'react';
import { flushSync } from 'react-dom';
import { withTaskIn, withTaskMoved } from '../../../grading/arrange-tasks.ts';
import { BLOCK_MAX, keyOf, type Task } from '../../../grading/assignment.ts';
import { blocksOf, type TaskBlock } from '../../../grading/blocks.ts';
import { taskTitle } from '../../../grading/custom-rule.ts';
import { t } from '../../../language/translate.ts';
import { Button } from '../../components/button.tsx';
import { Select } from '../../components/fields.tsx';
import { taskNote, totalWords } from './task-words.ts';

interface Props {
  readonly tasks: readonly Task[];
  readonly change: (tasks: readonly Task[]) => void;
}

const blockName = ({ number }: TaskBlock): string => t('Block {number}', { number });

export function TaskOrder({ tasks, change }: Props): ReactNode {
  const blocks = blocksOf({ tasks });
  // Start collapsed unless there are several blocks, because an open list pushes the checkboxes down as it grows.
  const [isOpen, setOpen] = useState(blocks.length > 1);
  const root = useRef<HTMLDetailsElement>(null);
  // Restores keyboard focus, because a task's controls are remounted when it moves to another block.
  const rearrange = (next: readonly Task[]): void => {
    const name = document.activeElement?.getAttribute('name');
    flushSync(() => change(next));
    // Untranslated: This is a selector.
    if (name) root.current?.querySelector<HTMLElement>(`[name="${CSS.escape(name)}"]`)?.focus();
  };
  return (
    <details
      ref={root}
      className="task-order"
      open={isOpen}
      onToggle={({ currentTarget }) => setOpen(currentTarget.open)}
    >
      <summary>{t('Order and blocks')}</summary>
      {tasks.length === 0 && (
        <p className="desk-note">{t('The tasks that you check appear here.')}</p>
      )}
      {isOpen &&
        blocks.map((block) => (
          <div key={block.id}>
            <h2>
              {blockName(block)} <small>{totalWords(block.tasks.map(({ task }) => task))}</small>
            </h2>
            <ol aria-label={blockName(block)}>
              {block.tasks.map(({ number, task }) => (
                <TaskRow
                  key={keyOf(task)}
                  tasks={tasks}
                  blocks={blocks}
                  block={block}
                  number={number}
                  task={task}
                  change={rearrange}
                />
              ))}
            </ol>
          </div>
        ))}
    </details>
  );
}

interface RowProps extends Props {
  readonly blocks: readonly TaskBlock[];
  readonly block: TaskBlock;
  readonly number: number;
  readonly task: Task;
}

function TaskRow({ tasks, blocks, block, number, task, change }: RowProps): ReactNode {
  const title = taskTitle(task);
  const last = blocks.at(-1) ?? block;
  const canAddBlock = last.id < BLOCK_MAX && (block !== last || block.tasks.length > 1);
  return (
    <li>
      <i className="look-number">{number}</i>
      <span>
        {title} <small>{taskNote(task)}</small>
      </span>
      <Select
        options={blocks.map((each) => [each.id, blockName(each)])}
        name={keyOf(task)}
        aria-label={t('Block of “{task}”', { task: title })}
        value={block.id}
        onChange={(choice) => change(withTaskIn(tasks, task, Number(choice)))}
      >
        <option value={last.id + 1} disabled={!canAddBlock}>
          {t('New block')}
        </option>
      </Select>
      <Button
        look="plain"
        icon="up"
        name={`${keyOf(task)}:up`}
        aria-label={t('Move “{task}” up', { task: title })}
        aria-disabled={number === 1}
        onClick={() => change(withTaskMoved(tasks, number - 1, -1))}
      />
      <Button
        look="plain"
        icon="down"
        name={`${keyOf(task)}:down`}
        aria-label={t('Move “{task}” down', { task: title })}
        aria-disabled={number === tasks.length}
        onClick={() => change(withTaskMoved(tasks, number - 1, 1))}
      />
    </li>
  );
}
