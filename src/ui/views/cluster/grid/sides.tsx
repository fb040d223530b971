// Draws a partition in the grid: a caption above each side's rows, and a tear between the sides.

import { range } from 'd3';
import { Fragment, type ReactNode } from 'react';
import { fitting, textWidth } from '../../../../language/text-width.ts';
import { t } from '../../../../language/translate.ts';
import { hasQuestionAhead, useScene } from '../../../state/lesson/scene-store.ts';
import { boxIn, idOf } from '../layout/layout.ts';
import type { DrawnCluster } from '../layout/lines.ts';
import { pathOf } from '../layout/routes.ts';
import { styleOf } from '../parts/place.ts';

export function Sides({
  overview: { groups, ranges },
  layout: { boxes },
}: DrawnCluster): ReactNode {
  // Which side has a majority may be the answer to a lesson's question.
  const isSecret = useScene(hasQuestionAhead) && ranges.length === 1;
  return groups.map(({ captions, company, ability }, i) => {
    const box = boxIn(boxes, idOf.group(i));
    const own = isSecret ? captions.slice(-1) : captions;
    const wordings = [...(company ? own.map((words) => `${words} · ${company}`) : []), ...own];
    const words = fitting(wordings, 14, box.width - 8);
    const room = box.width - textWidth(words, 14, true) - 24;
    const tear = range(box.x, box.x + box.width, 12).map((x, k) => ({
      x,
      y: box.y - (k % 2 === 0 ? 10 : 3),
    }));
    return (
      <Fragment key={i}>
        <p className="group-caption" style={styleOf(box)} title={wordings[0]}>
          <span>{words}</span>
          {ability && !isSecret && (
            <b data-tone={ability.tone}>{fitting([...ability.wordings, ''], 14, room)}</b>
          )}
        </p>
        {i > 0 && (
          <svg className="cluster-layer" role="img" aria-label={t('Nothing gets across')}>
            <path className="grid-tear" d={pathOf(tear)} data-mark="tear" />
          </svg>
        )}
      </Fragment>
    );
  });
}
