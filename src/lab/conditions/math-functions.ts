// Arithmetic functions for conditions. They use only +, -, * and /, so that results are identical in every JavaScript
// engine. (determinism.md#integers)

import { BadArgument, type CallArgument, type VocabularyFunction } from '../../base/expression.ts';
import { t } from '../../language/translate.ts';

const ARGUMENTS_MAX = 100;

/** As elsewhere in the expression language, the result is null if an argument is null or the result is not finite. */
export const MATH_FUNCTIONS: Readonly<Record<string, VocabularyFunction>> = {
  sum: overNumbers('sum', 0, (a, b) => a + b),
  max: overNumbers('max', -Infinity, (a, b) => Math.max(a, b)),
  min: overNumbers('min', Infinity, (a, b) => Math.min(a, b)),
  round: {
    usage: 'round(x)',
    takesNumbers: true,
    min: 1,
    max: 1,
    call: (args) => {
      const [x] = numbersOf('round(x)', args) ?? [];
      return x === undefined ? null : finite(Math.round(x));
    },
  },
  // Untranslated: the usage string is code.
  pow: overPair('pow(x, n)', power),
  // Untranslated: the usage string is code.
  choose: overPair('choose(n, k)', binomial),
};

type Operation = (a: number, b: number) => number;

/** Defines an aggregate function that accepts either several numbers or one list of numbers. */
function overNumbers(name: string, start: number, combine: Operation): VocabularyFunction {
  const usage = `${name}(numbers)`;
  return {
    usage,
    takesNumbers: true,
    min: 1,
    max: ARGUMENTS_MAX,
    call: (args) => {
      const [first] = args;
      const numbers = numbersOf(usage, args.length === 1 && Array.isArray(first) ? first : args);
      return numbers && finite(numbers.reduce(combine, start));
    },
  };
}

function overPair(usage: string, compute: Operation): VocabularyFunction {
  return {
    usage,
    takesNumbers: true,
    min: 2,
    max: 2,
    call: (args) => {
      const [a, b] = numbersOf(usage, args) ?? [];
      return a === undefined || b === undefined ? null : finite(compute(a, b));
    },
  };
}

function numbersOf(usage: string, values: readonly CallArgument[]): readonly number[] | null {
  if (values.some((value) => value !== null && typeof value !== 'number'))
    throw new BadArgument(t('{usage} works only with numbers.', { usage }));
  return values.includes(null) ? null : (values as readonly number[]);
}

const finite = (value: number): number | null => (Number.isFinite(value) ? value : null);

/** Exponentiation by squaring. */
function power(base: number, exponent: number): number {
  if (!Number.isSafeInteger(exponent))
    throw new BadArgument(t('The exponent must be a whole number, as in pow(0.8, 3).'));
  let result = 1;
  let square = base;
  for (let rest = Math.abs(exponent); rest > 0; rest = Math.floor(rest / 2)) {
    if (rest % 2 === 1) result *= square;
    square *= square;
  }
  return exponent < 0 ? 1 / result : result;
}

function binomial(n: number, k: number): number {
  if (!Number.isSafeInteger(n) || !Number.isSafeInteger(k) || n < 0)
    throw new BadArgument(t('Use whole numbers and an n of at least 0, as in choose(5, 3).'));
  if (k < 0 || k > n) return 0;
  const fewer = Math.min(k, n - k);
  let ways = 1;
  // Even for a huge n, the loop ends within about 1,000 steps: each at least doubles `ways`, until it overflows.
  for (let i = 1; i <= fewer && ways < Infinity; i++) ways = (ways * (n - fewer + i)) / i;
  return Math.round(ways);
}
