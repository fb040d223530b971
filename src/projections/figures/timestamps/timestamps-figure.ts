// The figure Timestamps.

import { rich, t } from '../../../language/translate.ts';
import type { Figure } from '../kit/figure.ts';

export interface TimestampsFacts {
  readonly now: number;
}

export const TIMESTAMPS: Figure<TimestampsFacts> = {
  title: () => t('Timestamps'),
  parts: {},
  marks: {},
  handles: {},
  facts: ({ now }) => ({ now }),
  verdict: () => ({ parts: rich('Nothing has happened yet.'), hues: [] }),
  text: () => [],
};
