// Draws the Merge figure, with the clients on top and, below them, a box for each Region at each epoch.

import type { ReactNode } from 'react';
import { t } from '../../../../language/translate.ts';
import type { Hue } from '../../../../projections/pictures/figures/kit/figure.ts';
import type {
  KeyRow,
  EpochOrigin,
} from '../../../../projections/pictures/figures/merge/merge-boxes.ts';
import { nodeName } from '../../../../projections/state/format.ts';
import type { Box } from '../../../drawing/geometry.ts';
import { KeyTile } from '../../../drawing/key-tile.tsx';
import { RegionBox } from '../../../drawing/region-box.tsx';
import { RegionName } from '../../../drawing/region-name.tsx';
import { minFontSize } from '../kit/drawing.ts';
import { KeyBar, Lanes, TimeAxis } from '../kit/lanes-view.tsx';
import { NameCard } from '../kit/name-card.tsx';
import { Notes } from '../kit/notes.tsx';
import {
  Arrow,
  Badge,
  Line,
  HtmlBox,
  FigureSvg,
  Markable,
  Tile,
  Title,
} from '../kit/primitives.tsx';
import { layOutMerge, type MergeProps } from './merge-layout.ts';
import { mergeMarksOf } from './merge-marks.ts';
import { milestonesOf, placeMergeWords, type PlacedTally } from './merge-words-layout.ts';
import { MERGE } from '../../../../projections/pictures/figures/merge/merge-figure.ts';
import { figureView } from '../figure-view.tsx';

const TONES: Partial<Record<EpochOrigin, Hue>> = { frozen: 'lock', merged: 'commit' };

function subtitle({ facts: { subject } }: MergeProps): string {
  if (subject === null) return t('each box is a Region');
  return subject.kind === 'merge'
    ? t('time runs to the right, from PD’s order to merge')
    : t('time runs to the right');
}

function MergeDrawing(props: MergeProps): ReactNode {
  const { facts, space, narrow } = props;
  const layout = layOutMerge(props);
  const marks = mergeMarksOf(props, layout);
  const { clients, boxes, handles } = layout;
  const { names, tallies, notes } = placeMergeWords(props, layout, marks);
  const { lease, attempts, mismatch, join } = marks;
  const strokes = mismatch === null ? attempts : [...attempts, mismatch];
  return (
    <FigureSvg width={space.width} height={layout.height} narrow={narrow} handles={handles}>
      <Title width={space.width} narrow={narrow} about={subtitle(props)}>
        {MERGE.title()}
      </Title>
      {boxes.map(({ box, region, epoch, origin, refs, isMarked }) => (
        <HtmlBox key={`${region} ${epoch}`} refs={refs} box={box} size={minFontSize(narrow)}>
          <RegionBox
            data-tone={TONES[origin] ?? (isMarked ? 'ink' : undefined)}
            isFilled={origin in TONES}
            style={isMarked ? { borderWidth: 3 } : undefined}
          />
        </HtmlBox>
      ))}
      {handles.map(({ control, stem }) => (
        <Line key={control.name} {...stem} kind="strong" />
      ))}
      {marks.keys.map((row, i) => (
        <Key key={i} {...props} row={row} />
      ))}
      {marks.locks.map((lock, i) => (
        <KeyBar key={i} {...lock} narrow={narrow} />
      ))}
      {lease !== null && (
        <Markable refs={lease.refs}>
          <Tile {...lease.box} hue={lease.hue} look="soft" isMarked={lease.isMarked} />
        </Markable>
      )}
      {strokes.map(({ from, to, hue, badge, refs }, i) => (
        <Markable key={i} refs={refs}>
          <Arrow from={from} to={to} hue={hue} />
          {badge && <Badge {...to} {...badge} hue={hue} />}
        </Markable>
      ))}
      {join !== null && <Arrow {...join} weight={narrow ? 2 : 4} />}
      <Lanes layout={clients} />
      {marks.endings.map((ending, i) => (
        <Badge key={i} {...ending} />
      ))}
      {facts.subject !== null && (
        <TimeAxis
          layout={clients}
          y={layout.axisY}
          zero={null}
          labeledTicks={milestonesOf(facts)}
        />
      )}
      {names.map((name, i) => (
        <g key={i} pointerEvents="none">
          <HtmlBox box={name} size={name.size}>
            <RegionName
              keys={name.keys}
              region={name.region}
              isStacked={name.isStacked}
              data-by-id
            />
          </HtmlBox>
        </g>
      ))}
      {tallies.map((tally, i) => (
        <Stores key={i} {...props} tally={tally} />
      ))}
      <Notes notes={notes} />
    </FigureSvg>
  );
}

function rowName({ key, count, isFirst }: KeyRow, narrow: boolean): string {
  if (key !== null) return key;
  if (count === 0) return narrow ? t('none') : t('no keys');
  if (narrow) return t('+{count}', { count });
  return isFirst ? t('{count} keys', { count }) : t('{count} more', { count });
}

function Key({ row, narrow, isMarked }: MergeProps & { row: KeyRow & { box: Box } }) {
  const refs = row.key === null ? [] : [`key:${row.key}`];
  const { width, height } = row.box;
  const name = rowName(row, narrow);
  const fit = Math.floor(Math.min(height / 2, width / (name.length + 1)));
  const size = Math.max(minFontSize(narrow), Math.min(row.key === null ? 16 : 26, fit));
  return (
    <HtmlBox refs={refs} box={row.box} size={size} isMarked={refs.some(isMarked)}>
      <KeyTile name={name} state={row.count === 0 ? 'absent' : 'applied'} />
    </HtmlBox>
  );
}

function Stores({ tally, narrow, isMarked }: MergeProps & { tally: PlacedTally }) {
  return tally.cards.map((box, i) => {
    const { store = '', isDone = false } = tally.stores[i] ?? {};
    const refs = [...tally.refs, `store:${store}`];
    return (
      <g key={store} data-done={isDone}>
        <NameCard
          name={nodeName(store)}
          status={isDone ? tally.done : t('not yet')}
          look="follower"
          refs={refs}
          box={box}
          narrow={narrow}
          isMarked={!narrow && refs.some(isMarked)}
        />
        <Badge
          x={box.x + box.width - 4}
          y={box.y + 2}
          icon={isDone ? 'check' : 'clock'}
          hue={isDone ? tally.hue : 'lock'}
          radius={box.height < 40 ? 7 : 12}
        />
      </g>
    );
  });
}

export const MergeView = figureView('merge', MERGE, MergeDrawing);
