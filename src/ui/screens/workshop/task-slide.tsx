// The slide for a block of practice or homework. Its task numbers match the students' task list.

import type { CSSProperties, ReactNode } from 'react';
import { taskTitle } from '../../../grading/custom-rule.ts';
import { t } from '../../../language/translate.ts';
import { minutesFor } from '../../../lessons/schedule.ts';
import { taskNote, totalWords } from '../gradebook/task-words.ts';
import { ShrinkToFit, SlideFrame } from '../present/slide-frame.tsx';
import { numbersOf, type Slide } from './slides.ts';

type SlideWithTasks = Extract<Slide, { readonly block: unknown }>;

/** A list with more tasks than this is split into columns and omits each task's kind and duration. */
const ROOMY_TASKS_MAX = 6;
const ROWS_MAX = 10;

export function tasksHeading({ kind, block }: SlideWithTasks): string {
  const count = block.tasks.length;
  const numbers = numbersOf(block);
  return kind === 'homework'
    ? t('{count, plural, one {Do task {numbers} at home} other {Do tasks {numbers} at home}}', {
        count,
        numbers,
      })
    : t(
        '{count, plural, one {Do task {numbers}, then stop} other {Do tasks {numbers}, then stop}}',
        { count, numbers },
      );
}

interface Props {
  readonly slide: SlideWithTasks;
  /** The countdown, which a practice slide shows beside its tasks. */
  readonly children?: ReactNode;
}

export function TaskSlide({ slide, children }: Props): ReactNode {
  const { tasks } = slide.block;
  const isCrowded = tasks.length > ROOMY_TASKS_MAX;
  const rows = Math.ceil(tasks.length / Math.ceil(tasks.length / ROWS_MAX));
  return (
    <SlideFrame title={tasksHeading(slide)}>
      <div className="slide-split" data-stacked={tasks.length > ROWS_MAX || undefined}>
        <ShrinkToFit>
          <ol
            className="slide-list"
            data-crowded={isCrowded || undefined}
            style={{ '--rows': rows } as CSSProperties}
          >
            {tasks.map(({ number, task }) => (
              <li key={number}>
                <b>{number}</b>
                <p>
                  {taskTitle(task)}{' '}
                  {!isCrowded && (
                    <small>{taskNote(task, null, minutesFor(slide.slot, task))}</small>
                  )}
                </p>
              </li>
            ))}
          </ol>
        </ShrinkToFit>
        {children}
      </div>
      {slide.kind === 'homework' && (
        <p className="slide-note">{totalWords(tasks.map(({ task }) => task))}</p>
      )}
    </SlideFrame>
  );
}
