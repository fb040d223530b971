// Logs the commands that the user issued on this page, by typing or with a button, menu or key, and their results.

import { create } from 'zustand';
import type { IssueResult, Session } from '../../browser/protocol/session-types.ts';
import type { RunAnswer } from '../../lab/verbs/answers.ts';
import { lineRefused } from '../../lab/verbs/refusals.ts';
import type { Consequences } from '../../projections/explanations/triggers/consequences.ts';

export interface CommandLogEntry {
  readonly id: number;
  /** The session that received the command. The reference is weak, so that the log does not keep old lessons' sessions alive. */
  readonly session: WeakRef<Session>;
  readonly line: string;
  /** Null while the line is running. */
  readonly answer: RunAnswer | null;
  /** The result as text. */
  readonly words: string;
  /** Identifies the timeline branch in which the command ran. Its record and operation numbers are valid only there. */
  readonly history: object | null;
  /** The command's first effects, as far as they are known. */
  readonly caused: Pick<Consequences, 'commandLine' | 'lines' | 'done'> | null;
}

const ENTRIES_MAX = 200;

/** Entries are ordered oldest first, and the oldest is dropped when the log is full. */
export const useCommandLog = create<{ readonly entries: readonly CommandLogEntry[] }>()(() => ({
  entries: [],
}));

const histories = new WeakMap<Session, object>();

/** Returns a token that stays the same until the session starts over or switches to another timeline branch. */
export function historyOf(session: Session): object {
  const known = histories.get(session);
  if (known !== undefined) return known;
  const renew = (): void => void histories.set(session, {});
  renew();
  session.onRecords({ reset: renew, rewind: renew, records: () => undefined });
  return historyOf(session);
}

let lastId = 0;

export function updateEntry(id: number, changes: Partial<CommandLogEntry>): void {
  useCommandLog.setState(({ entries }) => ({
    entries: entries.map((entry) => (entry.id === id ? { ...entry, ...changes } : entry)),
  }));
}

/** Logs a console line immediately, because running it may take a long time. The returned function adds its result. */
export function logLine(
  session: Session,
  line: string,
): (answer: RunAnswer, words: string) => void {
  lastId += 1;
  const id = lastId;
  const entry = {
    id,
    session: new WeakRef(session),
    line: line.trim(),
    answer: null,
    words: '',
    history: null,
    caused: null,
  };
  useCommandLog.setState(({ entries }) => ({ entries: [...entries, entry].slice(-ENTRIES_MAX) }));
  return (answer, words) => updateEntry(id, { answer, words, history: historyOf(session) });
}

/** Logs a command that a control has just issued, as if its line had been typed. */
export function logIssued(session: Session, line: string, result: IssueResult): void {
  // The last command record belongs to this command, because the worker sends a command's records before its response.
  const record = session.kept().findLast(({ event }) => event.type === 'command/given');
  const at = session.shownAt() / 1000;
  const complete = logLine(session, line);
  if (!result.ok) return complete(lineRefused(result, at), result.reason);
  if (record?.event.type !== 'command/given')
    return complete({ ok: true, kind: 'nothing', at }, '');
  const { command } = record.event;
  const { op } = result;
  return complete({ ok: true, kind: 'command', line, command, record: record.n, op, at }, '');
}

export function clearCommandLog(session: Session): void {
  useCommandLog.setState(({ entries }) => ({
    entries: entries.filter((entry) => entry.session.deref() !== session),
  }));
}
