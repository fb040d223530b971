// Places the labels of the Timestamps figure's chart, most important first.

import { t } from '../../../../language/translate.ts';
import { nameOf } from '../../../../projections/pictures/figures/timestamps/lane-words.ts';
import { hasJumped } from '../../../../projections/pictures/figures/timestamps/oracle.ts';
import { commas, duration, nodeName } from '../../../../projections/state/format.ts';
import { parseNodeId } from '../../../../tikv/ids.ts';
import { along, around, type Box } from '../../../drawing/geometry.ts';
import { beside, either, Placer, type Positions } from '../../../drawing/placer.ts';
import { minFontSize } from '../kit/drawing.ts';
import { placeNotes, type Note, type NoteRequest } from '../kit/notes.tsx';
import {
  chartLinesOf,
  type StampChart,
  type StampChartProps,
  type StampDot,
  type TakeoverMarks,
} from './chart-layout.ts';

/** Only this many of the newest dots get labels. */
const LABELED = 8;

const dotBox = (dot: StampDot): Box => around(dot, dot.radius);

/** Names the receiver of a timestamp. Stores are just “a store”, because they have no lane in this figure. */
const receiverOf = ({ stamp }: StampDot): string =>
  parseNodeId(stamp.to)?.kind === 'store' ? t('a store') : nodeName(stamp.to);

function valueNote(props: StampChartProps, dot: StampDot): NoteRequest {
  const { stamp, hue, refs } = dot;
  const ms = commas(stamp.ms);
  const isMarked = refs.some(props.isMarked);
  return {
    texts: [t('{ms} to {node}', { ms, node: receiverOf(dot) }), ms],
    ...(!isMarked && !props.narrow && { sizes: [18, 14] }),
    hue,
    refs,
    isMarked,
    spots: beside(
      dotBox(dot),
      'above',
      'right',
      'below-right',
      'above-left',
      'above-right',
      'left',
      'below',
    ),
  };
}

/** Candidate positions to the left of `x`, vertically centered at these heights. */
const leftOf =
  (x: number, ...middles: number[]): Positions =>
  ({ width, height }) =>
    middles.map((y) => ({ x: x - width, y: y - height / 2 }));

const between = (from: number, to: number): number[] =>
  [0.5, 0.6, 0.4, 0.7, 0.3, 0.8, 0.2].map((part) => from + (to - from) * part);

function takeoverNotes(
  props: StampChartProps,
  { takeover, ring, allowed }: TakeoverMarks,
  plot: Box,
): NoteRequest[] {
  const { facts, oracle } = props;
  const member = nameOf(facts, takeover.member);
  const clock = commas(takeover.clockMs);
  const isJump = hasJumped(takeover);
  const startsBelowBound = takeover.startMs <= takeover.found.ms;
  const wasIssued = oracle.stamps.some(({ at, ms }) => at < takeover.at && ms >= takeover.clockMs);
  const reading = t('Its clock says {clock}.', { clock });
  const warning = wasIssued
    ? t('Its own clock says {clock}.\nThat would go back in time.', { clock })
    : t('Its own clock says {clock}.\nThat may be taken.', { clock });
  const x = ring.x - 16;
  const heights = [
    ...between(ring.y, allowed.y + allowed.height),
    ...between(plot.y, plot.y + plot.height),
  ];
  const headline = isJump
    ? [t('{member} jumps above it', { member }), t('{member} jumps', { member })]
    : startsBelowBound
      ? [t('{member} starts below it', { member })]
      : [t('{member} needs no jump', { member })];
  const refs = ['mark:jump'];
  const nearbyYs = [0, -10, -20, -30].map((lift) => ring.y + lift);
  return [
    {
      texts: isJump ? [warning, reading] : [reading],
      sizes: [minFontSize(props.narrow) + (props.narrow ? 0 : 1)],
      hue: isJump || startsBelowBound ? 'fault' : 'ink',
      spots: either(leftOf(x, ...nearbyYs), beside(around(ring, 10), 'below-right')),
    },
    {
      texts: headline,
      isMarked: refs.some(props.isMarked),
      hue: startsBelowBound ? 'fault' : 'commit',
      refs,
      spots: leftOf(x, ...(isJump ? heights.slice(0, 7) : [ring.y - 40]), ...heights.slice(7)),
    },
  ];
}

function boundNote(
  props: StampChartProps,
  { from, bound }: NonNullable<StampChart['level']>,
): NoteRequest {
  const ms = commas(bound.ms);
  const refs = ['mark:bound'];
  return {
    texts: [t('Saved bound: {ms}', { ms }), t('Bound: {ms}', { ms })],
    isMarked: refs.some(props.isMarked),
    hue: 'ink',
    refs,
    spots: ({ width, height }) =>
      [0, 0.5, 1].map((part) => ({ x: from.x - width * part, y: from.y - height - 4 })),
  };
}

/** The note that explains the step line of saved bounds. It is the first label to be dropped. */
function staircaseNote(
  { facts, oracle, narrow }: StampChartProps,
  { level, start, stairs }: StampChart,
): NoteRequest[] {
  const [first] = stairs;
  if (level === null || first === undefined) return [];
  const sizes = [minFontSize(narrow)];
  if (start !== null) {
    const member = nameOf(facts, start.takeover.member);
    const texts = [t('For all {member} knows, everything below is taken', { member })];
    return [{ texts, sizes, spots: () => [{ x: level.from.x + 12, y: level.from.y + 8 }] }];
  }
  const time = duration(oracle.aheadMs * 1000);
  const spots: Positions = ({ height }) =>
    stairs.slice(2).map(({ y }) => ({ x: first.x, y: y - height - 6 }));
  return [
    { texts: [t('The leader keeps saving a bound\nup to {time} ahead', { time })], sizes, spots },
  ];
}

export function chartNotes(props: StampChartProps, chart: StampChart): Note[] {
  const { plot, dots, level: boundLine, start: takeover, fall: backwardArrow, grip } = chart;
  const fallNotes = (backwardArrow === null ? [] : [backwardArrow]).map((line): NoteRequest => ({
    texts: [t('back in time')],
    hue: 'fault',
    spots: beside(around(along(line, 0.5), 2), 'right', 'left'),
  }));
  const requests = [
    ...(boundLine === null ? [] : [boundNote(props, boundLine)]),
    ...(takeover === null ? [] : takeoverNotes(props, takeover, plot)),
    ...fallNotes,
    ...dots
      // During a leader change, label only the timestamps just before and after it.
      .filter(({ refs }) => takeover === null || refs.length > 0)
      .slice(-LABELED)
      .toReversed()
      .map((dot) => valueNote(props, dot)),
    ...staircaseNote(props, chart),
  ];
  const taken = [
    ...dots.map(dotBox),
    ...(takeover ? [around(takeover.ring, 9)] : []),
    ...(takeover?.jump ? [{ ...around(takeover.jump.to, 9), y: takeover.jump.to.y }] : []),
    ...(grip ? [grip.box] : []),
  ];
  const area = { ...plot, x: plot.x + 6, width: plot.width - 6 };
  return placeNotes(new Placer(area, taken, chartLinesOf(chart)), requests, props.narrow);
}
