// Shows the total of the bank example's accounts, or two totals if a read would differ from what is stored.

import type { ReactNode } from 'react';
import type { Bytes } from '../../../base/bytes.ts';
import { t } from '../../../language/translate.ts';
import { bankOf } from '../../../projections/topics/bank/bank.ts';
import { totalsOf, wrongTotal } from '../../../projections/topics/bank/totals.ts';
import { useStageModel } from '../../state/cluster/live.ts';
import { useIsAhead, useScene } from '../../state/lesson/scene-store.ts';

/** Whether a lesson is asking a question or playing a step, which may reveal the answer. */
export const useIsAnswerPending = (): boolean =>
  useScene(({ scene, asking, phase }) => scene !== null && (asking || phase === 'running'));

interface Props {
  /** The accounts, as user keys without encoding. */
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
  // If the totals differ and the read total is hidden, hide both. The stored one alone would suggest that money was lost.
  if (totals === null || (hidesRead && totals.verdict === 'differ')) return null;
  const { stored, read, verdict } = totals;
  const showsWrongRead = seen !== null && verdict === 'same' && !hasBoth;
  // Whether to show a single total. The stored sum is never a spoiler, because its values are already on screen.
  const isSingle = verdict === 'same' && !hasBoth && !isSecret && !showsWrongRead;
  return (
    <dl className="totals">
      <div data-names={isSingle ? 'mark:total' : undefined}>
        <dt>{isSingle ? t('Total') : t('Stored right now')}</dt>
        <dd>{stored}</dd>
      </div>
      {showsWrongRead && (
        <div data-read="bad">
          <dt>{t('What {client} has read', { client: seen.client })}</dt>
          <dd>{seen.sum}</dd>
        </div>
      )}
      {!isSingle && !showsWrongRead && !hidesRead && (
        <div data-names="mark:total" data-read={verdict}>
          <dt>{t('What any new read returns')}</dt>
          <dd>{read}</dd>
        </div>
      )}
    </dl>
  );
}
