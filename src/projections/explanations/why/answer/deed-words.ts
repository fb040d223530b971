// Describes a user's command or a PD operator for Why. The worker writes these in the second person, and the page
// rewrites them from a lesson's perspective.

import { t } from '../../../../language/translate.ts';
import { requestWords } from '../../../topics/clients/request-words.ts';
import { ownClause, commandMark, commandText } from '../../../topics/commands/all.ts';
import { planWords, reasonWords } from '../../../topics/pd/operator-words.ts';
import type { Act, GivenCommand } from '../../../state/acts.ts';
import { nodeName } from '../../../state/format.ts';
import { asSentence } from '../../../topics/wording/line.ts';
import { OWN_VOICE, type Voice } from '../../../topics/wording/voice.ts';
import { giverOf } from '../../../topics/commands/given.ts';

/** The event list's line, without a final period. */
export function actWords(act: Act, voice: Voice = OWN_VOICE): string {
  if (act.type === 'operator') {
    const { regionId, steps, reason } = act.plan;
    return t('PD planned to {operation}, because {reason}', {
      operation: planWords(regionId, steps),
      reason: reasonWords(reason, voice.actor),
    });
  }
  const { command } = act.given;
  if (command.type === 'outside') return t('A program sent {rpc}', { rpc: command.rpc });
  const actor = giverOf(act.given, voice);
  if (command.type === 'request')
    return t('{actor} asked {client} to {operation}', {
      actor,
      client: nodeName(command.client),
      operation: requestWords(command.request),
    });
  return (
    commandText(act.given, voice) ??
    t('{actor} gave the command {command}', { actor, command: commandMark(command).text })
  );
}

/** A step's sentence from the given perspective. */
export const stepInVoice = (
  { act, sentence }: { readonly act?: Act; readonly sentence: string },
  voice: Voice,
): string => (act === undefined ? sentence : asSentence(actWords(act, voice)));

/**
 * Returns one clause without a period, such as `You killed S1`. It uses the event list's wording if the sentence can
 * continue after it.
 */
export const deedWords = (given: GivenCommand, voice: Voice): string =>
  ownClause(given, voice) ??
  actWords({ type: 'command', given: { ...given, standing: null } }, voice);

/** Appends the node's role, as in `You killed S1, the leader`. A comma or the end of the sentence must follow. */
export function withStanding(deed: string, { standing }: GivenCommand): string {
  if (standing?.type === 'leader') return t('{deed}, the leader', { deed });
  return standing?.type === 'pd-leader' ? t('{deed}, PD’s leader', { deed }) : deed;
}

/** Describes what “What if you had not?” will do. It never names a rule, which a story may be keeping secret. */
export function replayWords(given: GivenCommand): string {
  const { command } = given;
  if (command.type === 'mutate') return t('Replay this with the rule in force');
  if (command.type === 'write-rule') return t('Replay this with TiKV’s own rule');
  const words =
    command.type === 'request' ? requestWords(command.request) : commandMark(command, given).text;
  return t('Replay this without “{command}”', { command: words });
}
