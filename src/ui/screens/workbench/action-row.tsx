// The row of one-click actions under the workbench's picture.

import { useState, type ReactNode } from 'react';
import { t } from '../../../language/translate.ts';
import { offerOf } from '../../../projections/explanations/actions/offers.ts';
import { trafficAction } from '../../actions/table/cluster-actions.ts';
import { perform } from '../../actions/table/action.ts';
import {
  runTry,
  type QuickAction,
  QUICK_ACTIONS,
  QUICK_ACTION_LABELS,
} from '../../actions/table/try-actions.ts';
import { Button } from '../../components/button.tsx';
import { useLive, useModel, useSessionState } from '../../state/cluster/live.ts';
import { useScene } from '../../state/lesson/scene-store.ts';

export const ActionRow = (): ReactNode => (
  <section className="bench-actions" aria-label={t('Try')}>
    {QUICK_ACTIONS.map((type) => (
      <QuickActionButton key={type} type={type} />
    ))}
    <TrafficButton />
  </section>
);

function TrafficButton(): ReactNode {
  const live = useLive();
  const state = useSessionState();
  const isWatched = useScene(({ watched }) => watched !== null);
  if (isWatched) return null;
  const action = trafficAction(state);
  return (
    <Button
      hint={action.unavailable ?? action.hint}
      aria-pressed={state.cluster?.isTraffic === true}
      onClick={({ detail }) => detail < 2 && perform(live, action)}
    >
      {state.cluster?.isTraffic ? action.label : t('Traffic')}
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
