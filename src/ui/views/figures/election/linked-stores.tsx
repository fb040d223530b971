// Draws the Election figure's stores, each linked to all the others, for lesson steps that come before timers.

import type { ReactNode } from 'react';
import { t } from '../../../../language/translate.ts';
import { dataWords } from '../../../../projections/pictures/figures/kit/store-data.ts';
import { centreOf, type Box } from '../../../drawing/geometry.ts';
import { StoreCard } from '../../../drawing/store-card.tsx';
import { cardLook } from '../kit/name-card.tsx';
import { Line, HtmlBox, FigureSvg } from '../kit/primitives.tsx';
import type { ElectionProps } from './election-bars.ts';
import { nameCardOf } from './election-layout.ts';

const EDGE = 6;

/** The stores are arranged clockwise in two rows, so three of them form the same triangle as in the cluster picture. */
function boxOf({ facts: { stores }, space }: ElectionProps, i: number): Box {
  const above = Math.floor(stores.length / 2);
  const below = stores.length - above;
  const width = Math.min(280, (0.8 * space.width) / below);
  const height = Math.min(170, 0.37 * space.height);
  const middle = i < above ? (i + 0.5) / above : 1 - (i - above + 0.5) / below;
  const y = i < above ? EDGE : space.height - height - 3 * EDGE;
  return { x: middle * space.width - width / 2, y, width, height };
}

export function LinkedStores(props: ElectionProps): ReactNode {
  const { facts, space, narrow, isMarked } = props;
  const { data, stores } = facts;
  const centers = stores.map((_, i) => centreOf(boxOf(props, i)));
  return (
    <FigureSvg {...space}>
      {centers.flatMap((from, i) =>
        centers
          .slice(0, i)
          .map((to, k) => <Line key={`${i}/${k}`} from={from} to={to} kind="strong" />),
      )}
      {stores.map((elector, i) => {
        const { name, status, refs } = nameCardOf(elector, props);
        const box = boxOf(props, i);
        const copy = data?.stores[i];
        const size = Math.max(12, Math.min(20, box.width / 11, box.height / 6));
        return (
          <HtmlBox key={name} refs={refs} box={box} size={size} isMarked={refs.some(isMarked)}>
            <StoreCard look={cardLook(elector.status)} name={name} words={status}>
              <p className="election-copy">
                {data && copy ? (
                  <b>{dataWords(data, copy)}</b>
                ) : narrow ? (
                  t('a copy')
                ) : (
                  t('a copy of the data')
                )}
              </p>
            </StoreCard>
          </HtmlBox>
        );
      })}
    </FigureSvg>
  );
}
