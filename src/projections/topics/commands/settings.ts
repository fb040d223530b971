// Settings, the seed, and rules that are broken on purpose.

import { rich, t, type Part } from '../../../language/translate.ts';
import type { SettingsCommand } from '../../../sim/commands/settings.ts';
import { fault, mending } from '../wording/event-line.ts';
import { withoutStop } from '../wording/line.ts';
import { brokenWords } from '../rules/mutation-words.ts';
import { secretRuleWords } from '../wording/voice.ts';
import { asks, breaks, mends, type Telling, type WordsTable } from './table.ts';

export const settings: WordsTable<SettingsCommand['type']> = {
  mutate: {
    line: ({ rule, on }, told) =>
      on
        ? fault([], brokenParts(rule, told))
        : mending(
            'start',
            [],
            rich('<strong>{actor} restored a rule</strong> on every node', { actor: told.actor }),
          ),
    mark: ({ on }) => (on ? breaks(t('break a rule')) : mends(t('restore a rule'))),
  },
  'write-rule': {
    line: ({ rule, text }, { actor }) =>
      text === null
        ? mending(
            'start',
            [],
            rich('<strong>{actor} restored TiKV’s rule for {rule}</strong> on every node', {
              actor,
              rule,
            }),
          )
        : fault(
            [],
            rich('<strong>{actor} wrote the rule for {rule}</strong>: {expression}', {
              actor,
              rule,
              expression: text,
            }),
          ),
    mark: ({ text }) => (text === null ? mends(t('restore a rule')) : breaks(t('write a rule'))),
  },
  'config-set': {
    line: ({ name, value }, { actor }) =>
      mending(
        'start',
        [],
        rich('<strong>{actor} set {name} to {value}</strong>', {
          actor,
          name,
          value: String(value),
        }),
      ),
    mark: () => asks(t('setting')),
  },
  reseed: {
    line: ({ seed }, { actor }) =>
      mending(
        'start',
        [],
        rich('<strong>{actor} changed the seed to {seed}</strong> for all further random draws', {
          actor,
          seed,
        }),
      ),
    mark: () => asks(t('new seed')),
  },
  upgrade: {
    line: ({ edition }) =>
      mending(
        'start',
        [],
        rich(
          '<strong>Loom upgraded every node to edition {edition}</strong>: an earlier version recorded the history up to here',
          { edition },
        ),
      ),
    mark: () => asks(t('upgrade')),
  },
};

function brokenParts(rule: string, { actor, isRuleSecret }: Telling): Part[] {
  if (isRuleSecret) return [{ text: withoutStop(secretRuleWords()), tone: 'strong' }];
  const consequence = withoutStop(brokenWords(rule));
  return consequence === ''
    ? rich('<strong>{actor} broke a rule</strong> on every node', { actor })
    : rich('<strong>{actor} broke a rule</strong> on every node. {consequence}', {
        actor,
        consequence,
      });
}
