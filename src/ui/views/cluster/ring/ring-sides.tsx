// Draws a partition in the ring: the captions of its two stacks, and the tear between them.

import { range } from 'd3';
import { Fragment, type ReactNode } from 'react';
import { fitting } from '../../../../language/text-width.ts';
import { t } from '../../../../language/translate.ts';
import { Icon } from '../../../components/icon.tsx';
import { boundingBox, type Box, type Point } from '../../../drawing/geometry.ts';
import { hasQuestionAhead, useScene } from '../../../state/lesson/scene-store.ts';
import { boxIn, CAPTION } from '../layout/layout.ts';
import type { DrawnCluster } from '../layout/lines.ts';
import { pathOf } from '../layout/routes.ts';
import { styleOf } from '../parts/place.ts';

export function RingSides({ overview, layout: { plan, boxes } }: DrawnCluster): ReactNode {
  const { groups } = overview;
  const isSecret = useScene(hasQuestionAhead);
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
          <span>{fitting(captions, 18, area.width - 8)}</span>
        </p>
        {company !== undefined && !plan.tear?.partsActors && (
          <p {...captionAt(caption.y - CAPTION)}>
            <span>{company}</span>
          </p>
        )}
        {ability && !isSecret && (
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
