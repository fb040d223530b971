// Draws the figure Timestamps.

import { t } from '../../../../language/translate.ts';
import {
  unsolved,
  type TimestampsFacts,
} from '../../../../projections/figures/timestamps/timestamps-facts.ts';
import { textWidth } from '../../../../language/text-width.ts';
import { leastType, type DrawingProps } from '../kit/drawing.ts';
import { Handle } from '../kit/handle.tsx';
import { Lanes, TimeAxis } from '../kit/lanes.tsx';
import { Arrow, Badge, Label, Sheet, Thing, Tile, Title } from '../kit/sheet.tsx';
import { Notes } from './notes.tsx';
import { Line, TimestampsChart } from './timestamps-chart.tsx';
import type { TimestampsLanes } from './timestamps-lanes-layout.ts';
import { instantOfValue, layOutTimestamps } from './timestamps-layout.ts';

function Heading({
  facts,
  width,
  narrow,
}: {
  facts: TimestampsFacts;
  width: number;
  narrow: boolean;
}) {
  const about = facts.hidesNewest
    ? t('the newest is hidden')
    : facts.oracle === null
      ? t('time runs to the right')
      : narrow
        ? t('in milliseconds')
        : t('in milliseconds, rising with time');
  return (
    <Title x={0} y={narrow ? 9 : 14} width={width} size={narrow ? 15 : 20} about={about}>
      {facts.oracle === null ? t('Leaders and their leases') : t('Timestamps given out')}
    </Title>
  );
}

function LanesPart({
  lanes,
  isOverlapMarked,
}: {
  lanes: TimestampsLanes;
  isOverlapMarked: boolean;
}) {
  const { layout, badges, answers, overlap, notes } = lanes;
  return (
    <>
      {notes.map(({ key, box }) => (
        <rect
          key={key}
          className="timestamps-clearing"
          {...box}
          x={box.x - 4}
          width={box.width + 8}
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
      {badges.map(({ key, refs, x, y, icon, hue, radius }) => (
        <Thing key={key} refs={refs}>
          <Badge x={x} y={y} icon={icon} hue={hue} radius={radius} />
        </Thing>
      ))}
      <Notes notes={notes} />
    </>
  );
}

export function TimestampsDrawing({ isSecret, ...props }: DrawingProps<TimestampsFacts>) {
  const { room, narrow, isMarked } = props;
  const facts = isSecret ? unsolved(props.facts) : props.facts;
  const { axis, lanes, chart, chartNotes, moment, clock, rail, height } = layOutTimestamps({
    ...props,
    facts,
  });
  const { layout } = lanes;
  const { x } = layout;
  const [left = 0, right = 0] = x.range();
  const size = leastType(narrow);
  const half = textWidth(t('now'), size, true) / 2;
  const now = Math.max(left + half, Math.min(x(facts.now), right - half));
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
      <Heading facts={facts} width={room.width} narrow={narrow} />
      {chart !== null && (
        <TimestampsChart chart={chart} notes={chartNotes} isBoundMarked={isMarked('mark:bound')} />
      )}

      <TimeAxis layout={layout} y={axis} avoid={[now - half - 8, now + half + 8]} />
      <Label x={now} y={axis + 17} size={size} weight={600} anchor="middle">
        {t('now')}
      </Label>
      <Line
        from={{ x: x(facts.now), y: axis + 27 }}
        to={{ x: x(facts.now), y: layout.bottom }}
        kind="now"
      />
      {layout.lanes.map(({ key, y }) => (
        <Line key={key} from={{ x: left, y }} to={{ x: right, y }} kind="lane" />
      ))}
      {held !== undefined && heldLane !== undefined && (
        <Line from={{ x: held, y: heldLane.y }} to={{ x: held, y: rail }} kind="clock" />
      )}
      <LanesPart lanes={lanes} isOverlapMarked={isMarked('mark:overlap')} />
    </Sheet>
  );
}
