// Defines the console commands that change settings, reseed the simulation, and disable or replace a safety rule.

import { closestWord } from '../../base/closest-word.ts';
import { oneLine } from '../../base/flat-rule.ts';
import { mistakeWords } from '../../projections/topics/wording/expression-mistake-words.ts';
import { paragraph, t } from '../../language/translate.ts';
import { series, suggestion } from '../../projections/state/format.ts';
import { SEED_MAX } from '../../sim/recording.ts';
import { changeableSettings } from '../../tikv/changeable-settings.ts';
import { SETTINGS, type Setting, type SettingName } from '../../tikv/config.ts';
import { compileWritten, WRITABLE_RULES } from '../../tikv/node/writable-rules.ts';
import { TUNED_ONLY } from '../../tikv/tuning.ts';
import { type Args } from '../syntax/line-args.ts';
import { durationOf } from '../syntax/read-duration.ts';
import { LineProblem } from '../syntax/line-tokens.ts';
import { pdConfig, placementRules, regionLabel } from './pd-config.ts';
import { fullSettingName } from './pd.ts';
import { switchNamed } from './raft-queries.ts';
import { toAction, toQuery, type LineAction, type Verb } from './verb.ts';

export const SETTING_VERBS: readonly Verb[] = [
  {
    usage: 'mutate RULE on|off',
    what: () =>
      t(
        'Breaks a rule on every node, or makes nodes follow it again. Name it M03 or raft/vote-log.',
      ),
    example: 'mutate M03 on',
    read(args) {
      const rule = switchNamed(args);
      const on = args.oneOf(['on', 'off'], 'on-or-off') === 'on';
      return toAction({ type: 'mutate', rule, on });
    },
  },
  {
    usage: 'rule NAME {EXPRESSION} | rule NAME off',
    what: () =>
      t(
        'Makes every node decide by your expression in place of one of TiKV’s rules. With off, TiKV’s rule decides again.',
      ),
    example: 'rule vote {index >= myIndex}',
    read: writeRule,
  },
  {
    usage:
      'config set NAME VALUE | config show [NAME] | config placement-rules show | config placement-rules set GROUP ROLE=COUNT [NAME=VALUE]… [--from KEY] [--to KEY] | config placement-rules delete GROUP | config region-label show | config region-label set NAME schedule=deny [--from KEY] [--to KEY] | config region-label delete NAME',
    mixed: { example: 'config show', changes: ['set', 'delete'] },
    what: () =>
      t('Changes a setting on every running node, or lists all settings with TiKV’s defaults.'),
    example: 'config set client.lease-reads true',
    read: config,
  },
  {
    usage: 'reseed SEED',
    what: () =>
      t(
        'Draws all further random numbers from a new seed, so the same past gets another future. Timeouts and delays that were already drawn stay.',
      ),
    example: 'reseed 42',
    read: (args) => toAction({ type: 'reseed', seed: args.count('seed', SEED_MAX, 0) }),
  },
];

function writeRule(args: Args): LineAction {
  const names = [...WRITABLE_RULES.keys()];
  const named = args.take('rule', { type: 'words', words: names });
  const rule = named.text.toLowerCase();
  const facts = WRITABLE_RULES.get(rule);
  if (facts === undefined) {
    const near = closestWord(rule, names);
    const short = names.filter((name) => !name.includes('/'));
    const unknown = t('There is no rule `{word}` that you can write.', { word: named.text });
    throw new LineProblem(paragraph([unknown, suggestion(near, short)]), named);
  }
  if (args.has('off')) return toAction({ type: 'write-rule', rule, text: null });
  const token = args.take('expression');
  if (token.type !== 'braces') {
    const known = series(Object.keys(facts));
    throw new LineProblem(
      t('Put the expression in braces. Its facts are {facts}.', { facts: known }),
      token,
    );
  }
  const compiled = compileWritten(rule, token.text);
  if (compiled.ok) return toAction({ type: 'write-rule', rule, text: oneLine(token.text) });
  const { from, to, mistake } = compiled.problem;
  const start = token.from + 1;
  throw new LineProblem(mistakeWords(mistake), { from: start + from, to: start + to });
}

function config(args: Args): LineAction {
  const word = args.oneOf(['set', 'show', 'placement-rules', 'region-label'], 'config-command');
  if (word === 'region-label') return regionLabel(args);
  if (word === 'placement-rules') return placementRules(args);
  const action = pdConfig(args, word);
  if (action !== null) return action;
  if (word === 'show') return showConfig(args);
  const place = args.place();
  const name = settingName(args);
  const control = TUNED_ONLY[name];
  if (control !== undefined)
    throw new LineProblem(
      t('{name} cannot change by itself. Use `tune {control}`, which scales what depends on it.', {
        name,
        control,
      }),
      place,
    );
  if (!changeableSettings.includes(name))
    throw new LineProblem(
      t('{name} cannot change while the cluster runs. These settings can: {settings}.', {
        name,
        settings: series(changeableSettings),
      }),
      place,
    );
  const words = typeof SETTINGS[name].tikv === 'boolean' ? ['true', 'false'] : [];
  const token = args.withUnit(args.take('value', { type: 'words', words }));
  const value = valueOf(token.text, SETTINGS[name]);
  if (value === null)
    throw new LineProblem(
      paragraph([
        t('`{word}` is not a value of {name}.', { word: token.text, name }),
        VALUE_ADVICE[SETTINGS[name].unit](),
      ]),
      token,
    );
  return toAction({ type: 'config-set', name, value });
}

/** Handles `config show`, which prints all settings, a single one, or PD's `replication` or `schedule` section. */
function showConfig(args: Args): LineAction {
  const part = (['replication', 'schedule'] as const).find((each) => args.has(each)) ?? null;
  const isAll = part === null && (args.has('all') || args.done);
  if (args.isPdCtl && (part !== null || isAll))
    return toQuery((world, reports) => reports.configJson(world, part));
  const shown = part ?? (isAll ? null : settingName(args));
  return toQuery((world, reports) => reports.settingsText(world, shown));
}

const VALUE_ADVICE = {
  ms: () => t('Use a duration such as 40ms, 1.5s or 2m, or a number of milliseconds.'),
  bytes: () => t('Use a number of bytes.'),
  count: () => t('Use a whole number.'),
  switch: () => t('Use true or false.'),
};

/** Parses a setting's value, or returns null if it is malformed. A duration such as `15s` becomes milliseconds. */
function valueOf(text: string, { unit }: Setting): number | boolean | null {
  if (unit === 'switch')
    return /^(?:true|false)$/i.test(text) ? text.toLowerCase() === 'true' : null;
  const time = unit === 'ms' ? durationOf(text) : null;
  if (time !== null) return time / 1000;
  return text === '' || Number.isNaN(Number(text)) ? null : Number(text);
}

function settingName(args: Args): SettingName {
  const token = args.take('setting', { type: 'setting' });
  const names = Object.keys(SETTINGS) as SettingName[];
  const found = names.find((name) => name === fullSettingName(token.text));
  if (found !== undefined) return found;
  const near = closestWord(token.text, names);
  const unknown = t('There is no setting `{word}`.', { word: token.text });
  const advice = near === null ? t('Type `config show` to see them all.') : suggestion(near, names);
  throw new LineProblem(paragraph([unknown, advice]), token);
}
