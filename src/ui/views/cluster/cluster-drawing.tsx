// Renders one frame of the cluster picture, layer by layer from back to front.

import { memo, useMemo, type ReactNode } from 'react';
import { useLive, useModel } from '../../state/cluster/live.ts';
import { useDetached } from '../../state/selection/detached.ts';
import { useSplitPreview } from '../../state/selection/preview-store.ts';
import { useViewer } from '../../state/selection/viewer-store.ts';
import { useShownStep } from '../../state/selection/why-marks.ts';
import { usePreviewedLoss } from '../controls/previewed-loss.ts';
import type { Costs } from './costs.ts';
import { handleClick } from './handle-click.ts';
import { boxIn, idOf, isNarrow, type LayoutSpace } from './layout/layout.ts';
import { pictureLinesOf, type DrawnCluster } from './layout/lines.ts';
import { LineLayer } from './parts/line-layer.tsx';
import { MessageLayer } from './parts/message-layer.tsx';
import { TopicFaces } from './parts/replica-key.tsx';
import { tagBands, TagLayer } from './parts/tags.tsx';
import type { PictureOptions } from './parts/picture-options.ts';
import type { OpenColumns, PictureShape } from './parts/picture-shape.ts';
import { boundOfKey } from './use-attention.ts';
import { useClick } from './use-click.ts';
import { useDragAndDrop } from './use-drag-and-drop.ts';
import { useExtras } from './use-extras.ts';
import { useTools } from './use-tools.ts';
import type { TrafficParts } from './use-traffic.ts';

interface Props extends Omit<DrawnCluster, 'routes'> {
  readonly shape: PictureShape;
  readonly opening: OpenColumns;
  readonly options: PictureOptions;
  readonly control: LayoutSpace['control'];
  readonly traffic: TrafficParts | null;
  /** Whether too much is happening to draw messages and timers. */
  readonly isBusy: boolean;
  readonly isGliding: boolean;
}

export const ClusterDrawing = memo(function ClusterDrawing(props: Props): ReactNode {
  const { overview, layout, shape, opening, options, control, traffic, isBusy } = props;
  const { plan, cards } = layout;
  const hasNumbers = plan.detail === 'numbers';
  const live = useLive();
  const isDetached = useDetached() !== null;
  // `extras` (optional layers) and `tools` (dragging and fault tools) are null until they load, after the first screen.
  const extras = useExtras();
  const tools = useTools();
  const routes = useMemo(
    () => shape.routesOf(layout, overview.heads),
    [shape, layout, overview.heads],
  );
  const drawn = { overview, layout, routes };
  const whyStep = useShownStep((shown) => shown.step);
  const ownLines = (shape.linesOf ?? extras?.ringLines)?.(drawn) ?? [];
  const lines = pictureLinesOf(drawn, whyStep, options.arrows ?? [], ownLines);
  const tags = options.tagsOf?.(cards) ?? options.tags;
  const costs = useCosts();
  const [drag, beginDrag] = useDragAndDrop();
  const clicks = useClick((event) =>
    handleClick(isDetached ? null : live, { layout, opening, options }, event),
  );
  const selection = useViewer((viewer) => viewer.selection);
  const previewed = useSplitPreview();
  const look = {
    hasNumbers,
    isPlain: plan.detail === 'plain',
    hasTimer: !isBusy,
    hasSmallTiles: plan.topic === 'sizes',
    selectedKey: selection?.type === 'key' ? boundOfKey(selection) : null,
    aimedKey: previewed && boundOfKey(previewed),
  };
  return (
    <div
      className="cluster-picture"
      style={{ width: plan.width, height: plan.height }}
      data-topic={plan.topic}
      data-shape={plan.shape}
      data-narrow={isNarrow(plan.width) || undefined}
      data-gliding={props.isGliding || undefined}
      onPointerDown={tools ? beginDrag : undefined}
      {...clicks}
    >
      <div className="cluster-ground" />
      {extras && <extras.Actors {...drawn} />}
      {traffic && <traffic.ClientsCard {...drawn} />}
      {extras && control && (
        <extras.ControlCard box={boxIn(layout.boxes, idOf.control)} steers={control} />
      )}
      <TopicFaces value={extras}>
        <shape.Stores
          {...drawn}
          options={options}
          look={look}
          opening={opening}
          remarks={{ ...(!options.isBare && overview.remarks), ...costs.regions }}
          costs={costs.stores}
          RingSides={extras?.RingSides}
          ZoneMenu={tools?.ZoneMenu}
        />
      </TopicFaces>
      {traffic && <traffic.StoreLoads {...drawn} />}
      {traffic && <traffic.RequestFlow {...drawn} isMoving={isBusy} />}
      <LineLayer lines={lines}>
        {options.hasMessages !== false && !isBusy && (
          <MessageLayer
            {...drawn}
            textBox={options.textBox}
            lines={lines}
            taken={isDetached && tags ? tagBands(tags, layout.boxes) : []}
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
