// Groups an assignment's tasks into blocks and numbers both. The students' list, the slides and the run sheet all use
// these numbers, so that "task 4" means the same task to everybody in the room.

import type { Assignment, Task } from './assignment.ts';

interface NumberedTask {
  /** Tasks are numbered from 1 through the whole assignment. */
  readonly number: number;
  readonly task: Task;
}

export interface TaskBlock {
  /** The tasks' `block` value, which keeps the block tied to its place in a plan when other blocks are removed. */
  readonly id: number;
  /** The displayed number, which counts from 1 without gaps. */
  readonly number: number;
  readonly tasks: readonly NumberedTask[];
}

export const namesBlocks = (tasks: readonly Task[]): boolean =>
  tasks.some(({ block }) => block !== undefined);

/** A task that names no block belongs to the block of the task before it, so by default there is one block. */
export function blocksOf({ tasks }: Pick<Assignment, 'tasks'>): TaskBlock[] {
  const groups = new Map<number, NumberedTask[]>();
  let current = 1;
  for (const [i, task] of tasks.entries()) {
    current = task.block ?? current;
    groups.set(current, [...(groups.get(current) ?? []), { number: i + 1, task }]);
  }
  return [...groups].map(([id, numbered], i) => ({ id, number: i + 1, tasks: numbered }));
}
