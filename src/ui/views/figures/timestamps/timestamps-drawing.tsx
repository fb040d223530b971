// Draws the figure Timestamps.

import { t } from '../../../../language/translate.ts';
import {
  unsolved,
  type TimestampsFacts,
} from '../../../../projections/figures/timestamps/timestamps-facts.ts';
import type { DrawingProps } from '../kit/drawing.ts';
import { Handle } from '../kit/handle.tsx';
import { Lanes, TimeAxis } from '../kit/lanes.tsx';
import { Notes } from '../kit/notes.tsx';
import { Arrow, Badge, Line, Sheet, Thing, Tile, Title } from '../kit/sheet.tsx';
import { TimestampsChart } from './timestamps-chart.tsx';
import { instantOfValue, layOutTimestamps } from './timestamps-layout.ts';

function aboutWords({ hidesNewest, oracle }: TimestampsFacts, narrow: boolean): string {
  if (hidesNewest) return t('the newest is hidden');
  if (oracle === null) return t('time runs to the right');
  return narrow ? t('in milliseconds') : t('in milliseconds, rising with time');
}

export function TimestampsDrawing({ isSecret, ...props }: DrawingProps<TimestampsFacts>) {
  const { room, narrow, isMarked } = props;
  const facts = isSecret ? unsolved(props.facts) : props.facts;
  const { axis, lanes, chart, chartNotes, moment, clock, rail, height } = layOutTimestamps({
    ...props,
    facts,
  });
  const { layout, badges, answers, overlap, notes } = lanes;
  const { x } = layout;
  const [left = 0, right = 0] = x.range();
  const now = x(facts.now);
  const isOverlapMarked = isMarked('mark:overlap');
  const held = moment && x(instantOfValue(moment, moment.value ?? 0));
  const heldLane = layout.lanes.find(({ key }) => key === moment?.of);
  const controls = (
    <>
      {moment !== undefined && (
        <Handle
          held={moment}
          spot={(value) => ({ x: x(instantOfValue(moment, value)), y: rail })}
          narrow={narrow}
          within={room.width}
        />
      )}
      {clock !== undefined && chart?.pill && (
        <Handle held={clock} spot={chart.pill.spot} narrow={narrow} within={room.width} />
      )}
    </>
  );
  return (
    <Sheet width={room.width} height={height} controls={controls}>
      <Title
        x={0}
        y={narrow ? 9 : 14}
        width={room.width}
        size={narrow ? 15 : 20}
        about={aboutWords(facts, narrow)}
      >
        {facts.oracle === null ? t('Leaders and their leases') : t('Timestamps given out')}
      </Title>
      {chart !== null && (
        <TimestampsChart chart={chart} narrow={narrow} isBoundMarked={isMarked('mark:bound')} />
      )}
      <TimeAxis layout={layout} y={axis} named={[{ at: facts.now, text: t('now') }]} />
      <Line from={{ x: now, y: axis + 27 }} to={{ x: now, y: layout.bottom }} kind="thin" />
      {layout.lanes.map(({ key, y }) => (
        <Line key={key} from={{ x: left, y }} to={{ x: right, y }} kind="faint" />
      ))}
      {held !== undefined && heldLane !== undefined && (
        <Line from={{ x: held, y: heldLane.y }} to={{ x: held, y: rail }} kind="dashed" />
      )}
      {notes.map(({ x: start, y, width, height: high }, i) => (
        <rect
          key={i}
          className="timestamps-clearing"
          x={start - 4}
          y={y}
          width={width + 8}
          height={high}
        />
      ))}
      {overlap !== null && (
        <Thing refs={['mark:overlap']}>
          <Tile
            {...overlap}
            hue="fault"
            look={isOverlapMarked ? 'soft' : 'wash'}
            isMarked={isOverlapMarked}
            radius={0}
          />
        </Thing>
      )}
      <Lanes layout={layout} />
      {answers.map((answer, i) => (
        <Arrow key={i} {...answer} />
      ))}
      {badges.map(({ key, refs, ...badge }) => (
        <Thing key={key} refs={refs}>
          <Badge {...badge} />
        </Thing>
      ))}
      <Notes notes={[...chartNotes, ...notes]} />
    </Sheet>
  );
}
