// Explains the mistakes in a condition or a user-written rule, and how to fix them.

import { byType, type ByType } from '../../../base/by-type.ts';
import type {
  BooleanContext,
  MissingPunctuation,
  Mistake,
  RuleType,
  ValueKind,
  ExpectedArgument,
} from '../../../base/expression-mistake.ts';
import { paragraph, t } from '../../../language/translate.ts';
import { suggestion } from '../../state/format.ts';

const VALUE_KINDS: Readonly<Record<ValueKind | RuleType, () => string>> = {
  nothing: () => t('nothing'),
  list: () => t('a list'),
  record: () => t('a record'),
  text: () => t('text'),
  number: () => t('a number'),
  // Untranslated: the key is the name of a type.
  'number or null': () => t('a number'),
  boolean: () => t('true or false'),
  null: () => 'null',
};

const MISSING_SIGNS: Readonly<Record<MissingPunctuation, () => string>> = {
  'choice-colon': () => t('Missing `:` between the two values of `? :`.'),
  'index-bracket': () => t('Missing `]` after the index.'),
  parenthesis: () => t('Missing `)` at the end of the parentheses.'),
  'list-bracket': () => t('Missing `]` at the end of the list.'),
  'item-comma': () => t('Missing `,` between the items of a list.'),
  'argument-comma': () => t('Missing `,` between the arguments.'),
};

const WANTED_ARGUMENTS: Readonly<Record<ExpectedArgument, () => string>> = {
  number: () => t('This needs a number.'),
  numbers: () => t('This needs numbers.'),
  predicate: () => t('This needs a predicate, such as `e => e.term > 5`.'),
  value: () => t('This needs a value.'),
};

const argumentCount = (min: number, max: number): string =>
  min === max
    ? t('{count, plural, =0 {no argument} one {one argument} other {# arguments}}', { count: min })
    : t('{min} to {max} arguments', { min, max });

function notAnAnswer(place: BooleanContext, found: string): string {
  switch (place) {
    case 'rule':
      return t('A rule must be true or false, but this is {found}.', { found });
    case '!':
      return t('What follows `!` must be true or false, but this is {found}.', { found });
    case '?':
      return t('What comes before `?` must be true or false, but this is {found}.', { found });
    default:
      return t('Each side of `{operator}` must be true or false, but this is {found}.', {
        operator: place,
        found,
      });
  }
}

const MISTAKES: ByType<Mistake, string> = {
  'not-a-number': ({ text, mayBeDuration }) =>
    paragraph([
      t('`{text}` is not a number.', { text }),
      mayBeDuration ? t('Write durations in milliseconds: 1500, not 1.5s.') : null,
    ]),
  'foreign-text': ({ text }) => t('`{text}` does not belong in an expression.', { text }),
  'curly-quotes': () => t('These are curly quotes. Write straight ones: \' or ".'),
  'bad-escape': ({ escape }) =>
    t('`{escape}` is not an escape. Use \\n \\t \\\\ \\\' \\".', { escape }),
  'unclosed-quote': ({ quote }) => t('The closing {quote} is missing.', { quote }),

  'too-long': ({ limit }) => t('An expression has at most {limit} characters.', { limit }),
  'too-deep': () => t('This expression is nested too deeply.'),
  empty: () => t('The expression is empty.'),
  incomplete: () => t('The expression is incomplete.'),
  'missing-sign': ({ sign }) => MISSING_SIGNS[sign](),
  'wrong-sign': ({ written, meant }) =>
    t('Write `{meant}` instead of `{written}`.', { meant, written }),
  misplaced: ({ text }) => t('`{text}` does not belong here.', { text }),
  assignment: () => t('An expression cannot assign a value. Compare with `==`.'),
  'not-callable': () => t('Only known functions and list methods can be called.'),
  'missing-field': () => t('A field name must follow the dot.'),
  'bad-index': () => t('Put a number or a quoted name inside `[ ]`.'),
  'loose-predicate': () =>
    t('A predicate works only inside a call, such as filter(e => e.term > 5).'),
  'argument-count': ({ name, min, max, usage }) => {
    const needed = argumentCount(min, max);
    return usage === null
      ? t('`{name}` needs {needed}.', { name, needed })
      : t('`{name}` needs {needed}: {usage}.', { name, needed, usage });
  },
  'value-called': ({ name }) =>
    t('`{name}` is a value, not a function. Remove the parentheses.', { name }),
  'function-not-called': ({ name, usage }) =>
    t('`{name}` is a function: {usage}.', { name, usage }),
  'unquoted-name': ({ name }) =>
    t("There is no `{name}`. Put names of nodes, Regions and keys in quotes: ''{name}''.", {
      name,
    }),
  'unknown-name': ({ name, near, known }) =>
    paragraph([t('There is no `{name}`.', { name }), suggestion(near, known)]),
  'unknown-method': ({ name, near, known }) =>
    paragraph([t('A list has no method `{name}`.', { name }), suggestion(near, known)]),

  'too-many-steps': ({ limit }) =>
    t(
      'This expression checks too many things: it can take at most {most, number} steps. Narrow it down, for example to one kind of event.',
      { most: limit },
    ),
  'text-too-long': () => t('This text gets too long.'),
  'cannot-negate': ({ operand }) =>
    t('`-` needs a number, not {found}.', { found: VALUE_KINDS[operand]() }),
  'bad-operands': ({ operator, left, right }) =>
    paragraph([
      t('`{operator}` does not work with {left} and {right}.', {
        operator,
        left: VALUE_KINDS[left](),
        right: VALUE_KINDS[right](),
      }),
      [left, right].includes('list') ? t('For how many there are, add `.length`.') : null,
    ]),
  'unknown-function': ({ name }) => t('There is no `{name}`.', { name }),
  'not-a-list': ({ method, found }) =>
    t('`{method}` works on a list, not on {found}.', { method, found: VALUE_KINDS[found]() }),
  'wrong-argument': ({ wanted }) => WANTED_ARGUMENTS[wanted](),
  'refused-arguments': ({ sentence }) => sentence,

  'rule-too-long': ({ limit, length }) =>
    t(
      'A rule has at most {limit} characters, and this one has {length}. One or two lines are enough.',
      { limit, length },
    ),
  'not-flat': () => t('A rule only compares its facts. It has no functions or loops.'),
  'unknown-fact': ({ name, near, known }) =>
    paragraph([t('Unknown fact `{name}`.', { name }), suggestion(near, known)]),
  'not-an-answer': ({ place, found }) =>
    paragraph([
      notAnAnswer(place, VALUE_KINDS[found]()),
      t('Compare it with something, using `==`, `<` or `>`.'),
    ]),
  'not-numeric': ({ operator, found, isChain }) =>
    paragraph([
      t('`{operator}` needs numbers, but this is {found}.', {
        operator,
        found: VALUE_KINDS[found](),
      }),
      isChain ? t('Join two comparisons with `&&`.') : null,
    ]),
  'mixed-types': ({ left, right }) =>
    t('One side is {left} and the other is {right}. Use the same kind of value on both.', {
      left: VALUE_KINDS[left](),
      right: VALUE_KINDS[right](),
    }),
};

export const mistakeWords = (mistake: Mistake): string => byType(MISTAKES, mistake);
