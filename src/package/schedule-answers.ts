// Returns the answers on paper about a transaction schedule as plain data, for the library and for `loom schedule`.

import { sourceOf, targetOf, testConflicts } from '../schedules/answers/conflicts.ts';
import { answerSentence } from '../schedules/answers/paper-answers.ts';
import { missingStepNotes, readingNotes } from '../schedules/answers/reading-notes.ts';
import { printSchedule } from '../schedules/notation/print-schedule.ts';
import type { Reading } from '../schedules/notation/read-schedule.ts';
import { nameOfTxn } from '../schedules/notation/schedule.ts';
import type { ReadPlan } from './schedule-plan.ts';
import type { ScheduleRefused, ScheduleResults } from './schedule-types.ts';

export const notesOf = (reading: Reading): string[] => [
  ...readingNotes(reading),
  ...missingStepNotes(reading),
];

export function paperResults(read: ReadPlan): Pick<ScheduleResults, 'answers' | 'conflicts'> {
  const answers = read.answers.map((answer) => {
    const steps = answer.steps.map(({ name }) => name);
    return [answer.property, { holds: answer.holds, steps, sentence: answerSentence(answer) }];
  });
  const test = testConflicts(read.reading.written);
  const edges = test.edges.map((edge): [string, string] => [
    nameOfTxn(sourceOf(edge)),
    nameOfTxn(targetOf(edge)),
  ]);
  return {
    answers: Object.fromEntries(answers) as ScheduleResults['answers'],
    conflicts: test.isSerializable
      ? { isSerializable: true, order: test.order.map(nameOfTxn), edges }
      : { isSerializable: false, cycle: test.cycle.map(sourceOf).map(nameOfTxn), edges },
  };
}

/** Returns the refusal of a schedule that is too large to run, with its answers, or null if the schedule can run. */
export const refusalToRun = (read: ReadPlan): ScheduleRefused | null =>
  read.reading.tooLarge && {
    ...read.reading.tooLarge,
    schedule: printSchedule(read.reading.schedule),
    notes: notesOf(read.reading),
    ...paperResults(read),
  };
