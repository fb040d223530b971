// The picture of lessons and of the first visit: a few large cards, the links between them, and one sentence in the middle.

import { memo, useMemo } from 'react';
import type { RefusedVote } from '../../../projections/raft/refused-vote.ts';
import { nodeName } from '../../../projections/state/format.ts';
import { Patterns } from '../../kit/patterns.tsx';
import { typeScale, useScreenKind, useSize } from '../../kit/use-size.ts';
import { layoutCards, type ClusterLayout } from '../ring/cluster-layout.ts';
import { MemberCard } from '../pd/member-card.tsx';
import { ClientCard, PdCard } from '../ring/side-cards.tsx';
import { useToolTargets, useTouch } from '../../controls/faults/use-touch.ts';
import type { Lane, Lanes } from '../../kit/lane-route.ts';
import { LanesView, pathOf } from '../ring/lanes-view.tsx';
import { MessageLayer } from '../ring/message-layer.tsx';
import { laneLength, spotOn } from '../../kit/message-path.ts';
import { wrapped } from '../../kit/text-width.ts';
import { useTempo } from '../ring/tempo.ts';
import { isChallengeOpen, useInScene, useScene } from '../../world/scene-store.ts';
import { useSessionState, useStageModel, type Make } from '../../world/live.ts';
import { useViewer } from '../../viewer/viewer-store.ts';
import {
  cardsModel,
  sceneCardsModel,
  type CardsModel,
  type SceneCardsModel,
} from './card-model.ts';
import type { CardPart } from './large-card.tsx';
import { LearnStoreCard } from './learn-card.tsx';

/** How the stores stand to a question; by their names. */
export type Parts = Readonly<
  Record<string, { readonly part: CardPart; readonly tag: string | null }>
>;

const NO_PARTS: Parts = {};
const NOTHING: readonly string[] = [];

interface Props {
  readonly parts?: Parts;
  /** Two arrows that tell of it. */
  readonly refusal?: RefusedVote | null;
  /** In place of choosing a store or using a tool. */
  readonly onAnswer?: ((node: string) => void) | undefined;
}

export function CardStage(props: Props) {
  const [ref, size] = useSize<HTMLDivElement>();
  const type = typeScale();
  const targets = useToolTargets();
  return (
    <div className="card-stage stage" ref={ref} data-tool-on={targets}>
      {size !== null && <Cards {...props} width={size.width / type} height={size.height / type} />}
    </div>
  );
}

/** Where the cards stand, their lanes, and the sentence in the middle. */
type CardsLayout = Omit<ClusterLayout, 'size' | 'clients' | 'pd' | 'members'> &
  Partial<Pick<ClusterLayout, 'clients' | 'pd' | 'members'>>;

/** The first visit and the wall of a talk show stores alone. */
type Cast = CardsModel & Partial<SceneCardsModel>;

const listOf = (names: string): string[] => (names === '' ? [] : names.split(' '));

/** For stages on which the usual cards would touch. The last three are compact cards. */
const SMALLER = [
  [240, 118],
  [170, 118],
  [170, 76],
  [140, 76],
  [112, 76],
] as const;

const Cards = memo(function Cards({
  width,
  height,
  ...others
}: Props & { width: number; height: number }) {
  const { phone } = useScreenKind();
  const inChallenge = useScene(isChallengeOpen);
  const make = useInScene() ? sceneCardsModel : cardsModel;
  const model = useStageModel<Cast>(make, [make]);
  const names = model.cards.map(({ node }) => node).join(' ');
  const clients = model.clients?.map(({ node }) => node).join(' ') ?? '';
  const pd = model.pd?.node ?? null;
  const members = model.members?.map(({ node }) => node).join(' ') ?? '';
  const layout = useMemo(() => {
    const narrow = width < 760;
    const many = names.split(' ').length > 3;
    const card: readonly [number, number] = narrow
      ? [Math.min(240, (width - 40) / 2), height < 350 ? 118 : 140]
      : many
        ? [240, 128]
        : [width < 900 ? 290 : 328, height < 620 ? 136 : 148];
    const side = narrow ? 12 : 40;
    // A challenge has its referee above the picture, and no tags over its cards.
    const roomy = Math.min(84, Math.max(60, height * 0.09));
    const top = inChallenge ? (phone ? 9 : 16) : phone || (narrow && height < 520) ? 23 : roomy;
    const least = inChallenge ? 16 : 56;
    const foot = phone ? 9 : Math.max(least, Math.min(height * 0.17, height - 560));
    const area = { x: side, y: top, width: width - 2 * side, height: height - top - foot };
    return layoutCards(
      { stores: listOf(names), clients: listOf(clients), pd, members: listOf(members) },
      area,
      {
        card,
        smaller: SMALLER.filter(([wide]) => wide <= card[0]),
        widest: 320,
        radius: 10,
      },
    );
  }, [names, clients, pd, members, width, height, phone, inChallenge]);
  return (
    <CardsPicture {...others} width={width} height={height} layout={layout} make={make} lines />
  );
});

interface PictureProps extends Props {
  readonly width: number;
  readonly height: number;
  readonly layout: CardsLayout;
  /** Words beside messages, and a second sentence in the middle. */
  readonly lines: boolean;
  readonly make?: Make<Cast>;
}

export function CardsPicture(props: PictureProps) {
  const {
    parts = NO_PARTS,
    refusal = null,
    onAnswer,
    width,
    height,
    layout,
    lines,
    make = cardsModel,
  } = props;
  const model = useStageModel<Cast>(make, [make]);
  const tool = useViewer((viewer) => viewer.tool);
  const { chooseNode, chooseLink } = useTouch(tool);
  const { playing, rate, heartbeats, messages } = useTempo();
  const { phone } = useScreenKind();
  const byNode = new Map(model.cards.map((card) => [card.node, card]));
  const { centre } = layout;
  // A lesson says so in its column.
  const isHome = useScene(({ scene }) => scene === null);
  const isPaused = !useSessionState().playing && isHome;
  const obstacles = useMemo(
    () => [
      ...[...layout.stores, ...(layout.clients ?? [])].map(({ box }) => box),
      ...(centre === null || phone
        ? []
        : [{ x: centre.x - 125, y: centre.y - 34, width: 250, height: 90 }]),
    ],
    [layout, centre, phone],
  );
  return (
    <svg
      className={`ring card-ring ${tool === null ? '' : 'tool-in-hand'}`}
      viewBox={`0 0 ${width} ${height}`}
      role="group"
      aria-label={`${model.cards.length} stores`}
    >
      <Patterns prefix="ring" />
      <LanesView lanes={layout.lanes} links={model.links} busy={NOTHING} onChoose={chooseLink} />
      {centre !== null && !phone && (
        <g
          className="learn-centre"
          data-low={(lines && height < 720) || undefined}
          transform={`translate(${centre.x} ${centre.y})`}
        >
          <text className="learn-centre-head" y={-6}>
            {isPaused ? 'Paused' : model.title}
          </text>
          {(lines ? model.sentences : [])
            .flatMap((sentence) => wrapped(sentence, 16, centre.width))
            .map((line, i) => (
              <text key={line} className="learn-centre-line" y={22 + i * 23}>
                {line}
              </text>
            ))}
        </g>
      )}
      <Sides model={model} layout={layout} onChoose={chooseNode} />
      {layout.stores.map(({ node, box }) => {
        const card = byNode.get(node);
        const { part = null, tag = null } = parts[node] ?? {};
        return (
          card && (
            <LearnStoreCard
              key={node}
              card={card}
              box={box}
              part={part}
              tag={tag}
              onChoose={onAnswer !== undefined && part === 'option' ? onAnswer : chooseNode}
            />
          )
        );
      })}
      {refusal === null ? (
        <MessageLayer
          lanes={layout.lanes}
          radius={layout.radius}
          area={{ x: 0, y: 0, width, height }}
          obstacles={obstacles}
          words={!lines || (playing && rate > 500_000) ? 'none' : 'plain'}
          heartbeats={heartbeats}
          hidden={!messages}
          crossFor={Math.max(120_000, Math.min(rate, 2_000_000) * 1.2)}
          still={!playing}
        />
      ) : (
        <Refusal {...refusal} lanes={layout.lanes} />
      )}
    </svg>
  );
}

interface SidesProps {
  readonly model: Cast;
  readonly layout: CardsLayout;
  readonly onChoose: (node: string) => void;
}

function Sides({ model, layout, onChoose }: SidesProps) {
  const common = { selected: false, onChoose };
  return (
    <>
      {model.clients?.map((card, i) => {
        const box = layout.clients?.[i]?.box;
        return box && <ClientCard key={card.node} card={card} box={box} {...common} />;
      })}
      {model.members?.map((card, i) => {
        const box = layout.members?.[i]?.box;
        return box && <MemberCard key={card.node} card={card} box={box} {...common} />;
      })}
      {model.pd && layout.pd && <PdCard card={model.pd} box={layout.pd.box} {...common} />}
    </>
  );
}

/** Read from top to bottom: who asked, and what it heard. */
function Refusal({ candidate, voter, lanes }: RefusedVote & { lanes: Lanes }) {
  const asked = lanes.get(`${candidate}>${voter}`);
  const answered = lanes.get(`${voter}>${candidate}`);
  if (asked === undefined || answered === undefined) return null;
  const isAbove = spotOn(asked, 0.5).y <= spotOn(answered, 0.5).y;
  const [first, second] = isAbove ? [asked, answered] : [answered.toReversed(), asked.toReversed()];
  return (
    <g className="refusal">
      <Arrow lane={first} by={-9} says={`${nodeName(candidate)} asks first`} />
      <Arrow lane={second} by={9} says={`${nodeName(voter)} says no`} />
    </g>
  );
}

/** Moved down by so much, its words beyond it. */
function Arrow({ lane, by, says }: { lane: Lane; by: number; says: string }) {
  // It stays clear of the rings around both cards.
  const clear = 10 / (laneLength(lane) || 1);
  const tip = spotOn(lane, 1 - clear);
  const middle = spotOn(lane, 0.5);
  return (
    <g transform={`translate(0 ${by})`}>
      <path d={pathOf([spotOn(lane, clear), ...lane.slice(1, -1), tip])} />
      <path
        d="M-8 -6L4 0L-8 6Z"
        transform={`translate(${tip.x} ${tip.y}) rotate(${tip.heading})`}
      />
      <text x={middle.x} y={middle.y + (by < 0 ? -9 : 20)}>
        {says}
      </text>
    </g>
  );
}
