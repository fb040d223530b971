// Computes what is drawn on the Merge figure's boxes (keys, locks, a lease, attempts and arrows) before labels are placed.

import { t } from '../../../../language/translate.ts';
import type { Hue } from '../../../../projections/pictures/figures/kit/figure.ts';
import type { KeyRow } from '../../../../projections/pictures/figures/merge/merge-boxes.ts';
import type {
  RequestAttempt,
  MergeOp,
} from '../../../../projections/pictures/figures/merge/merge-clients.ts';
import { showsLease } from '../../../../projections/pictures/figures/merge/merge-sentences.ts';
import { nodeName } from '../../../../projections/state/format.ts';
import type { Micros, RegionId } from '../../../../tikv/ids.ts';
import type { Box, Segment } from '../../../drawing/geometry.ts';
import type { IconName } from '../../../components/icon.tsx';
import { uncovered } from '../kit/lanes-layout.ts';
import type { BadgeProps } from '../kit/primitives.tsx';
import type { MergeLayout, MergeProps, PlacedBox } from './merge-layout.ts';

export interface Stroke extends Segment {
  readonly hue: Hue;
  /** The badge at the end of the stroke. Without one, the stroke ends in an arrowhead. */
  readonly badge?: { readonly icon: IconName; readonly radius: number };
  readonly refs: readonly string[];
}

export interface AttemptStroke extends Stroke {
  readonly attempt: RequestAttempt;
  /** The space below the attempt's lane. */
  readonly gap: Box;
}

export interface MergeBand {
  readonly box: Box;
  readonly hue: Hue;
  readonly refs: readonly string[];
  readonly isMarked: boolean;
  readonly labels: readonly string[];
}

export interface MergeMarks {
  readonly attempts: readonly AttemptStroke[];
  /** A badge at the end of each finished operation. */
  readonly endings: readonly Required<BadgeProps>[];
  /** The arrow from the frozen source Region to the target, drawn when the source finds that the target has changed. */
  readonly mismatch: (Stroke & { readonly found: PlacedBox }) | null;
  /** The arrow from the source to the target that it should merge into. */
  readonly join: Stroke | null;
  readonly locks: readonly MergeBand[];
  readonly lease: MergeBand | null;
  readonly keys: readonly (KeyRow & { readonly box: Box })[];
}

export const boxAt = ({ boxes }: MergeLayout, region: RegionId, at: Micros) =>
  boxes.findLast((box) => box.region === region && box.from <= at && at < (box.to ?? Infinity));

/** Returns the box for a lock or lease band. In a tall row it takes the lower part, leaving room for labels. */
function bandIn({ rows, area, head }: MergeLayout, row: number): Box {
  const box = rows[row]?.box ?? area;
  const height = head > 0 ? box.height : Math.min(box.height, 30);
  return { ...box, y: box.y + box.height - height, height };
}

function leaseBand({ facts, isSecret, isMarked }: MergeProps, layout: MergeLayout) {
  const { subject } = facts;
  const frozen = layout.boxes.findLast(({ origin }) => origin === 'frozen');
  if (subject?.kind !== 'merge' || subject.lease === null || frozen === undefined) return null;
  if (!showsLease(facts, isSecret)) return null;
  const { x } = frozen.box;
  const width = layout.clients.x(subject.lease.until) - x - 4;
  const store = nodeName(subject.lease.store);
  const { source } = subject;
  return {
    box: { ...bandIn(layout, frozen.last), x: x + 2, width },
    hue: 'fault',
    refs: ['mark:lease'],
    isMarked: isMarked('mark:lease'),
    labels: [
      t('{store} still trusts its lease on Region {source}', { store, source }),
      t('{store}’s lease on Region {source}', { store, source }),
      t('{store}’s lease', { store }),
    ],
  } satisfies MergeBand;
}

function lockBands({ facts, isMarked }: MergeProps, layout: MergeLayout): MergeBand[] {
  const { x } = layout.clients;
  return facts.locks.map(({ key, from, to }) => {
    const index = facts.rows.findIndex((each) => each.key === key);
    const row = bandIn(layout, index);
    const box = { ...row, x: x(from), width: Math.max(3, x(to ?? Infinity) - x(from) - 10) };
    const labels = [t('{key} is locked', { key }), t('locked'), key];
    return { box, hue: 'lock', refs: [`lock:${key}`], isMarked: isMarked(`lock:${key}`), labels };
  });
}

const WIDEST_KEY = 200;

/** Each Region shows tiles for the keys that it serves, except where a lock or lease band covers them. */
function keyTiles(
  { narrow }: MergeProps,
  { rows, head, boxes, area }: MergeLayout,
  bands: readonly MergeBand[],
) {
  if (head === 0)
    return rows.map((row) => ({ ...row, box: { ...row.box, x: 2, width: area.x - 8 } }));
  const pad = narrow ? 3 : 10;
  return boxes.flatMap(({ box, origin, first, last }) =>
    rows.slice(first, origin === 'frozen' ? first : last + 1).flatMap((row) => {
      // Skip an empty row in a Region with several rows, where “no keys” would seem to describe the whole Region.
      if (row.count === 0 && last > first) return [];
      const covers = bands
        .filter((band) => band.box.y === row.box.y)
        .map((band) => ({ from: band.box.x - 3, to: band.box.x + band.box.width + 3 }));
      return uncovered({ from: box.x + pad, to: box.x + box.width - pad }, covers)
        .filter(({ from, to }) => to - from >= 24)
        .map(({ from, to }) => ({
          ...row,
          box: { ...row.box, x: from, width: Math.min(WIDEST_KEY, to - from) },
        }));
    }),
  );
}

/** Returns an arrow per request attempt. `facts.breach` is one that the source Region accepted after it had frozen. */
function attemptStrokes(props: MergeProps, layout: MergeLayout, lease: MergeBand | null) {
  const { facts, narrow, isSecret, isMarked } = props;
  const { clients, area } = layout;
  const radius = (narrow ? 8 : 11) + (isMarked('mark:rejection') ? (narrow ? 2 : 5) : 0);
  return clients.lanes.flatMap(({ key, card, gap: height }) => {
    const y = card.y + card.height;
    const gap = { x: area.x, y, width: area.width, height };
    const attempts = facts.operations.flatMap((each) => (each.client === key ? each.attempts : []));
    return attempts.flatMap((attempt): AttemptStroke[] => {
      // Skip attempts from before the axis starts. Also hide a stale read during a question, because its arrow would
      // either give away the cause or point at the wrong Region.
      if (attempt.at < facts.from || (isSecret && attempt === facts.breach)) return [];
      const x = clients.x(attempt.at);
      const shared = { attempt, gap, from: { x, y } };
      if (attempt.answer !== 'accepted') {
        const to = { x, y: y + height - radius - 3 };
        const badge = { icon: 'close', radius } as const;
        return [{ ...shared, to, hue: 'fault', badge, refs: ['mark:rejection'] }];
      }
      const isStale = lease !== null && attempt === facts.breach;
      const to = { x, y: isStale ? lease.box.y : area.y };
      return [{ ...shared, to, hue: isStale ? 'fault' : 'commit', refs: [] }];
    });
  });
}

function endingOf({ outcome, attempts }: MergeOp, breach: RequestAttempt | null): [IconName, Hue] {
  if (outcome?.status === 'undetermined') return ['question', 'lock'];
  if (outcome?.status !== 'ok') return ['close', 'fault'];
  return attempts.some((attempt) => attempt === breach) ? ['alert', 'fault'] : ['check', 'commit'];
}

function mismatchOf(
  { facts: { subject }, narrow }: MergeProps,
  layout: MergeLayout,
): MergeMarks['mismatch'] {
  if (subject?.kind !== 'merge' || subject.rollbackRequests[0] === undefined) return null;
  const { at } = subject.rollbackRequests[0];
  const source = layout.boxes.find(({ region }) => region === subject.source)?.box;
  const found = boxAt(layout, subject.target, at);
  if (source === undefined || found === undefined) return null;
  const x = layout.clients.x(at);
  return {
    from: { x, y: source.y + (found.box.y > source.y ? source.height : 0) },
    to: { x, y: found.box.y + (layout.head || found.box.height) / 2 },
    hue: 'fault',
    badge: { icon: 'close', radius: narrow ? 9 : 13 },
    refs: ['mark:changed'],
    found,
  };
}

function joinOf({ narrow }: MergeProps, { boxes }: MergeLayout): Stroke | null {
  const [source, target] = ['mark:source', 'mark:target'].map(
    (ref) => boxes.find(({ refs }) => refs.includes(ref))?.box,
  );
  if (source === undefined || target === undefined) return null;
  const width = Math.min(source.width, target.width);
  if (width < 48) return null;
  // In a narrow box, the arrow stays at the edge to leave room for the Region's name.
  const x = source.x + (width > 600 ? width / 2 : width - 10);
  const border = Math.max(source.y, target.y) - 4;
  const reach = Math.sign(target.y - source.y) * (narrow ? 14 : width > 600 ? 64 : 22);
  const from = { x, y: border - reach };
  return { from, to: { x, y: border + reach }, hue: 'replication', refs: [] };
}

export function mergeMarksOf(props: MergeProps, layout: MergeLayout): MergeMarks {
  const { facts, narrow } = props;
  const lease = leaseBand(props, layout);
  const locks = lockBands(props, layout);
  const endings = facts.operations.flatMap((operation) => {
    const lane = layout.clients.lanes.find(({ key }) => key === operation.client);
    if (operation.to === null || lane === undefined) return [];
    const [icon, hue] = endingOf(operation, facts.breach);
    return [{ x: layout.clients.x(operation.to), y: lane.y, icon, hue, radius: narrow ? 9 : 14 }];
  });
  return {
    attempts: attemptStrokes(props, layout, lease),
    endings,
    mismatch: mismatchOf(props, layout),
    join: joinOf(props, layout),
    locks,
    lease,
    keys: keyTiles(props, layout, [...locks, ...(lease === null ? [] : [lease])]),
  };
}
