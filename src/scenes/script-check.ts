// Validates a scene's console lines, expressions and texts without running them, tracking nodes and bound names.

import { parseExpression } from '../base/expression-parser.ts';
import type { Value, Vocabulary } from '../base/expression.ts';
import { placedMistakeWords } from '../lab/conditions/evaluation.ts';
import { JournalTail } from '../lab/conditions/journal-tail.ts';
import { vocabularyOf } from '../lab/conditions/vocabulary.ts';
import { argumentsOf, storyLineOf } from '../lab/syntax/story-line.ts';
import { storyLineProblem } from '../lab/script-runs/story-rules.ts';
import { atCharacter } from '../lab/syntax/field-path.ts';
import { durationOf } from '../lab/syntax/read-duration.ts';
import { mainText, type LocalizedText } from '../language/authored.ts';
import { t } from '../language/translate.ts';
import { newWorld } from '../projections/state/world.ts';
import { storeNode } from '../tikv/ids.ts';
import { LONGEST_WAIT } from './scene-format.ts';
import { boundNames, textProblem } from './scene-words.ts';
import { refProblem } from './scene-refs.ts';
import { REF_EXPRESSION } from './step-lines.ts';
import { readAhead } from './read-ahead.ts';

/** Returns the store or client that a `join` line adds to the cluster. */
export const nodeOfJoin = (line: string): string[] => {
  const name = /^\s*join\s+([sc][1-9]\d{0,3})\b/i.exec(line)?.[1];
  return name === undefined ? [] : [name.toLowerCase()];
};

/** Returns the number that a `tune replicas` line asks for, or 0 for any other line. */
export const replicasTunedBy = (line: string): number =>
  Number(/^\s*tune\s+replicas\s+([1-9])\b/i.exec(line)?.[1] ?? 0);

/** Returns the nodes that exist after a line because it adds them, if they were missing. */
export const nodesJoinedBy = (line: string): string[] => [
  ...nodeOfJoin(line),
  ...Array.from({ length: replicasTunedBy(line) }, (_, index) => storeNode(index + 1)),
];

const WAITS: readonly string[] = ['wait', 'until', 'settle', 'step'];

export class ScriptChecker {
  readonly nodes: readonly string[];
  readonly #names: Record<string, () => Value>;
  readonly vocabulary: Vocabulary;
  /** Whether the steps may be written as a script's are. */
  tellsStories = false;

  constructor(nodes: readonly string[], functions: Vocabulary['functions'] = {}) {
    this.nodes = [...new Set(nodes)];
    const known = vocabularyOf({ world: newWorld(), journal: new JournalTail(), now: () => 0 });
    this.#names = { ...known.names };
    this.vocabulary = { names: this.#names, functions: { ...known.functions, ...functions } };
  }

  has(name: string): boolean {
    return Object.hasOwn(this.#names, name);
  }

  bind(name: string): void {
    this.#names[name] = () => null;
  }

  /** Returns a copy, for steps whose bindings must stay local. */
  copy(): ScriptChecker {
    const other = new ScriptChecker(this.nodes, this.vocabulary.functions);
    for (const name of Object.keys(this.#names)) other.bind(name);
    other.tellsStories = this.tellsStories;
    return other;
  }

  /** Returns an expression's parse error, or null. `more` holds extra functions that are allowed only here. */
  expression(text: string, more: Vocabulary['functions'] = {}): string | null {
    const { names, functions } = this.vocabulary;
    const parsed = parseExpression(text, { names, functions: { ...functions, ...more } });
    return parsed.ok ? null : placedMistakeWords(parsed.problem);
  }

  /** Checks an `until` field, which is a duration or an expression. */
  until(text: string): string | null {
    const duration = durationOf(text);
    if (duration === null) return this.expression(text);
    return duration <= LONGEST_WAIT ? null : t('A step can wait at most 60m.');
  }

  /** Returns a console line's error, or null. `mayWait` allows lines that advance time, and `mayTry` allows `try`. */
  line(text: string, mayWait = false, mayTry = false): string | null {
    let expressionError = null as string | null;
    const read = readAhead(text, this.nodes, (expression) => {
      expressionError ??= this.expression(expression);
    });
    if (expressionError !== null) return expressionError;
    if (!read.ok) return atCharacter(read.reason, read.from);
    const { action } = read;
    if (action.type === 'command' || (mayTry && ['try', 'undo'].includes(action.type))) return null;
    if (action.type === 'histories') return t('A lesson has only one history. Remove this line.');
    if (!WAITS.includes(action.type)) return t('This line does not change the cluster. Remove it.');
    if (!mayWait)
      return t(
        'A step’s lines cannot move time. Write until: 500ms, or until: with an expression.',
      );
    return action.type === 'until' ? this.expression(action.expression) : null;
  }

  /** Like `line`, for a line under a step's `do`. */
  stepLine(text: string): string | null {
    if (!this.tellsStories) return this.line(text, false, true);
    const story = storyLineOf(text);
    if (story === null) return this.line(text, true, true);
    if (['say', 'title', 'view'].includes(story.word))
      return t('In a lesson, this is a field of the step: `say`, `chapter` or `picture`.');
    if (story.word === 'expect') return this.expression(story.rest);
    if (story.word !== 'point') return storyLineProblem(story, story.word === 'show');
    const problems = argumentsOf(story).flatMap((ref) => {
      const expressions = [...ref.matchAll(REF_EXPRESSION)].map(([, each = '']) => each);
      // An expression's value is known only when the lesson plays, like that of a placeholder.
      const form = refProblem(
        ref.replace(REF_EXPRESSION, () => '{{$value}}'),
        this.nodes,
      );
      return [form, ...expressions.map((each) => this.expression(each))];
    });
    return problems.find((problem) => problem !== null) ?? null;
  }

  /** Checks the `{{$name}}` placeholders in a text's main language. `translationProblems` checks the other languages. */
  text(written: LocalizedText): string | null {
    const text = mainText(written);
    const problem = textProblem(text);
    if (problem !== null) return problem;
    const unbound = boundNames(text).find((name) => !this.has(name));
    return unbound === undefined
      ? null
      : t(
          "{name} has no value yet. Bind it in this step or an earlier one: bind: '{' {name}: … '}'",
          { name: unbound },
        );
  }
}
