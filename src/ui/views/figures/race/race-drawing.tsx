// Draws the figure Race.

import { pairs, scaleLinear } from 'd3';
import { t } from '../../../../language/translate.ts';
import type { RaceFacts } from '../../../../projections/figures/race/race-facts.ts';
import { wayWords } from '../../../../projections/figures/race/stage-words.ts';
import { duration } from '../../../../projections/state/format.ts';
import type { HandleValue } from '../../../../scenes/scene-format.ts';
import { PATHS } from '../../../components/icon.tsx';
import { textWidth } from '../../../../language/text-width.ts';
import { leastType, type DrawingProps, type Held } from '../kit/drawing.ts';
import { Handle, handleSize } from '../kit/handle.tsx';
import { Lanes, TimeAxis } from '../kit/lanes.tsx';
import { Badge, Label, Sheet, Thing, Tile, Title } from '../kit/sheet.tsx';
import type { Caption } from './race-captions.ts';
import { layOutRace, type KeyLine, type RoundLayout } from './race-layout.ts';

const startOf = ({ round, room }: RoundLayout, value: HandleValue | null): number =>
  room.x(round.from + (Number(value) || 0) * 1e6);

export function RaceDrawing(props: DrawingProps<RaceFacts>) {
  const { facts, room, narrow, isSecret, isMarked } = props;
  const { rounds, height } = layOutRace(props);
  const [first] = rounds;
  const held = props.handles.find(({ place }) => place === 'start');
  const controls = first !== undefined && held !== undefined && (
    <Handle
      held={held}
      spot={(value) => ({ x: startOf(first, value), y: first.axisY })}
      narrow={narrow}
      within={room.width}
    />
  );
  return (
    <Sheet width={room.width} height={height} controls={controls}>
      {rounds.map((layout, i) => {
        const { round, titleY, lanes, captions, keys, losses } = layout;
        const [title, about] =
          facts.isTimed && !isSecret && round.way !== null
            ? wayWords(round.way)
            : [t('Clients and keys'), t('time runs to the right')];
        return (
          <g key={i} data-round={round.way ?? undefined}>
            <Title x={5} y={titleY} width={room.width - 5} size={narrow ? 15 : 20} about={about}>
              {title}
            </Title>
            <RoundAxis layout={layout} pill={i === 0 ? held : undefined} within={room.width} />
            {held !== undefined && <StartLine layout={layout} held={held} />}
            {captions.map((caption, k) => (
              <Frame key={k} caption={caption} />
            ))}
            {keys.map((line) => (
              <KeyValues key={line.ref} line={line} />
            ))}
            <Lanes layout={lanes} />
            {keys.flatMap(({ y, padlocks }) =>
              padlocks.map((x) => (
                <path
                  key={`${x} ${y}`}
                  className="race-padlock"
                  d={PATHS.lock}
                  data-tone="lock"
                  transform={`translate(${x - 8} ${y - 8})`}
                />
              )),
            )}
            {captions.map((caption, k) => (
              <Outlined key={k} caption={caption} />
            ))}
            <Thing refs={['mark:lost']}>
              {losses.map((point, k) => (
                <Badge
                  key={k}
                  {...point}
                  icon="close"
                  hue="fault"
                  radius={isMarked('mark:lost') && !narrow ? 11 : 8}
                />
              ))}
            </Thing>
          </g>
        );
      })}
    </Sheet>
  );
}

function Frame({ caption: { frame, hue, refs } }: { caption: Caption }) {
  if (frame === null) return null;
  return (
    <Thing refs={refs}>
      <Tile {...frame} hue={hue} look="wash" radius={8} />
    </Thing>
  );
}

/** A frame's outline lies above the bars, so that its neighbors do not cover it. */
function Outlined({ caption: { frame, words, hue, refs, isMarked } }: { caption: Caption }) {
  return (
    <Thing refs={refs}>
      {frame !== null && (
        <rect
          className="race-frame-line"
          {...frame}
          rx={8}
          data-tone={hue}
          strokeWidth={isMarked ? 3 : 1.5}
        />
      )}
      {words !== null && (
        <Label
          x={words.x}
          y={words.y}
          size={words.size}
          weight={isMarked ? 700 : 600}
          anchor="middle"
          hue={hue}
          ink="hue"
        >
          {words.text}
        </Label>
      )}
    </Thing>
  );
}

function KeyValues({ line: { ref, y, pieces, values } }: { line: KeyLine }) {
  return (
    <>
      {pieces.map(([from, to]) => (
        <line key={from} className="race-key-line" x1={from} x2={to} y1={y} y2={y} />
      ))}
      <Thing refs={[ref]}>
        {values.map(({ text, x, size }) => (
          <Label key={x} x={x} y={y} size={size} weight={700} anchor="middle">
            {text}
          </Label>
        ))}
      </Thing>
    </>
  );
}

/** Joins the handle's place on the axis to the lane of the client that it starts. */
function StartLine({ layout, held }: { layout: RoundLayout; held: Held }) {
  const lane = layout.lanes.lanes.find(({ key }) => key === `client:${held.of}`);
  if (lane === undefined) return null;
  const x = startOf(layout, held.value);
  return (
    <g className="race-start-line">
      <line x1={x} x2={x} y1={lane.y} y2={layout.axisY} />
      <circle cx={x} cy={layout.axisY} r={5} />
    </g>
  );
}

/** A piece of the axis that is shorter than this has no room for the labels of its ticks. */
const LABELED = 170;

function RoundAxis(props: { layout: RoundLayout; pill: Held | undefined; within: number }) {
  const { layout, pill, within } = props;
  const { round, cuts, room, axisY: y, end } = layout;
  const { narrow } = room;
  const width = pill === undefined ? 0 : handleSize(pill.label(pill.value ?? ''), narrow).width;
  const at = Math.max(2, Math.min(startOf(layout, pill?.value ?? 0) - width / 2, within - width));
  const taken = pill === undefined ? ([0, 0] as const) : ([at - 4, at + width + 4] as const);
  const instants = [round.from, ...cuts.flatMap(({ from, to }) => [from, to]), end];
  return pairs(instants).map(([from, to], i) => {
    const left = room.x(from);
    const right = room.x(to);
    if (right - left < 1) return null;
    if (i % 2 === 0)
      return (
        <TimeAxis
          key={i}
          layout={{ x: scaleLinear([from, to], [left, right]), narrow }}
          y={y}
          zero={round.from}
          avoid={right - left < LABELED ? [0, within] : taken}
        />
      );
    const size = leastType(narrow);
    const time = duration(to - from);
    const label = [t('{time} go by', { time }), time].find(
      (text) => textWidth(text, size) + 12 <= right - left,
    );
    const isCovered = right > taken[0] && left < taken[1];
    return (
      <g key={i}>
        <line className="race-cut-line" x1={left} x2={right} y1={y} y2={y} />
        {label !== undefined && !isCovered && (
          <Label x={(left + right) / 2} y={y + 17} size={size} anchor="middle" ink="muted">
            {label}
          </Label>
        )}
      </g>
    );
  });
}
