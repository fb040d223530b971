// Tests the expression language: evaluation, error positions, resource limits and spelling suggestions.
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { closestWord } from './closest-word.ts';
import { evaluate } from './expression-interpreter.ts';
import { parseExpression } from './expression-parser.ts';
import { BadArgument, isPredicate, type Value, type Vocabulary } from './expression.ts';

const people: Value = [
  { name: 'ann', age: 43, friend: null },
  { name: 'bob', age: 7, friend: { name: 'ann' } },
  { name: 'joe', age: 12, friend: null },
];

const vocabulary: Vocabulary = {
  names: {
    now: () => 1500,
    people: () => people,
    many: () => Array<number>(9000).fill(7),
    long: () => 'x'.repeat(100_000),
  },
  functions: {
    person: {
      usage: 'person(name)',
      min: 1,
      max: 1,
      call: ([name]) => {
        if (typeof name !== 'string') throw new BadArgument('A person has a name.');
        return (people as { name: string }[]).find((one) => one.name === name) ?? null;
      },
    },
    closed: {
      usage: 'closed(predicate)',
      min: 1,
      max: 1,
      call: ([predicate]) => isPredicate(predicate) && predicate.closed,
    },
  },
};

function valueOf(text: string): Value {
  const parsed = parseExpression(text, vocabulary);
  if (!parsed.ok) throw new Error(parsed.problem.mistake.type);
  const evaluated = evaluate(parsed.expression, vocabulary);
  if (!evaluated.ok) throw new Error(evaluated.problem.mistake.type);
  return evaluated.value;
}

function problemOf(text: string): { at: string; type: string } {
  const parsed = parseExpression(text, vocabulary);
  const evaluated = parsed.ok ? evaluate(parsed.expression, vocabulary) : parsed;
  if (evaluated.ok) throw new Error(`${text} is fine`);
  const { from, to, mistake } = evaluated.problem;
  return { at: text.slice(from, to), type: mistake.type };
}

describe('values', () => {
  test.each<[string, Value]>([
    ['1 + 2 * 3', 7],
    ['(1 + 2) * 3', 9],
    ['10 - 4 - 3', 3],
    ['7 % 4 / 2', 1.5],
    ['-3 - -4', 1],
    ['1 / 0', null],
    ["'a' + 1", 'a1'],
    ["'it\\'s' == \"it's\"", true],
    ['1 == 1 && 2 < 3 || false', true],
    ['false || null ?? 7', 7],
    ["1 == '1'", false],
    ['1 === 1 && 1 !== 2', true],
    ["'ann' < 'bob'", true],
    ['[1 < 1, 1 <= 1, 2 <= 1, 1 > 1, 1 >= 1, 1 >= 2]', [false, true, false, false, true, false]],
    ['[0 ?? 7, false ?? 7, true || false && false]', [0, false, true]],
    ['[[1, 2].every(n => n > 1), [1, 2].some(n => n > 2), [1].includes(2)]', [false, false, false]],
    ['[[1, 2, 3].find(n => n > 1), [1].find(n => n > 1), [1].at(1)]', [2, null, null]],
    ['[10, 9, 2, 30].sort().slice(1, 3)', [9, 10]],
    ["['bob'.includes('ob'), 'ob'.includes('bob'), 'joe'.at(-1)]", [true, false, 'e']],
    ['!null', true],
    ['now > 1000 ? [1, 2].length : 0', 2],
    ["person('bob').friend.name", 'ann'],
    ["person('ann').friend.name", null],
    ["person('zoe').friend.name.length", null],
    ["person('zoe').age > 3", false],
    ["person('zoe').age + 1", null],
    ["people[1]['name']", 'bob'],
    ["people.filter(p => p.age > 10).map(p => p.name).join(' ')", 'ann joe'],
    ['people.every(p => p.age > 0) && people.some((p) => p.friend)', true],
    ["people.find(p => p.name == 'joe').age", 12],
    ['people.sort(p => p.age).map(p => p.age).at(-1)', 43],
    ["people.map(p => p.name).includes('bob')", true],
    ['[3, 1, 2].sort().slice(1)', [2, 3]],
    ['people.map(p => people.filter(q => q.age < p.age).length)', [2, 0, 1]],
    ["person('ann').constructor", null],
    ["person('ann')['__proto__']", null],
    ['people.length', 3],
  ])('%s', (text, value) => {
    expect(valueOf(text)).toEqual(value);
  });

  test('a predicate reports whether it depends only on its parameter', () => {
    expect(valueOf('closed(e => e.age > 3 && e.name == 2)')).toBe(true);
    expect(valueOf('closed(e => e.list.some(f => f.age > 3))')).toBe(true);
    expect(valueOf('closed(e => e.age > now)')).toBe(false);
    expect(valueOf("closed(e => e == person('ann'))")).toBe(false);
    expect(valueOf('people.map(p => closed(e => e == p)).at(0)')).toBe(false);
  });
});

describe('errors have a position and a type', () => {
  test.each([
    ['', '', 'empty'],
    ['nwo > 3', 'nwo', 'unknown-name'],
    ['now()', 'now', 'value-called'],
    ["person.name == 'a'", 'person', 'function-not-called'],
    ['person()', 'person', 'argument-count'],
    ['person(7)', 'person(7)', 'refused-arguments'],
    ['now = 3', '=', 'assignment'],
    ['now > 1.5s', '1.5s', 'not-a-number'],
    ["now > 'a", "'a", 'unclosed-quote'],
    ['people.push(1)', 'push', 'unknown-method'],
    ['people.filtre(p => 1)', 'filtre', 'unknown-method'],
    ['people.filter(1)', 'people.filter(1)', 'wrong-argument'],
    ['now.map(e => 1)', 'now.map(e => 1)', 'not-a-list'],
    ["now < 'a'", "now < 'a'", 'bad-operands'],
    ['(now', '', 'missing-sign'],
    ['now ? 1', '', 'missing-sign'],
    ['e => 1', 'e', 'loose-predicate'],
    ['people[now]', 'now', 'bad-index'],
    ["person('a')()", '(', 'not-callable'],
    ['now # 3', '#', 'foreign-text'],
    ['1 2', '2', 'misplaced'],
    ['eval("1")', 'eval', 'unknown-name'],
  ])('%s', (text, at, type) => {
    expect(problemOf(text)).toEqual({ at, type });
  });

  test('the step budget stops an evaluation that visits too many items', () => {
    const all = 'people.map(a => people.map(b => people.map(c => people.map(d => people.map(e => ';
    const text = `${all}people.map(f => people.map(g => people.map(h => 1))))))))`;
    expect(problemOf(text).type).toBe('too-many-steps');
  });

  test('the step budget also stops repeated passes over a long list or string', () => {
    const often = (what: string) => `${'people.map(p => '.repeat(6)}${what}${')'.repeat(6)}`;
    expect(problemOf(often('many.includes(8)')).type).toBe('too-many-steps');
    expect(problemOf(often("long.includes('y')")).type).toBe('too-many-steps');
  });

  test('string length is limited, even for a string too large to allocate', () => {
    expect(problemOf(`['ab']${'.map(x => x + x)'.repeat(40)}`).type).toBe('text-too-long');
    expect(problemOf("many.map(m => long).join('')").type).toBe('text-too-long');
  });

  test('nesting depth is limited', () => {
    expect(problemOf(`${'('.repeat(500)}1${')'.repeat(500)}`).type).toBe('too-deep');
    expect(problemOf(`${'!'.repeat(500)}1`).type).toBe('too-deep');
  });

  test('arbitrary input never throws', async () => {
    const piece = fc.constantFrom(
      ...'now people person( ) [ ] . , => && || ?? ? : ! - + * / % == = 1 2.5 "a" \' e name filter( ( \\ $'.split(
        ' ',
      ),
    );
    await fc.assert(
      fc.property(fc.array(piece, { maxLength: 14 }), (pieces) => {
        const parsed = parseExpression(pieces.join(' '), vocabulary);
        if (!parsed.ok) return parsed.problem.from <= parsed.problem.to;
        evaluate(parsed.expression, vocabulary);
        return true;
      }),
      { numRuns: 2000 },
    );
  });
});

test('a word is suggested only if it is close enough', () => {
  const words = ['kill', 'restart', 'pause', 'resume', 'put'];
  expect(closestWord('kil', words)).toBe('kill');
  expect(closestWord('resatrt', words)).toBe('restart');
  expect(closestWord('RESUME', words)).toBe('resume');
  expect(closestWord('elephant', words)).toBeNull();
});
