// Describes a figure (a lesson's diagram) as text, for the console and for printing.

import { textOfParts } from '../../topics/wording/line.ts';
import type { FigureName } from '../views/names.ts';
import { FIGURES } from './all.ts';
import type { FigureOptions } from './kit/figure.ts';
import type { FigureRun } from './kit/run.ts';

/**
 * Returns the figure's description, starting with its summary line. With `isSecret`, the summary is left out because it
 * would answer a pending question.
 */
export function figureText(
  name: FigureName,
  run: FigureRun,
  ask: FigureOptions,
  isSecret: boolean,
): string[] {
  const figure = FIGURES[name];
  const facts = figure.facts(run, ask);
  const lines = figure.text(facts, isSecret);
  return isSecret ? lines : [textOfParts(figure.verdict(facts).parts), ...lines];
}
