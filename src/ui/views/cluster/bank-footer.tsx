// The strip below the picture while keys are pinned. It shows their totals and, in a challenge, explains them.

import type { ReactNode } from 'react';
import type { Bytes } from '../../../base/bytes.ts';
import { t } from '../../../language/translate.ts';
import { narrateKeys } from '../../../projections/explanations/narrator/accounts.ts';
import { useOpening } from '../../actions/open-bank.ts';
import { px } from '../../drawing/place.ts';
import { useStageModel } from '../../state/cluster/live.ts';
import { useInScene, useIsAhead } from '../../state/lesson/scene-store.ts';
import { useHasVerdict } from '../../state/selection/picture-verdict.tsx';
import { Totals, useIsAnswerPending } from './account-totals.tsx';

interface Props {
  readonly keys: readonly Bytes[];
  readonly height: number;
}

export function BankFooter({ keys, height }: Props): ReactNode {
  const hasVerdict = useHasVerdict();
  const reason = useStageModel((world, now) => narrateKeys(world, now, keys)?.then ?? null, [keys]);
  const isInScene = useInScene();
  const isOpening = useOpening((state) => state.isOpening);
  const isAhead = useIsAhead('mark:total');
  // Hide the explanation if it would be a spoiler, or if the lesson or the workbench's headline already gives one.
  const isSilent = useIsAnswerPending() || isAhead || hasVerdict || !isInScene;
  return (
    <div className="bank-foot" style={{ height: px(height) }}>
      <Totals keys={keys} />
      {reason !== null && !isSilent && <p className="bank-reason">{reason}</p>}
      {isOpening && <p>{t('Each account gets a Region of its own …')}</p>}
    </div>
  );
}
