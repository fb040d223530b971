// Draws the Race figure, which shows competing transactions and their keys' locks on a time axis.

import type { ReactNode } from 'react';
import { t } from '../../../../language/translate.ts';
import type { RaceFacts } from '../../../../projections/pictures/figures/race/race-facts.ts';
import { modeHeading } from '../../../../projections/pictures/figures/race/stage-words.ts';
import type { HandleValue } from '../../../../scenes/scene-format.ts';
import type { Point } from '../../../drawing/geometry.ts';
import type { DrawingProps, HandleRef } from '../kit/drawing.ts';
import { handleBox } from '../../../drawing/handle.tsx';
import { Lanes, TimeAxis } from '../kit/lanes-view.tsx';
import { Notes } from '../kit/notes.tsx';
import { Arrow, Badge, Line, FigureSvg, Markable, Tile, Title } from '../kit/primitives.tsx';
import { layOutRace, type RoundLayout } from './race-layout.ts';
import { RACE } from '../../../../projections/pictures/figures/race/race-figure.ts';
import { figureView } from '../figure-view.tsx';

type Props = DrawingProps<RaceFacts>;

const startOf = ({ round, lanes, axisY }: RoundLayout, value: HandleValue | null): Point => ({
  x: lanes.x(round.from + (Number(value) || 0) * 1e6),
  y: axisY,
});

function RaceDrawing(props: Props): ReactNode {
  const { space, narrow } = props;
  const { rounds, height } = layOutRace(props);
  const [first] = rounds;
  const control = props.handles.find(({ place }) => place === 'start');
  const handles =
    first && control ? [{ control, spot: (value: HandleValue) => startOf(first, value) }] : [];
  return (
    <FigureSvg width={space.width} height={height} narrow={narrow} handles={handles}>
      {rounds.map((layout, i) => (
        <Round key={i} {...props} layout={layout} control={control} hasHandle={i === 0} />
      ))}
    </FigureSvg>
  );
}

function Round(
  props: Props & { layout: RoundLayout; control: HandleRef | undefined; hasHandle: boolean },
) {
  const { facts, space, narrow, isSecret, isMarked, layout, control, hasHandle } = props;
  const { round, titleY, lanes, frames, arrows, notes, losses, axisY } = layout;
  const [title, about] =
    facts.isTimed && !isSecret && round.mode !== null
      ? modeHeading(round.mode)
      : [t('Clients and keys'), t('time runs to the right')];
  const start = startOf(layout, control?.value ?? 0);
  const started = lanes.lanes.find(({ key }) => key === `client:${control?.of}`);
  const grip =
    hasHandle && control && handleBox({ control, spot: () => start }, narrow, space.width);
  const avoid = grip ? ([grip.x - 4, grip.x + grip.width + 4] as const) : ([0, 0] as const);
  const x = lanes.x(round.to);
  const now = round.isGoingOn && {
    until: round.to,
    labeledTicks: [{ at: round.to, text: t('now') }],
  };
  const radius = isMarked('mark:lost') && !narrow ? 11 : 8;
  return (
    <g data-round={round.mode ?? undefined}>
      <Title y={titleY} width={space.width} narrow={narrow} about={about}>
        {title}
      </Title>
      <TimeAxis layout={lanes} y={axisY} zero={round.from} avoid={avoid} {...now} />
      {now && <Line from={{ x, y: lanes.top }} to={{ x, y: axisY }} kind="thin" />}
      {started && <Line from={start} to={{ x: start.x, y: started.y }} kind="strong" />}
      {frames.map(({ box, hue, ref }, i) => (
        <Markable key={i} refs={[ref]}>
          <Tile {...box} hue={isMarked(ref) ? hue : 'cloth'} look="wash" radius={8} />
        </Markable>
      ))}
      {lanes.lanes
        .filter(({ nameCard, bars }) => bars.length === 0 || nameCard.look === 'key')
        .map(({ key, y }) => (
          <Line
            key={key}
            from={{ x: lanes.x(0), y }}
            to={{ x: lanes.x(Infinity), y }}
            kind="thin"
          />
        ))}
      <Lanes layout={lanes} />
      {frames.map(({ box, hue, ref }, i) => (
        <Tile key={i} {...box} hue={hue} look="frame" radius={8} isMarked={isMarked(ref)} />
      ))}
      {arrows.map((arrow, i) => (
        <Arrow key={i} {...arrow} weight={narrow ? 2 : 3} />
      ))}
      <Notes notes={notes} />
      <Markable refs={['mark:lost']}>
        {losses.map((point, i) => (
          <Badge key={i} {...point} icon="close" hue="fault" radius={radius} />
        ))}
      </Markable>
    </g>
  );
}

export const RaceView = figureView('race', RACE, RaceDrawing);
