// All Regions on a phone: stores across, Regions down, and what is out of sight is not drawn.

import { memo, useRef, useState } from 'react';
import { t } from '../../../language/translate.ts';
import {
  mergedOn,
  mergesInSight,
  regionInSight,
  regionsInSight,
} from '../../../projections/pd/merge.ts';
import { mapped } from '../../../projections/cluster/region-map.ts';
import type { World } from '../../../projections/state/world.ts';
import type { NodeId, RegionId } from '../../../tikv/ids.ts';
import { placeOf, px } from '../../drawing/place.ts';
import { typeScale } from '../../components/use-size.ts';
import { useFrameAndLayout, useLive, useModel } from '../../state/cluster/live.ts';
import { setViewer, useViewer } from '../../state/selection/viewer-store.ts';
import { useTempo } from '../ring/tempo.ts';
import { endOf } from '../../drawing/message-path.ts';
import { cellModel, cellSays, sightOf } from './cell-model.ts';
import { paintCell } from './paint-cells.ts';
import { paintEnd, paintMessage, paintThread } from './paint-messages.ts';
import { penFor, useInk, type Pen } from './pen.ts';
import { besideBlockers } from '../../../projections/transactions/transaction.ts';
import { diamond, letterOf } from './knot.ts';
import {
  LANE_WIDTH,
  layoutPhone,
  phoneCell,
  phoneWay,
  ROW,
  type PhoneLayout,
} from './phone-layout.ts';
import { useTouch } from '../controls/use-touch.ts';
import { PhoneLanes, PhoneStates } from './phone-threads.tsx';
import { laneModel, trafficOf } from './traffic.ts';
import { lockShape, weaveShape, type LockedKey } from './weave-shape.ts';
import { NodeName, RegionName } from '../controls/named-thing.tsx';
import { Sides } from './weave-foot.tsx';
import { WeaveHead } from './weave-head.tsx';

const HEAD = 44;
/** Clients and PD stand below the Regions, unless transactions need that room. */
const FOOT = 56;
/** A line for each transaction, under the cloth. */
const STATE = 44;

export const WeavePhone = memo(function WeavePhone({
  width,
  height,
}: {
  width: number;
  height: number;
}) {
  const shape = useModel(weaveShape);
  const under = useModel(lockShape);
  const [scrolled, setScrolled] = useState(0);
  const stores = shape.stores.map(({ node }) => node);
  const threads = besideBlockers(under.threads);
  const below = threads.length * STATE || FOOT;
  const lanes = { left: px(threads.length * LANE_WIDTH) };
  const layout = layoutPhone({
    width,
    height: height - HEAD - below,
    scrolled,
    stores,
    regions: shape.regions.length,
    lanes: threads.length,
  });
  const inSight = shape.regions.slice(layout.first, layout.end);
  const alarmed = new Map(shape.flags.map((flag) => [flag.region, flag.title]));
  return (
    <div className="weave-phone">
      <WeaveHead shape={shape} hasSwitch={false} />
      <div className="weave-phone-heads" style={{ height: px(HEAD) }}>
        {shape.stores.map(({ node, name, out }, i) => (
          <NodeName
            key={node}
            node={node}
            className={out === null ? 'weave-phone-store' : 'weave-phone-store weave-phone-out'}
            style={{ left: px((layout.columns[i]?.x ?? 0) - 22) }}
            aria-label={out === null ? name : `${name}, ${out.join(' ')}`}
          >
            {name}
          </NodeName>
        ))}
      </div>
      <div
        className="weave-phone-scroll"
        style={{ top: px(HEAD), bottom: px(below) }}
        // It scrolls: keys can scroll it.
        tabIndex={0}
        role="region"
        aria-label={t('Regions, in the order of their keys')}
        onScroll={({ currentTarget }) => setScrolled(currentTarget.scrollTop / typeScale())}
      >
        <div className="weave-phone-all" style={{ height: px(layout.height) }}>
          <PhoneCanvas
            width={width}
            height={height - HEAD - below}
            scrolled={scrolled}
            layout={layout}
            isTroubled={shape.flags.length > 0 || shape.torn !== null}
          />
          <PhoneLanes threads={threads} regions={shape.regions.map(({ id }) => id)} />
          {inSight.map((head, i) => (
            <div
              key={head.id}
              className="weave-phone-row"
              style={{ top: px((layout.first + i) * ROW) }}
            >
              <RegionName
                region={head.id}
                className="weave-phone-region"
                style={lanes}
                data-alarmed={alarmed.has(head.id)}
                aria-label={
                  head.from === null
                    ? alarmed.has(head.id)
                      ? t('Region {id}, from the first key: {alarm}', {
                          id: head.id,
                          alarm: alarmed.get(head.id) ?? '',
                        })
                      : t('Region {id}, from the first key', { id: head.id })
                    : alarmed.has(head.id)
                      ? t('Region {id}, from {from}: {alarm}', {
                          id: head.id,
                          from: head.from,
                          alarm: alarmed.get(head.id) ?? '',
                        })
                      : t('Region {id}, from {from}', { id: head.id, from: head.from })
                }
              >
                <strong>R{head.id}</strong>
                <span>
                  <bdi>{head.from ?? '−∞'}</bdi>
                </span>
              </RegionName>
              <PhoneCells
                region={head.id}
                index={layout.first + i}
                layout={layout}
                locks={under.locks.filter(({ region }) => region === head.id)}
              />
            </div>
          ))}
        </div>
      </div>
      {threads.length > 0 ? (
        <PhoneStates threads={threads} />
      ) : (
        <div className="weave-foot" style={{ height: px(FOOT) }}>
          <Sides />
        </div>
      )}
    </div>
  );
});

/** A name and a touch for each replica of a Region. */
function PhoneCells({
  region,
  index,
  layout,
  locks,
}: {
  region: RegionId;
  index: number;
  layout: PhoneLayout;
  locks: readonly LockedKey[];
}) {
  const { chooseNode } = useTouch(null);
  const chosen = useViewer(({ selection, region: focus }) =>
    selection?.type === 'node' && focus === region ? selection.node : null,
  );
  const stores = layout.columns.map(({ store }) => store).join(' ');
  const says = useModel(
    (world) => {
      const described = regionInSight(world, region);
      if (described === undefined) return [];
      const sight = sightOf(world, mapped(described));
      return layout.columns.map(({ store }) => cellSays(world, sight, store));
    },
    [region, stores],
  );
  return layout.columns.map(({ store, x }, i) => {
    const words = says[i];
    if (words === null || words === undefined) return null;
    const box = phoneCell(layout, index, x);
    return (
      <button
        key={store}
        type="button"
        className="weave-phone-cell"
        data-cell={`${store} ${region}`}
        data-chosen={store === chosen}
        aria-label={words}
        style={placeOf({ ...box, y: box.y - index * ROW })}
        onClick={() => {
          if (useViewer.getState().tool === null) setViewer({ region });
          chooseNode(store);
        }}
      >
        <PhoneLock lock={locks.find(({ stores: held }) => held.includes(store))} />
      </button>
    );
  });
}

/** One of the locks that a replica has applied, with the letter of its holder. */
const PhoneLock = ({ lock }: { lock: LockedKey | undefined }) =>
  lock === undefined ? null : (
    <svg className="phone-lock weft-knot" viewBox="-9 -9 18 18" aria-hidden="true">
      <path d={diamond(9)} />
      <text y="4.2" textAnchor="middle">
        {letterOf(lock.holder)}
      </text>
    </svg>
  );

interface PhoneCanvasProps {
  readonly width: number;
  readonly height: number;
  readonly scrolled: number;
  readonly layout: PhoneLayout;
  /** Something is wrong, which matters more than a merge. */
  readonly isTroubled: boolean;
}

function PhoneCanvas({ width, height, scrolled, layout, isTroubled }: PhoneCanvasProps) {
  const { source } = useLive();
  const { heartbeats, messages } = useTempo();
  const ink = useInk();
  const canvas = useRef<HTMLCanvasElement>(null);
  const chosen = useViewer((viewer) => viewer.region);
  const draw = (now: number) => {
    if (canvas.current === null) return;
    const pen = penFor(canvas.current, { width, height, scale: typeScale() }, ink);
    if (pen === null) return;
    pen.ctx.clearRect(0, 0, width, height);
    pen.ctx.save();
    pen.ctx.translate(0, -scrolled);
    paintRows(pen, source.world, now, {
      layout,
      width,
      chosen,
      heartbeats,
      hidden: !messages,
      isTroubled,
    });
    pen.ctx.restore();
  };
  useFrameAndLayout(draw);
  return (
    <canvas
      ref={canvas}
      className="weave-phone-canvas"
      aria-hidden="true"
      style={{ top: px(scrolled), width: px(width), height: px(height) }}
    />
  );
}

interface RowsInput {
  readonly layout: PhoneLayout;
  readonly width: number;
  readonly chosen: RegionId | null;
  readonly heartbeats: boolean;
  readonly hidden: boolean;
  readonly isTroubled: boolean;
}

function paintRows(pen: Pen, world: World, now: number, input: RowsInput): void {
  const { layout, width } = input;
  const places = new Map<NodeId, number>(layout.columns.map(({ store, x }) => [store, x]));
  const merges = mergesInSight(world);
  const only = merges.length === 1 && !input.isTroubled ? merges[0] : undefined;
  for (const [i, region] of regionsInSight(world).slice(layout.first, layout.end).entries()) {
    const index = layout.first + i;
    const sight = sightOf(world, region);
    pen.ctx.fillStyle = pen.ink.line;
    pen.ctx.fillRect(12, (index + 1) * ROW - 1, width - 24, 1);
    const merge = merges.find(({ target }) => target.id === region.id);
    const stepsBack = only !== undefined && ![only.source.id, only.target.id].includes(region.id);
    pen.ctx.globalAlpha = stepsBack ? 0.4 : 1;
    for (const { store, x } of layout.columns) {
      const cell = cellModel(world, sight, store, 0);
      const box = phoneCell(layout, index, x);
      // Where the store has applied a merge, the cell reaches over the row of the source too.
      const isJoined = merge !== undefined && mergedOn(world, merge).includes(store);
      const y = isJoined && merge.source.startKey < merge.target.startKey ? box.y - ROW : box.y;
      const height = box.height + (isJoined ? ROW : 0);
      if (cell === null) continue;
      // The note that a wide cell has does not fit here.
      paintCell(pen, { ...box, y, height }, isJoined ? { ...cell, note: t('merged') } : cell, 0);
    }
    pen.ctx.globalAlpha = 1;
    const lane = laneModel({
      world,
      now,
      sight,
      flights: input.hidden ? [] : trafficOf(world, region.id, now),
      heartbeats: input.heartbeats,
      radius: 6,
      wayOf: (from, to) => {
        const a = places.get(from);
        const b = places.get(to);
        return a === undefined || b === undefined ? null : phoneWay(index, a, b);
      },
    });
    for (const thread of lane.threads) paintThread(pen, thread);
    for (const message of lane.messages) {
      if (message.look.doomed) paintEnd(pen, message.way, Math.min(0.9, endOf(message.flight)));
      paintMessage(pen, message);
    }
  }
}
