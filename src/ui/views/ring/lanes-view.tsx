// The lanes: two hairlines for a pair that talks, dots to a store that is down or has nothing to say, and red dashes with a
// cross where a link is cut. A click selects a link, or uses the tool in hand on it.

import { memo } from 'react';
import type { AtPoint } from '../controls/use-touch.ts';
import { along, headingOf, lengthOf, type Point, type Segment } from '../../drawing/geometry.ts';
import type { Lane, Lanes } from '../../drawing/lane-route.ts';
import type { LinkModel } from './ring-model.ts';
import { laneLength, spotOn } from '../../drawing/message-path.ts';

export interface LanesViewProps {
  readonly lanes: Lanes;
  readonly links: readonly LinkModel[];
  /** Pairs of which one is no store, while something travels between them: `c1>s2`. */
  readonly busy: readonly string[];
  readonly selected?: { readonly from: string; readonly to: string } | null;
  readonly onChoose: (a: string, b: string, at: AtPoint) => void;
}

export const LanesView = memo(function LanesView(props: LanesViewProps) {
  const { lanes, links, busy, selected, onChoose } = props;
  const ends = [selected?.from, selected?.to];
  return (
    <g aria-hidden="true">
      {busy.map((key) => (
        <path key={key} className="lane lane-side" d={curveOf(lanes.get(key))} />
      ))}
      {links.map((link) => {
        const { a, b } = link;
        const there = lanes.get(`${a}>${b}`);
        const back = lanes.get(`${b}>${a}`);
        if (there === undefined || back === undefined) return null;
        // A way around other cards is worth its lines only while something happens on it.
        if (isQuiet(link) && there.length > 2) return null;
        return (
          <g
            key={`${a}-${b}`}
            data-link={`${a}-${b}`}
            data-selected={(ends.includes(a) && ends.includes(b)) || undefined}
          >
            <Lines link={link} there={there} back={back} />
            <path
              className="lane-hit"
              d={curveOf(middle(there, back))}
              onClick={(event) => onChoose(a, b, event)}
            />
          </g>
        );
      })}
    </g>
  );
});

const isQuiet = ({ isIdle, talking, cutThere, cutBack }: LinkModel): boolean =>
  isIdle ?? !(talking || cutThere || cutBack);

function Lines({ link, there, back }: { link: LinkModel; there: Lane; back: Lane }) {
  const { talking, isDown, isRequest, cutThere, cutBack } = link;
  const isCut = cutThere || cutBack;
  if (!talking && !isCut)
    return <path className="lane lane-quiet" d={curveOf(middle(there, back))} />;
  const mark = isDown ? 'link-down' : 'link';
  if (isRequest && !isCut) return <OneWay lane={middle(there, back)} mark={mark} />;
  return (
    <>
      <OneWay lane={there} mark={cutThere ? 'cut' : mark} />
      <OneWay lane={back} mark={cutBack ? 'cut' : mark} />
    </>
  );
}

// Untranslated: these are class names.
const LANE_CLASSES = { link: 'lane', 'link-down': 'lane lane-down', cut: 'lane lane-cut' } as const;

function OneWay({ lane, mark }: { lane: Lane; mark: keyof typeof LANE_CLASSES }) {
  const spot = spotOn(lane, 0.5);
  return (
    <>
      <path className={LANE_CLASSES[mark]} d={curveOf(lane)} data-mark={mark} />
      {mark === 'cut' && <Cross x={spot.x} y={spot.y} arm={5} />}
    </>
  );
}

interface ArrowProps {
  readonly lane: Lane;
  readonly tone: 'request' | 'answer' | 'refusal' | 'election';
}

/** An arrow along a lane, which stays clear of the rings around both cards. */
export function LaneArrow({ lane, tone }: ArrowProps) {
  const clear = Math.min(0.2, 4 / (laneLength(lane) || 1));
  const tip = spotOn(lane, 1 - clear);
  return (
    <g className="lane-arrow" data-says={tone}>
      <path d={curveOf([spotOn(lane, clear), ...lane.slice(1, -1), tip])} />
      <path
        d="M-7 -4.5L0 0L-7 4.5"
        transform={`translate(${tip.x} ${tip.y}) rotate(${tip.heading})`}
      />
    </g>
  );
}

/** A red ✕: something is lost here. */
export function Cross({ x, y, arm }: { x: number; y: number; arm: number }) {
  return (
    <path
      className="cross"
      data-mark="lost"
      d={`M${x - arm} ${y - arm}L${x + arm} ${y + arm}M${x - arm} ${y + arm}L${x + arm} ${y - arm}`}
    />
  );
}

export const pathOf = (lane: Lane | undefined): string =>
  lane === undefined
    ? ''
    : `M${lane.map((point) => `${point.x.toFixed(1)} ${point.y.toFixed(1)}`).join('L')}`;

/** A rounded bend passes no further than this from its corner, so that it stays clear of the card that it goes around. */
const MOST_CUT = 3;

/** The lane with its bends rounded. */
function curveOf(lane: Lane = []): string {
  const at = ({ x, y }: Point) => `${x.toFixed(1)} ${y.toFixed(1)}`;
  const parts = lane.map((corner, i) => {
    const before = lane[i - 1];
    const after = lane[i + 1];
    if (before === undefined) return `M${at(corner)}`;
    if (after === undefined) return `L${at(corner)}`;
    const back = { from: corner, to: before };
    const on = { from: corner, to: after };
    const sharpness = Math.abs(Math.cos(((headingOf(on) - headingOf(back)) * Math.PI) / 360));
    const reach = (2 * MOST_CUT) / (sharpness || 1);
    const toward = (side: Segment) => at(along(side, Math.min(0.5, reach / (lengthOf(side) || 1))));
    return `L${toward(back)}Q${at(corner)} ${toward(on)}`;
  });
  return parts.join('');
}

/** Between the two lanes of a pair. */
function middle(there: Lane, back: Lane): Lane {
  const other = back.toReversed();
  return there.map((point, i) => ({
    x: (point.x + (other[i]?.x ?? point.x)) / 2,
    y: (point.y + (other[i]?.y ?? point.y)) / 2,
  }));
}
