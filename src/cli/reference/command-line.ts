// Generates the manual's tables of `loom`'s subcommands, and of the gRPC calls that `loom playground` supports.

import { PD_SERVICES, STORE_SERVICES } from '../playground/services.ts';
import { code, codes, table, type ManualParts } from './markup.ts';

/** Subcommands not listed here have their own section in command-line.md. */
const EXPLAINED_IN: Readonly<Record<string, string>> = {
  playground: 'playground.md',
  scene: 'writing-lessons.md#check-a-lesson',
  check: 'writing-lessons.md#check-a-lesson',
  assign: 'homework.md#the-assignments-file',
  scorm: 'homework.md#inside-a-learning-platform',
  grade: 'grading.md',
  rule: 'rules.md#on-the-command-line',
  experiment: 'experiments.md',
  odds: 'why.md#when-was-it-decided',
  shrink: 'experiments.md#shrink-a-run-of-your-own',
  film: 'demos.md',
};

export const commandLineParts = (
  subcommands: readonly { readonly name: string; readonly summary: string }[],
): ManualParts => ({
  subcommands: table(
    ['Subcommand', 'What it does'],
    subcommands.map(({ name, summary }) => [
      `[${code(name)}](${EXPLAINED_IN[name] ?? `#${name}`})`,
      summary,
    ]),
  ),
  calls: table(
    ['Port', 'Service', 'Calls that work'],
    Object.entries({ PD: PD_SERVICES, Store: STORE_SERVICES }).flatMap(([port, services]) =>
      Object.entries(services).map(([service, methods]) => {
        const working = Object.keys(methods).filter((rpc) => methods[rpc]?.request !== null);
        return [port, code(service), codes(working.toSorted())];
      }),
    ),
  ),
});
