// The row of one-click actions under the workbench's picture.

import { useState, type ReactNode } from 'react';
import { t } from '../../../language/translate.ts';
import { offerOf } from '../../../projections/explanations/actions/offers.ts';
import { trafficAction } from '../../actions/table/cluster-actions.ts';
import { perform } from '../../actions/table/action.ts';
import { runTry, type Try, TRIES, TRY_LABELS } from '../../actions/table/try-actions.ts';
import { Button } from '../../components/button.tsx';
import { useLive, useModel, useSessionState } from '../../state/cluster/live.ts';
import { useScene } from '../../state/lesson/scene-store.ts';

export const ActionRow = (): ReactNode => (
  <section className="bench-actions" aria-label={t('Try')}>
    {TRIES.map((type) => (
      <OneAction key={type} type={type} />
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

/** An unavailable action is not disabled. It explains why it cannot run when it is hovered or pressed. */
function OneAction({ type }: { readonly type: Try }): ReactNode {
  const { session } = useLive();
  // Computing an offer searches the cluster's keys, so do it only while the tooltip may be open.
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
      hint={hint ?? TRY_LABELS[type]()}
      onPointerEnter={() => setPointed(true)}
      onPointerLeave={() => setPointed(false)}
      onFocus={() => setPointed(true)}
      onBlur={() => setPointed(false)}
      onClick={({ detail }) => {
        // Ignore the second click of a double click, except for writes, which may be repeated quickly.
        if (detail < 2 || type === 'write') void runTry(session, type);
      }}
    >
      {TRY_LABELS[type]()}
    </Button>
  );
}
