// Defines marks: metadata that a recording keeps about a command, such as which user action it belongs to and whether
// Loom issued it automatically. Marks never reach a node and are not part of the journal's hash.

/**
 * Why Loom issued a command: `sample` writes a raw key that may later convert, as in edition 6 and earlier. `convert`
 * makes those keys transactional, and `setup` is any other hidden preparation for a user's action.
 */
export const ROLES = ['sample', 'convert', 'setup'] as const;

/** The isolation modes of a transaction that is run step by step. (transactions.md#modes) */
export const MODES = ['none', 'read-committed', 'optimistic', 'pessimistic', 'lock-reads'] as const;

export type Mode = (typeof MODES)[number];

export const STEP_KINDS = [
  'read',
  'write',
  'lock',
  'delete',
  'insert',
  'scan',
  'commit',
  'rollback',
] as const;

export type StepKind = (typeof STEP_KINDS)[number];

/**
 * Describes a transaction step, which may take several requests, such as `begin`, `lock` and `put`. The requests alone do
 * not show its intent.
 */
export interface StepMark {
  readonly does: StepKind;
  readonly mode: Mode;
  /** The transaction's name. In `none` mode, each step is its own transaction, and they all share this name. */
  readonly group: string;
  /** How a written value was computed, such as `+10` or `100*2`. Also set on a read that was issued for that write. */
  readonly expression?: string;
  /** Set if the request is not the first of its step. */
  readonly follows?: true;
}

export interface Mark {
  /** Set if the command belongs to the same action as the previous one. */
  readonly continues?: true;
  readonly role?: (typeof ROLES)[number];
  /** Set if the command filled a new cluster with initial data before the user saw it. Undo does not remove such commands. */
  readonly isOpening?: true;
  readonly step?: StepMark;
}

export interface Marked {
  readonly mark?: Mark | undefined;
}

/** Whether the command prepared an action rather than being requested by the user. */
export const isSetup = ({ mark }: Marked): boolean =>
  mark?.role === 'convert' || mark?.role === 'setup';

/** Checks whether Loom issued the command as hidden setup or initial data. Status messages leave such commands out. */
export const isUnseen = (marked: Marked): boolean =>
  isSetup(marked) || marked.mark?.isOpening === true;

/**
 * Turns a command's mark into that of hidden work, which belongs to no action. Any other role stays, because it decides
 * which keys convert later.
 */
export function asSetup({ role = 'setup', isOpening, step }: Mark = {}): Mark {
  return {
    role,
    ...((isOpening || role === 'sample') && { isOpening: true }),
    ...(step && { step }),
  };
}

/** Checks whether the run was started from the home screen, which writes the sample keys first. */
export const opensWithSamples = ([first]: readonly Marked[]): boolean =>
  first?.mark?.isOpening === true && first.mark.role !== 'setup';

/** Returns the index range of the action that includes the command at `index`. `to` is exclusive. */
export function actionAround(
  commands: readonly Marked[],
  index: number,
): { readonly from: number; readonly to: number } {
  let from = index;
  let to = index + 1;
  while (from > 0 && commands[from]?.mark?.continues) from -= 1;
  while (commands[to]?.mark?.continues) to += 1;
  return { from, to };
}

/** Returns the indexes of the commands in the same user action as the one at `index`, excluding setup commands. */
export function userCommandIndexes(commands: readonly Marked[], index: number): number[] {
  const { from, to } = actionAround(commands, index);
  return commands.slice(from, to).flatMap((each, i) => (isSetup(each) ? [] : from + i));
}
