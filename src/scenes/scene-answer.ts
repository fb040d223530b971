// Validates and normalizes a question's `answer`: an expression, or an option's id as shorthand for that id in quotes.

import { t } from '../language/translate.ts';
import { series } from '../projections/state/format.ts';
import { withoutPeriod } from '../projections/topics/wording/line.ts';
import { WITHHELD } from './scene-format.ts';
import { ScriptChecker } from './script-check.ts';

interface WrittenAsk {
  readonly options: readonly { readonly id: string }[];
  /** YAML parses the ids `2` and `true` as a number and a boolean. */
  readonly answer: string | number | boolean;
}

/**
 * Whether `answer` is an option's id rather than an expression. If it could be either, it is an id, except for `null`.
 */
const isId = ({ options, answer }: WrittenAsk): boolean =>
  answer !== WITHHELD && options.some(({ id }) => id === String(answer));

export const answerExpression = (ask: WrittenAsk): string =>
  isId(ask) ? `'${ask.answer}'` : String(ask.answer);

/** Reports an `answer` that looks like an option id but matches none. Real expressions are validated later. */
export function answerProblem(ask: WrittenAsk): string | null {
  const { options, answer } = ask;
  if (isId(ask)) return null;
  const isExpression =
    typeof answer === 'string' &&
    (/[($'"]/.test(answer) || new ScriptChecker([]).expression(answer) === null);
  if (isExpression) return null;
  const ids = series(options.map(({ id }) => id));
  return withoutPeriod(t('must be the id of an option: {ids}.', { ids }));
}
