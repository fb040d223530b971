// Over All Regions while a tool that takes a store away is in hand: what each store would cost, and for the store that is
// pointed at, which Regions would stop.

import { useMemo } from 'react';
import { t } from '../../../language/translate.ts';
import { costOfLosing, type RegionCost } from '../../../projections/status/availability.ts';
import { storesOf } from '../../../projections/cluster/questions.ts';
import { untilChange } from '../../../projections/state/until-change.ts';
import type { StableWorld } from '../../../projections/state/world.ts';
import type { NodeId, RegionId } from '../../../tikv/ids.ts';
import { useAimedLoss } from '../controls/aim.ts';
import { lossOf } from '../../actions/tool-work.ts';
import { useModel } from '../../state/cluster/live.ts';
import { cellBox, type WeaveLayout } from './weave-layout.ts';

type OutageTool = 'kill' | 'pause' | 'cut';

interface Props {
  readonly tool: OutageTool;
  readonly layout: WeaveLayout<RegionId>;
  readonly width: number;
  readonly height: number;
}

interface StoreCost {
  readonly store: NodeId;
  /** Null where the tool would take nothing more away. */
  readonly regions: readonly ReturnType<typeof brief>[] | null;
}

const brief = (store: NodeId, { id, fate, after, isLeader }: RegionCost) => ({
  id,
  fate,
  isLeader,
  holds: after.region.stores.includes(store),
  left: t('{count} of {all}', { count: after.working.length, all: after.voters.length }),
});

const storeCosts = (world: StableWorld, tool: OutageTool): StoreCost[] =>
  storesOf(world).map((store) => ({
    store,
    regions:
      lossOf(world, tool, store) && costOfLosing(world, store).map((cost) => brief(store, cost)),
  }));

export function WeaveCost({ tool, layout, width, height }: Props) {
  const costs = useModel(useMemo(() => untilChange((world) => storeCosts(world, tool)), [tool]));
  const aimed = useAimedLoss()?.store;
  const cost = costs.find(({ store }) => store === aimed);
  const x = width - 24;
  const y = layout.rulerY;
  return (
    <svg className="weave-marks weave-cost" viewBox={`0 0 ${width} ${height}`} aria-hidden="true">
      {cost !== undefined && <Columns cost={cost} layout={layout} />}
      {/* Cut is also used on the link squares, so they keep their place. */}
      {tool !== 'cut' && (
        <g textAnchor="end">
          <text className="weave-label" x={x} y={y + 8}>
            {tool === 'kill' ? t('Killing this store') : t('Pausing this store')}
          </text>
          <text className="weave-label" x={x} y={y + 24}>
            {t('would stop')}
          </text>
          {layout.rows.map(({ name, cellY, cellHeight }) => {
            const regions = costs.find(({ store }) => store === name)?.regions ?? null;
            const count = regions?.filter(({ fate }) => fate === 'stops').length;
            const leads = regions?.filter(({ isLeader }) => isLeader).length ?? 0;
            return (
              <text
                key={name}
                className="weave-cost-sum"
                data-harm={name === aimed && Boolean(count)}
                x={x}
                y={cellY + cellHeight / 2 + 5}
              >
                {sumWords(count, leads)}
              </text>
            );
          })}
        </g>
      )}
    </svg>
  );
}

/** A Region that keeps its majority still waits for an election if it loses its leader. */
function sumWords(count: number | undefined, leads: number): string {
  if (count === undefined) return t('already out');
  if (count > 0) return t('{count, plural, one {# Region} other {# Regions}}', { count });
  return leads === 0
    ? t('nothing')
    : t('{count, plural, one {# leader} other {# leaders}}', { count: leads });
}

function Columns({ cost, layout }: { readonly cost: StoreCost } & Pick<Props, 'layout'>) {
  const row = layout.rows.find(({ name }) => name === cost.store);
  const first = layout.rows[0];
  const last = layout.rows.at(-1);
  if (row === undefined || first === undefined || last === undefined) return null;
  const byId = new Map(cost.regions?.map((region) => [region.id, region]));
  const isHarmful = cost.regions?.some(({ fate }) => fate === 'stops') === true;
  const top = first.cellY - 1;
  const bottom = last.cellY + last.cellHeight + 6;
  const hasLine =
    layout.regionsY !== null &&
    first.cellY - layout.regionsY >= 20 &&
    layout.writersY === null &&
    layout.keysY === null;
  return (
    <>
      {hasLine && cost.regions !== null && (
        <text className="weave-label" x={layout.headX} y={top - 5}>
          {t('Replicas left')}
        </text>
      )}
      {layout.columns.map((column) => {
        const regions = column.ids.flatMap((id) => byId.get(id) ?? []);
        const stops = regions.some(({ fate }) => fate === 'stops');
        const cell = cellBox(column, row);
        const band = { x: column.x - 3, width: column.width };
        const [region] = regions;
        return (
          region && (
            <g key={region.id} data-stops={stops}>
              {stops && (
                <>
                  <rect
                    className="cost-band"
                    {...band}
                    y={layout.rulerY}
                    height={bottom - layout.rulerY}
                  />
                  <rect className="cost-keys" {...band} y={layout.rulerY - 1} height={3} />
                </>
              )}
              {isHarmful && !stops && (
                <rect className="cost-veil" {...band} y={top} height={bottom - top} />
              )}
              {hasLine && column.width >= 40 && (
                <text className="cost-left" x={column.x + 2} y={top - 5}>
                  {region.left}
                </text>
              )}
              {regions.some(({ holds }) => holds) && (
                <rect className="cost-cell" {...cell} rx={3} />
              )}
              {region.isLeader && cell.width >= 40 && (
                <text
                  className="cost-left"
                  textAnchor="middle"
                  x={cell.x + cell.width / 2}
                  y={cell.y + cell.height / 2 + 4}
                >
                  {t('leader')}
                </text>
              )}
            </g>
          )
        );
      })}
    </>
  );
}
