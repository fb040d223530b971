// Generates the manual's table of `loom` subcommands, each with a link to the page that explains it.

import { code, table, type ManualParts } from './markup.ts';

/** Subcommands not listed here have their own section in command-line.md. */
const EXPLAINED_IN: Readonly<Record<string, string>> = {
  playground: 'playground.md',
  scene: 'writing-lessons.md#try-it',
  check: 'writing-lessons.md#try-it',
  assign: 'homework.md#the-assignments-file',
  scorm: 'homework.md#inside-a-learning-platform',
  grade: 'grading.md',
  rule: 'rules.md#on-the-command-line',
  experiment: 'experiments.md',
  odds: 'odds.md',
  shrink: 'storms.md#shrink-a-run-of-your-own',
  film: 'demos.md',
};

export const subcommandParts = (
  subcommands: readonly { readonly name: string; readonly summary: string }[],
): ManualParts => ({
  subcommands: table(
    ['Subcommand', 'What it does'],
    subcommands.map(({ name, summary }) => [
      `[${code(name)}](${EXPLAINED_IN[name] ?? `#${name}`})`,
      summary,
    ]),
  ),
});
