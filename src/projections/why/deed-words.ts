// A command as the first half of a sentence, and as what a replay leaves out. The event list's lines are too long for either.

import { t } from '../../language/translate.ts';
import type { Command } from '../../sim/command.ts';
import type { DiskFault } from '../../sim/disk.ts';
import { microsOf, SETTINGS, type SettingName } from '../../tikv/config.ts';
import { brokenName } from '../rules/mutation-words.ts';
import type { GivenCommand } from '../state/acts.ts';
import { commas, counted, duration, nameIn, namesIn } from '../state/format.ts';
import { actorSubject, type Voice } from '../wording/voice.ts';
import { actWords } from './acts.ts';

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

/** One clause, without a period: `You killed S1`. */
export function deedWords(given: GivenCommand, voice: Voice): string {
  const { command } = given;
  const actor = actorSubject(voice.actor);
  const node = 'node' in command && command.node !== null ? nameIn(given, command.node) : '';
  switch (command.type) {
    case 'kill':
      return t('{actor} killed {node}', { actor, node });
    case 'pause':
      return t('{actor} paused {node}', { actor, node });
    case 'destroy':
      return t('{actor} destroyed {node}', { actor, node });
    case 'kill-at':
      return t('{actor} set {node} to die during its commit', { actor, node });
    case 'isolate':
      return t('{actor} cut off {node}', { actor, node });
    case 'join':
      return t('{actor} added {node}', { actor, node });
    case 'disk':
      return diskWords(command.fault, actor, node);
    case 'power-cut':
      return t('Closing this cluster cut its power');
    case 'crash':
      return t('{node} crashed', { node });
    case 'load':
      return t('{actor} started a load on {client}', { actor, client: command.client });
    case 'outside':
      return t('A program sent {rpc}', { rpc: command.rpc });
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
      return networkWords(given, actor) ?? actWords({ type: 'command', given }, voice);
  }
}

function diskWords(fault: DiskFault, actor: string, node: string): string {
  switch (fault.type) {
    case 'none':
      return t('{actor} repaired {node}’s disk', { actor, node });
    case 'slow':
      return t('{actor} slowed {node}’s disk by {delay}', {
        actor,
        node,
        delay: duration(fault.by),
      });
    case 'stuck':
      return t('{actor} made {node}’s disk hang', { actor, node });
    case 'almost-full':
      return t('{actor} almost filled {node}’s disk', { actor, node });
    case 'full':
      return t('{actor} filled {node}’s disk', { actor, node });
    case 'lying':
      return t('{actor} made {node}’s disk lie', { actor, node });
  }
}

/** Null where the event list's line is short enough. */
function networkWords(given: GivenCommand, actor: string): string | null {
  const { command } = given;
  if ('latency' in command && command.latency <= microsOf(SETTINGS['network.latency'].teach))
    return null;
  switch (command.type) {
    case 'partition': {
      const [first = [], ...others] = command.oneWay
        ? command.groups
        : command.groups.toSorted((a, b) => a.length - b.length);
      const nodes = namesIn(given, first);
      const count = others.flat().length;
      if (others.length > 1) return null;
      if (count > 3)
        return t('{actor} cut {nodes} off from {count} other nodes', {
          actor,
          nodes,
          count: counted(count),
        });
      return t('{actor} cut {nodes} off from {others}', {
        actor,
        nodes,
        others: namesIn(given, others.flat()),
      });
    }
    case 'cut':
      return t('{actor} cut the link from {from} to {to}', {
        actor,
        from: nameIn(given, command.from),
        to: nameIn(given, command.to),
      });
    case 'lag':
      return t('{actor} slowed {node}’s links to {latency}', {
        actor,
        node: nameIn(given, command.node),
        latency: duration(command.latency),
      });
    case 'latency':
      return t('{actor} slowed the link between {nodes} to {latency}', {
        actor,
        nodes: namesIn(given, [command.a, command.b]),
        latency: duration(command.latency),
      });
    case 'hold-kind':
      return command.kind === null && command.from !== null && command.to === null
        ? t('{actor} held back every message from {node}', {
            actor,
            node: nameIn(given, command.from),
          })
        : null;
    case 'drop':
      return t('{actor} dropped a message from {node}', {
        actor,
        node: nameIn(given, command.message.node),
      });
    default:
      return null;
  }
}

/** `You killed S1, the leader`. A comma or the sentence's end must follow. */
export function withStanding(deed: string, { standing }: GivenCommand): string {
  if (standing?.type === 'leader') return t('{deed}, the leader', { deed });
  return standing?.type === 'pd-leader' ? t('{deed}, PD’s leader', { deed }) : deed;
}

/** What “What if you had not?” will do. It never names a rule, which may be a story's secret. */
export function replayWords(given: GivenCommand): string {
  const { command } = given;
  const node = 'node' in command && command.node !== null ? nameIn(given, command.node) : '';
  switch (command.type) {
    case 'kill':
    case 'kill-at':
      return t('Replay this without killing {node}', { node });
    case 'pause':
      return t('Replay this without pausing {node}', { node });
    case 'destroy':
      return t('Replay this without destroying {node}', { node });
    case 'isolate':
      return t('Replay this without cutting off {node}', { node });
    case 'disk':
      return t('Replay this without that disk fault');
    default:
      return REPLAYS[command.type]?.() ?? t('Replay this without that command');
  }
}

const REPLAYS: Readonly<Partial<Record<Command['type'], () => string>>> = {
  partition: () => t('Replay this without the partition'),
  cut: () => t('Replay this without the cut'),
  lag: () => t('Replay this without the slow links'),
  latency: () => t('Replay this without the slow link'),
  loss: () => t('Replay this without the lossy link'),
  request: () => t('Replay this without that request'),
  mutate: () => t('Replay this with the rule in force'),
  'write-rule': () => t('Replay this with TiKV’s own rule'),
  'config-set': () => t('Replay this with the old setting'),
  'power-cut': () => t('Replay this without the power cut'),
};
