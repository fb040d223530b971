// What a person commanded or PD planned, in words. The worker writes them in your own voice, and the page again in a lesson's.

import { t } from '../../../../language/translate.ts';
import { SETTINGS, type SettingName } from '../../../../tikv/config.ts';
import { requestWords } from '../../../topics/clients/request-words.ts';
import { commandLine, commandMark, commandText } from '../../../topics/commands/all.ts';
import { planWords, reasonWords } from '../../../topics/pd/operator-words.ts';
import { brokenName } from '../../../topics/rules/mutation-words.ts';
import type { Act, GivenCommand } from '../../../state/acts.ts';
import { commas, duration, nameIn, namesIn, nodeName } from '../../../state/format.ts';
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

export const ruleOffWords = (): string => t('One rule is switched off');

/** A setting's value with its unit. */
export function settingValue(name: SettingName, value: number | boolean): string {
  if (typeof value === 'boolean') return String(value);
  const { unit } = SETTINGS[name];
  if (unit === 'ms') return duration(value * 1000);
  return unit === 'bytes'
    ? t('{value, plural, one {# byte} other {# bytes}}', { value })
    : commas(value);
}

/** The event list's lines for these commands go on to explain them, and a clause has only the part in bold. */
const EXPLAINED = ['destroy', 'kill-at', 'crash', 'load', 'latency', 'drop'];

/** One clause, without a period: `You killed S1`. It has the event list's wording wherever more can follow that. */
export function deedWords(given: GivenCommand, voice: Voice): string {
  const { command } = given;
  const actor = giverOf(given, voice);
  switch (command.type) {
    case 'isolate':
      return t('{actor} cut off {node}', { actor, node: nameIn(given, command.node) });
    case 'join':
      return t('{actor} added {node}', { actor, node: nameIn(given, command.node) });
    case 'cut':
      return t('{actor} cut the link from {from} to {to}', {
        actor,
        from: nameIn(given, command.from),
        to: nameIn(given, command.to),
      });
    case 'power-cut':
      return t('Closing this cluster cut its power');
    case 'config-set':
      return t('{actor} set {name} to {value}', {
        actor,
        name: command.name,
        value: settingValue(command.name, command.value),
      });
    case 'mutate':
      return voice.isRuleSecret || !command.on
        ? ruleOffWords()
        : t('{actor} switched off the rule {name}', { actor, name: brokenName(command.rule) });
    default:
      return partitionWords(given, actor) ?? lineWords({ ...given, standing: null }, voice);
  }
}

function lineWords(given: GivenCommand, voice: Voice): string {
  const { command } = given;
  const isExplained =
    command.type === 'disk' ? command.fault.type !== 'slow' : EXPLAINED.includes(command.type);
  const bold = commandLine(given, voice)?.parts.find(({ tone }) => tone === 'strong');
  return isExplained && bold ? bold.text : actWords({ type: 'command', given }, voice);
}

/** Null unless the command splits the network in two. */
function partitionWords(given: GivenCommand, actor: string): string | null {
  const { command } = given;
  if (command.type !== 'partition' || command.groups.length > 2) return null;
  const { oneWay, groups } = command;
  const sides = oneWay ? groups : groups.toSorted((a, b) => a.length - b.length);
  const [nodes = '', others = ''] = sides.map((side) => namesIn(given, side));
  return t('{actor} cut {nodes} off from {others}', { actor, nodes, others });
}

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
