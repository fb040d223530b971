// The cards above the stores: each client with the steps of its request, and PD with its members.

import type { ReactNode } from 'react';
import { t } from '../../../../language/translate.ts';
import {
  isSending,
  type ClientCard,
  type PdCard,
} from '../../../../projections/pictures/cluster/parts.ts';
import { nodeName, series } from '../../../../projections/state/format.ts';
import { PD_NODE } from '../../../../tikv/ids.ts';
import { useScreenKind } from '../../../components/use-size.ts';
import type { Box } from '../../../drawing/geometry.ts';
import { useInScene } from '../../../state/lesson/scene-store.ts';
import { captionWidth, clientFace, isLow, isOneLine, pdCaption } from '../layout/actors-layout.ts';
import { boxIn, idOf, type Boxes } from '../layout/layout.ts';
import type { DrawnCluster } from '../layout/lines.ts';
import { StoreCard } from '../../../drawing/store-card.tsx';
import { namesOf, styleOf } from './place.ts';
import { Senders } from './senders.tsx';
import { useSelectedNode } from './store-frames.tsx';

/** Cards narrower than this omit their static labels. */
const MIN_WIDTH = 124;

export const Actors = ({ overview: { clients, senders, pd }, layout }: DrawnCluster): ReactNode => (
  <div role="group" aria-label={t('Clients and the placement driver')}>
    {clients
      .filter(({ node }) => layout.boxes.has(node))
      .filter((client) => !(isSending(client) && layout.boxes.has(idOf.senders)))
      .map((client) => (
        <Client
          key={client.node}
          client={client}
          box={boxIn(layout.boxes, client.node)}
          isPlain={layout.plan.detail === 'plain'}
        />
      ))}
    {senders && layout.boxes.has(idOf.senders) && (
      <Senders card={senders} clients={clients.filter(isSending)} boxes={layout.boxes} />
    )}
    {pd !== null && layout.boxes.has(idOf.pd) && <Pd pd={pd} boxes={layout.boxes} />}
  </div>
);

interface ClientProps {
  readonly client: ClientCard;
  readonly box: Box;
  /** Whether to spell out “Client”, because a beginner does not yet know what c1 means. */
  readonly isPlain: boolean;
}

function Client({ client, box, isPlain }: ClientProps): ReactNode {
  const { node, name = node, status, doing, steps } = client;
  const { caption, start, steps: shown } = clientFace(client, box);
  // On a phone, do not make the transaction a separate button, because the card is too small for two touch targets.
  const startTs = useScreenKind().phone || shown.length === 0 ? null : client.startTs;
  const isSelected = useSelectedNode() === node;
  const isInline = isOneLine(box);
  const showsPrompt = !useInScene() && client.phase === 'idle' && box.width >= MIN_WIDTH;
  const isChip = caption === '' && shown.length === 0;
  const does = series([doing, ...(startTs === null ? steps.map(({ words }) => words) : [])]);
  const title = t('Client {name}', { name });
  const showsTitle =
    isPlain && name === node && start === 0 && captionWidth(title, doing) <= box.width;
  const chips = shown.map(({ index, words, state, width, fontSize }) => (
    <span
      key={index}
      className="step-chip ellipsis"
      style={{ width, fontSize }}
      data-state={state}
      data-large={client.isLarge}
    >
      {words}
    </span>
  ));
  return (
    <StoreCard
      look={status}
      isNode
      className="actor"
      style={styleOf(box)}
      data-names={`client:${node}`}
      data-inline={isInline || undefined}
      data-low={isLow(box) || undefined}
      data-chip={isChip || undefined}
    >
      <button
        type="button"
        className="actor-main"
        aria-label={
          name === node ? t('Client {name}: {does}', { name, does }) : series([name, does])
        }
        aria-pressed={isSelected}
        title={does}
        disabled={node === ''}
        data-node={node || undefined}
      >
        <span
          className="actor-head ellipsis"
          style={start > 0 && !isChip ? { width: start } : undefined}
        >
          <strong>{showsTitle ? title : name}</strong> {!(showsPrompt && isInline) && caption}
        </span>
        {startTs === null && (showsPrompt || shown.length > 0) && (
          <span className="actor-steps">
            {showsPrompt ? <span className="step-chip">{t('Write or read')}</span> : chips}
          </span>
        )}
      </button>
      {startTs !== null && (
        <button
          type="button"
          className="actor-steps"
          aria-label={t('Its transaction: {steps}', { steps: series(steps.map((it) => it.words)) })}
          data-txn={startTs}
        >
          {chips}
        </button>
      )}
    </StoreCard>
  );
}

const memberLabel = ({ name, words }: PdCard['members'][number]): string =>
  t('Placement driver {name}, {state}', { name, state: words });

function Pd({ pd, boxes }: { readonly pd: PdCard; readonly boxes: Boxes }): ReactNode {
  const { doing, tone, members } = pd;
  const selected = useSelectedNode();
  const box = boxIn(boxes, idOf.pd);
  const name = <strong>{nodeName(PD_NODE)}</strong>;
  const caption = pdCaption(pd, box);
  const card = {
    isNode: true,
    className: 'actor',
    style: styleOf(box),
    title: doing,
    'data-tone': tone,
  };
  if (members.length === 0) {
    const isChip = caption === '';
    const hasLines = !isChip && !isOneLine(box);
    return (
      <StoreCard
        {...card}
        look={pd.status}
        data-names={namesOf('pd', pd.node)}
        data-chip={isChip || undefined}
      >
        <button
          type="button"
          className="actor-main"
          aria-label={t('Placement driver: {does}', { does: doing })}
          aria-pressed={selected === pd.node}
          data-node={pd.node}
        >
          <span className={hasLines ? 'actor-head ellipsis' : 'actor-group ellipsis'}>
            {name} {hasLines ? box.width >= MIN_WIDTH && t('planner') : caption}
          </span>
          {hasLines && <span className="actor-doing">{caption}</span>}
        </button>
      </StoreCard>
    );
  }
  return (
    <StoreCard {...card} look="up" role="group" aria-label={t('PD’s members')} data-names="pd">
      <p className="actor-group ellipsis">
        {name} {caption}
      </p>
      {members.map((member) => (
        <button
          key={member.node}
          type="button"
          className="actor-member"
          style={styleOf(boxIn(boxes, member.node), box)}
          aria-label={memberLabel(member)}
          aria-pressed={selected === member.node}
          data-node={member.node}
          data-names={member.node}
          data-mark={member.status === 'up' ? member.role : member.status}
        >
          <strong>{member.name}</strong>
          <span className="ellipsis">{member.words}</span>
        </button>
      ))}
    </StoreCard>
  );
}
