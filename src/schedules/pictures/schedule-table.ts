// Builds the steps table for a schedule's run, adding a row for each step that left no record in the journal.

import { t } from '../../language/translate.ts';
import { newRow, type StepsRow } from '../../projections/pictures/steps/row.ts';
import { expressionWords, stepLabel } from '../../projections/pictures/steps/step-words.ts';
import {
  stepsTable,
  type StepsTable,
  type StepsTableOptions,
} from '../../projections/pictures/steps/steps-table.ts';
import { AS_USER } from '../../projections/topics/wording/perspective.ts';
import { stepIds } from '../notation/edit-schedule.ts';
import {
  isChange,
  KEYS_MAX,
  keysOf,
  nameOfTxn,
  txnsOf,
  type ScheduleStep,
} from '../notation/schedule.ts';
import { defaultWriteValues, valueOfLiteral } from '../notation/step-values.ts';
import { clientOfTxn } from '../runs/prepared-cluster.ts';
import type { SchedulePlayer, StepOutcome } from '../runs/schedule-player.ts';

export interface ScheduleTable extends StepsTable {
  /** For each row, the index of the schedule step that starts in that row, or null if none does. */
  readonly stepAt: readonly (number | null)[];
}

/** A record number beyond any real journal, which sorts the steps that have not run yet to the end of the table. */
const NOT_YET = 1e12;

/** Labels a step as written in the schedule, before any value is known. */
export function plannedLabel(step: ScheduleStep, defaultValue?: string): string {
  if (step.does === 'begin') return t('Begin');
  const keys = 'key' in step ? [step.key] : [];
  if (step.does === 'scan') return stepLabel({ does: 'scan', keys, range: step });
  if (!isChange(step)) return stepLabel({ does: step.does, keys });
  const value = step.value === undefined ? defaultValue : valueOfLiteral(step.value);
  const label = stepLabel({
    does: step.does,
    keys,
    value: value ?? '',
    expression: value === null ? step.value : undefined,
  });
  return step.condition === undefined
    ? label
    : t('{step} if {condition}', { step: label, condition: expressionWords(step.condition) });
}

/** Says why a transaction's own step has no effect in the mode without transactions. */
function idleNote({ does }: ScheduleStep): string {
  if (does === 'begin') return t('no transaction');
  return does === 'rollback' ? t('undoes nothing') : t('nothing to commit');
}

function remarkOn(
  step: ScheduleStep,
  { skipped, expression = '' }: StepOutcome,
  isAlone: boolean,
): Partial<StepsRow> {
  const values = expressionWords(expression);
  switch (skipped) {
    case 'condition':
      return {
        type: 'planned',
        note: t('skipped'),
        why: t('{condition} is false', { condition: values }),
      };
    case 'no-value':
      return {
        tone: 'fault',
        note: t('failed'),
        why: t('{expression} has no value', { expression: values }),
      };
    case 'failure':
      return { type: 'planned', note: t('never sent') };
    default:
      return isAlone ? { note: idleNote(step) } : {};
  }
}

export function scheduleTable(
  { lab, plan, results }: SchedulePlayer,
  options: Pick<StepsTableOptions, 'folds' | 'verdict'> & { readonly endsEarly?: boolean },
): ScheduleTable {
  const { schedule, mode } = plan;
  const ids = stepIds(schedule);
  const defaultValues = defaultWriteValues(schedule);
  const extraRows = schedule.steps.flatMap((step, index): StepsRow | [] => {
    const result = results[index];
    // The step needs no extra row if its operations are in the journal, or if it never ran and the run ends early.
    if (result === undefined ? options.endsEarly : result.ops.length > 0) return [];
    return newRow({
      id: ids[index] ?? '',
      type: result === undefined ? 'planned' : 'unsent',
      // Position the row between two records, after any earlier steps that have the same position.
      n: (result?.n ?? NOT_YET) - 0.5 + index / 1000,
      client: clientOfTxn(schedule, step.txn),
      txn: nameOfTxn(step.txn),
      label: plannedLabel(step, defaultValues.get(index)),
      ...(result && remarkOn(step, result, mode === 'none')),
    });
  });
  const table = stepsTable(lab.world, lab.conductor.now, {
    verdict: null,
    ...options,
    keys: keysOf(schedule),
    keysShown: KEYS_MAX,
    // In the table's text, attribute the kill to the user and the other commands of a crash test to “the experiment”.
    perspectiveAt: (_, { type }) =>
      type === 'kill' ? AS_USER : { ...AS_USER, actor: 'experiment' },
    extraRows,
  });
  const firstRowOfStep = results.map((result, index) =>
    table.rows.findIndex(({ id, op }) => id === ids[index] || result?.ops.includes(op ?? -1)),
  );
  const stepAt = table.rows.map((_, rowIndex) =>
    firstRowOfStep.includes(rowIndex) ? firstRowOfStep.indexOf(rowIndex) : null,
  );
  // Add the “delayed” remark only to each transaction's first delayed step, to avoid repeating it.
  const firstDelayedSteps = txnsOf(schedule).map((txn) =>
    schedule.steps.findIndex((step, index) => step.txn === txn && results[index]?.isLate),
  );
  const txnClients = txnsOf(schedule).map((txn) => clientOfTxn(schedule, txn));
  return {
    ...table,
    clients: [...new Set([...txnClients, ...table.rows.flatMap(({ client }) => client ?? [])])],
    rows: table.rows.map((row, rowIndex) => {
      // Omit the isolation mode from start rows, because it is the same for every transaction.
      if (row.type === 'start') return { ...row, note: undefined };
      return row.why === undefined && firstDelayedSteps.includes(stepAt[rowIndex] ?? NaN)
        ? { ...row, why: t('delayed by its wait above') }
        : row;
    }),
    stepAt,
  };
}
