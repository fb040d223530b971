// Words the problem with a line of a script or a lesson.

import { paragraph, t } from '../../language/translate.ts';

export const inLine = (number: number, problem: string): string =>
  t('Line {number}: {problem}', { number, problem });

/** Follows a problem with the values of its condition's parts, as in “leader('r1') is 's2'.” */
export const withValues = (
  problem: string,
  parts: readonly { readonly text: string; readonly value: string }[],
): string =>
  paragraph([
    problem,
    ...parts.map(({ text, value }) => t('{expression} is {value}.', { expression: text, value })),
  ]);

export const lineFailure = (line: string, reason: string): string =>
  t('{line} — {reason}', { line, reason });
