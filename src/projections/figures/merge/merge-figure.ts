// The figure Merge.

import { rich, t } from '../../../language/translate.ts';
import type { Figure } from '../kit/figure.ts';

export interface MergeFacts {
  readonly now: number;
}

export const MERGE: Figure<MergeFacts> = {
  title: () => t('Merge'),
  parts: {},
  marks: {},
  handles: {},
  facts: ({ now }) => ({ now }),
  verdict: () => ({ parts: rich('Nothing has happened yet.'), hues: [] }),
  text: () => [],
};
