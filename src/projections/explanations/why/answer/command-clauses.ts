// Describes a user's command or a PD operator for a “Why?” answer. The worker thread uses the second person (“You
// killed S1”), and the page rewords the text if a lesson issued the command.

import { t } from '../../../../language/translate.ts';
import { requestWords } from '../../../topics/clients/request-words.ts';
import { customClause, commandMark, commandText } from '../../../topics/commands/command-words.ts';
import { planWords, reasonWords } from '../../../topics/pd/operator-words.ts';
import type { RecordedAct, IssuedCommand } from '../../../state/acts.ts';
import { nodeName } from '../../../state/format.ts';
import { asSentence } from '../../../topics/wording/line.ts';
import { AS_USER, type Perspective } from '../../../topics/wording/perspective.ts';
import { issuerOf } from '../../../topics/commands/issued-command.ts';

/** Describes a command or operator as the event list does, without a final period. */
export function actWords(act: RecordedAct, perspective: Perspective = AS_USER): string {
  if (act.type === 'operator') {
    const { regionId, steps, reason } = act.plan;
    return t('PD planned to {operation}, because {reason}', {
      operation: planWords(regionId, steps),
      reason: reasonWords(reason, perspective.actor),
    });
  }
  const { command } = act.given;
  if (command.type === 'outside') return t('A program sent {rpc}', { rpc: command.rpc });
  const actor = issuerOf(act.given, perspective);
  if (command.type === 'request')
    return t('{actor} asked {client} to {operation}', {
      actor,
      client: nodeName(command.client),
      operation: requestWords(command.request),
    });
  return (
    commandText(act.given, perspective) ??
    t('{actor} gave the command {command}', { actor, command: commandMark(command).text })
  );
}

/** Returns a step's sentence, reworded to name the right actor, such as “you” or “the lesson”. */
export const stepInPerspective = (
  { act, sentence }: { readonly act?: RecordedAct; readonly sentence: string },
  perspective: Perspective,
): string => (act === undefined ? sentence : asSentence(actWords(act, perspective)));

/** Returns one clause without a period, such as `You killed S1`. Reuses the event list's wording if more text can follow it. */
export const commandClause = (issued: IssuedCommand, perspective: Perspective): string =>
  customClause(issued, perspective) ??
  actWords({ type: 'command', given: { ...issued, standing: null } }, perspective);

/** Appends the node's role, as in `You killed S1, the leader`. A comma or the end of the sentence must follow. */
export function withRole(clause: string, { standing }: IssuedCommand): string {
  if (standing?.type === 'leader') return t('{action}, the leader', { action: clause });
  return standing?.type === 'pd-leader' ? t('{action}, PD’s leader', { action: clause }) : clause;
}

/** Describes the replay behind “What if you had not?”. It never names a rule, because a lesson may keep it secret. */
export function replayWords(issued: IssuedCommand): string {
  const { command } = issued;
  if (command.type === 'mutate') return t('Replay this with the rule in force');
  if (command.type === 'write-rule') return t('Replay this with TiKV’s own rule');
  const words =
    command.type === 'request' ? requestWords(command.request) : commandMark(command, issued).text;
  return t('Replay this without “{command}”', { command: words });
}
