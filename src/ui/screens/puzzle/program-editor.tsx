// Shows a puzzle's transactions with controls for the allowed changes: a lock on each read, and arrows that move a step.

import type { ReactNode } from 'react';
import { t } from '../../../language/translate.ts';
import { shown } from '../../../projections/state/format.ts';
import {
  nameOfTxn,
  txnsOf,
  type Schedule,
  type ScheduleStep,
} from '../../../schedules/notation/schedule.ts';
import { defaultWriteValues } from '../../../schedules/notation/step-values.ts';
import { plannedLabel } from '../../../schedules/pictures/schedule-table.ts';
import { idsInFix, isAllowed, isLockable, isMovable, toggleLock } from '../../../puzzles/fixes.ts';
import type { Puzzle, PuzzleFix } from '../../../puzzles/puzzle.ts';
import { Button } from '../../components/button.tsx';
import { useScreenKind } from '../../components/use-size.ts';
import { rolesOf } from './half-parts.tsx';

interface Props {
  readonly puzzle: Puzzle;
  readonly fix: PuzzleFix;
  /** The programs with the fix applied, in serial order. */
  readonly schedule: Schedule;
  readonly onChange: (fix: PuzzleFix) => void;
}

export function ProgramEditor(props: Props): ReactNode {
  const { puzzle, fix, schedule } = props;
  const ids = idsInFix(puzzle, fix);
  const defaultValues = defaultWriteValues(schedule);
  // On a wider screen, the table's headers are right below the programs and give the roles.
  const { phone } = useScreenKind();
  return (
    <div className="puzzle-programs">
      {txnsOf(schedule).map((txn, programIndex) => (
        <div key={txn} role="group" aria-label={t('{name}’s program', { name: nameOfTxn(txn) })}>
          <b className="step-name">{nameOfTxn(txn)}</b>
          {phone && <span className="puzzle-role">{rolesOf(puzzle)[txn - 1]}</span>}
          <ol>
            {[...schedule.steps.entries()]
              .filter(([, step]) => step.txn === txn)
              .map(([index, step], stepIndex) => (
                <ProgramStep
                  key={ids[index]}
                  {...props}
                  id={ids[index] ?? ''}
                  step={step}
                  label={plannedLabel(step, defaultValues.get(index))}
                  programIndex={programIndex}
                  stepIndex={stepIndex}
                />
              ))}
          </ol>
        </div>
      ))}
    </div>
  );
}

interface StepProps extends Props {
  readonly id: string;
  readonly step: ScheduleStep;
  readonly label: string;
  readonly programIndex: number;
  /** The step's index within its program. */
  readonly stepIndex: number;
}

function ProgramStep(props: StepProps): ReactNode {
  const { puzzle, fix, onChange, id, step, label, programIndex, stepIndex } = props;
  const { phone } = useScreenKind();
  const { locks, moves } = puzzle.allowed;
  const name = nameOfTxn(step.txn);
  const isLocked = step.does === 'lock';
  const takesLock = isLocked || (fix.mode === 'lock-reads' && isLockable(step));
  const earlierIcon = phone ? 'up' : 'left';
  const laterIcon = phone ? 'down' : 'right';
  const moveButton = (direction: -1 | 1): ReactNode => {
    const program = fix.programs[programIndex] ?? [];
    const neighbor = stepIndex + direction;
    const swapped = program.map((each, i) => {
      if (i === stepIndex) return program[neighbor] ?? -1;
      return i === neighbor ? (program[stepIndex] ?? -1) : each;
    });
    const moved = { ...fix, programs: fix.programs.with(programIndex, swapped) };
    const canMove = isAllowed(puzzle, moved);
    const words =
      direction < 0
        ? t('{name}: move “{step}” earlier', { name, step: label })
        : t('{name}: move “{step}” later', { name, step: label });
    // Never use `disabled` here, because the button would lose focus once its step can move no further.
    return (
      <Button
        look="bare small"
        icon={direction < 0 ? earlierIcon : laterIcon}
        iconSize={14}
        aria-label={words}
        hint={
          canMove ? words : t('A step stays before the commit, and after the reads that it uses.')
        }
        aria-disabled={!canMove}
        onClick={() => canMove && onChange(moved)}
      />
    );
  };
  return (
    <li data-locked={takesLock || undefined}>
      {locks && isLockable(step) && 'key' in step && (
        <Button
          look="bare small"
          className="puzzle-lock"
          icon={isLocked ? 'lock' : 'unlock'}
          iconSize={14}
          hint={t('{name}: lock as it reads {key}', { name, key: shown(step.key) })}
          aria-pressed={isLocked}
          onClick={() => onChange(toggleLock(fix, id))}
        />
      )}
      <span>{label}</span>
      {moves && isMovable(step) && (
        <>
          {moveButton(-1)}
          {moveButton(1)}
        </>
      )}
    </li>
  );
}
