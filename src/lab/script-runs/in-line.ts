// Puts a file's line number before a problem.

import { t } from '../../language/translate.ts';

export const inLine = (number: number, problem: string): string =>
  t('Line {number}: {problem}', { number, problem });
