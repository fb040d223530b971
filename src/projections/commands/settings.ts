// Settings, and rules that are broken on purpose.

import type { SettingsCommand } from '../../sim/commands/settings.ts';
import { fault, mending } from '../words/event-line.ts';
import { strong } from '../words/line.ts';
import { brokenWords } from '../words/mutation-words.ts';
import { asks, breaks, mends, notTakenBack, type WordsTable } from './table.ts';

/** What the nodes do now. A line has no final period. */
const consequence = (rule: string): string => `. ${brokenWords(rule)}`.replace(/\. ?$/, '');

export const settings: WordsTable<SettingsCommand['type']> = {
  mutate: {
    line: ({ rule, on }) =>
      on
        ? fault([], strong('You broke a rule'), ` on every node${consequence(rule)}`)
        : mending('start', [], strong('You restored a rule'), ' on every node'),
    mark: ({ on }) => (on ? breaks('break a rule') : mends('restore a rule')),
    back: ({ type, rule, on }) => [{ type, rule, on: !on }],
  },
  'write-rule': {
    line: ({ rule, text }) =>
      text === null
        ? mending('start', [], strong(`You restored TiKV’s rule for ${rule}`), ' on every node')
        : fault([], strong(`You wrote the rule for ${rule}`), `: ${text}`),
    mark: ({ text }) => (text === null ? mends('restore a rule') : breaks('write a rule')),
    back: ({ type, rule }, world) => [{ type, rule, text: world.written[rule] ?? null }],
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
