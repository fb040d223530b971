// Lists the exercises and rules for which a user can write an expression, and the facts that each expression may use.

import { must } from '../../base/assert.ts';
import {
  compileRule,
  NUMBER_OR_NULL,
  type CompileResult,
  type FactTypes,
} from '../../base/flat-rule.ts';
import { ALL_RULES } from './all-rules.ts';

const numbers = (...names: string[]): FactTypes =>
  Object.fromEntries(names.map((name) => [name, 'number']));

/** The facts that a student may use in each exercise. They are simplified from those that the engine's rule uses. */
export const EXERCISE_RULES = {
  vote: numbers('index', 'term', 'myIndex', 'myTerm'),
  'vote-again': { candidate: 'number', votedFor: NUMBER_OR_NULL, longerLog: 'boolean' },
  accept: numbers('senderTerm', 'myTerm'),
  fit: { ...numbers('prevIndex', 'prevTerm', 'myLastIndex'), myTermThere: NUMBER_OR_NULL },
  commit: numbers('copies', 'voters', 'entryTerm', 'myTerm'),
  truncate: { conflict: 'boolean', ...numbers('lastSent', 'myLastIndex') },
  read: numbers('acks', 'voters', 'committedTerm', 'myTerm'),
  conflict: numbers('myStart', 'theirStart', 'theirCommit'),
  lock: { ...numbers('lockStart', 'readAt'), expired: 'boolean' },
  'commit-key': { lockStart: NUMBER_OR_NULL, myStart: 'number' },
} satisfies Record<string, FactTypes>;

export const WRITABLE_RULES: ReadonlyMap<string, FactTypes> = new Map([
  ...Object.entries<FactTypes>(EXERCISE_RULES),
  ...ALL_RULES.flatMap((rule) =>
    rule.holds === undefined || rule.writable === undefined
      ? []
      : [[rule.id, rule.writable] as const],
  ),
]);

/** Compiles an expression, checking that it uses only the facts available to the named exercise or rule. */
export const compileWritten = (name: string, text: string): CompileResult =>
  compileRule(text, must(WRITABLE_RULES.get(name), `the facts of ${name}`));
