// Test shorthands for running transaction steps manually, and for reading the resulting table.

import type { ClusterLab } from '../../../lab/lab.ts';
import { stepsTable, type StepsTable } from '../../../projections/pictures/steps/steps-table.ts';
import { stepsText } from '../../../projections/pictures/steps/steps-text.ts';
import type { Mode } from '../../../sim/mark.ts';
import { labOf, runAll } from './lab-of.ts';

/** `1 read ann` is a step of c1. Anything else between the commas is a console line, after which the clients settle. */
export const stepLines = (steps: string, mode: Mode = 'optimistic'): string[] =>
  steps
    .split(', ')
    .flatMap((step) =>
      /^\d /.test(step) ? `c${step[0]}: try step${step.slice(1)} --mode ${mode}` : [step, 'settle'],
    );

/** ann and bob start at 100, in a Region each. One store is enough for that, and quicker than three. */
export async function byHand(steps: string, mode?: Mode): Promise<ClusterLab> {
  const lab = await labOf(7, { stores: 1 });
  await runAll(lab, stepLines(steps, mode));
  return lab;
}

export const tableOf = ({ world, conductor }: ClusterLab): StepsTable =>
  stepsTable(world, conductor.now);

export const stepsTextOf = (lab: ClusterLab): string =>
  stepsText(tableOf(lab)).replaceAll('\u00a0', ' ');
