// Describes a figure (a lesson's diagram) as text, for the console and for printing.

import { textOfParts } from '../../topics/wording/line.ts';
import type { FigureName } from '../views/names.ts';
import { FIGURES } from './all.ts';
import type { FigureOptions } from './kit/figure.ts';
import type { FigureRun } from './kit/run.ts';

/** Describes a figure, starting with its summary line unless that would answer a pending question (`isSecret`). */
export function figureText(
  name: FigureName,
  run: FigureRun,
  options: FigureOptions,
  isSecret: boolean,
): string[] {
  const figure = FIGURES[name];
  const facts = figure.facts(run, options);
  const lines = figure.text(facts, isSecret);
  return isSecret ? lines : [textOfParts(figure.verdict(facts).parts), ...lines];
}
