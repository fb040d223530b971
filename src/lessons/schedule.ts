// What follows from a plan's meeting: its assignment, and its schedule by the minute.

import { must } from '../base/assert.ts';
import { keyOf, type Assignment, type Task } from '../grading/assignment.ts';
import { blocksOf, type TaskBlock } from '../grading/blocks.ts';
import { t } from '../language/translate.ts';
import type { Block, Meeting } from './plans.ts';
import { familyOf, ITEMS } from './road.ts';
import { taskAt, totalMinutes } from './tasks.ts';

interface Part extends Omit<Block, 'tasks'> {
  readonly tasks: readonly Task[];
  /** Only practice and homework have a block, which numbers their tasks as the students' list does. */
  readonly block?: TaskBlock;
}

/** Its minutes count from the start of the meeting, of which homework takes none. */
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
  const whole = name.includes(':') ? name : `scene:${name}`;
  const place = ITEMS.find((item) => `${familyOf(item)}:${item.id}` === whole);
  return must(place && taskAt(place), `the task ${name}`);
}

const partsOf = ({ blocks }: Meeting): Part[] =>
  blocks.map((block) => ({ ...block, tasks: block.tasks?.map(taskNamed) ?? [] }));

const isAssigned = ({ kind }: Part): boolean => kind === 'practice' || kind === 'homework';

export const assignmentOf = (meeting: Meeting): Assignment => ({
  id: meeting.id,
  title: meeting.title(),
  about: null,
  pass: null,
  tasks: partsOf(meeting)
    .filter(isAssigned)
    .flatMap(({ tasks }) => tasks),
});

/** Tasks that the teacher took out of the assignment go, and added ones join the students' last block. */
function adapted(parts: readonly Part[], { tasks }: Assignment): Part[] {
  const assigned = parts.filter(isAssigned);
  const partFor = (task: Task): Part | undefined =>
    assigned.find((part) => part.tasks.map(keyOf).includes(keyOf(task))) ?? assigned.at(-1);
  const numbered = blocksOf({ tasks }).flatMap((block) => block.tasks);
  let number = 0;
  return parts.flatMap((part) => {
    if (!isAssigned(part)) return part;
    const kept = numbered.filter(({ task }) => partFor(task) === part);
    if (kept.length === 0) return [];
    const block = { id: assigned.indexOf(part) + 1, number: ++number, tasks: kept };
    return { ...part, tasks: kept.map(({ task }) => task), block };
  });
}

export function scheduleOf(meeting: Meeting, assignment = assignmentOf(meeting)): Slot[] {
  let to = 0;
  return adapted(partsOf(meeting), assignment).map((part) => {
    const from = to;
    if (part.kind !== 'homework') to += totalMinutes(part.tasks) + (part.talk?.minutes ?? 0);
    return { ...part, from, to };
  });
}
