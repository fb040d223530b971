// The one picture of a Region's stores: their cards, the clients and PD, the lanes with their messages, and a sentence.

import { useMemo, type ReactNode } from 'react';
import { NONE } from '../../../base/lists.ts';
import { useTouch } from '../controls/use-touch.ts';
import { Patterns } from '../../drawing/patterns.tsx';
import type { Size } from '../../components/use-size.ts';
import { useViewer } from '../../state/selection/viewer-store.ts';
import { MemberCard } from '../pd/member-card.tsx';
import { everyPlace, type ClusterNodes } from '../ring/arrangements.ts';
import { obstaclesOf, type ClusterLayout } from '../ring/cluster-layout.ts';
import { LanesView } from '../ring/lanes-view.tsx';
import { MessageLayer, type MessageLayerProps } from '../ring/message-layer.tsx';
import { ClientCard, PdCard } from '../ring/side-cards.tsx';
import { TOO_FAST, useTempo } from '../../state/cluster/tempo.ts';
import type { CardsModel } from './card-model.ts';
import type { CardPart } from './large-card.tsx';
import { LearnStoreCard } from './learn-card.tsx';
import { Middle } from './middle.tsx';
import { verdictOf } from './middle-words.ts';
import { PictureVerdict } from '../../state/selection/picture-verdict.tsx';

/** How the stores stand to a question, by their names. */
export type Parts = Readonly<
  Record<string, { readonly part: CardPart; readonly tag: string | null }>
>;

export interface QuestionProps {
  readonly parts?: Parts | undefined;
  /** It is called in place of selecting a store or using a tool. */
  readonly onAnswer?: ((node: string) => void) | undefined;
}

interface Props extends Size, QuestionProps {
  readonly label: string;
  readonly model: CardsModel;
  readonly layout: ClusterLayout;
  /** How much is written beside messages. With null, they are not drawn. */
  readonly messages: MessageLayerProps['words'] | null;
  /** The sentence is the verdict below the picture, and not among the cards. */
  readonly hasVerdict?: boolean;
  readonly takesRequests?: boolean;
  readonly busy?: readonly string[];
  readonly leastType?: number;
  /** What is drawn under the lanes, and on top of everything. */
  readonly under?: ReactNode;
  readonly children?: ReactNode;
}

/** The nodes of a model, as the same object for as long as they are the same. */
export function useNodes({ cards, clients = NONE, pd, members = NONE }: CardsModel): ClusterNodes {
  const namesOf = (each: readonly { readonly node: string }[]) => each.map(({ node }) => node);
  const key = JSON.stringify({
    stores: namesOf(cards),
    clients: namesOf(clients),
    pd: pd?.node ?? null,
    members: namesOf(members),
  });
  return useMemo(() => JSON.parse(key) as ClusterNodes, [key]);
}

export function CardsPicture(props: Props) {
  const { width, height, model, layout, parts, onAnswer, messages } = props;
  const tool = useViewer((viewer) => viewer.tool);
  const selection = useViewer((viewer) => viewer.selection);
  const { chooseNode, chooseLink } = useTouch(tool);
  const selected = selection?.type === 'node' ? selection.node : null;
  const said = {
    title: model.title,
    sentences: model.sentences,
    keepsLast: model.keepsLast ?? false,
  };
  const boxes = new Map(everyPlace(layout).map(({ node, box }) => [node, box]));
  const placed = <Card extends { readonly node: string }>(cards: readonly Card[] = NONE) =>
    cards.flatMap((card) => {
      const box = boxes.get(card.node);
      const isSelected = card.node === selected;
      return box === undefined ? [] : { card, box, selected: isSelected, onChoose: chooseNode };
    });
  return (
    <svg
      className={`ring card-ring ${tool === null ? '' : 'tool-in-hand'}`}
      viewBox={`0 0 ${width} ${height}`}
      role="group"
      aria-label={props.label}
    >
      <Patterns prefix="ring" />
      {props.under}
      <LanesView
        lanes={layout.lanes}
        links={model.links}
        busy={props.busy ?? NONE}
        selected={selection?.type === 'link' ? selection : null}
        onChoose={chooseLink}
      />
      {props.hasVerdict === true ? (
        <PictureVerdict verdict={verdictOf(said)} />
      ) : (
        <Middle layout={layout} {...said} />
      )}
      {placed(model.clients).map((side) => (
        <ClientCard key={side.card.node} {...side} takesRequests={props.takesRequests ?? false} />
      ))}
      {placed(model.cards).map(({ card, box, selected: isSelected }) => {
        const { part = null, tag = null } = parts?.[card.node] ?? {};
        return (
          <LearnStoreCard
            key={card.node}
            card={card}
            box={box}
            part={part}
            tag={tag}
            isSelected={isSelected}
            least={props.leastType}
            onChoose={onAnswer !== undefined && part === 'option' ? onAnswer : chooseNode}
          />
        );
      })}
      {placed(model.members).map((side) => (
        <MemberCard key={side.card.node} {...side} />
      ))}
      {placed(model.pd ? [model.pd] : []).map((side) => (
        <PdCard key={side.card.node} {...side} />
      ))}
      {messages !== null && (
        <Messages layout={layout} width={width} height={height} words={messages} />
      )}
      {props.children}
    </svg>
  );
}

interface MessagesProps extends Size, Pick<MessageLayerProps, 'words'> {
  readonly layout: ClusterLayout;
}

function Messages({ layout, width, height, words }: MessagesProps) {
  const { playing, rate, heartbeats, messages } = useTempo();
  const area = useMemo(() => ({ x: 0, y: 0, width, height }), [width, height]);
  const obstacles = useMemo(() => obstaclesOf(layout), [layout]);
  return (
    <MessageLayer
      lanes={layout.lanes}
      radius={layout.radius}
      area={area}
      obstacles={obstacles}
      words={playing && rate > 500_000 ? 'none' : words}
      heartbeats={heartbeats}
      hidden={!messages}
      crossFor={Math.max(120_000, Math.min(rate, TOO_FAST) * 1.2)}
      still={!playing}
    />
  );
}
