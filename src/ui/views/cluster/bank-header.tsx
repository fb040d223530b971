// The bar above the picture while keys are pinned: each client's transfer button, a kill button, and the accounts menu.

import type { ReactNode } from 'react';
import type { Bytes } from '../../../base/bytes.ts';
import { t } from '../../../language/translate.ts';
import { moveWords, startTransfer, tellersOf } from '../../actions/move-money.ts';
import { useOpening } from '../../actions/open-bank.ts';
import { useScreenKind } from '../../components/use-size.ts';
import { Button } from '../../components/button.tsx';
import { PictureHead } from '../../drawing/picture-head.tsx';
import { useLive, useModel } from '../../state/cluster/live.ts';
import { select } from '../../state/selection/viewer-store.ts';
import { AccountsMenu } from './accounts-menu.tsx';

interface Props {
  readonly keys: readonly Bytes[];
  readonly phone: boolean;
}

export function BankHeader({ keys, phone }: Props): ReactNode {
  const live = useLive();
  const tellers = useModel((world) => tellersOf(world, keys), [keys]);
  const isOpening = useOpening((state) => state.isOpening);
  const [first] = tellers;
  const { narrow } = useScreenKind();
  const killWords = first && t('Kill {client} at a step', { client: first.client });
  return (
    <PictureHead title={phone ? undefined : t('The bank')}>
      {tellers.map(
        ({ client, move, dead, busy }) =>
          move !== null && (
            <Button
              key={client}
              look="small"
              disabled={dead || busy || isOpening}
              onClick={() => void startTransfer(live, client)}
            >
              {client}: {moveWords(move)}
            </Button>
          ),
      )}
      {first?.move && !phone && (
        <Button
          look="small"
          icon="kill"
          hint={narrow ? killWords : undefined}
          disabled={isOpening}
          onClick={() => select({ type: 'dying', client: first.client })}
        >
          {narrow ? undefined : killWords}
        </Button>
      )}
      <AccountsMenu />
    </PictureHead>
  );
}
