// Draws threads, links and waits, with their words. A link can be selected.

import type { ReactNode } from 'react';
import { t } from '../../../../language/translate.ts';
import { nameAmong, series } from '../../../../projections/state/format.ts';
import type { NodeId } from '../../../../tikv/ids.ts';
import { centreOf } from '../../../drawing/geometry.ts';
import { isSameThing, thingOf } from '../../../state/selection/things.ts';
import { useViewer } from '../../../state/selection/viewer-store.ts';
import type { Line } from '../layout/lines.ts';
import { pathOf } from '../layout/routes.ts';
import { Pill } from './pill.tsx';
import { namesOf } from './place.ts';

interface Props {
  readonly lines: readonly Line[];
  readonly pdMembers: readonly NodeId[];
  /** These are drawn over the lines and under their words. */
  readonly children: ReactNode;
}

export function LineLayer({ lines, pdMembers, children }: Props): ReactNode {
  const selected = thingOf(useViewer((viewer) => viewer.selection));
  const asButton = ({ from, to }: NonNullable<Line['link']>, words: string | undefined) => {
    const a = nameAmong(pdMembers, from);
    const b = nameAmong(pdMembers, to);
    return {
      role: 'button',
      tabIndex: 0,
      'aria-label': series([t('Link between {a} and {b}', { a, b }), ...(words ? [words] : [])]),
      'aria-pressed': isSameThing(selected, { type: 'link', from, to, both: true }),
      'data-names': namesOf(`link:${from}-${to}`, `link:${to}-${from}`),
    };
  };
  return (
    <>
      <svg className="cluster-layer">
        {lines.map(({ id, lane, tone, mark, isDashed, link, words }) => (
          <g
            key={id}
            className="wire"
            data-tone={tone}
            data-mark={mark}
            data-link={link && id}
            {...(link && asButton(link, words))}
          >
            {link && <path className="wire-hit" d={pathOf(lane)} />}
            <path d={pathOf(lane)} strokeDasharray={isDashed ? '4 4' : undefined} />
          </g>
        ))}
      </svg>
      {children}
      <svg className="cluster-layer">
        {' '}
        {lines.map(
          ({ id, label, words = '', tone, link }) =>
            label && (
              <g
                key={id}
                transform={`translate(${centreOf(label).x} ${centreOf(label).y})`}
                data-tone={tone}
                data-link={link && id}
              >
                <Pill words={words} />
              </g>
            ),
        )}
      </svg>
    </>
  );
}
