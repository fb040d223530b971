// A merge in words.

import { t } from '../../../language/translate.ts';
import { spanning } from '../../../tikv/raftstore/merge.ts';
import { rangeWords } from '../cluster/region.ts';
import type { MergeMark } from '../../state/timeline.ts';

export function mergeSentence({ source, target, frozenAt, mergedAt, endedAt }: MergeMark): string {
  if (endedAt === null)
    return t('Region {source} is merging into Region {target}.', {
      source: source.id,
      target: target.id,
    });
  if (mergedAt !== null)
    return t('One Region now holds {range}.', { range: rangeWords(spanning(target, source)) });
  return frozenAt === null
    ? t('PD gave up merging Region {source} into Region {target}.', {
        source: source.id,
        target: target.id,
      })
    : t('The merge was rolled back. R{source} is serving again.', { source: source.id });
}
