// Draws the Election figure: a lane of timers for each store and, below them, the ballots of the newest rounds.

import type { ReactNode } from 'react';
import { fitted } from '../../../../language/text-width.ts';
import { t } from '../../../../language/translate.ts';
import { minFontSize } from '../kit/drawing.ts';
import { Lanes, TimeAxis } from '../kit/lanes-view.tsx';
import { LabeledTile, FigureSvg, Markable, Tile, Title } from '../kit/primitives.tsx';
import type { ElectionProps } from './election-bars.ts';
import { layOutElection, type ElectionLayout } from './election-layout.ts';
import { Overlay } from './overlay.tsx';
import { Rounds } from './round-panel.tsx';
import { LinkedStores } from './linked-stores.tsx';
import { ELECTION } from '../../../../projections/pictures/figures/election/election-figure.ts';
import { figureView } from '../figure-view.tsx';

function StoreTerms(props: ElectionProps & { layout: ElectionLayout }): ReactNode {
  const { facts, narrow, isMarked, layout } = props;
  const highest = Math.max(...facts.stores.map(({ term }) => term));
  const gap = narrow ? 4 : 8;
  return facts.stores.map(({ store, term }, i) => {
    const card = layout.lanes.lanes[i]?.card;
    if (card === undefined) return null;
    const box = { ...card, x: card.x + card.width + gap, width: layout.termWidth - gap };
    const look = isMarked('mark:terms') && term === highest ? 'solid' : 'wash';
    const wordings = [t('term {term}', { term }), `${term}`];
    const words = fitted(wordings, [minFontSize(narrow), 20], box.width - gap);
    return (
      <Markable key={store} refs={['mark:terms']}>
        <LabeledTile box={box} hue="election" look={look} radius={7} weight={700} {...words} />
      </Markable>
    );
  });
}

function TimersAndBallots(props: ElectionProps): ReactNode {
  const { facts, space, narrow, isMarked } = props;
  const layout = layOutElection(props);
  const beforeZero = [0, layout.lanes.x(layout.zero) - 12] as const;
  return (
    <FigureSvg width={space.width} height={layout.height} narrow={narrow} handles={layout.grips}>
      {layout.titleY !== null && (
        <Title
          y={layout.titleY}
          width={space.width}
          narrow={narrow}
          about={t('time runs to the right')}
        >
          {t('Each store’s timer')}
        </Title>
      )}
      <Rounds {...props} layout={layout} />
      <Markable refs={['mark:cut']}>
        {layout.cuts.map((box, i) => (
          <Tile
            key={i}
            {...box}
            hue="fault"
            look="soft"
            isMarked={isMarked('mark:cut')}
            radius={7}
          />
        ))}
      </Markable>
      <Lanes layout={layout.lanes} />
      {layout.termWidth > 0 && <StoreTerms {...props} layout={layout} />}
      <Overlay {...props} layout={layout} />
      {facts.stores.length > 0 && (
        <TimeAxis
          layout={layout.lanes}
          y={layout.lanes.bottom}
          zero={layout.zero}
          avoid={beforeZero}
        />
      )}
    </FigureSvg>
  );
}

function ElectionDrawing(props: ElectionProps) {
  return props.facts.show.includes('only-stores') ? (
    <LinkedStores {...props} />
  ) : (
    <TimersAndBallots {...props} />
  );
}

export const ElectionView = figureView('election', ELECTION, ElectionDrawing);
