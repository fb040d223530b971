// The first table row of a schedule step. It can be dragged, and clicking the row or its grip opens a menu.

import { useState, type KeyboardEvent, type PointerEvent, type ReactNode } from 'react';
import { t } from '../../../language/translate.ts';
import { rowText } from '../../../projections/pictures/steps/steps-text.ts';
import { removeStep, stepIds } from '../../../schedules/notation/edit-schedule.ts';
import { printStep } from '../../../schedules/notation/print-schedule.ts';
import { isEnding, type Schedule } from '../../../schedules/notation/schedule.ts';
import { showSchedule } from '../../actions/schedule-address.ts';
import { Icon } from '../../components/icon.tsx';
import { Menu, MenuItem } from '../../components/menu.tsx';
import { StepRow, type OnFold } from '../steps/step-row.tsx';
import type { StepRowProps } from '../steps/table-parts.ts';
import { movedOnePlace, type StepDrag } from './use-step-drag.ts';

interface Props extends StepRowProps {
  readonly id: string;
  /** The schedule in the order of the table's rows. */
  readonly shown: Schedule;
  readonly drag: StepDrag;
  readonly onFold: OnFold | undefined;
  readonly onWhy: ((op: number) => void) | undefined;
  /** Called for any edit that may make the schedule invalid. */
  readonly onEdit: (schedule: Schedule) => void;
}

const DIRECTIONS: Readonly<Record<string, -1 | 1>> = { ArrowUp: -1, ArrowDown: 1 };

export function MovableRow({ id, shown, drag, onWhy, onEdit, ...rowProps }: Props): ReactNode {
  const [isOpen, setOpen] = useState(false);
  const index = stepIds(shown).indexOf(id);
  const step = shown.steps[index];
  if (step === undefined) return null;
  const { op } = rowProps.row;
  const move = (direction: -1 | 1): void => {
    const moved = movedOnePlace(shown, id, direction);
    if (moved !== null) showSchedule(moved);
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    const direction = DIRECTIONS[event.key];
    if (direction === undefined) return;
    event.preventDefault();
    move(direction);
  };
  const onPointerDown = (event: PointerEvent<HTMLElement>): void => {
    const { target, currentTarget, button, pointerType } = event;
    if (!(target instanceof Element) || !currentTarget.contains(target)) return;
    if (button !== 0 || target.closest('.step-fold')) return;
    // Let touches scroll the table unless they start on the grip. Scrolling makes the browser cancel the press.
    if (pointerType !== 'touch') event.preventDefault();
    drag.press(event, { shown, id, onClick: () => setOpen(true) });
  };
  const moveItem = (direction: -1 | 1, icon: 'up' | 'down', shortcut: string, label: string) => (
    <MenuItem
      icon={icon}
      aside={shortcut}
      disabled={!movedOnePlace(shown, id, direction)}
      onSelect={() => move(direction)}
    >
      {label}
    </MenuItem>
  );
  const isCommit = step.does === 'commit';
  const menu = (
    <Menu
      root={{ open: isOpen, onOpenChange: setOpen }}
      opener={
        <button
          type="button"
          className="step-grip"
          aria-label={rowText(rowProps.row)}
          title={t('The up and down arrows move this step.')}
          onKeyDown={onKeyDown}
          // Keep the menu from opening on pointer down, because the press may turn into a drag.
          onPointerDown={(event) => event.preventDefault()}
          onClick={({ detail }) => detail === 0 && setOpen(true)}
        >
          <Icon name="grip" size={14} />
        </button>
      }
    >
      {moveItem(-1, 'up', '↑', t('Move up'))}
      {moveItem(1, 'down', '↓', t('Move down'))}
      {isEnding(step) ? (
        <MenuItem
          icon={isCommit ? 'undo' : 'check'}
          onSelect={() => {
            const ending = { txn: step.txn, does: isCommit ? 'rollback' : 'commit' } as const;
            onEdit({ ...shown, steps: shown.steps.with(index, ending) });
          }}
        >
          {isCommit ? t('Roll back instead') : t('Commit instead')}
        </MenuItem>
      ) : (
        <MenuItem icon="trash" onSelect={() => onEdit(removeStep(shown, index))}>
          {t('Remove the step')}
        </MenuItem>
      )}
      {op !== undefined && onWhy !== undefined && (
        <MenuItem icon="question" onSelect={() => onWhy(op)}>
          {t('Why?')}
        </MenuItem>
      )}
    </Menu>
  );
  return (
    <StepRow
      {...rowProps}
      lead={menu}
      data-step={printStep(step)}
      data-dragged={drag.dragged === id || undefined}
      onPointerDown={onPointerDown}
    />
  );
}
