// Adds, removes and moves an assignment's tasks, which may be grouped into blocks. Every other task stays in its block,
// and the blocks stay in order.

import { keyOf, type Task } from './assignment.ts';
import { blocksOf, hasBlocks } from './blocks.ts';

type Tasks = readonly Task[];

/** Sets `block` on every task. A handwritten file may set it only on a block's first task, which an edit could remove. */
const withExplicitBlocks = (tasks: Tasks): (Task & { readonly block: number })[] =>
  blocksOf({ tasks }).flatMap((block) =>
    block.tasks.map(({ task }) => ({ ...task, block: block.id })),
  );

export const withoutTask = (tasks: Tasks, task: Task): Tasks =>
  (hasBlocks(tasks) ? withExplicitBlocks(tasks) : tasks).filter(
    (each) => keyOf(each) !== keyOf(task),
  );

/** Adds a task to a block. A challenge goes last, and any other task goes before the block's trailing challenges. */
export function withTaskIn(tasks: Tasks, task: Task, block: number): Tasks {
  const others = withExplicitBlocks(tasks).filter((each) => keyOf(each) !== keyOf(task));
  const staysAhead = (each: Task): boolean =>
    task.kind === 'challenge' || each.kind !== 'challenge';
  const last = others.findLastIndex(
    (each) => each.block < block || (each.block === block && staysAhead(each)),
  );
  return others.toSpliced(last + 1, 0, { ...task, block });
}

/** Adds a task to the block that it was in before, or else to the last block. */
export function withTask(tasks: Tasks, task: Task): Tasks {
  const block = task.block ?? tasks.findLast((each) => each.block !== undefined)?.block;
  return block === undefined ? [...tasks, task] : withTaskIn(tasks, task, block);
}

/** Swaps a task with its neighbor. At the edge of its block, the task joins the neighbor's block instead. */
export function withTaskMoved(tasks: Tasks, index: number, direction: -1 | 1): Tasks {
  const all: Tasks = hasBlocks(tasks) ? withExplicitBlocks(tasks) : tasks;
  const task = all[index];
  const neighbor = all[index + direction];
  if (task === undefined || neighbor === undefined) return tasks;
  const { block } = neighbor;
  return block === undefined || block === task.block
    ? all.with(index, neighbor).with(index + direction, task)
    : all.with(index, { ...task, block });
}
