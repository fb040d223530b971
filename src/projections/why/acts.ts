// The steps of a chain that say who acted. The worker writes them in your own voice, and the page writes them again in a lesson's.

import { t } from '../../language/translate.ts';
import { commandMark, commandText } from '../commands/all.ts';
import type { Act } from '../state/acts.ts';
import { nodeName } from '../state/format.ts';
import { asSentence } from '../wording/line.ts';
import { planWords, reasonWords } from '../pd/operator-words.ts';
import { requestWords } from '../clients/request-words.ts';
import { actorSubject, OWN_VOICE, type Voice } from '../wording/voice.ts';

/** Without a final period: `You killed S1`. */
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
  const actor = actorSubject(voice.actor);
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

/** A step's sentence as it reads in that voice. */
export const stepInVoice = (
  { act, sentence }: { readonly act?: Act; readonly sentence: string },
  voice: Voice,
): string => (act === undefined ? sentence : asSentence(actWords(act, voice)));
