// The figure Majority.

import { rich, t } from '../../../language/translate.ts';
import type { Figure } from '../kit/figure.ts';

export interface MajorityFacts {
  readonly now: number;
}

export const MAJORITY: Figure<MajorityFacts> = {
  title: () => t('Majority'),
  parts: {},
  marks: {},
  handles: {},
  facts: ({ now }) => ({ now }),
  verdict: () => ({ parts: rich('Nothing has happened yet.'), hues: [] }),
  text: () => [],
};
