// Shows a student's puzzle solution: the step order that causes the failure, and the fix. Each opens as a schedule.

import type { ReactNode } from 'react';
import type { PuzzleDiagnosis } from '../../../grading/diagnosis.ts';
import { fixVerdictWords, orderVerdictWords, orderWords } from '../../../grading/puzzle-work.ts';
import { t } from '../../../language/translate.ts';
import { inOrder, isOrderOf } from '../../../schedules/notation/orders.ts';
import { printSchedule } from '../../../schedules/notation/print-schedule.ts';
import { isAllowed, planOfPuzzle } from '../../../puzzles/fixes.ts';
import { fixWords } from '../../../puzzles/puzzle-words.ts';
import type { RunPlan } from '../../../schedules/runs/prepared-cluster.ts';
import { scheduleFragment } from '../../../schedules/schedule-link.ts';
import { Button } from '../../components/button.tsx';
import { navigate } from '../../navigation/navigate.ts';
import { showDialog } from './open-cell.ts';

function openSchedule({ schedule, ...plan }: RunPlan): void {
  showDialog(null);
  const source = scheduleFragment({ ...plan, text: printSchedule(schedule) });
  navigate({ screen: 'schedule', source });
}

export function PuzzleHalves({ diagnosis }: { readonly diagnosis: PuzzleDiagnosis }): ReactNode {
  const { puzzle, order, fix } = diagnosis;
  const plan = planOfPuzzle(puzzle);
  return (
    <>
      <div className="book-half">
        <strong>{orderVerdictWords(diagnosis)}</strong>
        {order !== null && <pre>{orderWords(puzzle, order)}</pre>}
        {isOrderOf(puzzle.schedule, order) && (
          <Button
            icon="play"
            onClick={() => openSchedule({ ...plan, schedule: inOrder(plan.schedule, order) })}
          >
            {t('Open this order')}
          </Button>
        )}
      </div>
      <div className="book-half">
        <strong>{fixVerdictWords(diagnosis)}</strong>
        {fix !== null && <p>{fixWords(puzzle, fix)}</p>}
        {fix !== null && isAllowed(puzzle, fix) && (
          <Button icon="play" onClick={() => openSchedule(planOfPuzzle(puzzle, fix))}>
            {t('Open the fixed programs')}
          </Button>
        )}
      </div>
    </>
  );
}
