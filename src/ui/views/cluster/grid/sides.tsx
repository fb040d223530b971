// Draws a partition in the grid: a frame and a caption for each side's rows, and a tear between the sides.

import { range } from 'd3';
import { Fragment, type ReactNode } from 'react';
import { fitting, textWidth } from '../../../../language/text-width.ts';
import { t } from '../../../../language/translate.ts';
import { boundingBox, grown, type Point } from '../../../drawing/geometry.ts';
import { hasQuestionAhead, useScene } from '../../../state/lesson/scene-store.ts';
import { boxIn, idOf } from '../layout/layout.ts';
import type { DrawnCluster } from '../layout/lines.ts';
import { pathOf } from '../layout/routes.ts';
import { styleOf } from '../parts/place.ts';
import { GROUP_GAP } from './grid-layout.ts';

export function Sides({
  overview: { groups, ranges },
  layout: { plan, boxes },
}: DrawnCluster): ReactNode {
  // Which side has a majority may be the answer to a lesson's question.
  const isSecret = useScene(hasQuestionAhead) && ranges.length === 1;
  const row = boxIn(boxes, plan.stores[0] ?? '');
  return groups.map(({ captions, company, ability, stores }, i) => {
    const box = boxIn(boxes, idOf.group(i));
    const frame = boundingBox([box, ...stores.map((store) => boxIn(boxes, store))]);
    const own = isSecret ? captions.slice(-1) : captions;
    const isAlone = box.width === row.width;
    // Where the clients are drawn beside the caption, it need not name them.
    const named = company && isAlone ? own.map((words) => `${words} · ${company}`) : [];
    const wordings = [...named, ...own];
    const words = fitting(wordings, 14, box.width - 8);
    const room = box.width - textWidth(words, 14, true) - 24;
    const middle = box.y - GROUP_GAP.side / 2;
    const edge = (y: number): Point[] =>
      range(row.x, row.x + row.width, 12).map((x, k) => ({ x, y: y + (k % 2 === 0 ? 2 : -2) }));
    const tear = [...edge(middle - 5), ...edge(middle + 5).toReversed()];
    return (
      <Fragment key={i}>
        <div
          className="group-frame"
          style={styleOf(grown(frame, 3))}
          data-tone={isSecret ? undefined : ability?.tone}
        />
        <p className="group-caption" style={styleOf(box)} title={wordings[0]}>
          <span>{words}</span>
          {ability && !isSecret && (
            <b data-tone={ability.tone}>{fitting([...ability.wordings, ''], 14, room)}</b>
          )}
        </p>
        {i > 0 && (
          <>
            <svg className="cluster-layer" aria-hidden="true">
              <path className="grid-tear" d={`${pathOf(tear)}Z`} data-mark="tear" />
            </svg>
            <p
              className="tear-label"
              data-tone="fault"
              style={{ left: row.x + row.width / 2, top: middle }}
            >
              {t('Nothing gets across')}
            </p>
          </>
        )}
      </Fragment>
    );
  });
}
