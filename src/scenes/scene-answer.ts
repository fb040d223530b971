// A question's `answer` is an expression, or the id of an option, which is short for that id in quotes.

import { t } from '../language/translate.ts';
import { series } from '../projections/state/format.ts';
import { withoutStop } from '../projections/topics/wording/line.ts';
import { WITHHELD } from './scene-format.ts';
import { Check } from './script-check.ts';

interface Written {
  readonly options: readonly { readonly id: string }[];
  /** YAML reads the ids `2` and `true` as a number and a truth value. */
  readonly answer: string | number | boolean;
}

/** As an expression, an id such as `now` gives no text and so names no option. Only `null` has a meaning to keep. */
const isId = ({ options, answer }: Written): boolean =>
  answer !== WITHHELD && options.some(({ id }) => id === String(answer));

export const answerExpression = (ask: Written): string =>
  isId(ask) ? `'${ask.answer}'` : String(ask.answer);

/** An answer without calls, quotes and bound names was meant as an id. Any other is checked as an expression later. */
export function answerProblem(ask: Written): string | null {
  const { options, answer } = ask;
  if (isId(ask)) return null;
  const isExpression =
    typeof answer === 'string' &&
    (/[($'"]/.test(answer) || new Check([]).expression(answer) === null);
  if (isExpression) return null;
  const ids = series(options.map(({ id }) => id));
  return withoutStop(t('must be the id of an option: {ids}.', { ids }));
}
