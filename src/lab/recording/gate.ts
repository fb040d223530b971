// Validates every command before it is recorded. A command that cannot be stored in a recording is rejected with a hint,
// so that every recording can be read back, saved, shared and replayed.

import { t } from '../../language/translate.ts';
import type { Command } from '../../sim/command.ts';
import type { TimedCommand } from '../../sim/recording.ts';
import { keyOfBound } from '../../tikv/raftstore/key-space.ts';
import { COMMANDS } from '../commands/all.ts';
import type { FieldProblem } from '../syntax/field-path.ts';
import { readShape } from '../syntax/schema-problem.ts';
import type { Refused } from '../verbs/refusals.ts';
import { KEY_BYTES_MAX } from './limits.ts';
import { refuse } from './recording-format.ts';

/**
 * The maximum total length of a recording's commands as JSON, which is enough for about 400,000 small commands. A whole
 * workload counts as one command.
 */
export const RECORDING_SIZE_MAX = 64 * 1024 * 1024;

export class CommandValidator {
  /** The number of commands that `#characters` covers. */
  #count = 0;
  #characters = 0;

  /** Returns why this command cannot be appended to `recorded`, or null if it can. */
  problem(command: Command, recorded: readonly TimedCommand[]): Refused | null {
    const checked = readShape(COMMANDS.schema, command);
    if (!checked.ok) return refuse(fieldWords(checked.problem), 'bad-command');
    for (; this.#count < recorded.length; this.#count += 1)
      this.#characters += JSON.stringify(recorded[this.#count]).length;
    if (this.#characters + JSON.stringify(command).length <= RECORDING_SIZE_MAX) return null;
    const reason = t(
      'This cluster’s recording is full: its commands can have at most {most, number} characters. Save the recording if you need it, and continue in a new cluster.',
      { most: RECORDING_SIZE_MAX },
    );
    return refuse(reason, 'recording-full');
  }
}

/** Checks a new command against the limit on key length. A recording from edition 1 may exceed it, and still replays. */
export function keyLengthProblem(command: Command): Refused | null {
  if (!hasLongKey(withTypedKeys(command))) return null;
  return refuse(
    t('A key can have at most {most, number} bytes. Use a shorter one.', { most: KEY_BYTES_MAX }),
    'key-too-long',
  );
}

const KEY_FIELDS: ReadonlySet<string> = new Set(['key', 'keys', 'from', 'to']);

/** Decodes a split request's keys, so that the length limit applies to what the user typed, not to the longer encoding. */
const withTypedKeys = (command: Command): object =>
  command.type === 'admin' && command.request.type === 'split'
    ? { keys: command.request.keys.map((bound) => keyOfBound(bound)?.key ?? bound) }
    : command;

function hasLongKey(value: unknown, isKey = false): boolean {
  if (typeof value === 'string') return isKey && value.length > KEY_BYTES_MAX;
  if (typeof value !== 'object' || value === null) return false;
  if (Array.isArray(value)) return value.some((item) => hasLongKey(item, isKey));
  return Object.entries(value).some(([name, field]) => hasLongKey(field, KEY_FIELDS.has(name)));
}

/** Formats a field error, such as "`labels` can have at most 16 entries." */
function fieldWords({ path, message }: FieldProblem): string {
  const field = path.findLast((key) => typeof key === 'string') ?? 'command';
  return t('`{field}` {problem}', { field, problem: message });
}
