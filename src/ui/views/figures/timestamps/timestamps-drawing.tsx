// Draws the Timestamps figure, which shows either PD's timestamps or leaders' leases over time.

import { t } from '../../../../language/translate.ts';
import {
  withoutSpoilers,
  type TimestampsFacts,
} from '../../../../projections/pictures/figures/timestamps/timestamps-facts.ts';
import { grown } from '../../../drawing/geometry.ts';
import { instantOf, type DrawingProps } from '../kit/drawing.ts';
import { Lanes, TimeAxis } from '../kit/lanes-view.tsx';
import { Notes } from '../kit/notes.tsx';
import { Arrow, Badge, Line, FigureSvg, Markable, Tile, Title } from '../kit/primitives.tsx';
import { TimestampsChart } from './timestamps-chart.tsx';
import { layOutTimestamps } from './timestamps-layout.ts';
import { TIMESTAMPS } from '../../../../projections/pictures/figures/timestamps/timestamps-figure.ts';
import { figureView } from '../figure-view.tsx';

function subtitle({ hidesNewest, oracle }: TimestampsFacts, narrow: boolean): string {
  if (hidesNewest) return t('the newest is hidden');
  if (oracle === null) return t('time runs to the right');
  return narrow ? t('in milliseconds') : t('in milliseconds, rising with time');
}

function TimestampsDrawing(props: DrawingProps<TimestampsFacts>) {
  const { space, narrow, isMarked, isSecret } = props;
  const facts = isSecret ? withoutSpoilers(props.facts) : props.facts;
  const placed = layOutTimestamps({ ...props, facts });
  const { axis, lanes, chart, chartNotes, moment, handles, rail, height } = placed;
  const { layout, badges, answers, overlap, notes } = lanes;
  const { x } = layout;
  const [left = 0, right = 0] = x.range();
  const now = x(facts.now);
  const isOverlapMarked = isMarked('mark:overlap');
  const handleX = moment && x(instantOf(moment, moment.value));
  const handleLane = layout.lanes.find(({ key }) => key === moment?.of);
  return (
    <FigureSvg width={space.width} height={height} narrow={narrow} handles={handles}>
      <Title width={space.width} narrow={narrow} about={subtitle(facts, narrow)}>
        {facts.oracle === null ? t('Leaders and their leases') : t('Timestamps given out')}
      </Title>
      {chart !== null && (
        <TimestampsChart chart={chart} narrow={narrow} isBoundMarked={isMarked('mark:bound')} />
      )}
      <TimeAxis layout={layout} y={axis} labeledTicks={[{ at: facts.now, text: t('now') }]} />
      <Line from={{ x: now, y: axis + 27 }} to={{ x: now, y: layout.bottom }} kind="thin" />
      {layout.lanes.map(({ key, y }) => (
        <Line key={key} from={{ x: left, y }} to={{ x: right, y }} kind="faint" />
      ))}
      {handleX !== undefined && handleLane !== undefined && (
        <Line from={{ x: handleX, y: handleLane.y }} to={{ x: handleX, y: rail }} kind="dashed" />
      )}
      {notes.map((note, i) => (
        <rect key={i} className="timestamps-clearing" {...grown(note, 4, 0)} />
      ))}
      {overlap !== null && (
        <Markable refs={['mark:overlap']}>
          <Tile
            {...overlap}
            hue="fault"
            look={isOverlapMarked ? 'soft' : 'wash'}
            isMarked={isOverlapMarked}
            radius={0}
          />
        </Markable>
      )}
      <Lanes layout={layout} />
      {answers.map((answer, i) => (
        <Arrow key={i} {...answer} />
      ))}
      {badges.map((badge, i) => (
        <Markable key={i} refs={badge.refs}>
          <Badge {...badge} />
        </Markable>
      ))}
      <Notes notes={[...chartNotes, ...notes]} />
    </FigureSvg>
  );
}

export const TimestampsView = figureView('timestamps', TIMESTAMPS, TimestampsDrawing);
