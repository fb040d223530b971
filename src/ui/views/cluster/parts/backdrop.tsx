// Draws the backgrounds behind the stores and rows: the sides of a partition, and the bands that highlight whole rows.

import { range } from 'd3';
import { Fragment, type ReactNode } from 'react';
import { fitting } from '../../../../language/text-width.ts';
import { t } from '../../../../language/translate.ts';
import type { Remark } from '../../../../projections/pictures/cluster/parts.ts';
import type { RegionId } from '../../../../tikv/ids.ts';
import { Icon } from '../../../components/icon.tsx';
import type { Box, Point } from '../../../drawing/geometry.ts';
import { useScene, type SceneState } from '../../../state/lesson/scene-store.ts';
import { boundingBox } from '../layout/glide.ts';
import { boxIn, CAPTION, idOf } from '../layout/layout.ts';
import type { DrawnCluster } from '../layout/lines.ts';
import { pathOf } from '../layout/routes.ts';
import { styleOf } from './place.ts';

/** Checks whether the lesson still has a question ahead. The picture then hides spoilers, such as which writes are doomed. */
export const hasQuestionAhead = ({ scene, steps }: SceneState): boolean =>
  scene?.script.slice(steps.length).some(({ ask }) => ask !== null) ?? false;

export function Sides({ overview, layout: { plan, boxes } }: DrawnCluster): ReactNode {
  const { groups } = overview;
  const isSecret = useScene(hasQuestionAhead) && plan.tear !== undefined;
  const areas = groups.map(({ stores }) => boundingBox(stores.map((store) => boxIn(boxes, store))));
  return areas.map((area, i) => {
    const { captions: all = [], stores = [], company, ability } = groups[i] ?? {};
    const captions = isSecret ? all.slice(-1) : all;
    const before = areas[i - 1];
    const x = before === undefined ? area.x : before.x + before.width;
    const gap = { ...boundingBox(areas), x, width: area.x - x };
    const caption = { ...area, y: area.y - CAPTION, height: CAPTION };
    // Untranslated: These are class names.
    const captionAt = (y: number) => ({
      className: 'store-group ellipsis',
      style: styleOf({ ...caption, y }),
    });
    return (
      <Fragment key={stores[0]}>
        <p {...captionAt(caption.y)} title={captions[0]}>
          <span>{fitting(captions, plan.tear ? 18 : 14, area.width - 8)}</span>
        </p>
        {company !== undefined && !plan.tear?.partsActors && (
          <p {...captionAt(caption.y - CAPTION)}>
            <span>{company}</span>
          </p>
        )}
        {ability && plan.tear && !isSecret && (
          <p {...captionAt(area.y + area.height + 4)} data-tone={ability.tone}>
            {fitting(ability.wordings, 18, area.width - 8)}
          </p>
        )}
        {before && <Tear gap={gap} top={plan.tear?.partsActors ? 0 : gap.y - CAPTION} />}
      </Fragment>
    );
  });
}

function Tear({ gap, top }: { readonly gap: Box; readonly top: number }): ReactNode {
  // Keep the drawn gap narrow, because each side's messages travel in the outer quarter of the space between the stacks.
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
      {/* Show the label only if the partition also divides the clients. Otherwise some of them may reach both sides. */}
      {half > 2 && top === 0 && (
        <p className="tear-words" style={styleOf({ ...gap, x: middle - 30, width: 60 })}>
          <Icon name="close" />
          {t('Nothing gets across')}
        </p>
      )}
    </>
  );
}

interface BandsProps extends DrawnCluster {
  readonly remarks: Readonly<Record<RegionId, Remark>>;
  readonly pointedAt: readonly RegionId[];
}

/** The backgrounds of whole rows: their heat, a lesson's highlight, and the border between raw and transactional keys. */
export function RowBands({ overview, layout, remarks, pointedAt }: BandsProps): ReactNode {
  const rows = overview.rows.filter(({ startKey }) => layout.boxes.has(idOf.row(startKey)));
  return rows.flatMap(({ region, startKey, space }, i) => {
    const box = boxIn(layout.boxes, idOf.row(startKey));
    const kind = remarks[region]?.kind;
    const isTinted = kind === 'hot' || kind === 'cost';
    const lift = box.height <= layout.plan.card.height ? 0 : overview.traffic ? 4 : 8;
    return [
      (isTinted || pointedAt.includes(region)) && (
        <div
          key={idOf.row(startKey)}
          className="row-band"
          style={styleOf({
            ...box,
            x: box.x - 8,
            y: box.y - lift,
            width: box.width + 16,
            height: box.height + (overview.traffic ? lift : -lift) / 2,
          })}
          data-tinted={isTinted || undefined}
          data-mark={kind === 'hot' ? 'heat' : undefined}
          data-names={`region:r${region}`}
        />
      ),
      space !== null && space !== rows[i - 1]?.space && (
        <p
          key={space}
          className="row-space"
          style={styleOf({ ...box, y: box.y - CAPTION, height: CAPTION })}
        >
          <span>{space === 'raw' ? t('Raw keys') : t('Transactional keys')}</span>
        </p>
      ),
    ].filter(Boolean);
  });
}
