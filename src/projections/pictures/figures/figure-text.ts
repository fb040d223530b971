// A figure in words, for the console and for paper.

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
  const verdict = figure.verdict(facts).parts.map(({ text }) => text);
  return isSecret ? lines : [verdict.join(''), ...lines];
}
