// Draws the cluster picture's lines and their labels: replica groups, network links and what clients wait for. Links are
// clickable; keyboard users have the Links panel instead.

import type { ReactNode } from 'react';
import { centreOf } from '../../../drawing/geometry.ts';
import { pointOn } from '../../../drawing/message-path.ts';
import { isSameEntity, entityOf } from '../../../state/selection/entities.ts';
import { useViewer } from '../../../state/selection/viewer-store.ts';
import type { PictureLine } from '../layout/lines.ts';
import { pathOf } from '../layout/routes.ts';
import { Pill } from './pill.tsx';
import { namesOf } from './place.ts';

/** The lines along which something travels. Their labels show the direction too. */
const ARROWS: readonly PictureLine['mark'][] = ['message', 'move'];
/** The lines that have an arrowhead. A client's points at what the client waits for. */
const TIPPED: readonly PictureLine['mark'][] = [...ARROWS, 'wait', 'served'];

interface Props {
  readonly lines: readonly PictureLine[];
  /** Drawn above the lines and below their labels. */
  readonly children: ReactNode;
}

export function LineLayer({ lines, children }: Props): ReactNode {
  const selected = entityOf(useViewer((viewer) => viewer.selection));
  const linkAttributes = (
    { from, to }: NonNullable<PictureLine['link']>,
    mark: PictureLine['mark'],
  ) => ({
    'data-link': `${from}-${to}`,
    'data-selected': isSameEntity(selected, { type: 'link', from, to, both: true }) || undefined,
    // A Region's arc can be clicked for its link, but a lesson points only at the link's own arc.
    'data-names':
      mark === 'thread' ? undefined : namesOf(`link:${from}-${to}`, `link:${to}-${from}`),
  });
  return (
    <>
      <svg className="cluster-layer">
        {lines.map(({ id, lane, tone, mark, isDashed, isBold, isIdle, link }) => (
          <g
            key={id}
            className="wire"
            data-tone={tone}
            data-mark={mark}
            data-bold={isBold || undefined}
            data-idle={isIdle || undefined}
            {...(link && linkAttributes(link, mark))}
          >
            {link && <path className="wire-hit" d={pathOf(lane)} />}
            {isBold && <path className="wire-casing" d={pathOf(lane)} />}
            <path
              d={pathOf(lane)}
              strokeDasharray={isDashed ? (isBold ? '9 3' : '4 4') : undefined}
            />
            {TIPPED.includes(mark) && <Tip lane={lane} isSolid={isBold} />}
          </g>
        ))}
      </svg>
      {children}
      <svg className="cluster-layer cluster-labels">
        {lines.map(
          ({ id, label, words = '', tone, link, lane, mark }) =>
            label && (
              <g
                key={id}
                transform={`translate(${centreOf(label).x} ${centreOf(label).y})`}
                data-tone={tone}
                data-link={link && id}
              >
                <Pill words={words} lane={ARROWS.includes(mark) ? lane : undefined} />
              </g>
            ),
        )}
      </svg>
    </>
  );
}

export function Tip({
  lane,
  isSolid,
}: {
  lane: PictureLine['lane'];
  isSolid?: boolean | undefined;
}): ReactNode {
  const { x, y, heading } = pointOn(lane, 1);
  return (
    <path
      className="wire-tip"
      d={isSolid ? 'M-9-5L0 0L-9 5Z' : 'M-8-5L-1 0L-8 5'}
      transform={`translate(${x} ${y}) rotate(${heading})`}
    />
  );
}
