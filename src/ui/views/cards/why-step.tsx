// The step of Why that the picture shows: its number, and the request and reply that it is about.

import { grown, type Box } from '../../drawing/geometry.ts';
import { movedRight, type Lane } from '../../drawing/lane-route.ts';
import { spotOn } from '../../drawing/message-path.ts';
import { textWidth } from '../../../language/text-width.ts';
import type { ShownStep } from '../../state/selection/why-marks.ts';
import { everyPlace } from '../ring/arrangements.ts';
import { obstaclesOf, type ClusterLayout } from '../ring/cluster-layout.ts';
import { placeLabels } from '../ring/label-layout.ts';
import { LaneArrow } from '../ring/lanes-view.tsx';

const RADIUS = 12;
const WORDS_X = 2 * RADIUS + 8;
/** Each arrow stands this far beside its lane. */
const APART = 7;

interface Props {
  readonly step: ShownStep;
  readonly layout: ClusterLayout;
  readonly area: Box;
}

export function WhyStep({ step: { number, node, exchange }, layout, area }: Props) {
  const there = exchange && layout.lanes.get(`${exchange.from}>${exchange.to}`);
  const back = exchange && layout.lanes.get(`${exchange.to}>${exchange.from}`);
  if (!exchange || !there || !back) {
    const box = everyPlace(layout).find((place) => place.node === (node ?? exchange?.to))?.box;
    return box && <Disc number={number} x={box.x - 1} y={Math.max(RADIUS, box.y - 1)} />;
  }
  const { words, isAnswered, isRefused } = exchange;
  const width = WORDS_X + textWidth(words, 14, true);
  const label = labelBeside([back, there], width, layout, area);
  const middle = spotOn(there, 0.5);
  return (
    <g className="why-exchange" data-refused={isRefused || undefined}>
      <LaneArrow lane={movedRight(there, APART)} tone="request" />
      {isAnswered && (
        <LaneArrow lane={movedRight(back, APART)} tone={isRefused ? 'refusal' : 'answer'} />
      )}
      <Disc
        number={number}
        x={label === null ? middle.x : label.x + RADIUS}
        y={label === null ? middle.y : label.y + RADIUS}
      />
      {label !== null && (
        <text className="why-exchange-words" x={label.x + WORDS_X} y={label.y + RADIUS + 5}>
          {words}
        </text>
      )}
    </g>
  );
}

/** The first place along the arrows at which the words cover nothing. Without one, the panel has the words. */
function labelBeside(lanes: readonly Lane[], width: number, layout: ClusterLayout, area: Box) {
  const obstacles = obstaclesOf(layout).map((box) => grown(box, 4));
  for (const lane of lanes)
    for (const part of [0.57, 0.45, 0.7, 0.3, 0.82, 0.18]) {
      const at = spotOn(lane, part);
      const angle = (at.heading * Math.PI) / 180;
      const right = { x: -Math.sin(angle), y: Math.cos(angle) };
      const wish = { id: 'step', at, radius: 14, width, height: 2 * RADIUS, right };
      const place = placeLabels([wish], obstacles, area, new Map()).get('step');
      if (place !== undefined) return place.box;
    }
  return null;
}

interface DiscProps {
  readonly number: number;
  readonly x: number;
  readonly y: number;
}

function Disc({ number, x, y }: DiscProps) {
  return (
    <g className="why-disc" transform={`translate(${x} ${y})`} aria-hidden="true">
      <circle r={RADIUS} />
      <text y={4.5}>{number}</text>
    </g>
  );
}
