// What a cell of the gradebook opens: its run, or a dialog with its rule, its answers or the reason for its flag.

import { create } from 'zustand';
import { LIBRARY } from '../../../lessons/library.ts';
import { keyOf, type LessonTask } from '../../../grading/assignment.ts';
import type { Cell, Row } from '../../../grading/gradebook.ts';
import { handInOf, sceneOfRun } from '../../../grading/marks.ts';
import type { TaskWork } from '../../../grading/work.ts';
import { openHandIn } from '../../player/scene-player.ts';
import { useGradebook, type Graded } from './gradebook-store.ts';

export type Opened =
  | { readonly kind: 'cell'; readonly row: Row; readonly cell: Cell }
  | { readonly kind: 'row'; readonly row: Row }
  | { readonly kind: 'class'; readonly task: LessonTask }
  | { readonly kind: 'roster' };

export const useOpened = create<{ readonly opened: Opened | null }>()(() => ({ opened: null }));

export const show = (opened: Opened | null): void => useOpened.setState({ opened });

export const workIn = ({ best, task }: Cell): TaskWork | undefined =>
  (best?.entry as Graded | undefined)?.work?.tasks[keyOf(task)];

export const canReplay = ({ best }: Cell): boolean => best?.mark.grade !== undefined;

export function replay(cell: Cell): void {
  const { assignment } = useGradebook.getState();
  const { task, best } = cell;
  const work = workIn(cell);
  if (
    assignment === null ||
    best === null ||
    task.kind !== 'challenge' ||
    work?.kind !== 'challenge'
  )
    return;
  const { by } = best.entry;
  show(null);
  openHandIn(
    sceneOfRun({ assignment, library: LIBRARY }, task, work, by),
    handInOf(task, work, by),
  );
}

export const openCell = (row: Row, cell: Cell): void =>
  canReplay(cell) && cell.look === null ? replay(cell) : show({ kind: 'cell', row, cell });
