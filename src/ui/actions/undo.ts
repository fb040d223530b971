// Implements Undo, which removes commands from the history as if they had never been issued.

import { equalPlain } from '../../base/plain.ts';
import type { Command } from '../../sim/command.ts';
import type { Session } from '../../browser/protocol/session-types.ts';
import type { GivenAt } from '../../lab/histories/histories.ts';
import { newestUndo } from '../../projections/fold/undo.ts';
import { closeNotice, transientNotice } from '../platform/notices.ts';
import type { Live } from '../state/cluster/live.ts';
import { noteDone } from './history-note.ts';
import { isFollowing } from './playground.ts';
import { undoStartOver } from './report-and-save.ts';
import { runLine } from './tools.ts';

/** In a playground, a program has already seen the fault, so Undo repairs it instead of erasing it. */
async function undoInPlayground(session: Session): Promise<void> {
  await runLine(session, 'undo');
}

export function canUndo({ session, source }: Live, commands: readonly Command[]): boolean {
  if (!isFollowing(session.state())) return true;
  return commands.length === 1 && equalPlain(newestUndo(source.live)?.command, commands[0]);
}

/** Undoes the action that includes this command. */
export async function undoAction(session: Session, given: GivenAt): Promise<void> {
  if (isFollowing(session.state())) return undoInPlayground(session);
  return noteDone(session, 'undone', await session.histories.undo(given));
}

/** Runs the current notice's undo action if it has one, or else undoes the latest command or the last “Start over”. */
export async function undoNewest({ session }: Live): Promise<void> {
  const undo = transientNotice()?.undo;
  if (undo !== undefined) {
    closeNotice();
    return undo.run();
  }
  if (isFollowing(session.state())) return undoInPlayground(session);
  const done = await session.histories.undo();
  if (!done.ok && done.kind === 'nothing-to-undo' && session.state().cluster?.canUndo === true)
    return undoStartOver(session);
  return noteDone(session, 'undone', done);
}
