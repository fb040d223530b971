// Groups an assignment's tasks into blocks and numbers both. The students' list, the slides and the run sheet all use
// these numbers, so that "task 4" means the same task to everybody in the room.

import type { Assignment, Task } from './assignment.ts';

interface NumberedTask {
  /** Tasks are numbered from 1 through the whole assignment. */
  readonly number: number;
  readonly task: Task;
}

export interface TaskBlock {
  /** The tasks' `block` value. It stays the same when other blocks are removed, so a teaching plan can refer to it. */
  readonly id: number;
  /** The displayed number, which counts from 1 without gaps. */
  readonly number: number;
  readonly tasks: readonly NumberedTask[];
}

export const hasBlocks = (tasks: readonly Task[]): boolean =>
  tasks.some(({ block }) => block !== undefined);

/** Groups the tasks into blocks. A task without `block` joins the previous task's block, so by default there is just one. */
export function blocksOf({ tasks }: Pick<Assignment, 'tasks'>): TaskBlock[] {
  const groups = new Map<number, NumberedTask[]>();
  let current = 1;
  for (const [i, task] of tasks.entries()) {
    current = task.block ?? current;
    groups.set(current, [...(groups.get(current) ?? []), { number: i + 1, task }]);
  }
  return [...groups].map(([id, numbered], i) => ({ id, number: i + 1, tasks: numbered }));
}
