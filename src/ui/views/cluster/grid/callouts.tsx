// Labels the narrowest columns, which have no room for a state of their own. The most urgent labels are placed first.

import type { ReactNode } from 'react';
import type { Bytes } from '../../../../base/bytes.ts';
import { textWidth } from '../../../../language/text-width.ts';
import { t } from '../../../../language/translate.ts';
import type { CardModel } from '../../../../projections/pictures/cluster/cards.ts';
import type { Tone } from '../../../../projections/pictures/cluster/parts.ts';
import type { RegionId } from '../../../../tikv/ids.ts';
import { Icon } from '../../../components/icon.tsx';
import { overlaps, type Box } from '../../../drawing/geometry.ts';
import { boxIn, clamp, idOf } from '../layout/layout.ts';
import { styleOf } from '../parts/place.ts';
import type { ShapeProps } from '../parts/picture-shape.ts';
import { cardSpace, LEAST_WIDTH } from './card-space.ts';
import { numberIn } from './column-head.tsx';
import { COLUMN_HEAD } from './grid-layout.ts';
import { lockedLabel } from './replica-note.tsx';
import { StripeNumbers, stripeNumbersOf, type StripeNumber } from './stripe-numbers.tsx';
import { StripeAxis } from './stripes.tsx';

interface Callout {
  readonly startKey: Bytes;
  readonly column: Box;
  readonly words: string;
  readonly tone: Tone;
  readonly isLock?: true;
  readonly rank: number;
}

const HEIGHT = 18;

/** The keys that are locked on a column's running replicas. */
export function lockedIn(cards: readonly CardModel[], startKey: Bytes): Bytes[] {
  const running = cards.filter((it) => it.startKey === startKey && it.status !== 'down');
  return [...new Set(running.flatMap(({ lockedKeys }) => lockedKeys))];
}

/** The rank of a label that names a Region that the selection, a lesson or a “Why?” answer points at. */
const POINTED_AT = -1;

function calloutsOf(
  { layout, remarks, opening, options }: ShapeProps,
  fullest: RegionId | null,
  numbers: readonly StripeNumber[],
): Callout[] {
  const { plan, boxes, cards } = layout;
  return plan.ranges.flatMap(({ region, startKey }) => {
    const column = boxIn(boxes, idOf.column(startKey));
    if (column.width >= LEAST_WIDTH.marks) return [];
    const remark = remarks[region];
    const found: Callout[] = [];
    // A missing voter needs no label, because its store's row already stands out.
    if (remark && remark.tone !== 'plain' && remark.kind !== 'short') {
      const rank = { fault: 0, election: 0, replication: 2, lock: 4, commit: 4 }[remark.tone];
      found.push({ startKey, column, words: remark.words, tone: remark.tone, rank });
    }
    const locked = lockedIn(cards, startKey);
    if (locked.length > 0) {
      // A column has room for one label, so its locks join its state.
      const [state] = found.splice(0);
      const words = [lockedLabel(locked), ...(state ? [state.words] : [])].join(' · ');
      found.push(
        { startKey, column, words, tone: 'lock', isLock: true, rank: state ? 0 : 1 },
        ...(state ? [state] : []),
      );
    }
    if (region === fullest)
      found.push({ startKey, column, words: t('fullest'), tone: 'replication', rank: 3 });
    const needsName =
      opening.pointedAt.includes(region) &&
      !options.hidesRegion &&
      !numbers.some((number) => number.region === region) &&
      numberIn({ region }, cardSpace(plan, startKey)) === '';
    if (needsName) {
      const words = t('Region {region}', { region });
      found.push({ startKey, column, words, tone: remark?.tone ?? 'plain', rank: POINTED_AT });
    }
    return found;
  });
}

export function Callouts(props: ShapeProps & { readonly fullest: RegionId | null }): ReactNode {
  const { plan, boxes } = props.layout;
  const taken = plan.ranges
    .map(({ startKey }) => boxIn(boxes, idOf.column(startKey)))
    .filter(({ width }) => width >= LEAST_WIDTH.marks)
    .map((box) => ({ ...box, width: box.width - 10 }));
  const left = boxIn(boxes, plan.stores[0] ?? '').x + plan.storeHead - 6;
  const numbers = stripeNumbersOf(props);
  const callouts = calloutsOf(props, props.fullest, numbers).toSorted((a, b) => a.rank - b.rank);
  const placed: Box[] = [];
  const onAxis = new Set<string>();
  const labels = callouts.map(({ startKey, column, words, tone, isLock, rank }, i) => {
    const width = textWidth(words, 12, true) + (isLock ? 22 : 10);
    const center = column.x + column.width / 2;
    // Where stripes have numbers, a label moves up to the keys' line. It appears there only once, to leave some keys.
    const isOnAxis = numbers.length > 0 && column.width < LEAST_WIDTH.disc;
    if (isOnAxis && onAxis.has(words)) return null;
    const y = column.y + (isOnAxis ? 1 : COLUMN_HEAD - HEIGHT - 3);
    // A label may slide sideways, for as long as it still covers its own column.
    const places = [center - width / 2, column.x, column.x + column.width - 2 - width].map((x) => ({
      x: clamp(left, x, plan.width - width),
      y,
      width,
      height: HEIGHT,
    }));
    const box =
      places.find((it) => ![...taken, ...placed].some((other) => overlaps(it, other))) ??
      (rank === POINTED_AT ? places[0] : undefined);
    if (box === undefined) return null;
    placed.push(box);
    if (isOnAxis) onAxis.add(words);
    return (
      <p
        key={i}
        className="column-callout"
        style={styleOf(box)}
        data-tone={tone}
        data-range={startKey}
        aria-hidden="true"
      >
        {isLock && <Icon name="lock" />}
        {words}
        <i style={{ left: center - box.x - 2 }} />
      </p>
    );
  });
  return (
    <>
      <StripeAxis {...props} taken={placed} />
      <StripeNumbers numbers={numbers} />
      {labels}
    </>
  );
}
