// Prints a recording's commands for people. A line names its kind of key only where the run leaves room for doubt.

import { keysNamed } from '../../projections/topics/transactions/stages.ts';
import type { Command } from '../../sim/command.ts';
import type { Recording } from '../../sim/recording.ts';
import { isPlain, spaceOfRequest } from '../../tikv/client/request.ts';
import { printCommand, printCommandFor } from '../commands/print-command.ts';
import { meaningsOfEdition } from '../dialects/meanings.ts';

export type LinePrinter = (command: Command) => string;

/** A recording does not store its dialect, so the kind of each key is taken from the requests that name it. */
export function linePrinterOf({ edition, commands }: Recording): LinePrinter {
  const requests = commands.flatMap(({ command }) =>
    command.type === 'request' && isPlain(command.request) ? command.request : [],
  );
  const raw = requests.filter((request) => spaceOfRequest(request) === 'raw');
  if (meaningsOfEdition(edition).dialect.api === 'raw' || raw.length === requests.length)
    return (command) => printCommand(command);
  const rawKeys = new Set(raw.flatMap((request) => keysNamed(request)));
  return (command) =>
    printCommandFor(command, (key) => (key !== null && rawKeys.has(key) ? 'raw' : 'txn'));
}
