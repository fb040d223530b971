// Shows the total of the bank accounts, or two totals while a read would return something other than what is stored.

import type { ReactNode } from 'react';
import type { Bytes } from '../../../base/bytes.ts';
import { t } from '../../../language/translate.ts';
import { bankOf } from '../../../projections/topics/bank/bank.ts';
import { totalsOf, wrongTotal } from '../../../projections/topics/bank/totals.ts';
import { useStageModel } from '../../state/cluster/live.ts';
import { useIsAhead, useScene } from '../../state/lesson/scene-store.ts';

/** Whether a lesson is asking a question or playing toward the answer. */
export const useIsAnswerPending = (): boolean =>
  useScene(({ scene, asking, phase }) => scene !== null && (asking || phase === 'running'));

interface Props {
  /** These keys are not encoded. */
  readonly keys: readonly Bytes[];
  /** Whether to show both totals even when they agree. */
  readonly hasBoth?: boolean;
}

/** Scales with the font size of the enclosing element. */
export function Totals({ keys, hasBoth = false }: Props): ReactNode {
  const { totals, seen } = useStageModel(
    (world, now) => {
      const bank = bankOf(world, now, keys);
      return { totals: totalsOf(bank), seen: wrongTotal(world, bank) };
    },
    [keys],
  );
  const isSecret = useIsAnswerPending();
  const hidesRead = useIsAhead('mark:total') || isSecret;
  // Without the second total, the first would look like lost money.
  if (totals === null || (hidesRead && totals.verdict === 'differ')) return null;
  const { stored, read, verdict } = totals;
  const isMisled = seen !== null && verdict === 'same' && !hasBoth;
  // The tiles already show the stored values, so their sum gives nothing away.
  const isOne = verdict === 'same' && !hasBoth && !isSecret && !isMisled;
  return (
    <dl className="totals">
      <div data-names={isOne ? 'mark:total' : undefined}>
        <dt>{isOne ? t('Total') : t('Stored right now')}</dt>
        <dd>{stored}</dd>
      </div>
      {isMisled && (
        <div data-read="bad">
          <dt>{t('What {client} has read', { client: seen.client })}</dt>
          <dd>{seen.sum}</dd>
        </div>
      )}
      {!isOne && !isMisled && !hidesRead && (
        <div data-names="mark:total" data-read={verdict}>
          <dt>{t('What any new read returns')}</dt>
          <dd>{read}</dd>
        </div>
      )}
    </dl>
  );
}
