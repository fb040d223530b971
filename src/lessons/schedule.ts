// Derives each revision of a class meeting's assignment, and the meeting's minute-by-minute schedule.

import { must } from '../base/assert.ts';
import {
  assignmentData,
  keyOf,
  revisionNumber,
  sceneTask,
  type Assignment,
  type Task,
} from '../grading/assignment.ts';
import { blocksOf, hasBlocks, type TaskBlock } from '../grading/blocks.ts';
import { t } from '../language/translate.ts';
import { LIBRARY } from './library.ts';
import type { Block } from './plan-blocks.ts';
import { meetingNamed, type Meeting } from './plans.ts';
import type { ItemKind } from './road.ts';
import { taskAt, taskMinutes } from './tasks.ts';

interface Part extends Omit<Block, 'tasks'> {
  readonly tasks: readonly Task[];
  readonly hasPrimer?: true;
  /** The minutes that the plan allots to each task, by task key. Read them with `minutesFor`. */
  readonly allowed?: ReadonlyMap<string, number>;
  /** The matching assignment block, so that task numbers agree with the students' list. Set only for practice and homework. */
  readonly block?: TaskBlock;
}

/** `from` and `to` are minutes since the start of the meeting. Homework takes no meeting time. */
export interface Slot extends Part {
  readonly from: number;
  readonly to: number;
}

export const BLOCK_NAMES: Readonly<Record<Block['kind'], () => string>> = {
  welcome: () => t('Welcome'),
  present: () => t('Present'),
  practice: () => t('Practice'),
  break: () => t('Break (context: in a workshop)'),
  review: () => t('Review (context: of hand-ins)'),
  homework: () => t('Homework'),
};

function taskNamed(name: string): Task {
  const [id = name, kind = 'lesson'] = name.split(':').toReversed();
  // Fall back to a plain scene task for chapter openings and closings, which can be presented but not graded.
  return (
    taskAt({ id, kind: kind as ItemKind, chapter: null, stop: null, after: null }) ??
    sceneTask(must(LIBRARY.revisions(name).at(-1), `the task ${name}`), false)
  );
}

function partOf(block: Block): Part {
  if (block.kind === 'homework') return { ...block, tasks: block.tasks.map(taskNamed) };
  const timed = Object.entries(block.tasks ?? {}).map(
    ([name, minutes]) => [taskNamed(name), minutes] as const,
  );
  return {
    ...block,
    tasks: timed.map(([task]) => task),
    allowed: new Map(timed.map(([task, minutes]) => [keyOf(task), minutes])),
  };
}

const partsOf = ({ blocks, retired }: Meeting, revision: number): Part[] =>
  (retired[revision - 1] ?? blocks).map(partOf);

/** Returns the minutes that the plan allots to a task. Homework and teacher-added tasks use their own estimate. */
export const minutesFor = ({ allowed }: Part, task: Task): number =>
  allowed?.get(keyOf(task)) ?? taskMinutes(task);

export const minutesOfTasks = (part: Part): number =>
  part.tasks.reduce((sum, task) => sum + minutesFor(part, task), 0);

const isAssigned = ({ kind }: Part): boolean => kind === 'practice' || kind === 'homework';

/** Gives extra points to challenges, rule exercises and puzzles, because they cannot be solved by guessing. */
const weighted = (task: Task): Task =>
  ['challenge', 'rule', 'puzzle'].includes(task.kind) ? { ...task, points: 3 } : task;

function assignmentAt(meeting: Meeting, revision: number): Assignment {
  const head = { id: meeting.id, title: meeting.title(), about: null, pass: null };
  const parts = partsOf(meeting, revision).filter(isAssigned);
  if (revision === 1 && meeting.beganUnweighted)
    return { ...head, tasks: parts.flatMap(({ tasks }) => tasks) };
  const tasks = parts.flatMap((part, i) =>
    part.tasks.map((task) => ({ ...weighted(task), block: i + 1 })),
  );
  return { ...head, ...(revision > 1 && { revision }), predictions: 'made', tasks };
}

/** Returns the current revision of the meeting's assignment. */
export const assignmentOf = (meeting: Meeting): Assignment =>
  assignmentAt(meeting, meeting.retired.length + 1);

/** Lists the revisions of the plan with this id, oldest first. Returns an empty list for an unknown id. */
export function plannedRevisions(id: string): Assignment[] {
  const meeting = meetingNamed(id);
  if (meeting === undefined) return [];
  return [...meeting.retired, meeting.blocks].map((_, i) => assignmentAt(meeting, i + 1));
}

const gradingOf = (assignment: Assignment): string =>
  JSON.stringify([assignment.predictions, assignmentData(assignment).tasks]);

/** Whether an assignment matches a revision of a plan, apart from its texts and passing score. */
export function isAsPlanned(assignment: Assignment): boolean {
  const planned = plannedRevisions(assignment.id)[revisionNumber(assignment) - 1];
  return planned !== undefined && gradingOf(planned) === gradingOf(assignment);
}

/**
 * Returns the assignment's blocks. If it defines none, tasks are grouped as in the plan, and added tasks go in the last
 * block.
 */
function blocksFor(assigned: readonly Part[], assignment: Assignment): TaskBlock[] {
  const blocks = blocksOf(assignment);
  if (hasBlocks(assignment.tasks)) return blocks;
  const numbered = blocks.flatMap(({ tasks }) => tasks);
  const partFor = (task: Task): Part | undefined =>
    assigned.find((part) => part.tasks.map(keyOf).includes(keyOf(task))) ?? assigned.at(-1);
  return assigned
    .map((part, i) => ({ id: i + 1, tasks: numbered.filter(({ task }) => partFor(task) === part) }))
    .filter(({ tasks }) => tasks.length > 0)
    .map((block, i) => ({ ...block, number: i + 1 }));
}

const withBlock = (part: Omit<Part, 'tasks'>, block: TaskBlock): Part => ({
  ...part,
  block,
  tasks: block.tasks.map(({ task }) => task),
});

/**
 * Applies the teacher's edits to the plan. Emptied blocks are dropped with their discussion, and new blocks follow the
 * last assigned one.
 */
function applyEdits(parts: readonly Part[], assignment: Assignment): Part[] {
  const assigned = parts.filter(isAssigned);
  const blocks = blocksFor(assigned, assignment);
  return parts.flatMap((part) => {
    if (!isAssigned(part)) return part;
    const planned = blocks.filter(({ id }) => assigned[id - 1] === part);
    const added = part === assigned.at(-1) ? blocks.filter(({ id }) => id > assigned.length) : [];
    return [
      ...planned.map((block) => withBlock(part, block)),
      ...added.map((block) => withBlock({ kind: part.kind }, block)),
    ];
  });
}

export function scheduleOf(meeting: Meeting, assignment = assignmentOf(meeting)): Slot[] {
  let to = 0;
  return applyEdits(partsOf(meeting, revisionNumber(assignment)), assignment).map((part) => {
    const from = to;
    if (part.kind !== 'homework') to += minutesOfTasks(part) + (part.talk?.minutes ?? 0);
    return { ...part, from, to };
  });
}
