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
import { LEAST_WIDTH } from './card-space.ts';
import { COLUMN_HEAD } from './grid-layout.ts';
import { lockedLabel } from './replica-note.tsx';
import { StripeNumbers } from './stripe-numbers.tsx';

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

function calloutsOf({ layout, remarks }: ShapeProps, fullest: RegionId | null): Callout[] {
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
  const callouts = calloutsOf(props, props.fullest).toSorted((a, b) => a.rank - b.rank);
  const labels = callouts.map(({ startKey, column, words, tone, isLock }, i) => {
    const width = textWidth(words, 12, true) + (isLock ? 22 : 10);
    const center = column.x + column.width / 2;
    // A label may slide sideways, for as long as it still covers its own column.
    const box = [center - width / 2, column.x, column.x + column.width - 2 - width]
      .map((x) => ({
        x: clamp(left, x, plan.width - width),
        y: column.y + COLUMN_HEAD - HEIGHT - 3,
        width,
        height: HEIGHT,
      }))
      .find((it) => !taken.some((other) => overlaps(it, other)));
    if (box === undefined) return null;
    taken.push(box);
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
  const heads = props.layout.ranges.map(({ startKey }) => boxIn(boxes, idOf.column(startKey)));
  return (
    <>
      {labels}
      <StripeNumbers {...props} taken={[...taken, ...heads]} />
    </>
  );
}
