// A figure in words, for the console and for paper.

import { textOfParts } from '../../topics/wording/line.ts';
import type { FigureName } from '../views/names.ts';
import { FIGURES } from './all.ts';
import type { FigureAsk } from './kit/figure.ts';
import type { FigureRun } from './kit/run.ts';

/** The verdict comes first, unless a question is open. */
export function figureText(
  name: FigureName,
  run: FigureRun,
  ask: FigureAsk,
  isSecret: boolean,
): string[] {
  const figure = FIGURES[name];
  const facts = figure.facts(run, ask);
  const lines = figure.text(facts, isSecret);
  return isSecret ? lines : [textOfParts(figure.verdict(facts).parts), ...lines];
}
