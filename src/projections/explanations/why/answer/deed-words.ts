// What a person commanded or PD planned, in words. The worker writes them in your own voice, and the page again in a lesson's.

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

/** A step's sentence as it reads in that voice. */
export const stepInVoice = (
  { act, sentence }: { readonly act?: Act; readonly sentence: string },
  voice: Voice,
): string => (act === undefined ? sentence : asSentence(actWords(act, voice)));

/** One clause, without a period: `You killed S1`. It has the event list's wording wherever more can follow that. */
export const deedWords = (given: GivenCommand, voice: Voice): string =>
  ownClause(given, voice) ??
  actWords({ type: 'command', given: { ...given, standing: null } }, voice);

/** `You killed S1, the leader`. A comma or the sentence's end must follow. */
export function withStanding(deed: string, { standing }: GivenCommand): string {
  if (standing?.type === 'leader') return t('{deed}, the leader', { deed });
  return standing?.type === 'pd-leader' ? t('{deed}, PD’s leader', { deed }) : deed;
}

/** What “What if you had not?” will do. It never names a rule, which may be a story's secret. */
export function replayWords(given: GivenCommand): string {
  const { command } = given;
  if (command.type === 'mutate') return t('Replay this with the rule in force');
  if (command.type === 'write-rule') return t('Replay this with TiKV’s own rule');
  const words =
    command.type === 'request' ? requestWords(command.request) : commandMark(command, given).text;
  return t('Replay this without “{command}”', { command: words });
}
