// Renders one frame of the cluster picture, layer by layer from back to front, and handles clicks on it.

import { memo, useMemo, type MouseEvent, type ReactNode } from 'react';
import type { RegionId } from '../../../tikv/ids.ts';
import { entityAt } from '../../actions/entity-element.ts';
import { StoreCard, type StoreCardStyle } from '../../drawing/store-card.tsx';
import { useLive, useModel, type Live } from '../../state/cluster/live.ts';
import { useSplitPreview } from '../../state/selection/preview-store.ts';
import { useDetached, type Detached } from '../../state/selection/detached.ts';
import { DESELECTED, setViewer, useViewer } from '../../state/selection/viewer-store.ts';
import { useShownStep } from '../../state/selection/why-marks.ts';
import { boxIn, idOf } from './layout/layout.ts';
import { pictureLinesOf, type DrawnCluster } from './layout/lines.ts';
import { routesOf } from './layout/routes.ts';
import { LineLayer } from './parts/line-layer.tsx';
import { MessageLayer } from './parts/message-layer.tsx';
import { styleOf } from './parts/place.ts';
import { TopicFaces } from './parts/replica-key.tsx';
import { ReplicaTable } from './parts/replica-table.tsx';
import { StoreFrames } from './parts/store-frames.tsx';
import { TagLayer } from './parts/tags.tsx';
import type { PictureOptions } from './picture-options.ts';
import { boundOfKey } from './use-attention.ts';
import { useClick } from './use-click.ts';
import { usePreviewedLoss } from '../controls/previewed-loss.ts';
import type { Costs } from './costs.ts';
import { useTools, toolsNow, withTools } from './use-tools.ts';
import { pointIn, useDragAndDrop } from './use-drag-and-drop.ts';
import { extrasNow, useExtras } from './use-extras.ts';
import type { TrafficParts } from './use-traffic.ts';
import { useGlide, type GlideFrame } from './use-glide.ts';

interface Props extends Omit<DrawnCluster, 'routes'> {
  /** Identifies the size, history and zoom. When it changes, the layout jumps instead of animating. */
  readonly setting: string;
  /** The Regions that the user or a lesson is focused on, whose rows are highlighted. */
  readonly pointedAt: readonly RegionId[];
  readonly options: PictureOptions;
  readonly traffic: TrafficParts | null;
  /** Whether too much is happening to draw messages and timers. */
  readonly isBusy: boolean;
}

export const ClusterDrawing = memo(function ClusterDrawing(props: Props): ReactNode {
  const { overview, rows, options, traffic, isBusy } = props;
  const hasNumbers = options.detail === 'numbers';
  const live = useLive();
  const detached = useDetached();
  // `extras` (optional layers) and `tools` (dragging and fault tools) are null until they load, after the first screen.
  const extras = useExtras();
  const tools = useTools();
  const glideFrame = useGlide(props.layout, props.setting, isBusy, options.placing);
  const { layout } = glideFrame;
  const { plan, cards } = layout;
  const routes = useMemo(() => routesOf(layout, rows), [layout, rows]);
  const drawn = { overview, rows, layout, routes };
  const whyStep = useShownStep((shown) => shown.step);
  const linesOf = traffic?.trafficLines ?? pictureLinesOf;
  const lines = linesOf(drawn, whyStep, options.arrows, extras).filter(
    ({ mark }) => mark !== 'thread' || options.hasMessages !== false,
  );
  const tags = options.tagsOf?.(cards) ?? options.tags;
  const toolCosts = useCosts();
  const remarks = { ...(!options.isBare && overview.remarks), ...toolCosts.regions };
  const [drag, beginDrag] = useDragAndDrop();
  const clicks = useClick((event) => handleClick(detached ?? live, drawn, options, event));
  const selection = useViewer((viewer) => viewer.selection);
  const previewed = useSplitPreview();
  const tiles = cards.flatMap(({ parts }) => parts.flatMap((part) => part.tiles));
  const transactions = [...tiles.map(({ lock }) => lock), ...overview.clients];
  const cardStyle = {
    hasNumbers,
    hasTimer: !isBusy,
    hasLogMarks: options.hasLogMarks !== false,
    namesOwners: new Set(transactions.flatMap((txn) => txn?.startTs ?? [])).size > 1,
    selectedKey: selection?.type === 'key' ? boundOfKey(selection) : null,
    aimedKey: previewed && boundOfKey(previewed),
  };
  return (
    <div
      className="cluster-picture"
      style={{ width: plan.width, height: plan.height }}
      data-topic={plan.topic}
      data-shape={plan.shape}
      data-gliding={glideFrame.glide !== null || undefined}
      onPointerDown={tools ? beginDrag : undefined}
      {...clicks}
    >
      <div className="cluster-ground" />
      {overview.groupedBy === 'side' && extras && <extras.Sides {...drawn} />}
      {overview.groupedBy === 'zone' && extras && (
        <extras.ZoneTools value={tools}>
          <extras.Zones {...drawn} />
        </extras.ZoneTools>
      )}
      <StoreFrames {...drawn} />
      {extras && <extras.RowBands {...drawn} remarks={remarks} pointedAt={props.pointedAt} />}
      {rows.length < overview.rows.length && extras && (
        <extras.Stripes {...drawn} remarks={remarks} />
      )}
      {extras && <extras.MoveEnds {...drawn} />}
      {traffic ? (
        <traffic.TrafficActors {...drawn} canSteer={options.canSteer === true} />
      ) : (
        extras && <extras.Actors {...drawn} />
      )}
      {traffic && <traffic.StoreLoads {...drawn} />}
      <TransitionCards {...glideFrame} />
      <TopicFaces value={extras}>
        <ReplicaTable
          {...drawn}
          look={cardStyle}
          hidesRegion={options.hidesRegion === true}
          traffic={traffic}
          remarks={remarks}
          costs={toolCosts.stores}
          outlined={glideFrame.outlined}
        />
      </TopicFaces>
      <LineLayer lines={lines}>
        {options.hasMessages !== false && !isBusy && (
          <MessageLayer
            {...drawn}
            counts={traffic?.countBoxes(drawn) ?? []}
            textBox={options.textBox}
            lines={lines}
            hasNumbers={hasNumbers}
            isMeant={options.isMeant}
          />
        )}
      </LineLayer>
      {tags && <TagLayer tags={tags} boxes={layout.boxes} />}
      {drag !== null && tools && <tools.DragLine drag={drag} width={plan.width} />}
    </div>
  );
});

/** Handles a click on the picture. A fault tool on a key acts on its store. Without a tool, a collapsed row expands. */
function handleClick(
  owner: Live | Detached,
  drawn: DrawnCluster,
  { onNode }: PictureOptions,
  event: MouseEvent,
): void {
  const { target, currentTarget, shiftKey } = event;
  const [entity, element] = entityAt(target) ?? [];
  const [clicked] = entityAt(element?.closest('.replica-card') ?? target) ?? [];
  if (clicked?.type === 'node' && onNode?.(clicked.node)) return;
  const isLive = 'session' in owner;
  if (isLive && clicked !== undefined && toolsNow()?.applyTool(owner, clicked, shiftKey)) return;
  const { y } = pointIn(currentTarget, event);
  // Untranslated: this is a selector.
  const isBackground = target instanceof Element && target.matches('.store-frame, .cluster-ground');
  const collapsedRows = extrasNow()?.closedRows(drawn);
  const stripe = collapsedRows?.find(({ box }) => y >= box.y && y < box.y + box.height);
  if (isBackground && stripe !== undefined) {
    const { region } = stripe.row;
    if (isLive) setViewer({ region, ...DESELECTED });
    else owner.openRow(region);
  } else if (isLive && entity !== undefined)
    withTools(({ clickEntity }) => clickEntity(owner, entity, shiftKey));
}

/** Elements that exist only during a transition: departing cards, and the leader's dark highlight moving to another store. */
function TransitionCards({ layout: { boxes }, glide, part: progress }: GlideFrame): ReactNode {
  if (glide === null) return null;
  const ghost = (id: string, look: StoreCardStyle, opacity: number): ReactNode => (
    <StoreCard
      key={id}
      look={look}
      className="replica-passing"
      style={{ ...styleOf(boxIn(boxes, id)), opacity }}
    />
  );
  return [
    ...glide.leaving.map((card) => ghost(idOf.card(card), card.status, 1 - progress ** 2)),
    ...glide.elected.map((region) => ghost(idOf.leader(region), 'handover', 0.7 * (1 - progress))),
  ];
}

const NO_COSTS: Costs = { stores: {}, regions: {} };

/** Returns what would be disrupted by using the active tool or the hovered action on each store. */
function useCosts(): Costs {
  const tools = useTools();
  const hovered = usePreviewedLoss();
  const tool = useViewer((viewer) => viewer.tool) ?? hovered?.tool ?? null;
  return useModel(
    (world) => tools?.costsOf(world, tool, hovered?.store ?? null) ?? NO_COSTS,
    [tools, tool, hovered],
  );
}
