// What lies on the ground of the figure Merge: attempts, arrows, locks and a lease. Words then keep clear of these.

import { t } from '../../../../language/translate.ts';
import type { Hue } from '../../../../projections/figures/kit/figure.ts';
import type { Attempt, Errand } from '../../../../projections/figures/merge/merge-clients.ts';
import { showsLease } from '../../../../projections/figures/merge/merge-sentences.ts';
import { nodeName } from '../../../../projections/state/format.ts';
import type { Micros, RegionId } from '../../../../tikv/ids.ts';
import { centreOf, type Box, type Point, type Segment } from '../../../drawing/geometry.ts';
import type { IconName } from '../../../components/icon.tsx';
import { endingRadius, type MergeLayout, type MergeProps, type PlacedBox } from './merge-layout.ts';

export interface Stroke extends Segment {
  readonly hue: Hue;
  readonly isDashed?: boolean;
  /** A stroke with a badge ends in it, and any other in an arrowhead. */
  readonly badge?: { readonly icon: IconName; readonly radius: number };
  readonly refs: readonly string[];
}

export interface AttemptStroke extends Stroke {
  readonly attempt: Attempt;
  /** The space below its lane. */
  readonly gap: Box;
}

export interface Band {
  readonly box: Box;
  readonly hue: Hue;
  readonly refs: readonly string[];
  readonly isMarked: boolean;
  readonly labels: readonly string[];
}

export interface Ending extends Point {
  readonly icon: IconName;
  readonly hue: Hue;
  readonly radius: number;
}

export interface MergeMarks {
  readonly attempts: readonly AttemptStroke[];
  readonly endings: readonly Ending[];
  /** From the source to the target that it should join. */
  readonly order: Stroke | null;
  /** From the frozen source to the target that it finds changed. */
  readonly doubt: (Stroke & { readonly found: PlacedBox }) | null;
  readonly bands: readonly Band[];
}

export const boxAt = ({ boxes }: MergeLayout, region: RegionId, at: Micros) =>
  boxes.findLast((box) => box.region === region && box.from <= at && at < (box.to ?? Infinity));

function leaseBand({ facts, narrow, isSecret, isMarked }: MergeProps, layout: MergeLayout) {
  const { subject } = facts;
  const frozen = layout.boxes.findLast(({ origin }) => origin === 'frozen');
  if (subject?.kind !== 'merge' || subject.lease === null || frozen === undefined) return null;
  if (!showsLease(facts, isSecret)) return null;
  const { x, y, height } = frozen.box;
  const thick = Math.min(height / 2, narrow ? 34 : 60);
  const width = layout.keys.x(subject.lease.until) - x - 4;
  const store = nodeName(subject.lease.store);
  const { source } = subject;
  return {
    box: { x: x + 2, y: y + height - thick - 6, width, height: thick },
    hue: 'fault',
    refs: ['mark:lease'],
    isMarked: isMarked('mark:lease'),
    labels: [
      t('{store} still trusts its lease on Region {source}', { store, source }),
      t('{store}’s lease on Region {source}', { store, source }),
      t('{store}’s lease', { store }),
    ],
  } satisfies Band;
}

function lockBands({ facts, narrow, isMarked }: MergeProps, { keys }: MergeLayout): Band[] {
  return facts.locks.flatMap(({ key, from, to }): Band[] => {
    const card = keys.lanes[facts.rows.findIndex((row) => row.key === key)]?.card;
    if (card === undefined) return [];
    const isBig = isMarked(`lock:${key}`);
    const height = Math.min(card.height - 8, (narrow ? 20 : 28) + (isBig ? 12 : 0));
    const x = keys.x(from);
    const width = Math.max(3, keys.x(to ?? Infinity) - x - 6);
    const box = { x, y: card.y + 0.7 * (card.height - height), width, height };
    const labels = [t('{key} is locked', { key }), t('locked')];
    return [{ box, hue: 'lock', refs: [`lock:${key}`], isMarked: isBig, labels }];
  });
}

function attemptStrokes(props: MergeProps, layout: MergeLayout, lease: Band | null) {
  const { facts, narrow, isSecret, isMarked } = props;
  const { clients, ground } = layout;
  const radius = (narrow ? 8 : 11) + (isMarked('mark:rejection') ? (narrow ? 2 : 5) : 0);
  return clients.lanes.flatMap(({ key, card, gap: height }) => {
    const y = card.y + card.height;
    const gap = { x: ground.x, y, width: ground.width, height };
    const own = facts.errands.flatMap((each) => (each.client === key ? each.attempts : []));
    return own.flatMap((attempt): AttemptStroke[] => {
      // An arrow for a stale read would either give its cause away or point at the wrong Region.
      if (attempt.at < facts.from || (isSecret && attempt === facts.breach)) return [];
      const x = clients.x(attempt.at);
      const shared = { attempt, gap, from: { x, y } };
      if (attempt.answer !== 'accepted') {
        const to = { x, y: y + height - radius - 3 };
        const badge = { icon: 'close', radius } as const;
        return [{ ...shared, to, hue: 'fault', badge, refs: ['mark:rejection'] }];
      }
      const isStale = lease !== null && attempt === facts.breach;
      const to = { x, y: isStale ? lease.box.y : ground.y };
      return [{ ...shared, to, hue: isStale ? 'fault' : 'commit', refs: [] }];
    });
  });
}

function endingOf({ outcome, attempts }: Errand, breach: Attempt | null): [IconName, Hue] {
  if (outcome?.status === 'undetermined') return ['question', 'lock'];
  if (outcome?.status !== 'ok') return ['close', 'fault'];
  return attempts.some((attempt) => attempt === breach) ? ['alert', 'fault'] : ['check', 'commit'];
}

/** The edge of one box that faces another, and the direction from there. */
function facing({ box }: PlacedBox, other: PlacedBox) {
  const way = other.box.y > box.y ? 1 : -1;
  return { y: way > 0 ? box.y + box.height : box.y, way };
}

function mergeStrokes({ facts, narrow }: MergeProps, layout: MergeLayout) {
  const { subject } = facts;
  if (subject?.kind !== 'merge') return { order: null, doubt: null };
  const source = layout.boxes.find(({ region }) => region === subject.source);
  const target = layout.boxes.find(({ region }) => region === subject.target);
  if (source === undefined || target === undefined) return { order: null, doubt: null };
  const { y, way } = facing(source, target);
  const x = source.box.x + Math.min(narrow ? 10 : 22, source.box.width / 2);
  const order: Stroke = {
    from: { x, y: y - way * Math.min(narrow ? 22 : 50, source.box.height / 3) },
    to: { x, y: facing(target, source).y + way * (narrow ? 8 : 16) },
    hue: 'cloth',
    isDashed: true,
    refs: [],
  };
  const at = subject.doubts[0]?.at;
  const found = at === undefined ? undefined : boxAt(layout, subject.target, at);
  if (at === undefined || found === undefined) return { order, doubt: null };
  const doubt = {
    from: { x: layout.keys.x(at), y },
    to: { x: layout.keys.x(at), y: centreOf(found.box).y },
    hue: 'fault',
    badge: { icon: 'close', radius: narrow ? 9 : 13 },
    refs: ['mark:changed'],
    found,
  } as const;
  return { order, doubt };
}

export function marksOf(props: MergeProps, layout: MergeLayout): MergeMarks {
  const { facts, narrow } = props;
  const lease = leaseBand(props, layout);
  const endings = facts.errands.flatMap((errand): Ending[] => {
    const lane = layout.clients.lanes.find(({ key }) => key === errand.client);
    if (errand.to === null || lane === undefined) return [];
    const [icon, hue] = endingOf(errand, facts.breach);
    return [{ x: layout.clients.x(errand.to), y: lane.y, icon, hue, radius: endingRadius(narrow) }];
  });
  return {
    attempts: attemptStrokes(props, layout, lease),
    endings,
    ...mergeStrokes(props, layout),
    bands: [...lockBands(props, layout), ...(lease === null ? [] : [lease])],
  };
}
