// Lays out the Timestamps figure, dividing its space among the title, the chart, the axis, the lanes and a handle.

import type {
  LaneNode,
  TimestampsFacts,
} from '../../../../projections/pictures/figures/timestamps/timestamps-facts.ts';
import type { Micros } from '../../../../tikv/ids.ts';
import { instantOf, type DrawingProps, type FigureHandle, type HandleRef } from '../kit/drawing.ts';
import { axisEnd } from '../kit/lanes-layout.ts';
import { AXIS } from '../kit/lanes-view.tsx';
import { layOutChart } from './chart-layout.ts';
import { chartNotes } from './chart-notes.ts';
import { layOutTimestampsLanes } from './timestamps-lanes-layout.ts';

type Props = DrawingProps<TimestampsFacts>;

const MIN_PITCH = 27;
const MIN_CHART = 130;
const MIN_SPAN: Micros = 2_000_000;
/** The axis extends this far past a handle's last value, so that it does not grow during a drag. */
const AFTER_HANDLE: Micros = 1_200_000;

function laneNodesOf({ facts, handles, isMarked }: Props): LaneNode[] {
  const { servers, clients, spans, oracle } = facts;
  // Put the first client next to the first store, because lessons start with those two.
  if (oracle === null) return [...clients.slice(0, 1), ...servers, ...clients.slice(1)];
  const isBusy = ({ node }: LaneNode): boolean => spans.some((span) => span.node === node);
  const members = servers.filter((each) => isMarked('pd') || isBusy(each) || isMarked(each.node));
  // If the step is only about the new leader's timestamp jump, omit the clients to give the chart more space.
  const refs = facts.operations.flatMap(({ kind, client }) => [`mark:${kind}`, `client:${client}`]);
  const isNeeded = refs.some(isMarked) || handles.some(({ place }) => place === 'time');
  return isMarked('mark:jump') && !isNeeded ? members : [...members, ...clients];
}

function endOf({ facts, narrow, isMarked }: Props, moment: HandleRef | undefined): Micros {
  const { from, now, spans, oracle } = facts;
  // Leave room for a highlighted read's label on its right. On the left, it would make the read look earlier.
  const tail = oracle !== null && !narrow && isMarked('mark:read') ? 0.38 : 0.05;
  const handleEnds = moment?.values.map((value) => instantOf(moment, value) + AFTER_HANDLE) ?? [];
  const last = Math.max(from + MIN_SPAN, now + (now - from) * tail, ...spans.map(({ to }) => to));
  return axisEnd(from, Math.max(last, ...handleEnds));
}

export function layOutTimestamps(props: Props) {
  const { facts, space, narrow, handles } = props;
  const { oracle } = facts;
  const nodes = laneNodesOf(props);
  const moment = handles.find(({ place }) => place === 'time');
  const clock = handles.find(({ place }) => place === 'clock');
  const head = narrow ? 24 : 40;
  const footer = moment === undefined ? 0 : narrow ? 40 : 46;
  const free = space.height - head - AXIS - 4 - footer;
  const share =
    (oracle === null ? free : free * (facts.showsBound ? 0.4 : 0.5)) / Math.max(1, nodes.length);
  const pitch = Math.max(MIN_PITCH, Math.min(share, oracle === null ? 124 : 66));
  const chartHeight = oracle === null ? 0 : Math.max(MIN_CHART, free - pitch * nodes.length);
  const axis = head + chartHeight;
  const to = endOf(props, moment);
  const top = axis + AXIS + 4;
  const lanes = layOutTimestampsLanes({ ...props, nodes, top, pitch, to });
  const { x, bottom } = lanes.layout;
  const chartProps = oracle && { ...props, oracle, x, top: head - 4, bottom: axis, control: clock };
  const chart = chartProps && layOutChart(chartProps);
  // The vertical center of the row in which a lane's handle moves.
  const rail = bottom + footer / 2 - 2;
  const placed: FigureHandle[] = [];
  if (moment)
    placed.push({
      control: moment,
      spot: (value) => ({ x: x(instantOf(moment, value)), y: rail }),
    });
  if (clock && chart?.grip) placed.push({ control: clock, spot: chart.grip.spot });
  return {
    axis,
    lanes,
    chart,
    chartNotes: chartProps && chart ? chartNotes(chartProps, chart) : [],
    moment,
    handles: placed,
    rail,
    height: Math.floor(bottom + footer + 0.01),
  };
}
