// Settings, and rules that are broken on purpose.

import type { SettingsCommand } from '../../sim/commands/settings.ts';
import { fault, mending } from '../words/event-line.ts';
import { strong } from '../words/line.ts';
import { brokenName } from '../words/mutation-words.ts';
import { asks, breaks, mends, notTakenBack, type WordsTable } from './table.ts';

export const settings: WordsTable<SettingsCommand['type']> = {
  mutate: {
    line: ({ rule, on }) =>
      on
        ? fault([], strong(`You broke the rule ${brokenName(rule)}`), ' on every node')
        : mending(
            'start',
            [],
            strong(`You restored the rule ${brokenName(rule)}`),
            ' on every node',
          ),
    mark: ({ rule, on }) =>
      on ? breaks(`break ${brokenName(rule)}`) : mends(`mend ${brokenName(rule)}`),
    back: ({ type, rule, on }) => [{ type, rule, on: !on }],
  },
  'config-set': {
    line: ({ name, value }) => mending('start', [], strong(`You set ${name} to ${value}`)),
    mark: () => asks('setting'),
    back: ({ type, name }, world) => [{ type, name, value: world.settings[name] }],
  },
  upgrade: {
    line: ({ edition }) =>
      mending(
        'start',
        [],
        strong(`Loom upgraded every node to edition ${edition}`),
        ': an earlier version recorded the history up to here',
      ),
    mark: () => asks('upgrade'),
    back: notTakenBack,
  },
};
