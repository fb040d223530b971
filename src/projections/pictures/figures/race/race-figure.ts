// Defines the Race figure, which shows clients competing for the same keys, with a lane for each client and key.

import { textOf } from '../../../../base/bytes.ts';
import { t } from '../../../../language/translate.ts';
import type { FigureDef } from '../kit/figure.ts';
import { raceFacts, type RaceFacts } from './race-facts.ts';
import { raceText } from './race-text.ts';
import { raceVerdict } from './race-verdict.ts';

export const RACE: FigureDef<RaceFacts> = {
  title: () => t('Race'),
  parts: {
    keys: () => t('A lane for each key, even if only one client uses it'),
    expiry: () => t('Which locks have expired'),
    timestamps: () => t('The timestamp of each start and each commit'),
    way: () => t('Whether the round checks at the end or locks first, and when it is done'),
    compare: () => t('The two newest rounds, one above the other, each from its own start'),
  },
  marks: {
    read: { hue: 'replication', about: () => t('The newest read') },
    reads: {
      hue: 'replication',
      about: () => t('Every read of a transaction that has written nothing'),
    },
    ask: { hue: 'lock', about: () => t('A reader’s question to the primary of a lock') },
    buffered: { hue: 'ink', about: () => t('The writes that a client has not sent') },
    prewrite: { hue: 'ink', about: () => t('The newest prewrite') },
    commit: { hue: 'commit', about: () => t('The newest commit') },
    wasted: { hue: 'fault', about: () => t('An attempt that failed') },
    again: { hue: 'fault', about: () => t('The start of the attempt that follows a failed one') },
    refused: { hue: 'fault', about: () => t('A check, a lock or a commit that a store refused') },
    wait: { hue: 'lock', about: () => t('A wait for a lock') },
    unknown: { hue: 'lock', about: () => t('An attempt whose client does not know its outcome') },
    lost: { hue: 'fault', about: () => t('The messages of a client that the network lost') },
    dead: { hue: 'fault', about: () => t('The time since a client died') },
    timestamps: { hue: 'ink', about: () => t('The timestamp of each start and each commit') },
    time: { hue: 'commit', about: () => t('How long a round took, with `way` or `compare`') },
  },
  handles: {
    start: () => t('A client’s start, such as `start:c2`, in seconds after the round’s start'),
  },
  handleUnits: { start: 's' },
  facts: raceFacts,
  verdict: raceVerdict,
  text: raceText,
  hues({ rounds }) {
    const lanes = rounds.flatMap(({ keys }) => keys);
    return Object.fromEntries(lanes.map(({ key }) => [`lock:${textOf(key)}`, 'lock']));
  },
};
