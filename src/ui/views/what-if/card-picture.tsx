// One history of a small cluster as store cards, with a tag on each card that differs in the other history.

import { useMemo } from 'react';
import { keyPairs } from '../../../lab/what-if/data.ts';
import type { World } from '../../../projections/state/world.ts';
import type { Micros, NodeId } from '../../../tikv/ids.ts';
import type { Box } from '../../kit/geometry.ts';
import { lookOf } from '../../kit/message-look.ts';
import { progressOf, spotOn } from '../../kit/message-path.ts';
import { Patterns } from '../../kit/patterns.tsx';
import { textWidth } from '../../kit/text-width.ts';
import { useSize, type Size } from '../../kit/use-size.ts';
import { regionShown } from '../../world/readings.ts';
import { cardsModel, type LearnCard } from '../cards/card-model.ts';
import { LearnStoreCard } from '../cards/learn-card.tsx';
import { layoutCards } from '../ring/cluster-layout.ts';
import { LanesView } from '../ring/lanes-view.tsx';
import { MessageMark } from '../ring/message-mark.tsx';

export interface PictureProps {
  readonly world: World;
  /** The other history at the same instant. */
  readonly beside: World;
  /** What tags call the other history; null if it is on the screen too. */
  readonly besideName: string | null;
  readonly at: Micros;
  readonly chosen: NodeId | null;
  readonly onChoose: (node: NodeId) => void;
}

export function CardPicture(props: PictureProps) {
  const [ref, size] = useSize<HTMLDivElement>();
  return (
    <div className="what-if-cards" ref={ref}>
      {size !== null && size.height > 0 && <Cards {...props} size={size} />}
    </div>
  );
}

const modelOf = (world: World) => cardsModel(world, world.at, regionShown(world, null));
const NONE: readonly string[] = [];
const ignore = (): void => undefined;

function Cards({
  size,
  world,
  beside,
  besideName,
  at,
  chosen,
  onChoose,
}: PictureProps & { size: Size }) {
  const model = useMemo(() => modelOf(world), [world]);
  const others = useMemo(() => modelOf(beside).cards, [beside]);
  const isSame = useMemo(
    () => keyPairs(world, beside).every(({ yours, other }) => yours.value === other.value),
    [world, beside],
  );
  const names = model.cards.map(({ node }) => node).join(' ');
  // A small picture is drawn larger and scaled down, because the cards' type has fixed sizes.
  const isMany = model.cards.length > 3;
  const scale = Math.max(1, (isMany ? 560 : 380) / size.width, (isMany ? 470 : 290) / size.height);
  const width = size.width * scale;
  const height = size.height * scale;
  const layout = useMemo(() => {
    const isNarrow = width < 760 || height < 440 || isMany;
    const card = isNarrow ? ([Math.min(220, width / 2 - 22), 118] as const) : ([300, 140] as const);
    const [side, top] = isNarrow ? [12, 20] : [40, 44];
    const area = { x: side, y: top, width: width - 2 * side, height: height - 2 * top };
    const stores = names === '' ? [] : names.split(' ');
    return layoutCards({ stores, clients: [], pd: null }, area, { card, widest: 320, radius: 10 });
  }, [names, width, height, isMany]);
  return (
    <svg
      className="ring card-ring"
      viewBox={`0 0 ${width} ${height}`}
      role="group"
      aria-label={model.title}
    >
      <Patterns prefix="ring" />
      <LanesView lanes={layout.lanes} links={model.links} busy={NONE} onChoose={ignore} />
      {layout.centre !== null && height >= 440 && (
        <g className="learn-centre" transform={`translate(${layout.centre.x} ${layout.centre.y})`}>
          <text className="learn-centre-head" y={-6}>
            {model.title}
          </text>
          {besideName !== null && (
            <text className="learn-centre-line" y={22}>
              {isSame ? 'The data is the same in both.' : 'The data differs.'}
            </text>
          )}
        </g>
      )}
      {layout.stores.map(({ node, box }, i) => {
        const card = model.cards[i];
        if (card === undefined) return null;
        const differs = differenceOf(
          card,
          others.find((each) => each.node === node),
        );
        return (
          <g key={node}>
            <LearnStoreCard
              card={{ ...card, asks: null }}
              box={box}
              part={node === chosen ? 'chosen' : null}
              tag={null}
              onChoose={onChoose}
            />
            {differs !== null && besideName !== null && (
              <Tag box={box} words={`${besideName}: ${differs}`} />
            )}
          </g>
        );
      })}
      <g aria-hidden="true">
        {world.flights.map((flight) => {
          const lane = layout.lanes.get(`${flight.from}>${flight.to}`);
          const part = progressOf(flight, at);
          if (lane === undefined || part === null) return null;
          const { x, y, heading } = spotOn(lane, part);
          return (
            <g key={flight.id} transform={`translate(${x} ${y})`}>
              <MessageMark look={lookOf(flight)} radius={layout.radius} heading={heading} />
            </g>
          );
        })}
      </g>
    </svg>
  );
}

/** What the store's card says in the other history, if that is something else. */
function differenceOf(card: LearnCard, other: LearnCard | undefined): string | null {
  if (other === undefined) return 'not there';
  if (other.word !== card.word) return other.word;
  const held = ({ writes }: LearnCard) => writes.filter(({ has }) => has !== 'no');
  const here = held(card);
  const there = held(other);
  const changed = there.find(
    ({ key, value }) => !here.some((each) => each.key === key && each.value === value),
  );
  if (changed !== undefined) return `${changed.key} ${changed.value}`;
  const missing = here.find(({ key }) => !there.some((each) => each.key === key));
  return missing === undefined ? null : `no ${missing.key}`;
}

function Tag({ box, words }: { box: Box; words: string }) {
  const width = textWidth(words, 14, true) + 24;
  const x = Math.max(2, box.x + box.width - 10 - width);
  return (
    <g className="what-if-tag" transform={`translate(${x} ${box.y - 18})`}>
      <rect width={width} height={28} rx={14} />
      <text x={width / 2} y={19}>
        {words}
      </text>
    </g>
  );
}
