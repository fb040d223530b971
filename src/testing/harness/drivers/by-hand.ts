// Test shorthands for running transaction steps manually, and for reading the resulting table.

import type { ClusterLab } from '../../../lab/lab.ts';
import { stepsTable, type StepsTable } from '../../../projections/pictures/steps/steps-table.ts';
import { stepsText } from '../../../projections/pictures/steps/steps-text.ts';
import type { Mode } from '../../../sim/mark.ts';
import { labOf, runAll } from './lab-of.ts';

/**
 * Expands a comma-separated script into console lines. `1 read ann` is a transaction step by c1; anything else is a
 * console line, followed by `settle`.
 */
export const stepLines = (steps: string, mode: Mode = 'optimistic'): string[] =>
  steps
    .split(', ')
    .flatMap((step) =>
      /^\d /.test(step) ? `c${step[0]}: try step${step.slice(1)} --mode ${mode}` : [step, 'settle'],
    );

/** Runs the steps on a single store, for speed. The accounts ann and bob start at 100, in separate Regions. */
export async function byHand(steps: string, mode?: Mode): Promise<ClusterLab> {
  const lab = await labOf(7, { stores: 1 });
  await runAll(lab, stepLines(steps, mode));
  return lab;
}

export const tableOf = ({ world, conductor }: ClusterLab): StepsTable =>
  stepsTable(world, conductor.now);

export const stepsTextOf = (lab: ClusterLab): string =>
  stepsText(tableOf(lab)).replaceAll('\u00a0', ' ');
