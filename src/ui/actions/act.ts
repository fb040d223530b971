// Issues the user's commands to the session, logs them, and shows any refusal.

import type { Given, Session } from '../../browser/protocol/session-types.ts';
import type { Mark } from '../../sim/mark.ts';
import type { Command } from '../../sim/command.ts';
import { givesAway, type Voice } from '../../projections/topics/wording/voice.ts';
import { printCommand } from '../../lab/commands/print-command.ts';
import { isCaseOpen, useScene } from '../state/lesson/scene-store.ts';
import { showStatus } from '../state/selection/viewer-store.ts';
import { selectionCloser } from './close-selection.ts';
import { logGiven } from './command-log.ts';
import { challengeRefusal } from '../state/lesson/referee-store.ts';

/** The user's own perspective, which must still hide the secret rule of a true story. */
const ownVoice = (): Voice => ({ actor: 'you', isRuleSecret: isCaseOpen(useScene.getState()) });

const lineOf = (command: Command): string =>
  givesAway(command, ownVoice()) ? command.type : printCommand(command);

/** Issues a command and adds it to the user's command log. */
export async function giveLogged(session: Session, command: Command, mark?: Mark): Promise<Given> {
  const closeSelection = selectionCloser();
  const given = await session.give(command, mark);
  if (given.ok) closeSelection(command);
  logGiven(session, lineOf(command), given);
  return given;
}

export const act = (session: Session, command: Command): Promise<void> =>
  actAll(session, [command]);

/** Issues the commands in order as one action, after Loom's `setup` commands. Stops at the first refusal. */
export async function actAll(
  session: Session,
  commands: readonly Command[],
  setup: readonly Command[] = [],
): Promise<void> {
  const all = [...setup, ...commands];
  // Half of an action would only use up a challenge's budget.
  const refusal =
    all.length > 1 && challengeRefusal(all, useScene.getState().live?.source.looking?.records);
  if (refusal) return showStatus('', refusal, true);
  for (const [place, command] of all.entries()) {
    const mark: Mark | undefined = place > 0 ? { continues: true } : undefined;
    const given = await (place < setup.length
      ? session.give(command, { ...mark, role: 'setup' })
      : giveLogged(session, command, mark));
    if (!given.ok) return showStatus(lineOf(command), given.reason, true);
  }
  return undefined;
}
