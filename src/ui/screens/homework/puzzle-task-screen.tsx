// Shows a puzzle as a task of the open assignment. Each half (breaking it, fixing it) is saved as soon as it is solved.

import { useEffect, useState, type ReactNode } from 'react';
import { keyOf, type PuzzleTask } from '../../../grading/assignment.ts';
import { NO_ANSWER, type PuzzleAnswer } from '../../../puzzles/puzzle.ts';
import { listOf, useLinkAfterTask } from '../../actions/lesson/exit-links.ts';
import { useNavigation } from '../../navigation/navigate.ts';
import type { RouteTo } from '../../navigation/route.ts';
import { PuzzleScreen } from '../puzzle/puzzle-screen.tsx';
import { useHomework, useTask } from './homework-store.ts';
import { savePuzzleAnswer, recheckPuzzle } from './puzzle-progress.ts';

export function PuzzleTaskScreen({
  body,
  task: key,
}: Pick<RouteTo<'task'>, 'body' | 'task'>): ReactNode {
  const task = useTask(body, key);
  const visit = useNavigation((navigation) => navigation.visit);
  return task?.kind === 'puzzle' && <OpenPuzzleTask key={visit} task={task} />;
}

function OpenPuzzleTask({ task }: { readonly task: PuzzleTask }): ReactNode {
  const answer = useSolvedHalves(task);
  const onward = useLinkAfterTask();
  if (onward === null) return null;
  return (
    <PuzzleScreen
      puzzle={task.puzzle}
      answer={answer}
      onAnswer={(half) => savePuzzleAnswer(task, { ...answer, ...half })}
      back={listOf(null, { screen: 'task' })}
      onward={onward}
    />
  );
}

/** Returns the solved halves of the puzzle. The saved answer is trusted until a background recheck says otherwise. */
function useSolvedHalves(task: PuzzleTask): PuzzleAnswer {
  const saved = useHomework(({ sheet }) => sheet?.work.tasks[keyOf(task)]);
  const [checked, setChecked] = useState<{ work: unknown; solved: PuzzleAnswer | null }>();
  useEffect(
    () => void recheckPuzzle(task).then((solved) => setChecked({ work: saved, solved })),
    [task, saved],
  );
  if (saved?.kind !== 'puzzle') return NO_ANSWER;
  return (checked?.work === saved ? checked.solved : null) ?? saved;
}
