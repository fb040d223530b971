// The figure Logs.

import { rich, t } from '../../../language/translate.ts';
import type { Figure } from '../kit/figure.ts';

export interface LogsFacts {
  readonly now: number;
}

export const LOGS: Figure<LogsFacts> = {
  title: () => t('Logs'),
  parts: {},
  marks: {},
  handles: {},
  facts: ({ now }) => ({ now }),
  verdict: () => ({ parts: rich('Nothing has happened yet.'), hues: [] }),
  text: () => [],
};
