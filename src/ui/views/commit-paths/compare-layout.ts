// Where the lanes and boxes of one way to commit are. Numbers in, numbers out; in the units of the drawing.

import { tripsOf } from '../../../lab/compare/compare-text.ts';
import type { Call, ComparedWay, KeyWay, Stretch } from '../../../lab/compare/compare.ts';
import { t } from '../../../language/translate.ts';
import { shown, listed } from '../../../projections/state/format.ts';
import type { Micros } from '../../../tikv/ids.ts';

/** Of the picture as a whole. */
export interface Scale {
  /** Where the lanes begin and end. */
  readonly left: number;
  readonly right: number;
  /** The instant at the right end. */
  readonly end: Micros;
  /** Between two lanes of keys. */
  readonly pitch: number;
}

export interface Lane {
  readonly name: string;
  readonly keys: readonly string[];
  readonly y: number;
  readonly stretches: readonly Stretch[];
}

export interface Box {
  readonly n: number;
  readonly word: string;
  readonly x: number;
  readonly width: number;
  /** The client has its answer already. */
  readonly after: boolean;
  readonly arrows: readonly Arrow[];
}

export interface Arrow {
  /** `write`: from here on the key has a new value. */
  readonly what: 'timestamp' | 'lock' | 'write';
  readonly x1: number;
  readonly y1: number;
  readonly x2: number;
  readonly y2: number;
}

export interface WayLayout {
  readonly pd: number;
  readonly client: number;
  readonly lanes: readonly Lane[];
  readonly boxes: readonly Box[];
  readonly height: number;
  readonly x: (at: Micros) => number;
}

export const BOX = 24;
const TOP = 20;

/** The end of the slowest way, and a little after it. */
export const endOf = (ways: readonly ComparedWay[]): Micros =>
  Math.max(
    ...ways.flatMap(({ calls, killedAt }) => [
      (killedAt ?? 0) * 1.25,
      ...calls.map(({ heardAt, answeredAt }) => heardAt ?? answeredAt),
    ]),
  );

export function layoutWay(way: ComparedWay, scale: Scale): WayLayout {
  const { left, right, end, pitch } = scale;
  const x = (at: Micros) => left + (Math.min(at, end) / end) * (right - left);
  const pd = TOP;
  const client = pd + pitch * 0.92;
  const lanes = lanesOf(way).map((lane, i) => ({ ...lane, y: client + pitch * (1.15 + i) }));
  const laneOf = ({ keys }: Call): number[] =>
    keys.length === 0
      ? [pd]
      : lanes.filter((lane) => lane.keys.some((key) => keys.includes(key))).map(({ y }) => y);
  const stops = way.killedAt ?? Infinity;
  const boxes = tripsOf(way).map((trip, i): Box => {
    const from = trip[0]?.sentAt ?? 0;
    const heard = Math.max(...trip.map((call) => call.heardAt ?? Math.min(stops, end)));
    const edge = (y: number) => client + (y < client ? -BOX / 2 : BOX / 2);
    const arrows = trip.flatMap((call) =>
      laneOf(call).flatMap((y): Arrow[] => {
        const { sentAt, arrivedAt, answeredAt, heardAt } = call;
        const what = doingOf(way, call);
        const there = { what, x1: x(sentAt), y1: edge(y), x2: x(arrivedAt), y2: y };
        const back = { what, x1: x(answeredAt), y1: y, x2: x(heardAt ?? 0), y2: edge(y) };
        return heardAt === null ? [there] : [there, back];
      }),
    );
    return {
      n: i + 1,
      word: wordOf(way, trip),
      x: x(from),
      width: x(heard) - x(from) - 1,
      after: from >= (way.answeredAt ?? Infinity),
      arrows,
    };
  });
  return { pd, client, lanes, boxes, height: (lanes.at(-1)?.y ?? client) + 14, x };
}

/** One log entry writes all keys of a single phase: they have one lane. */
function lanesOf({ path, keys }: ComparedWay): Omit<Lane, 'y'>[] {
  const lane = (of: readonly KeyWay[]) => ({
    name: of.length > 1 ? t('both') : shown(of[0]?.key ?? ''),
    keys: of.map(({ key }) => key),
    stretches: of[0]?.stretches ?? [],
  });
  return path === '1pc' ? [lane(keys)] : keys.map((key) => lane([key]));
}

function doingOf({ path }: ComparedWay, { what }: Call): Arrow['what'] {
  if (what === 'timestamp') return what;
  return what === 'prewrite' && path !== '1pc' ? 'lock' : 'write';
}

function wordOf(way: ComparedWay, trip: readonly Call[]): string {
  const { keys } = way;
  const [first] = trip;
  if (first === undefined || first.what === 'timestamp') return t('timestamp');
  const touched = trip.flatMap((call) => call.keys);
  const whom = touched.length === keys.length ? t('both') : listed(touched.map(shown));
  const does = first.what === 'commit' ? 'commit' : doingOf(way, first);
  return t('{does, select, commit {commit {keys}} lock {lock {keys}} other {write {keys}}}', {
    does,
    keys: whom,
  });
}
