// The stores: their containers and heads, and what stands between them in a partition or across zones.

import { max, mean, range } from 'd3';
import { Fragment, type ReactNode } from 'react';
import { fitting, textWidth } from '../../../../language/text-width.ts';
import { t } from '../../../../language/translate.ts';
import type { Remark } from '../../../../projections/picture/parts.ts';
import { duration, nodeName, series } from '../../../../projections/state/format.ts';
import type { NodeId } from '../../../../tikv/ids.ts';
import { Icon } from '../../../components/icon.tsx';
import { type Box, grown, type Point } from '../../../drawing/geometry.ts';
import { StoreCard } from '../../../drawing/store-card.tsx';
import { useScene, type SceneState } from '../../../state/lesson/scene-store.ts';
import { useViewer } from '../../../state/selection/viewer-store.ts';
import { useShownStep } from '../../../state/selection/why-marks.ts';
import { cardRoom } from '../layout/cards-layout.ts';
import { around } from '../layout/glide.ts';
import { boxIn, CAPTION, isNarrow } from '../layout/layout.ts';
import type { Drawn } from '../layout/lines.ts';
import { pathOf } from '../layout/routes.ts';
import { styleOf } from './place.ts';
import { hasSign, Meter, RemarkWords } from './remark.tsx';

export const useSelectedNode = (): NodeId | null =>
  useViewer(({ selection }) => (selection?.type === 'node' ? selection.node : null));

export function StoreFrames({ overview, layout: { boxes, cards } }: Drawn): ReactNode {
  const selected = useSelectedNode();
  const isEmpty = (node: NodeId): boolean =>
    overview.rows.length > 0 &&
    !cards.some(({ store }) => store === node) &&
    !overview.stripes[node]?.some(Boolean);
  return overview.heads.map(
    ({ node, status, remark }) =>
      boxes.has(node) && (
        <StoreCard
          key={node}
          look={status}
          isNode
          className="store-frame"
          style={styleOf(boxIn(boxes, node))}
          data-menu-of={node}
          data-tone={remark?.kind === 'disk' ? remark.tone : undefined}
          data-names={`store:${node}`}
          data-selected={node === selected || undefined}
          data-passing
        >
          {isEmpty(node) && (
            <p>{status === 'destroyed' ? t('Its keys are gone.') : t('no replica')}</p>
          )}
        </StoreCard>
      ),
  );
}

/** A reader can count this many rows at a glance. */
const FEW_ROWS = 3;

export interface Head {
  readonly node: NodeId;
  readonly remark: Remark | null;
  /** The number of the step of Why that happens on this store. */
  readonly step: number | null;
  readonly box: Box;
}

/** `costs` has what the tool in hand would cost on each store. */
export function useHeads(
  { overview, layout }: Drawn,
  costs: Readonly<Record<NodeId, Remark>>,
): Head[] {
  const { plan, boxes } = layout;
  const shown = useShownStep((it) => it.step);
  const isChallenge = useScene(({ scene }) => Boolean(scene?.challenge));
  const isUneven =
    overview.rows.length > 1 && overview.scope === 'cluster' && plan.stores.length > 3;
  const isCounted = overview.rows.length > FEW_ROWS || isUneven;
  return plan.stores.map((node) => {
    const { remark: own = null, replicas = 0 } =
      overview.heads.find((it) => it.node === node) ?? {};
    const store = boxIn(boxes, node);
    const has = t('{count, plural, one {# replica} other {# replicas}}', { count: replicas });
    const led = overview.rows.filter((_, i) => overview.stripes[node]?.[i] === 'leader');
    const leads = t('{count, plural, one {# leader} other {# leaders}}', {
      count: new Set(led.map(({ region }) => region)).size,
    });
    const wordings = [
      ...(led.length > 0 ? [series([has, leads])] : []),
      has,
      t('has {replicas}', { replicas }),
    ];
    const count: Remark = {
      kind: 'count',
      words: fitting(wordings, 13, store.width - 60),
      tone: 'plain',
    };
    // A challenge may ask the visitor to find the disk that lies.
    const isSecret = isChallenge && own?.kind === 'lying';
    // A store's own fault says more than the news that losing it would cost nothing.
    const cost = own !== null && !isSecret && costs[node]?.tone === 'plain' ? null : costs[node];
    const remark = cost ?? (isSecret ? null : own) ?? (isCounted ? count : null);
    const step = shown?.node === node && !shown.exchange ? shown.number : null;
    if (plan.shape === 'columns')
      return { node, remark, step, box: { ...store, height: plan.storeHead } };
    const said =
      remark === null ? 0 : textWidth(remark.words, 14, true) + (hasSign(remark) ? 38 : 20);
    const width = Math.min(store.width - 8, 46 + said + (step === null ? 0 : 26));
    const { head } = cardRoom(plan);
    // A finger needs a higher button than the card's head, so it reaches above the card.
    const height = isNarrow(plan.width) ? 44 : head;
    const box = { x: store.x, y: store.y + plan.card.inset + 1 + head - height, width, height };
    return { node, remark, step, box };
  });
}

export function StoreHeads(props: Drawn & { readonly heads: readonly Head[] }): ReactNode {
  const {
    overview,
    layout: { plan, cards },
  } = props;
  const selected = useSelectedNode();
  const { heads, rows } = overview;
  const isCounted = rows.length > FEW_ROWS;
  const most = 1.2 * (max(heads, ({ replicas }) => replicas) || 1);
  const usual = mean(heads, ({ status, replicas }) => (status === 'up' ? replicas : null)) ?? 0;
  const isOnCard = plan.shape === 'ring';
  return props.heads.map(({ node, remark, step, box }, i) => {
    const { remark: own = null, replicas = 0, status } = heads.find((it) => it.node === node) ?? {};
    // In one Region's picture, a store and its replica are one thing to a listener.
    const card = overview.scope === 'cluster' ? undefined : cards.find((it) => it.store === node);
    const role = card && status === 'up' ? [card.role, ...card.notes] : [];
    return (
      <div key={node} role="columnheader" aria-colindex={i + 2}>
        <button
          type="button"
          className="store-head"
          style={{ ...styleOf(box), paddingTop: isOnCard ? box.height - cardRoom(plan).head : 0 }}
          aria-label={series([nodeName(node), ...role, ...(remark ? [remark.words] : [])])}
          aria-pressed={node === selected}
          data-node={node}
          data-narrow={(!isOnCard && box.width < 150) || undefined}
          data-on={isOnCard ? (card?.status ?? '') : undefined}
        >
          <strong>{nodeName(node)}</strong>
          {step !== null && <span className="why-number">{step}</span>}
          {remark && <RemarkWords remark={remark} />}
          {own?.share === undefined ? (
            isCounted && <Meter share={replicas / most} usual={usual / most} tone="replication" />
          ) : (
            <Meter share={own.share} tone={own.tone} />
          )}
        </button>
      </div>
    );
  });
}

/** What a side can do, or which write is doomed, would give away the answer. */
export const hasQuestionAhead = ({ scene, steps }: SceneState): boolean =>
  scene?.script.slice(steps.length).some(({ ask }) => ask !== null) ?? false;

export function StoreGroups({ overview, layout: { plan, boxes } }: Drawn): ReactNode {
  const { groups, groupedBy } = overview;
  const isSecret = useScene(hasQuestionAhead) && plan.tear !== undefined;
  if (groupedBy === 'nothing') return null;
  const areas = groups.map(({ stores }) => around(stores.map((store) => boxIn(boxes, store))));
  return areas.map((area, i) => {
    const { captions: all = [], delay = null, stores = [], company, ability } = groups[i] ?? {};
    const captions = isSecret ? all.slice(-1) : all;
    const before = areas[i - 1];
    const x = before === undefined ? area.x : before.x + before.width;
    const gap = { ...around(areas), x, width: area.x - x };
    const caption = { ...area, y: area.y - CAPTION, height: CAPTION };
    return (
      <Fragment key={stores[0]}>
        {groupedBy === 'zone' && (
          <div className="zone-frame" style={styleOf(grown(around([area, caption]), 4))} />
        )}
        <p className="store-group ellipsis" style={styleOf(caption)} title={captions[0]}>
          <span>{fitting(captions, plan.tear ? 18 : 14, area.width - 8)}</span>
        </p>
        {company !== undefined && !plan.tear?.partsActors && (
          <p
            className="store-group ellipsis"
            style={styleOf({ ...caption, y: caption.y - CAPTION })}
          >
            <span>{company}</span>
          </p>
        )}
        {ability && plan.tear && !isSecret && (
          <p
            className="store-group ellipsis"
            style={styleOf({ ...caption, y: area.y + area.height + 4 })}
            data-tone={ability.tone}
          >
            {fitting(ability.wordings, 18, area.width - 8)}
          </p>
        )}
        {groupedBy === 'side' && before && (
          <Tear gap={gap} top={plan.tear?.partsActors ? 0 : gap.y - CAPTION} />
        )}
        {delay !== null && !overview.hasDelaysOnArcs && (
          <p
            className="zone-delay"
            style={styleOf(delayBox(gap, plan.storeHead))}
            data-upright={gap.width < WIDE_GAP || undefined}
          >
            {duration(delay)}
          </p>
        )}
      </Fragment>
    );
  });
}

const WIDE_GAP = 58;

/** In a narrow gap, the delay stands upright beside the heads, where no row has its name. */
const delayBox = (gap: Box, head: number): Box =>
  gap.width < WIDE_GAP
    ? { ...gap, y: gap.y - CAPTION, height: CAPTION + head - 4 }
    : { ...grown(gap, -4), height: gap.height / 2 };

function Tear({ gap, top }: { readonly gap: Box; readonly top: number }): ReactNode {
  // The messages of each side travel in the outer quarters of the gap.
  const half = gap.width >= 240 ? 36 : 2;
  const middle = gap.x + gap.width / 2;
  const edge = (x: number): Point[] =>
    range(top, gap.y + gap.height, 14).map((y, i) => ({ x: x + (i % 2 === 0 ? 4 : -4), y }));
  const outline = [...edge(middle - half), ...edge(middle + half).toReversed()];
  return (
    <>
      <svg className="cluster-layer" aria-hidden="true">
        <path className="cluster-tear" d={`${pathOf(outline)}Z`} data-mark="tear" />
      </svg>
      {/* If the tear ends below the clients, some of them may reach both sides. */}
      {half > 2 && top === 0 && (
        <p className="tear-words" style={styleOf({ ...gap, x: middle - 30, width: 60 })}>
          <Icon name="close" />
          {t('Nothing gets across')}
        </p>
      )}
    </>
  );
}
