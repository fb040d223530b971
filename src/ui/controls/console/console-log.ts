// What was typed into the console on this page, and the answers.

import { create } from 'zustand';
import type { RunAnswer } from '../../../lab/verbs/answers.ts';
import type { Consequences } from '../../../projections/triggers/consequences.ts';
import { openPalette } from '../../viewer/palette-store.ts';

export interface LogEntry {
  readonly id: number;
  readonly line: string;
  /** Null: it is being carried out. */
  readonly answer: RunAnswer | null;
  /** The answer in words. */
  readonly words: string;
  /** The history that it was said to: in another one, its numbers are of something else. */
  readonly history: number;
  /** What the command caused first, as far as it has come. */
  readonly caused: Pick<Consequences, 'own' | 'lines' | 'done'> | null;
}

/** The element that commands are typed into. */
export const COMMAND_ID = 'console-command';

const ENTRIES_MAX = 200;

interface Log {
  readonly entries: readonly LogEntry[];
  /** The log is shown; it can be folded while the line stays. */
  readonly shown: boolean;
}

export const useLog = create<Log>()(() => ({ entries: [], shown: true }));

export function openEntry(line: string, history: number): number {
  const { entries } = useLog.getState();
  const id = (entries.at(-1)?.id ?? 0) + 1;
  const entry = { id, line, answer: null, words: '', history, caused: null };
  useLog.setState({ entries: [...entries, entry].slice(-ENTRIES_MAX), shown: true });
  return id;
}

export function closeEntry(id: number, end: Pick<LogEntry, 'answer' | 'words' | 'history'>): void {
  useLog.setState(({ entries }) => ({
    entries: entries.map((entry) => (entry.id === id ? { ...entry, ...end } : entry)),
  }));
}

/** What has become of an entry's operation, or what it has caused. */
export function keepWith(id: number, more: Partial<Pick<LogEntry, 'words' | 'caused'>>): void {
  useLog.setState(({ entries }) => ({
    entries: entries.map((entry) => (entry.id === id ? { ...entry, ...more } : entry)),
  }));
}

/** Opens the console for typing; where it is open, its line gets the focus again. */
export function openConsole(): void {
  openPalette();
  document.getElementById(COMMAND_ID)?.focus();
}

export const clearLog = (): void => useLog.setState({ entries: [] });
export const showLog = (shown: boolean): void => useLog.setState({ shown });
