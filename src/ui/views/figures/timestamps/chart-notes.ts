// The labels of the chart of timestamps, in the order of their importance.

import { t } from '../../../../language/translate.ts';
import { nameOf } from '../../../../projections/figures/timestamps/lane-words.ts';
import { hasJumped } from '../../../../projections/figures/timestamps/oracle.ts';
import { commas, duration, nodeName } from '../../../../projections/state/format.ts';
import { parseNodeId } from '../../../../tikv/ids.ts';
import type { Box } from '../../../drawing/geometry.ts';
import { leastType } from '../kit/drawing.ts';
import { linesOf, type Chart, type ChartAsk, type Dot, type Start } from './chart-layout.ts';
import { around, beside, placeNotes, type Note, type Spots, type Wish } from './notes-layout.ts';

/** Only this many of the newest dots get labels. */
const LABELED = 8;

function sizesOf({ narrow, isMarked }: ChartAsk, refs: readonly string[]): number[] {
  const small = leastType(narrow);
  if (!refs.some(isMarked)) return [small + 2, small];
  return [...(narrow ? [17] : [26, 22]), small + 2, small];
}

const dotBox = (dot: Dot): Box => around(dot, dot.radius);

/** A store has no lane below the chart, so its name would point at nothing. */
const receiverOf = ({ stamp }: Dot): string =>
  parseNodeId(stamp.to)?.kind === 'store' ? t('a store') : nodeName(stamp.to);

function valueWish(ask: ChartAsk, dot: Dot): Wish {
  const { stamp, hue, refs } = dot;
  const ms = commas(stamp.ms);
  return {
    key: `value/${stamp.at}/${stamp.to}`,
    texts: [t('{ms} to {node}', { ms, node: receiverOf(dot) }), ms],
    sizes: sizesOf(ask, refs),
    hue,
    isBold: true,
    refs,
    spots: beside(dotBox(dot), 'above', 'right', 'above-right', 'left', 'above-left', 'below'),
  };
}

/** Spots to the left of `x`, with their middles at these heights. */
const leftOf =
  (x: number, ...middles: number[]): Spots =>
  ({ width, height }) =>
    middles.map((y) => ({ x: x - width, y: y - height / 2 }));

const between = (from: number, to: number): number[] =>
  [0.5, 0.6, 0.4, 0.7, 0.3, 0.8, 0.2].map((part) => from + (to - from) * part);

function startWishes(ask: ChartAsk, { takeover, ring, room }: Start, plot: Box): Wish[] {
  const { facts, oracle } = ask;
  const member = nameOf(facts, takeover.member);
  const clock = commas(takeover.clockMs);
  const isJump = hasJumped(takeover);
  const isBehind = takeover.startMs <= takeover.found.ms;
  const wasGiven = oracle.stamps.some(({ at, ms }) => at < takeover.at && ms >= takeover.clockMs);
  const says = t('Its clock says {clock}.', { clock });
  const danger = wasGiven
    ? t('Its own clock says {clock}.\nThat would go back in time.', { clock })
    : t('Its own clock says {clock}.\nThat may be taken.', { clock });
  const x = ring.x - 16;
  const heights = [
    ...between(ring.y, room.y + room.height),
    ...between(plot.y, plot.y + plot.height),
  ];
  const headline = isJump
    ? [t('{member} jumps above it', { member }), t('{member} jumps', { member })]
    : isBehind
      ? [t('{member} starts below it', { member })]
      : [t('{member} needs no jump', { member })];
  const refs = ['mark:jump'];
  const near = [0, -10, -20, -30].map((lift) => ring.y + lift);
  return [
    {
      key: 'clock',
      texts: isJump ? [danger, says] : [says],
      sizes: [leastType(ask.narrow) + (ask.narrow ? 0 : 1)],
      hue: isJump || isBehind ? 'fault' : 'ink',
      isBold: true,
      spots: (size) => [
        ...leftOf(x, ...near)(size),
        ...beside(around(ring, 10), 'below-right')(size),
      ],
    },
    {
      key: 'jump',
      texts: headline,
      sizes: sizesOf(ask, refs),
      hue: isBehind ? 'fault' : 'commit',
      isBold: true,
      refs,
      spots: leftOf(x, ...(isJump ? heights.slice(0, 7) : [ring.y - 40]), ...heights.slice(7)),
    },
  ];
}

function boundWish(ask: ChartAsk, { from, bound }: NonNullable<Chart['level']>): Wish {
  const ms = commas(bound.ms);
  const refs = ['mark:bound'];
  return {
    key: 'bound',
    texts: [t('Saved bound: {ms}', { ms }), t('Bound: {ms}', { ms })],
    sizes: sizesOf(ask, refs),
    hue: 'ink',
    isBold: true,
    refs,
    spots: ({ width, height }) =>
      [0, 0.5, 1].map((part) => ({ x: from.x - width * part, y: from.y - height - 4 })),
  };
}

/** These explain the staircase, and are the first to be left out. */
function asides(ask: ChartAsk, { level, start, stairs }: Chart): Wish[] {
  const { facts, oracle, narrow } = ask;
  if (level === null) return [];
  const sizes = [leastType(narrow)];
  const below: Spots = () => [{ x: level.from.x + 12, y: level.from.y + 8 }];
  const [first] = stairs;
  const habit = t('The leader keeps saving a bound\nup to {time} ahead', {
    time: duration(oracle.aheadMs * 1000),
  });
  const spots: Spots = ({ height }) =>
    [2, 4].flatMap((i) => {
      const step = stairs[i];
      return step === undefined || first === undefined
        ? []
        : { x: first.x, y: step.y - height - 6 };
    });
  if (start === null) return [{ key: 'habit', texts: [habit], sizes, spots }];
  const member = nameOf(facts, start.takeover.member);
  const next = commas(start.takeover.startMs + oracle.aheadMs);
  return [
    {
      key: 'taken',
      texts: [t('For all {member} knows, everything below is taken', { member })],
      sizes,
      spots: below,
    },
    {
      key: 'next',
      texts: [t('next bound {next}', { next })],
      sizes,
      spots: ({ width, height }) => [
        { x: start.room.x + start.room.width - width, y: start.room.y - height - 3 },
      ],
    },
    { key: 'habit', texts: [habit], sizes, spots },
  ];
}

export function chartNotes(ask: ChartAsk, chart: Chart): Note[] {
  const { plot, dots, level, start, fall, pill } = chart;
  const labeled = dots.slice(-LABELED).toReversed();
  const isLarge = ({ refs }: Dot): boolean => refs.some(ask.isMarked);
  const fallen = (fall === null ? [] : [fall]).map(({ from, to }): Wish => ({
    key: 'fall',
    texts: [t('back in time')],
    sizes: sizesOf(ask, []),
    hue: 'fault',
    isBold: true,
    spots: beside(around({ x: from.x, y: (from.y + to.y) / 2 }, 2), 'right', 'left'),
  }));
  const givenTo = labeled
    .filter((dot) => !isLarge(dot))
    .map((dot): Wish => ({
      key: `to/${dot.stamp.at}/${dot.stamp.to}`,
      texts: [t('to {node}', { node: receiverOf(dot) })],
      sizes: [leastType(ask.narrow)],
      spots: beside(dotBox(dot), 'right', 'below-right', 'above'),
    }));
  const wishes = [
    ...labeled.filter(isLarge).map((dot) => valueWish(ask, dot)),
    ...(level === null ? [] : [boundWish(ask, level)]),
    ...(start === null ? [] : startWishes(ask, start, plot)),
    ...fallen,
    ...givenTo,
    ...asides(ask, chart),
  ];
  const inPlot = placeNotes(wishes, {
    area: { ...plot, x: plot.x + 6, width: plot.width - 6 },
    boxes: [
      ...dots.map(dotBox),
      ...(start ? [around(start.ring, 9)] : []),
      ...(start?.jump ? [{ ...around(start.jump.to, 9), y: start.jump.to.y }] : []),
      ...(pill ? [pill.box] : []),
    ],
    lines: linesOf(chart),
  });
  const numbers = labeled.map(({ stamp, hue, refs, y }): Wish => ({
    key: `number/${stamp.at}/${stamp.to}`,
    texts: [commas(stamp.ms)],
    sizes: [leastType(ask.narrow) + (ask.narrow ? 1 : 3)],
    hue,
    isBold: true,
    refs,
    spots: leftOf(plot.x - 10, y, y + 5, y - 5),
  }));
  const area = { ...plot, x: 0, width: plot.x };
  return [...inPlot, ...placeNotes(numbers, { area, boxes: [], lines: [] })];
}
