// Finds mistakes that do not keep a scene from playing: a misspelled field or event in a condition, a key in curly
// quotes, or a step's variable used in a challenge. `check` reports them as errors and the editor as warnings, but
// `readData` accepts them so that saved scenes still open.

import { parseExpression } from '../base/expression-parser.ts';
import type { Value } from '../base/expression.ts';
import type { Shape } from '../lab/conditions/shape.ts';
import { unknownFields } from '../lab/conditions/unknown-fields.ts';
import { withBraces } from '../lab/console/console.ts';
import { refereeFunctions } from './referee.ts';
import { namesRead } from './scene-bindings.ts';
import type { Scene, SceneStep } from './scene-format.ts';
import { storyLineOf } from '../lab/syntax/story-line.ts';
import { quotesNote } from '../lab/syntax/curly-quotes.ts';
import type { FieldPath, FieldProblem } from '../lab/syntax/field-path.ts';
import { readWords } from '../lab/syntax/line-tokens.ts';
import { t } from '../language/translate.ts';
import { ScriptChecker } from './script-check.ts';

/** The shape of each variable that the steps have bound so far, such as `$term`. */
type Bound = Map<string, Shape>;

export function typosOf({ setup = [], script, challenge }: Scene): FieldProblem[] {
  const typos = new Typos();
  const bound: Bound = new Map();
  typos.lines(setup, ['setup'], bound);
  typos.steps(script, ['script'], bound);
  if (challenge === null) return typos.found;
  const { goals, never, because, solution, wrong } = challenge;
  for (const [field, list] of Object.entries({ goals, never, because }))
    for (const [i, { when = '' }] of list.entries())
      typos.refereeCondition(when, ['challenge', field, i, 'when'], bound);
  typos.refereeCondition(challenge.moment?.before ?? '', ['challenge', 'moment', 'before'], bound);
  for (const [field, attempts] of Object.entries({ solution, wrong }))
    for (const [i, lines] of attempts.entries()) typos.lines(lines, ['challenge', field, i], bound);
  return typos.found;
}

export class Typos {
  readonly found: FieldProblem[] = [];
  readonly #vocabulary = new ScriptChecker([], refereeFunctions()).vocabulary;

  steps(steps: readonly SceneStep[], path: FieldPath, bound: Bound): void {
    for (const [i, { ask, setup, until, bind, expect, do: lines, try: tried }] of steps.entries()) {
      const at = (...more: FieldPath) => [...path, i, ...more];
      for (const [j, { world }] of (ask?.options ?? []).entries())
        this.steps(world?.script ?? [], at('ask', 'options', j, 'world', 'script'), new Map(bound));
      this.lines(setup ?? [], at('setup'), bound);
      this.lines(lines, at('do'), bound);
      this.condition(until ?? '', at('until'), bound);
      for (const [name, text] of Object.entries(bind))
        bound.set(name, this.condition(text, at('bind', name), bound));
      for (const [j, text] of expect.entries()) this.condition(text, at('expect', j), bound);
      this.condition(ask?.answer ?? '', at('ask', 'answer'), bound);
      this.condition(tried?.goal?.when ?? '', at('try', 'goal', 'when'), bound);
    }
  }

  lines(lines: readonly string[], path: FieldPath, bound: Bound): void {
    for (const [i, line] of lines.entries()) {
      const message = quotesNote(line);
      if (message !== null) this.found.push({ path: [...path, i], message });
      for (const text of conditionsIn(line)) this.condition(text, [...path, i], bound);
    }
  }

  refereeCondition(text: string, path: FieldPath, bound: Bound): void {
    const [name] = namesRead(text, Object.fromEntries(bound));
    if (name !== undefined) {
      const message = t(
        'A challenge’s conditions cannot use {name}, because a hand-in is graded without the steps’ bindings. Write its value instead.',
        { name },
      );
      this.found.push({ path, message });
    }
    this.condition(text, path, bound);
  }

  /** Checks a condition for unknown fields. After `readData`, only an empty text or a duration fails to parse. */
  condition(text: string, path: FieldPath, bound: Bound): Shape {
    const variables = [...bound.keys()].map((name): [string, () => Value] => [name, () => null]);
    const names = { ...this.#vocabulary.names, ...Object.fromEntries(variables) };
    const parsed = parseExpression(text, { ...this.#vocabulary, names });
    if (!parsed.ok) return null;
    const { shape, problems } = unknownFields(parsed.expression, text, bound);
    this.found.push(...problems.map((message) => ({ path, message })));
    return shape;
  }
}

function conditionsIn(line: string): string[] {
  const story = storyLineOf(line);
  if (story?.word === 'expect') return [story.rest];
  try {
    const { tokens } = readWords(withBraces(line).text);
    return tokens.filter(({ type }) => type === 'braces').map(({ text }) => text);
  } catch {
    // Skip a line that cannot be tokenized as written, which happens if it uses curly quotes.
    return [];
  }
}
