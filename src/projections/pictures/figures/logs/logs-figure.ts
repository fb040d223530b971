// Defines the Logs figure, which shows each replica's log as a row, so that equal entries line up in a column.

import { t } from '../../../../language/translate.ts';
import type { FigureDef } from '../kit/figure.ts';
import { logsFacts, type LogsFacts } from './logs-facts.ts';
import { termHue } from './logs-labels.ts';
import { logsText, logsVerdict } from './logs-words.ts';

export const LOGS: FigureDef<LogsFacts> = {
  title: () => t('Logs'),
  parts: {
    client: () => t('A row with the client’s writes, and what it has heard about each'),
    data: () => t('Each store’s value of the key that the highlighted or newest write sets'),
    'one-log': () => t('Only the log of the highlighted store, or of the first'),
    'no-commit': () =>
      t('Leaves out what is committed, for a step that has not introduced the word'),
    read: () => t('Each store’s data, and what the newest read waits for'),
    terms: () => t('Three columns, with the term as the largest word in each entry'),
    winners: () => t('The votes that each log would get in the next election'),
  },
  marks: {
    committed: { hue: 'commit', about: () => t('The entries up to the commit index') },
    majority: {
      hue: 'ink',
      about: () => t('The outline around equal entries on a majority of disks'),
    },
    memory: { hue: 'replication', about: () => t('The entries that are not on disk yet') },
    lost: {
      hue: 'fault',
      about: () => t('The entries that were lost with a store’s memory or disk'),
    },
    rival: { hue: 'fault', about: () => t('The stores that could win and erase the entry') },
    votes: { hue: 'election', about: () => t('The votes that each log would get') },
    compacted: { hue: 'cloth', about: () => t('The entries that a log has deleted') },
    snapshot: { hue: 'replication', about: () => t('A snapshot that is on its way or installed') },
    data: { hue: 'ink', about: () => t('The value in each store’s data') },
    read: { hue: 'ink', about: () => t('The progress of the read') },
    'read-index': { hue: 'replication', about: () => t('The read index') },
  },
  handles: {
    copy: () => t('The leader’s newest entry. The values are the stores that it can be dropped on'),
    power: () =>
      t('A store’s power switch, as in `power:s1`. The first value is off, and the second is on'),
  },
  facts: logsFacts,
  verdict: logsVerdict,
  text: logsText,
  hues: (facts) =>
    Object.fromEntries(facts.terms.map((term) => [`term:${term}`, termHue(facts, term)])),
};
