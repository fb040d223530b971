// The note that says that the cluster has changed to another history, and offers the way back.

import { create } from 'zustand';
import type { Read } from '../../lab/recording/recording-format.ts';
import type { Switched } from '../../lab/histories/histories.ts';
import { begunWords, historyName } from '../../lab/histories/history.ts';
import { plural } from '../../projections/state/format.ts';
import { isCaseOpen, useScene } from '../world/scene-store.ts';

export interface HistoryNote {
  readonly words: string;
  /** The number of the history that was left, and the label of the button that returns to it. */
  readonly back: { readonly number: number; readonly label: string } | null;
}

export const useHistoryNote = create<{ note: HistoryNote | null }>()(() => ({ note: null }));

export const showHistoryNote = (note: HistoryNote | null): void =>
  useHistoryNote.setState({ note });

type How = 'begun' | 'opened' | 'undone';

export function noteSwitch(how: How, { history, left, dropped }: Switched): void {
  const later =
    dropped.length === 0
      ? ''
      : ` ${plural(dropped.length, 'later command')} no longer applied: ${dropped[0]}`;
  const words = {
    begun: begunWords(history, left),
    opened: `You are in ${historyName(history)}.`,
    // A history keeps only the line of a command and not its type, so no line is shown while a rule is secret.
    undone: isCaseOpen(useScene.getState())
      ? 'Undone. It never happened.'
      : `Undone: ${left.undone}. It never happened.${later}`,
  }[how];
  const label = how === 'undone' ? 'Redo' : `Back to ${historyName(left)}`;
  showHistoryNote({ words, back: history === left ? null : { number: left.number, label } });
}

/** Says what came of a change of history, also if it was refused. */
export function noteDone(how: How, done: Read<Switched>): void {
  if (done.ok) noteSwitch(how, done);
  else showHistoryNote({ words: done.reason, back: null });
}
