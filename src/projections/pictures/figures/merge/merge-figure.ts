// Defines the Merge figure, which shows which Region serves each key over time during a merge or a split.

import { t } from '../../../../language/translate.ts';
import type { FigureDef } from '../kit/figure.ts';
import { mergeFacts, type MergeFacts } from './merge-facts.ts';
import { mergeText, mergeFigureVerdict } from './merge-sentences.ts';

export const MERGE: FigureDef<MergeFacts> = {
  title: () => t('Who serves each key?'),
  parts: {
    epochs: () => t('The target’s epoch, even before a split changes it'),
    ballots: () => t('The frozen replicas that ask for a rollback'),
    stores: () => t('The stores that have applied the merge'),
    leaders: () => t('The leader of each Region'),
    lease: () => t('A lease on the source that outlives the freeze'),
  },
  marks: {
    source: { hue: 'ink', about: () => t('The source before it freezes') },
    target: { hue: 'ink', about: () => t('The target before it changes') },
    freeze: { hue: 'lock', about: () => t('The source while it is frozen') },
    epoch: { hue: 'ink', about: () => t('The epoch of the target, or of the Region that splits') },
    changed: { hue: 'fault', about: () => t('That Region’s epoch after a split') },
    ballots: { hue: 'election', about: () => t('The requests to roll back') },
    merged: { hue: 'commit', about: () => t('The Region that has taken over all the keys') },
    rejection: { hue: 'fault', about: () => t('The requests that a store has rejected') },
    lease: { hue: 'fault', about: () => t('The lease that outlives the freeze') },
  },
  handles: {
    split: () => t('When a split at this key is asked for, in milliseconds after the fork'),
    start: () => t('When this client starts, in milliseconds after the fork'),
  },
  handleUnits: { split: 'ms', start: 'ms' },
  facts: mergeFacts,
  verdict: mergeFigureVerdict,
  text: mergeText,
  hues: ({ locks }) => Object.fromEntries(locks.map(({ key }) => [`lock:${key}`, 'lock'])),
};
