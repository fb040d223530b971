// Draws the card of the client that sends the load, with its controls.

import type { ReactNode } from 'react';
import { senderWords } from '../../../../projections/pictures/cluster/traffic/traffic-words.ts';
import { lazily } from '../../../components/lazy-component.ts';
import { Loading } from '../../../components/loading.tsx';
import { StoreCard } from '../../../drawing/store-card.tsx';
import { boxIn, isNarrow } from '../layout/layout.ts';
import type { DrawnCluster } from '../layout/lines.ts';
import { styleOf } from '../parts/place.ts';
import { SenderName } from './sender-name.tsx';
import { Skipped } from './skipped.tsx';
import { controlLines } from './traffic-layout.ts';

const TrafficControls = lazily(() => import('./traffic-controls.tsx'), 'TrafficControls');

type Props = DrawnCluster & { readonly canSteer: boolean };

export function ClientsCard({ overview, layout: { plan, boxes }, canSteer }: Props): ReactNode {
  const sender = overview.traffic?.sender;
  if (!sender) return null;
  const { client, status, load } = sender;
  const { width } = boxIn(plan.boxes, client);
  const label = (
    <>
      <SenderName client={client}>{senderWords(sender)}</SenderName>
      <Skipped rate={sender.skipped} isShort={isNarrow(width)} />
    </>
  );
  const lines = controlLines(width, load);
  return (
    <StoreCard
      look={status}
      isNode
      className="actor traffic-card"
      style={styleOf(boxIn(boxes, client))}
      data-names={`client:${client}`}
    >
      {canSteer && status === 'up' && load !== null ? (
        <Loading whileLoading={label}>
          <TrafficControls {...sender} load={load} lines={lines} />
        </Loading>
      ) : (
        label
      )}
    </StoreCard>
  );
}
