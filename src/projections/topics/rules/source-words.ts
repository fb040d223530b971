// Where a rule comes from, as the console and the page name it.

import { t } from '../../../language/translate.ts';
import type { AnyRule } from '../../../tikv/rules/rule.ts';

/** The place in a paper, if any, then the repository and function: `Raft §5.4.1 · raft-rs is_up_to_date`. */
export function sourceWords({ paper, source }: Pick<AnyRule, 'paper' | 'source'>): string {
  const code = source === null ? t('Loom’s own rule') : source.split(' ').toSpliced(1, 1).join(' ');
  return paper === undefined ? code : `${paper} · ${code}`;
}
