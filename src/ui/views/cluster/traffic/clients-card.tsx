// Draws the card of the client that sends the load. Clicks and tools on its label apply to that client.

import type { ReactNode } from 'react';
import { t } from '../../../../language/translate.ts';
import { senderWords } from '../../../../projections/pictures/cluster/traffic/traffic-words.ts';
import { StoreCard } from '../../../drawing/store-card.tsx';
import { boxIn, idOf, isNarrow } from '../layout/layout.ts';
import type { DrawnCluster } from '../layout/lines.ts';
import { styleOf } from '../parts/place.ts';
import { useSelectedNode } from '../parts/store-frames.tsx';
import { Skipped } from './skipped.tsx';

export function ClientsCard({ overview, layout: { plan, boxes } }: DrawnCluster): ReactNode {
  const selected = useSelectedNode();
  const sender = overview.traffic?.sender;
  if (!sender) return null;
  const { client, status, load, isRunning, skipped } = sender;
  const { width } = boxIn(plan.boxes, client);
  const hasControl = boxes.has(idOf.control);
  // The control already says what traffic is sent, and how much of it is skipped.
  const isSteered = hasControl && load?.kind === 'traffic' && isRunning && status === 'up';
  return (
    <StoreCard
      look={status}
      isNode
      className="actor traffic-card"
      style={styleOf(boxIn(boxes, client))}
      data-names={`client:${client}`}
      data-small={(hasControl && (!isSteered || width < 170)) || undefined}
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
      {!hasControl && <Skipped rate={skipped} isShort={isNarrow(width)} />}
    </StoreCard>
  );
}
