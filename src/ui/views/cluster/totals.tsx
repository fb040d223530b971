// The total of some accounts. It becomes two totals while a read would return something other than what is stored.

import type { ReactNode } from 'react';
import type { Bytes } from '../../../base/bytes.ts';
import { t } from '../../../language/translate.ts';
import { bankOf } from '../../../projections/bank/bank.ts';
import { totalsOf } from '../../../projections/bank/totals.ts';
import { useStageModel } from '../../state/cluster/live.ts';
import { useIsAhead, useScene } from '../../state/lesson/scene-store.ts';

/** A lesson is asking a question, or is on its way to the answer. */
export const useIsSecret = (): boolean =>
  useScene(({ scene, asking, phase }) => scene !== null && (asking || phase === 'running'));

interface Props {
  /** These keys are not encoded. */
  readonly keys: readonly Bytes[];
  /** It shows both totals even while they agree. */
  readonly hasBoth?: boolean;
}

/** Its size follows the font size of the element around it. */
export function Totals({ keys, hasBoth = false }: Props): ReactNode {
  const totals = useStageModel((world, now) => totalsOf(bankOf(world, now, keys)), [keys]);
  const isSecret = useIsSecret();
  const hidesRead = useIsAhead('mark:total') || isSecret;
  if (totals === null) return null;
  const { stored, read, verdict } = totals;
  // The tiles show what is stored anyway, so that sum gives no answer away.
  const isOne = verdict === 'same' && !hasBoth && !isSecret;
  return (
    <dl className="totals">
      <div data-names={isOne ? 'mark:total' : undefined}>
        <dt>{isOne ? t('Total') : t('Stored right now')}</dt>
        <dd>{stored}</dd>
      </div>
      {!isOne && !hidesRead && (
        <div data-names="mark:total" data-read={verdict}>
          <dt>{t('What any new read returns')}</dt>
          <dd>{read}</dd>
        </div>
      )}
    </dl>
  );
}
