// One history of a small cluster as store cards, with a tag on each card that differs in the other history.

import { useMemo } from 'react';
import { keyPairs } from '../../../lab/what-if/data.ts';
import { t } from '../../../language/translate.ts';
import type { World } from '../../../projections/state/world.ts';
import type { Micros, NodeId } from '../../../tikv/ids.ts';
import type { Box } from '../../drawing/geometry.ts';
import { lookOf } from '../../drawing/message-look.ts';
import { progressOf, spotOn } from '../../drawing/message-path.ts';
import { Patterns } from '../../drawing/patterns.tsx';
import { textWidth } from '../../../language/text-width.ts';
import { useSize, type Size } from '../../components/use-size.ts';
import { regionShown } from '../../state/cluster/readings.ts';
import { cardsModel, type LearnCard } from '../../views/cards/card-model.ts';
import { useNodes } from '../../views/cards/cards-picture.tsx';
import { LearnStoreCard } from '../../views/cards/learn-card.tsx';
import { Middle } from '../../views/cards/middle.tsx';
import { layoutCluster } from '../../views/ring/cluster-layout.ts';
import { LanesView } from '../../views/ring/lanes-view.tsx';
import { MessageMark } from '../../views/ring/message-mark.tsx';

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
const CARD: Size = { width: 300, height: 140 };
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
  const nodes = useNodes(model);
  const { width, height } = size;
  const layout = useMemo(() => {
    const [side, top] = width < 760 || height < 440 ? [12, 20] : [40, 44];
    const area = { x: side, y: top, width: width - 2 * side, height: height - 1.5 * top };
    return layoutCluster(nodes, area, { card: CARD, hasWords: height >= 360 });
  }, [nodes, width, height]);
  const verdict = isSame ? t('The data is the same in both.') : t('The data differs.');
  return (
    <svg
      className="ring card-ring"
      viewBox={`0 0 ${width} ${height}`}
      role="group"
      aria-label={model.title}
    >
      <Patterns prefix="ring" />
      <LanesView lanes={layout.lanes} links={model.links} busy={NONE} onChoose={ignore} />
      <Middle
        layout={layout}
        title={model.title}
        sentences={besideName === null ? NONE : [verdict]}
        keepsLast
      />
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
              card={{ ...card, dial: null }}
              box={box}
              part={node === chosen ? 'chosen' : null}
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
  if (other === undefined) return t('not there');
  if (other.word !== card.word) return other.word;
  const held = ({ writes }: LearnCard) => writes.filter(({ has }) => has !== 'no');
  const here = held(card);
  const there = held(other);
  const changed = there.find(
    ({ key, value }) => !here.some((each) => each.key === key && each.value === value),
  );
  if (changed !== undefined) return `${changed.key} ${changed.value}`;
  const missing = here.find(({ key }) => !there.some((each) => each.key === key));
  return missing === undefined ? null : t('no {key}', { key: missing.key });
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
