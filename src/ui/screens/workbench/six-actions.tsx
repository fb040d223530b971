// The six actions in the row under the picture.

import { useState, type ReactNode } from 'react';
import { printWish } from '../../../lab/commands/print-wish.ts';
import { t } from '../../../language/translate.ts';
import { offerOf } from '../../../projections/explanations/actions/offers.ts';
import { type OneOfSix, SIX, SIX_LABELS } from '../../actions/table/try-actions.ts';
import { runLine } from '../../actions/tools.ts';
import { Button } from '../../components/button.tsx';
import { useLive, useModel } from '../../state/cluster/live.ts';

export const SixActions = (): ReactNode => (
  <section className="six-actions" aria-label={t('Try')}>
    {SIX.map((type) => (
      <OneAction key={type} type={type} />
    ))}
  </section>
);

/** A button that cannot work looks the same, and says why when it is pointed at or pressed. */
function OneAction({ type }: { readonly type: OneOfSix }): ReactNode {
  const { session } = useLive();
  // An offer searches the cluster's keys, so it is worked out only while its tooltip may be open.
  const [isPointed, setPointed] = useState(false);
  const hint = useModel(
    (world) => {
      const offer = isPointed ? offerOf(world, { type }) : null;
      return offer && (offer.ok ? offer.hint : offer.reason);
    },
    [isPointed, type],
  );
  return (
    <Button
      hint={hint ?? SIX_LABELS[type]()}
      onPointerEnter={() => setPointed(true)}
      onPointerLeave={() => setPointed(false)}
      onFocus={() => setPointed(true)}
      onBlur={() => setPointed(false)}
      onClick={({ detail }) => {
        // A double click is one action, but several keys may be written in quick succession.
        if (detail < 2 || type === 'write') void runLine(session, printWish({ type }));
      }}
    >
      {SIX_LABELS[type]()}
    </Button>
  );
}
