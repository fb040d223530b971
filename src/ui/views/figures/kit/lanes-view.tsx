// Draws a figure's lanes and time axis. The Election, Timestamps, Race and Merge figures draw more on top of them.

import { pairs, ticks } from 'd3';
import type { ReactNode } from 'react';
import { fitted, textWidth } from '../../../../language/text-width.ts';
import { t } from '../../../../language/translate.ts';
import { duration } from '../../../../projections/state/format.ts';
import type { Micros } from '../../../../tikv/ids.ts';
import { KeyTile } from '../../../drawing/key-tile.tsx';
import { inside, Placer, type Positions } from '../../../drawing/placer.ts';
import { minFontSize } from './drawing.ts';
import { areaOf, type LanesLayout, type PlacedBar } from './lanes-layout.ts';
import { NameCard } from './name-card.tsx';
import { Notes, placeNotes, type NoteRequest } from './notes.tsx';
import { Line, HtmlBox, Markable, Tile } from './primitives.tsx';

/** Draws each lane's name and bars. The bars' labels are placed separately, by `labelLanes`. */
export function Lanes({ layout: { lanes, narrow } }: { layout: LanesLayout }): ReactNode {
  return lanes.map(({ key, nameCard, card, isMarked, bars }) => (
    <g key={key} data-lane={key}>
      <NameCard {...nameCard} box={card} narrow={narrow} isMarked={isMarked} />
      {bars.map(({ key: id, look, ...bar }) => {
        if (look === 'key') return <KeyBar key={id} {...bar} narrow={narrow} />;
        return (
          <Markable key={id} refs={bar.refs ?? []}>
            <Tile {...bar.box} hue={bar.hue} look={look} isMarked={bar.isMarked === true} />
          </Markable>
        );
      })}
    </g>
  ));
}

type KeyBarProps = Omit<PlacedBar, 'key' | 'from' | 'to' | 'look'> & { readonly narrow: boolean };

/** `KeyTile` draws the value this much larger than the name. */
const VALUE_SCALE = 1.15;

/** Draws a key as a bar spanning an interval in which its value or lock does not change. */
export function KeyBar(props: KeyBarProps): ReactNode {
  const { box, labels, hue, isPrimary, refs = [], isMarked = false, narrow } = props;
  const maxSize = Math.min(box.height - 8, (isMarked ? 24 : 18) * (narrow ? 0.7 : 1));
  // The padlock overlaps a short bar, so leave room for it.
  const textSpace = box.width * 0.96 - (hue === 'lock' && box.width > 50 ? 22 : 6);
  const { text, size } = fitted([...labels, ''], [minFontSize(narrow), maxSize], textSpace);
  // A value's tile is only as long as its text, so that the locks stand out.
  const width =
    hue === 'lock' ? box.width : Math.min(box.width, textWidth(text, size, true) + 1.5 * size);
  return (
    <HtmlBox refs={refs} box={{ ...box, width }} size={size / VALUE_SCALE} isMarked={isMarked}>
      <KeyTile value={text} lock={hue === 'lock' ? { isPrimary } : undefined} />
    </HtmlBox>
  );
}

interface AxisProps {
  readonly layout: LanesLayout;
  readonly y: number;
  /** The instant that the labels count from. If null, the axis shows only its named instants. */
  readonly zero?: Micros | null;
  /** Instants that get a dot and a label, the most important first. */
  readonly labeledTicks?: readonly { readonly at: Micros; readonly text: string }[];
  /** There are no ticks after this instant. */
  readonly until?: Micros;
  /** An x range that is kept free of labels, because something else is drawn there. */
  readonly avoid?: readonly [number, number];
}

/** The height that an axis with one line of labels needs below its line. */
export const AXIS = 28;
const TICK_SPACING = 170;

export function TimeAxis(props: AxisProps): ReactNode {
  const { layout, y, zero = 0, labeledTicks = [], until = Infinity, avoid } = props;
  const { x, narrow } = layout;
  const sizes = [minFontSize(narrow)];
  const row = { ...areaOf(layout), y: y + (narrow ? 6 : 8), height: 40 };
  const pieces = pairs(x.domain()).map(([from, to], i) => {
    const left = x(from);
    const right = x(to);
    const isCut = i % 2 === 1;
    // A short section between two compressed intervals has no room for ticks.
    const hasNoTicks = zero === null || isCut || right - left < TICK_SPACING;
    const count = Math.max(3, (right - left) / TICK_SPACING);
    const times = hasNoTicks ? [] : ticks(from - zero, to - zero, count);
    const marks = times.map((time) => ({
      at: time + (zero ?? 0),
      text: time === 0 ? '0' : duration(time),
    }));
    const past = marks.filter(({ at }) => at <= until);
    return { left, right, isCut, marks: past, time: duration(to - from) };
  });
  const below =
    (at: Micros): Positions =>
    ({ width }) =>
      [0.5, ...(zero === null ? [0.05, 0.95] : [])].map((part) => ({
        x: x(at) - width * part,
        y: row.y,
      }));
  const requests = [
    ...labeledTicks.map(({ at, text }): NoteRequest => ({
      texts: [text],
      hue: 'ink',
      spots: below(at),
    })),
    ...pieces.flatMap(({ left, right, isCut, marks, time }): NoteRequest[] => {
      if (!isCut) return marks.map(({ at, text }) => ({ texts: [text], spots: below(at) }));
      const spots = inside({ x: left, y: row.y, width: right - left, height: 18 });
      return [{ texts: [t('{time} go by', { time }), time], spots }];
    }),
  ].map((request) => ({ ...request, sizes, isCentered: true }));
  const taken = avoid === undefined ? [] : [{ ...row, x: avoid[0], width: avoid[1] - avoid[0] }];
  const placer = new Placer({ ...row, x: 0, width: row.x + row.width }, taken);
  return (
    <g className="figure-axis">
      {pieces.map(({ left, right, isCut, marks }, i) => (
        <g key={i}>
          <Line from={{ x: left, y }} to={{ x: right, y }} kind={isCut ? 'dotted' : 'thin'} />
          {marks.map(({ at }) => (
            <Line key={at} from={{ x: x(at), y }} to={{ x: x(at), y: y + 5 }} kind="thin" />
          ))}
        </g>
      ))}
      {labeledTicks.map(({ at }, i) => (
        <circle key={i} cx={x(at)} cy={y} r={narrow ? 3 : 4} />
      ))}
      <Notes notes={placeNotes(placer, requests, narrow)} />
    </g>
  );
}
