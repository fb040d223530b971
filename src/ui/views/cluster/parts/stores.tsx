// The stores: their containers and heads, and what stands between them in a partition or across zones.

import { max, mean, range } from 'd3';
import { Fragment, type ReactNode } from 'react';
import { t } from '../../../../language/translate.ts';
import type { Remark } from '../../../../projections/picture/parts.ts';
import { duration, nodeName, series } from '../../../../projections/state/format.ts';
import type { NodeId } from '../../../../tikv/ids.ts';
import { grown, type Box } from '../../../drawing/geometry.ts';
import { useScene } from '../../../state/lesson/scene-store.ts';
import { useViewer } from '../../../state/selection/viewer-store.ts';
import { useShownStep } from '../../../state/selection/why-marks.ts';
import { CAPTION } from '../layout/columns-layout.ts';
import { around } from '../layout/glide.ts';
import { boxIn } from '../layout/layout.ts';
import type { Drawn } from '../layout/lines.ts';
import { pathOf } from '../layout/routes.ts';
import { fitting, styleOf } from './place.ts';
import { Meter, RemarkWords } from './remark.tsx';

export const useSelectedNode = (): NodeId | null =>
  useViewer(({ selection }) => (selection?.type === 'node' ? selection.node : null));

export function StoreFrames({ overview, layout: { boxes } }: Drawn): ReactNode {
  const selected = useSelectedNode();
  return overview.heads.map(
    ({ node, status, remark }) =>
      boxes.has(node) && (
        <div
          key={node}
          className="store-frame"
          style={styleOf(boxIn(boxes, node))}
          data-menu-of={node}
          data-mark={status}
          data-tone={remark?.kind === 'disk' ? remark.tone : undefined}
          data-names={`store:${node}`}
          data-selected={node === selected || undefined}
          data-passing
        />
      ),
  );
}

/** A reader can count this many rows at a glance. */
const FEW_ROWS = 3;

interface HeadsProps extends Drawn {
  /** What the tool in hand would cost on each store. */
  readonly costs: Readonly<Record<NodeId, Remark>>;
}

export function StoreHeads({
  overview,
  layout: { plan, boxes, cards },
  costs,
}: HeadsProps): ReactNode {
  const selected = useSelectedNode();
  const step = useShownStep((shown) => shown.step);
  const isChallenge = useScene(({ scene }) => Boolean(scene?.challenge));
  const { heads, rows } = overview;
  const isCounted = rows.length > FEW_ROWS;
  const most = 1.2 * (max(heads, ({ replicas }) => replicas) || 1);
  const usual = mean(heads, ({ status, replicas }) => (status === 'up' ? replicas : null)) ?? 0;
  return plan.stores.map((node, i) => {
    const { remark: own = null, replicas = 0, status } = heads.find((it) => it.node === node) ?? {};
    const count: Remark = {
      kind: 'count',
      words: t('has {replicas}', { replicas }),
      tone: 'plain',
    };
    // A challenge may ask the visitor to find the disk that lies.
    const isSecret = isChallenge && own?.kind === 'lying';
    const remark = costs[node] ?? (isSecret ? null : own) ?? (isCounted ? count : null);
    // In one Region's picture, a store and its replica are one thing to a listener.
    const card = overview.scope === 'cluster' ? undefined : cards.find((it) => it.store === node);
    const role = card && status === 'up' ? [card.role, ...card.notes] : [];
    const box = { ...boxIn(boxes, node), height: plan.storeHead };
    return (
      <div key={node} role="columnheader" aria-colindex={i + 2}>
        <button
          type="button"
          className="store-head"
          style={styleOf(box)}
          aria-label={series([nodeName(node), ...role, ...(remark ? [remark.words] : [])])}
          aria-pressed={node === selected}
          data-node={node}
          data-narrow={box.width < 150 || undefined}
        >
          <strong>{nodeName(node)}</strong>
          {step?.node === node && !step.exchange && (
            <span className="why-number">{step.number}</span>
          )}
          {remark && <RemarkWords remark={remark} />}
          {own?.share === undefined ? (
            isCounted && <Meter share={replicas / most} usual={usual / most} tone="data" />
          ) : (
            <Meter share={own.share} tone={own.tone} />
          )}
        </button>
      </div>
    );
  });
}

export function StoreGroups({ overview, layout: { boxes } }: Drawn): ReactNode {
  const { groups, groupedBy } = overview;
  if (groupedBy === 'nothing') return null;
  const areas = groups.map(({ stores }) => around(stores.map((store) => boxIn(boxes, store))));
  return areas.map((area, i) => {
    const { captions = [], delay = null, stores = [], company } = groups[i] ?? {};
    const before = areas[i - 1];
    const x = before === undefined ? area.x : before.x + before.width;
    const gap = { ...area, x, width: area.x - x };
    const caption = { ...area, y: area.y - CAPTION, height: CAPTION };
    return (
      <Fragment key={stores[0]}>
        {groupedBy === 'zone' && (
          <div className="zone-frame" style={styleOf(grown(around([area, caption]), 4))} />
        )}
        <p className="store-group ellipsis" style={styleOf(caption)} title={captions[0]}>
          <span>{fitting(captions, 14, area.width - 8)}</span>
        </p>
        {company !== undefined && (
          <p
            className="store-group ellipsis"
            style={styleOf({ ...caption, y: caption.y - CAPTION })}
          >
            <span>{company}</span>
          </p>
        )}
        {groupedBy === 'side' && before && <Tear gap={gap} />}
        {delay !== null && gap.width >= 56 && (
          <p className="zone-delay" style={styleOf({ ...grown(gap, -4), height: CAPTION })}>
            {duration(delay)}
          </p>
        )}
      </Fragment>
    );
  });
}

function Tear({ gap }: { readonly gap: Box }): ReactNode {
  const teeth = range(gap.y - CAPTION, gap.y + gap.height, 14).map((y, i) => ({
    x: gap.x + gap.width / 2 + (i % 2 === 0 ? 5 : -5),
    y,
  }));
  return (
    <svg className="cluster-layer" aria-hidden="true">
      <path className="cluster-tear" d={pathOf(teeth)} data-mark="tear" />
    </svg>
  );
}
