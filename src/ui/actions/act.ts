// Issues the user's commands to the session, logs them, and shows any refusal.

import type { IssueResult, Session } from '../../browser/protocol/session-types.ts';
import type { Mark } from '../../sim/mark.ts';
import type { Command } from '../../sim/command.ts';
import { revealsRule, type Perspective } from '../../projections/topics/wording/perspective.ts';
import { printCommand } from '../../lab/commands/print-command.ts';
import { isCaseOpen, useScene } from '../state/lesson/scene-store.ts';
import { showStatus } from '../state/selection/viewer-store.ts';
import { selectionCloser } from './close-selection.ts';
import { logIssued } from './command-log.ts';
import { challengeRefusal } from '../state/lesson/referee-store.ts';

/** Options for describing the user's own commands. While an incident case study is open, they keep its broken rule secret. */
const userPerspective = (): Perspective => ({
  actor: 'you',
  isRuleSecret: isCaseOpen(useScene.getState()),
});

const lineOf = (command: Command, line = printCommand(command)): string =>
  revealsRule(command, userPerspective()) ? command.type : line;

/** Issues a command and adds it to the user's command log. */
export async function issueLogged(
  session: Session,
  command: Command,
  mark?: Mark,
): Promise<IssueResult> {
  const closeSelection = selectionCloser();
  const result = await session.give(command, mark);
  if (result.ok) closeSelection(command);
  logIssued(session, lineOf(command, result.ok ? result.line : undefined), result);
  return result;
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
  // Check all the commands up front, because a half-finished action would waste the challenge's budget.
  const refusal =
    all.length > 1 && challengeRefusal(all, useScene.getState().live?.source.looking?.records);
  if (refusal) return showStatus('', refusal, true);
  for (const [index, command] of all.entries()) {
    const mark: Mark | undefined = index > 0 ? { continues: true } : undefined;
    const result = await (index < setup.length
      ? session.give(command, { ...mark, role: 'setup' })
      : issueLogged(session, command, mark));
    if (!result.ok) return showStatus(lineOf(command), result.reason, true);
  }
  return undefined;
}
