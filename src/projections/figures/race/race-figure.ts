// The figure Race.

import { rich, t } from '../../../language/translate.ts';
import type { Figure } from '../kit/figure.ts';

export interface RaceFacts {
  readonly now: number;
}

export const RACE: Figure<RaceFacts> = {
  title: () => t('Race'),
  parts: {},
  marks: {},
  handles: {},
  facts: ({ now }) => ({ now }),
  verdict: () => ({ parts: rich('Nothing has happened yet.'), hues: [] }),
  text: () => [],
};
