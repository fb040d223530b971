// Groups the pieces of an expression into nested clauses, so that a long line wraps at its weakest operator first.

import type { CodePiece } from '../../../projections/topics/rules/rule-code.ts';

export type Clause = CodePiece | Clause[];

/** A line may break after these operators. They are listed from the lowest precedence to the highest. */
const BREAKS = [/^[?:,]\s*$/, /^(?:\|\||\?\?)/, /^&&/, /^(?:[<>=]|!=)/, /^[-+*/%]\s/];

/** How tightly each piece binds to the next one. Operators inside parentheses bind more tightly than any outside. */
function strengthsOf(pieces: readonly CodePiece[]): number[] {
  let depth = 0;
  return pieces.slice(0, -1).map(({ text }) => {
    if (text === '(') depth += 1;
    if (text === ')') depth -= 1;
    const rank = BREAKS.findIndex((operator) => operator.test(text));
    return rank < 0 ? Infinity : depth * BREAKS.length + rank;
  });
}

export function clausesOf(pieces: readonly CodePiece[]): Clause[] {
  const strengths = strengthsOf(pieces);
  const weakest = Math.min(...strengths);
  if (weakest === Infinity) return [...pieces];
  const starts = [0, ...strengths.flatMap((strength, i) => (strength === weakest ? i + 1 : []))];
  return starts.map((start, i) => clausesOf(pieces.slice(start, starts[i + 1])));
}
