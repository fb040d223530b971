// Draws the nodes above the queues under traffic: the clients' card, and one line each for PD and the other clients.

import type { ReactNode } from 'react';
import { t } from '../../../../language/translate.ts';
import { senderWords } from '../../../../projections/pictures/cluster/traffic/traffic-words.ts';
import { nodeName, series } from '../../../../projections/state/format.ts';
import { PD_NODE } from '../../../../tikv/ids.ts';
import { lazily } from '../../../components/lazy-component.ts';
import { Loading } from '../../../components/loading.tsx';
import { StoreCard } from '../../../drawing/store-card.tsx';
import { boxIn, isNarrow } from '../layout/layout.ts';
import type { DrawnCluster } from '../layout/lines.ts';
import { namesOf, styleOf } from '../parts/place.ts';
import { useSelectedNode } from '../parts/store-frames.tsx';
import { SenderName } from './sender-name.tsx';
import { Skipped } from './skipped.tsx';
import { controlLines } from './traffic-layout.ts';

const TrafficControls = lazily(() => import('./traffic-controls.tsx'), 'TrafficControls');

type Props = DrawnCluster & { readonly canSteer: boolean };

export function TrafficActors(props: Props): ReactNode {
  const { clients, pd } = props.overview;
  const { boxes } = props.layout;
  const selected = useSelectedNode();
  const single = pd ? [{ ...pd, name: nodeName(PD_NODE), words: pd.doing }] : [];
  const others = [
    ...clients.map(({ node, status, doing, steps }) => {
      const step = steps.findLast(({ state }) => state !== 'to-do');
      const words = series([doing, ...(step ? [step.shortWords] : [])]);
      return { node, status, name: node, words, tone: 'plain', names: `client:${node}` };
    }),
    ...(pd?.members.length ? pd.members : single).map((it) => ({
      ...it,
      tone: pd?.tone,
      names: namesOf('pd', it.node),
    })),
  ];
  return (
    <div className="traffic-actors" role="group" aria-label={t('Clients and the placement driver')}>
      {others
        .filter(({ node }) => boxes.has(node))
        .map(({ node, status, name, words, tone, names }) => (
          <StoreCard
            key={node}
            look={status}
            isNode
            className="actor actor-line"
            style={styleOf(boxIn(boxes, node))}
            data-names={names}
            data-tone={tone}
          >
            <button
              type="button"
              className="actor-main"
              title={words}
              aria-pressed={selected === node}
              data-node={node}
            >
              <span className="actor-group ellipsis">
                <strong>{name}</strong> {words}
              </span>
            </button>
          </StoreCard>
        ))}
      <ClientsCard {...props} />
    </div>
  );
}

function ClientsCard({ overview, layout: { plan, boxes }, canSteer }: Props): ReactNode {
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
