// The figure Election.

import { rich, t } from '../../../language/translate.ts';
import type { Figure } from '../kit/figure.ts';

export interface ElectionFacts {
  readonly now: number;
}

export const ELECTION: Figure<ElectionFacts> = {
  title: () => t('Election'),
  parts: {},
  marks: {},
  handles: {},
  facts: ({ now }) => ({ now }),
  verdict: () => ({ parts: rich('Nothing has happened yet.'), hues: [] }),
  text: () => [],
};
