// Draws the card of the client that sends the load. Clicks and tools on its label apply to that client.

import type { ReactNode } from 'react';
import { t } from '../../../../language/translate.ts';
import { senderWords } from '../../../../projections/pictures/cluster/traffic/traffic-words.ts';
import { StoreCard } from '../../../drawing/store-card.tsx';
import { CONTROL } from '../grid/control-strip.ts';
import { boxIn, idOf, isNarrow } from '../layout/layout.ts';
import type { DrawnCluster } from '../layout/lines.ts';
import { styleOf } from '../parts/place.ts';
import { useSelectedNode } from '../parts/store-frames.tsx';
import { Skipped } from './skipped.tsx';

/** Beside the control, a narrower card needs small type for its words. */
const SMALL_BELOW = { steered: 170, usual: 400 };

export function ClientsCard({ overview, layout: { plan, boxes } }: DrawnCluster): ReactNode {
  const selected = useSelectedNode();
  const sender = overview.traffic?.sender;
  if (!sender) return null;
  const { client, status, load, isRunning, skipped } = sender;
  const { width } = boxIn(plan.boxes, client);
  const control = boxes.get(idOf.control);
  // Unless it is only a button, the control already says what traffic is sent, and how much of it is skipped.
  const isSteered =
    control !== undefined &&
    control.width > CONTROL.button &&
    load?.kind === 'traffic' &&
    isRunning &&
    status === 'up';
  const isSmall =
    width < (isSteered ? SMALL_BELOW.steered : SMALL_BELOW.usual) && control !== undefined;
  return (
    <StoreCard
      look={status}
      isNode
      className="actor traffic-card"
      style={styleOf(boxIn(boxes, client))}
      data-names={`client:${client}`}
      data-small={isSmall || undefined}
    >
      <button
        type="button"
        className="traffic-sender"
        title={t('Client {name}', { name: client })}
        aria-pressed={selected === client}
        data-node={client}
      >
        {isSteered ? t('{client} sends the traffic', { client }) : senderWords(sender)}
      </button>
      {!isSteered && !isSmall && <Skipped rate={skipped} isShort={isNarrow(width)} />}
    </StoreCard>
  );
}
