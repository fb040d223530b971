// Defines the event list text and short labels for the commands that change settings, protocol rules or the seed.

import { rich, t, type TextPart } from '../../../language/translate.ts';
import type { SettingsCommand } from '../../../sim/commands/settings.ts';
import { withoutPeriod } from '../wording/line.ts';
import { brokenName, brokenWords } from '../rules/mutation-words.ts';
import { secretRuleWords } from '../wording/perspective.ts';
import { LINE_ONLY, type LineFacts, type WordsTable } from './words-table.ts';
import { SETTINGS, type SettingName } from '../../../tikv/config.ts';
import { commas, duration } from '../../state/format.ts';
import { tuningWords } from '../tune/tune-words.ts';
import { tuneValueWords, type TuneControl } from '../tune/tuning.ts';

const TUNE_MARKS: Readonly<Record<TuneControl, (value: string) => string>> = {
  replicas: (value) => t('replicas: {value}', { value }),
  delay: (value) => t('delay: {value}', { value }),
  timeout: (value) => t('timeout: {value}', { value }),
  'region-size': (value) => t('size: {value}', { value }),
};

export const settingCommands: WordsTable<SettingsCommand['type']> = {
  mutate: {
    line: ({ rule, on }, facts) =>
      on
        ? brokenParts(rule, facts)
        : rich('<strong>{actor} restored a rule</strong> on every node', { actor: facts.actor }),
    mark: ({ on }) => (on ? t('break a rule') : t('restore a rule')),
    icon: null,
    clause: ({ rule, on }, { actor, isRuleSecret }) =>
      isRuleSecret || !on
        ? ruleOffWords()
        : t('{actor} switched off the rule {name}', { actor, name: brokenName(rule) }),
    button: null,
    whatIf: ({ rule: id, on }, { isYou, isRuleSecret }) => {
      const rule = isRuleSecret ? t('a rule') : t('the rule {name}', { name: brokenName(id) });
      return on
        ? {
            noun: t('the broken rule'),
            does: t('{isYou, select, true {break} other {breaks}} {rule}', { isYou, rule }),
            done: t('broken {rule}', { rule }),
          }
        : {
            noun: t('the restored rule'),
            does: t('{isYou, select, true {restore} other {restores}} {rule}', { isYou, rule }),
            done: t('restored {rule}', { rule }),
          };
    },
  },
  'write-rule': {
    line: ({ rule, text }, { actor }) =>
      text === null
        ? rich('<strong>{actor} restored TiKV’s rule for {rule}</strong> on every node', {
            actor,
            rule,
          })
        : rich('<strong>{actor} wrote the rule for {rule}</strong>: {expression}', {
            actor,
            rule,
            expression: text,
          }),
    mark: ({ text }) => (text === null ? t('restore a rule') : t('write a rule')),
    icon: null,
    ...LINE_ONLY,
  },
  'config-set': {
    line: ({ name, value }, { actor }) =>
      rich('<strong>{actor} set {name} to {value}</strong>', {
        actor,
        name,
        value: String(value),
      }),
    mark: () => t('setting'),
    icon: null,
    clause: ({ name, value }, { actor }) =>
      t('{actor} set {name} to {value}', { actor, name, value: settingValue(name, value) }),
    button: () => t('Change a setting'),
    whatIf: null,
  },
  tune: {
    line: (tuning, { actor }) => {
      const { name, value } = tuningWords(tuning);
      return rich('<strong>{actor} set {name} to {value}</strong>', { actor, name, value });
    },
    mark: ({ control, value }) => TUNE_MARKS[control](tuneValueWords(control, value)),
    icon: null,
    clause: 'bold',
    button: (tuning) => {
      const { name, value } = tuningWords(tuning);
      return t('Set {name} to {value}', { name, value });
    },
    whatIf: (tuning, { isYou }) => {
      const { name, value } = tuningWords(tuning);
      return {
        noun: t('the change to {name}', { name }),
        does: t('{isYou, select, true {set} other {sets}} {name} to {value}', {
          isYou,
          name,
          value,
        }),
        done: t('set {name} to {value}', { name, value }),
      };
    },
  },
  reseed: {
    line: ({ seed }, { actor }) =>
      rich('<strong>{actor} changed the seed to {seed}</strong> for all further random draws', {
        actor,
        seed,
      }),
    mark: () => t('new seed'),
    icon: null,
    ...LINE_ONLY,
  },
  upgrade: {
    line: ({ edition }) =>
      rich(
        '<strong>Loom upgraded every node to edition {edition}</strong>: an earlier version recorded the history up to here',
        { edition },
      ),
    mark: () => t('upgrade'),
    icon: null,
    ...LINE_ONLY,
  },
};

function brokenParts(rule: string, { actor, isRuleSecret }: LineFacts): TextPart[] {
  if (isRuleSecret) return [{ text: withoutPeriod(secretRuleWords()), tone: 'strong' }];
  const consequence = withoutPeriod(brokenWords(rule));
  return consequence === ''
    ? rich('<strong>{actor} broke a rule</strong> on every node', { actor })
    : rich('<strong>{actor} broke a rule</strong> on every node. {consequence}', {
        actor,
        consequence,
      });
}

export const ruleOffWords = (): string => t('One rule is switched off');

/** Formats a setting's value with its unit. */
export function settingValue(name: SettingName, value: number | boolean): string {
  if (typeof value === 'boolean') return String(value);
  const { unit } = SETTINGS[name];
  if (unit === 'ms') return duration(value * 1000);
  return unit === 'bytes'
    ? t('{value, plural, one {# byte} other {# bytes}}', { value })
    : commas(value);
}
