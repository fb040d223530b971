// The row of one-click actions under the workbench's picture.

import { useState, type ReactNode } from 'react';
import { t } from '../../../language/translate.ts';
import { offerOf } from '../../../projections/explanations/actions/offers.ts';
import {
  runTry,
  type QuickAction,
  QUICK_ACTIONS,
  QUICK_ACTION_LABELS,
} from '../../actions/table/try-actions.ts';
import { Button } from '../../components/button.tsx';
import { Icon } from '../../components/icon.tsx';
import { useLive, useModel } from '../../state/cluster/live.ts';
import { closeTune, openTune, usePanels } from '../../state/selection/panels.ts';

export const ActionRow = (): ReactNode => (
  <section className="bench-actions" aria-label={t('Try')}>
    {QUICK_ACTIONS.map((type) => (
      <QuickActionButton key={type} type={type} />
    ))}
    <TuneButton />
  </section>
);

function TuneButton(): ReactNode {
  const isOpen = usePanels(({ isTuneOpen }) => isTuneOpen);
  return (
    <Button
      className="tune-button"
      aria-expanded={isOpen}
      data-on={isOpen}
      onClick={isOpen ? closeTune : openTune}
    >
      {t('Tune')}
      <Icon name="down" size={14} />
    </Button>
  );
}

/** Renders an action's button. It is never disabled: if the action is unavailable, hovering or clicking explains why. */
function QuickActionButton({ type }: { readonly type: QuickAction }): ReactNode {
  const { session } = useLive();
  // Compute the tooltip only on hover, because it searches the cluster's keys, which is expensive.
  const [isHovered, setHovered] = useState(false);
  const hint = useModel(
    (world) => {
      const offer = isHovered ? offerOf(world, { type }) : null;
      return offer && (offer.ok ? offer.hint : offer.reason);
    },
    [isHovered, type],
  );
  return (
    <Button
      hint={hint ?? QUICK_ACTION_LABELS[type]()}
      onPointerEnter={() => setHovered(true)}
      onPointerLeave={() => setHovered(false)}
      onFocus={() => setHovered(true)}
      onBlur={() => setHovered(false)}
      onClick={({ detail }) => {
        // Ignore the second click of a double click, except for writes, which may be repeated quickly.
        if (detail < 2 || type === 'write') void runTry(session, type);
      }}
    >
      {QUICK_ACTION_LABELS[type]()}
    </Button>
  );
}
