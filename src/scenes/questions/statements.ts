// Lists the statements that a lesson's transactions have run, for the questions about reads and commits.

import type { TxnAttempt, TxnStep } from '../../projections/topics/attempts/attempt.ts';
import { unitsOf, type WorkUnit } from '../../projections/topics/attempts/units.ts';
import { operation } from '../../projections/topics/cluster/selectors.ts';
import { isLoadOp } from '../../tikv/client/load-runner.ts';
import type { StepFacts } from './step-facts.ts';

export interface LessonStatement {
  readonly unit: WorkUnit;
  readonly attempt: TxnAttempt;
  readonly step: TxnStep;
}

/** Lists the statements that students can predict, which excludes bank transfers, workloads and external programs. */
export const statementsIn = ({ world }: StepFacts): LessonStatement[] =>
  unitsOf(world)
    .filter(({ isSetup, name }) => !isSetup && name !== '')
    .flatMap((unit) =>
      unit.attempts
        .filter(({ origin }) => origin === 'client')
        .flatMap((attempt) => attempt.steps.map((step) => ({ unit, attempt, step }))),
    )
    .filter(
      ({ step: { op } }) =>
        !isLoadOp(op) && (operation(world, op)?.request.type ?? 'move') !== 'move',
    );

/** Checks whether the lesson step runs only this statement, so that the question needs no “Suppose…” introduction. */
export function isWholeStep(
  { world, commands }: StepFacts,
  { unit, step }: LessonStatement,
): boolean {
  const statementOps = step.ops.filter((op) => operation(world, op)?.request.type !== 'begin');
  const isSameClient = commands.every(
    (each) => each.type === 'request' && each.client === unit.client,
  );
  const requests = commands.filter(
    (each) => each.type === 'request' && each.request.type !== 'begin',
  );
  return isSameClient && requests.length === statementOps.length;
}
