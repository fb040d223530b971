// Implements `loom rule`, which tests a student's expression for a rule exercise and prints the evidence and the verdict.

import { existsSync } from 'node:fs';
import { closestWord } from '../base/closest-word.ts';
import type { ExpressionProblem } from '../base/expression.ts';
import { hasKinds } from '../exercises/cases.ts';
import { builtInExercises, findExercise } from '../exercises/catalog.ts';
import { readText } from '../scenes/format-text.ts';
import { EXERCISE_FILE, type ExerciseFile } from '../exercises/exercise-file.ts';
import type { Exercise } from '../exercises/exercise.ts';
import { judgeRule } from '../exercises/referee.ts';
import { tally, type RefereeProgress, type RuleVerdict } from '../exercises/verdict.ts';
import { writeRecording } from '../lab/recording/recording-format.ts';
import { clock } from '../projections/state/format.ts';
import { mistakeWords } from '../projections/topics/wording/expression-mistake-words.ts';
import type { YamlLineProblem } from '../scenes/yaml-text.ts';
import { fileKindOf } from '../lab/files/file-kind.ts';
import { parseOptions, usageError, orRefuse } from './exit-error.ts';
import { say } from './program.ts';
import { TerminalProgress } from './progress.ts';
import { readAuthored } from './read-file.ts';
import { ensureWritable, writeOut } from './write-file.ts';

export const RULE_USAGE = `loom rule [EXERCISE ['EXPRESSION']] [--save FILE] [--json]

  EXERCISE     a name, a number from 1 to 10, or a YAML file. Without one, lists the exercises.
  EXPRESSION   your rule, in single quotes. Without one, shows the exercise and its facts.
  --save FILE  writes the reproduction of an unsafe or stuck rule to FILE, for loom run or the page
  --json       prints the verdict and its evidence as JSON, before the last line

  The last line begins with right, differs, stuck or unsafe. The exit code is 0 only for right.`;

const OPTIONS = { save: { type: 'string' }, json: { type: 'boolean' } } as const;

function readArgs(args: readonly string[]) {
  // Keep an expression that starts with a minus sign from being parsed as an option. All options start with two dashes.
  const guarded = args.map((word) => (/^-[^-]/.test(word) ? ` ${word}` : word));
  const { values, positionals } = parseOptions(guarded, OPTIONS, RULE_USAGE);
  if (positionals.length > 2)
    throw usageError(`Put the whole expression in single quotes.\n\n${RULE_USAGE}`);
  return { ...values, which: positionals[0], text: positionals[1] };
}

type ParsedExercise = ExerciseFile & { readonly cuts?: readonly YamlLineProblem[] };

function exerciseIn(file: string, text: string): ParsedExercise {
  const read = readText(EXERCISE_FILE, text);
  if (!read.ok) throw usageError(`${file}: ${read.reason}`);
  return read;
}

/** Reads an exercise from a file, or returns null if the file does not seem to be an exercise. */
export function exerciseFile(file: string): ParsedExercise | null {
  const read = readAuthored(file, ['exercise']);
  return read?.ok === true && fileKindOf(read.text) === 'exercise'
    ? exerciseIn(file, read.text)
    : null;
}

function exerciseNamed(which: string): Exercise {
  const builtIn = findExercise(which.toLowerCase());
  if (builtIn !== null) return builtIn;
  const file = existsSync(which) ? readAuthored(which, ['exercise']) : null;
  if (file !== null) return exerciseIn(which, orRefuse(which, file).text).exercise;
  if (existsSync(which)) throw usageError(`${which} cannot be read.`);
  const names = builtInExercises().map(({ name }) => name);
  const near = closestWord(which, names);
  const hint =
    near === null
      ? `Use 1 to ${names.length}, or one of: ${names.join(', ')}.`
      : `Did you mean \`${near}\`?`;
  throw usageError(`There is no exercise or file ${which}. ${hint}`);
}

function printExercise({ title, intro, prompt, facts, hints }: Exercise): void {
  const width = Math.max(...facts.map(({ name }) => name.length));
  say(`${title}\n\n${intro}\n\n${prompt} …\n`);
  for (const { name, about } of facts) say(`  ${name.padEnd(width)}  ${about}`);
  say('\nCompare with == != < <= > >=. Combine with && (and), || (or) and ! (not).');
  if (hints[0] !== undefined) say(`Hint: ${hints[0]}`);
}

/** Returns the text around an error, with the error underlined. */
function underlined(text: string, { from, to, mistake }: ExpressionProblem): string {
  const start = Math.max(0, from - 40);
  const shown = text.slice(start, start + 100).replaceAll(/[\s\p{C}]/gu, ' ');
  const marks = '^'.repeat(Math.max(1, Math.min(to, start + 100) - from));
  return `  ${shown}\n  ${' '.repeat(from - start)}${marks}\nCharacter ${from + 1}: ${mistakeWords(mistake)}`;
}

function progressWords({ stage, scenes: scenarios, storms }: RefereeProgress): string {
  if (stage === 'shrinking') return 'Shortening the reproduction';
  if (stage === 'storms') return `Storms: ${tally(storms)}`;
  return `Scenarios: ${tally(scenarios.map(({ outcome }) => outcome))}`;
}

function printEvidence(
  exercise: Exercise,
  { progress, story: reproduction, text, think }: RuleVerdict,
): void {
  const { cases, scenes: scenarios, storms } = progress;
  say(`${exercise.title}\n`);
  const unit = hasKinds(exercise) ? 'kinds' : 'cases';
  say(`Cases      ${cases.differing} of ${cases.total} ${unit} differ from ${exercise.source}`);
  say(`Scenarios  ${tally(scenarios.map(({ outcome }) => outcome))}`);
  say(`Storms     ${tally(storms)}\n`);
  if (reproduction !== null) {
    say(reproduction.title);
    for (const step of reproduction.steps) say(`${clock(step.at).padStart(9)}  ${step.text}`);
    say('');
  }
  say(think === null ? text : `${text}\nThink about it: ${think}`);
}

export async function judgeAnswer(args: string[]): Promise<number> {
  const { which, text, save, json } = readArgs(args);
  if (which === undefined) {
    for (const { number, name, title } of builtInExercises())
      say(`${String(number).padStart(2)}  ${name.padEnd(10)}  ${title}`);
    return 0;
  }
  const exercise = exerciseNamed(which);
  if (text === undefined) {
    printExercise(exercise);
    throw usageError(`\nNow add your rule: loom rule ${which} 'EXPRESSION'`);
  }
  ensureWritable(save);
  const progress = new TerminalProgress();
  const judged = await judgeRule(exercise, text, (now) => progress.show(() => progressWords(now)));
  progress.clear();
  if (!judged.ok) throw usageError(underlined(text, judged.problem));
  const { verdict } = judged;
  const { story: reproduction } = verdict;
  if (json === true) say(JSON.stringify(verdict));
  else printEvidence(exercise, verdict);
  if (save !== undefined && reproduction !== null)
    writeOut(save, `${writeRecording(reproduction.recording, reproduction.hash)}\n`);
  if (save !== undefined && json !== true)
    say(
      reproduction === null
        ? 'There is no reproduction to save.'
        : `The reproduction is in ${save}.`,
    );
  say(`${json === true ? '' : '\n'}${verdict.kind}: ${verdict.headline}`);
  return verdict.kind === 'right' ? 0 : 1;
}
