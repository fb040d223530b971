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
  return (
    <div className="puzzle-programs">
      {txnsOf(schedule).map((txn, who) => (
        <div key={txn} role="group" aria-label={t('{name}’s program', { name: nameOfTxn(txn) })}>
          <b className="step-name">{nameOfTxn(txn)}</b>
          <ol>
            {[...schedule.steps.entries()]
              .filter(([, step]) => step.txn === txn)
              .map(([index, step], place) => (
                <ProgramStep
                  key={ids[index]}
                  {...props}
                  id={ids[index] ?? ''}
                  step={step}
                  label={plannedLabel(step, defaultValues.get(index))}
                  who={who}
                  place={place}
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
  /** The index of the step's program, and the step's index within that program. */
  readonly who: number;
  readonly place: number;
}

function ProgramStep({ puzzle, fix, onChange, id, step, label, who, place }: StepProps): ReactNode {
  const { phone } = useScreenKind();
  const { locks, moves } = puzzle.allowed;
  const name = nameOfTxn(step.txn);
  const isLocked = step.does === 'lock';
  const takesLock = isLocked || (fix.mode === 'lock-reads' && isLockable(step));
  const moveButton = (direction: -1 | 1): ReactNode => {
    const places = fix.programs[who] ?? [];
    const swapped = places.map((each, at) =>
      at === place || at === place + direction ? (places[2 * place + direction - at] ?? -1) : each,
    );
    const moved = { ...fix, programs: fix.programs.with(who, swapped) };
    const canMove = isAllowed(puzzle, moved);
    const words =
      direction < 0
        ? t('{name}: move “{step}” earlier', { name, step: label })
        : t('{name}: move “{step}” later', { name, step: label });
    // Never use `disabled` here, because the button would lose focus once its step can move no further.
    return (
      <Button
        look="bare small"
        icon={direction < 0 ? (phone ? 'up' : 'left') : phone ? 'down' : 'right'}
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
