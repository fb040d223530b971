// Draws the grid: the columns' heads, and a row for each store with its name, its power switch and its replicas. Screen
// readers get it as a table.

import { greatest } from 'd3';
import type { ReactNode } from 'react';
import type { Bytes } from '../../../../base/bytes.ts';
import { t } from '../../../../language/translate.ts';
import type { CardModel, DrawnRange } from '../../../../projections/pictures/cluster/cards.ts';
import type { RegionId } from '../../../../tikv/ids.ts';
import { isEmbedScreen } from '../../../navigation/opening-query.ts';
import { useDetached } from '../../../state/selection/detached.ts';
import { useViewer } from '../../../state/selection/viewer-store.ts';
import { boxIn, idOf } from '../layout/layout.ts';
import { cardPropsOf } from '../parts/card-parts.tsx';
import { StoreFrames, useSelectedNode } from '../parts/store-frames.tsx';
import { useStoreLabels } from '../parts/store-head.tsx';
import type { PictureShape, ShapeProps } from '../parts/picture-shape.ts';
import { ColumnBands, MarksKey } from './backdrop.tsx';
import { Callouts, lockedIn } from './callouts.tsx';
import { hasYetToSplit, logSpaceOf } from './card-columns.ts';
import { capacityIn, cardSpace } from './card-space.ts';
import { ColumnHead } from './column-head.tsx';
import { layOutGrid } from './grid-cards.ts';
import { gridLines } from './grid-lines.ts';
import { gridRoutes } from './grid-routes.ts';
import { notePlace } from './note-place.ts';
import { ReplicaCard } from './replica-card.tsx';
import { MoveEnds, moveWordsOf } from './replica-moves.tsx';
import { remarkWidth, RowHead } from './row-head.tsx';
import { Sides } from './sides.tsx';
import { borderX, SplitTears } from './split-tears.tsx';
import { Stripes } from './stripes.tsx';
import { Zones } from './zone-frames.tsx';

/** Below this share, no Region is pointed out as the fullest, because its split is far off. */
const NOTABLE_SHARE = 0.25;

/** The one Region that is nearest to its split, if it is among several and all of them have meters. */
function fullestOf(ranges: readonly DrawnRange[], count: number): RegionId | null {
  const shareOf = ({ fill }: DrawnRange): number => (fill && !fill.hasNoSplitKey ? fill.share : 0);
  const best = greatest(ranges, shareOf);
  if (best === undefined || shareOf(best) < NOTABLE_SHARE || ranges.length < count) return null;
  const others = ranges.filter(({ region }) => region !== best.region);
  return others.length > 0 && others.every((it) => shareOf(it) < shareOf(best))
    ? best.region
    : null;
}

function hiddenLocksOf(cards: readonly CardModel[], { startKey }: DrawnRange): Bytes[] {
  const tiles = cards
    .flatMap((card) => (card.startKey === startKey ? card.parts : []))
    .flatMap((part) => part.tiles);
  return lockedIn(cards, startKey).filter((key) => !tiles.some((tile) => tile.key === key));
}

function GridStores(props: ShapeProps): ReactNode {
  const { overview, layout, options, remarks, opening, look } = props;
  const { plan, boxes, ranges, cards } = layout;
  const isLive = useDetached() === null && !isEmbedScreen();
  const selection = useViewer((viewer) => viewer.selection);
  const focus = useViewer((viewer) => viewer.region) ?? overview.ranges[0]?.region;
  const selectedStore = useSelectedNode();
  const labels = useStoreLabels(props, remarkWidth(props));
  const fullest = options.isBare ? null : fullestOf(ranges, overview.ranges.length);
  // On a phone, what a reader found on a lock is written where the term would be.
  const hasChecks = plan.isKeysOnly && plan.topic === 'locks';
  const usualState = plan.topic === 'load' ? 'id' : hasChecks ? 'nothing' : 'term';
  const cell = (card: CardModel): ReactNode => (
    <ReplicaCard
      key={card.startKey}
      {...cardPropsOf(props, card)}
      space={cardSpace(plan, card.startKey)}
      logSpace={logSpaceOf(layout, card)}
      borders={card.parts.slice(1).map(({ range }) => borderX(plan, range))}
      hasYetToSplit={hasYetToSplit(layout, card)}
      note={notePlace(layout, card)}
      moveWords={options.isBare ? null : moveWordsOf(overview, card)}
      isSelected={ranges.length > 1 && card.store === selectedStore && card.region === focus}
      selectedIndex={selection?.type === 'entry' && card.region === focus ? selection.index : null}
    />
  );
  return (
    <>
      {overview.groupedBy === 'side' && <Sides {...props} />}
      {overview.groupedBy === 'zone' && <Zones {...props} />}
      <StoreFrames {...props} />
      <ColumnBands {...props} />
      <MarksKey {...props} />
      {ranges.length < plan.ranges.length && <Stripes {...props} />}
      <MoveEnds {...props} />
      <div className="cluster-table" role="grid" aria-label={t('Replicas, by store and Region')}>
        <div role="row">
          <span className="unseen" role="columnheader">
            {t('Stores')}
          </span>
          {ranges.map((range) => (
            <ColumnHead
              key={range.startKey}
              range={range}
              space={cardSpace(plan, range.startKey)}
              y={boxIn(boxes, idOf.column(range.startKey)).y}
              remark={remarks[range.region]}
              hiddenLocks={hiddenLocksOf(cards, range)}
              isFullest={range.region === fullest}
              isOpen={
                overview.ranges.some(({ region }) => region !== range.region)
                  ? opening.open.includes(range.startKey)
                  : null
              }
              isSelected={selection?.type === 'region' && selection.region === range.region}
              isPointedAt={opening.pointedAt.includes(range.region)}
              isPlain={look.isPlain}
              usualState={usualState}
              hasTags={!isLive && options.tagsOf !== undefined}
              hidesRegion={options.hidesRegion === true}
              isLive={isLive}
            />
          ))}
        </div>
        {labels.map((label) => (
          <div key={label.node} role="row">
            <RowHead {...props} label={label} />
            {cards.filter(({ store }) => store === label.node).map(cell)}
          </div>
        ))}
      </div>
      <SplitTears {...props} />
      <Callouts {...props} fullest={fullest} />
    </>
  );
}

export const GRID: PictureShape = {
  capacityOf: (plan, { startKey }) => capacityIn(plan, startKey),
  layOut: layOutGrid,
  routesOf: gridRoutes,
  linesOf: gridLines,
  Stores: GridStores,
};
