// Draws what lies behind the grid's cards: the tint of a column that is in trouble or pointed at, and a key to the marks.

import type { ReactNode } from 'react';
import { fitting } from '../../../../language/text-width.ts';
import { t } from '../../../../language/translate.ts';
import { asksForVotes } from '../../../../projections/topics/raft/replica-status.ts';
import { boxIn, idOf } from '../layout/layout.ts';
import { styleOf } from '../parts/place.ts';
import type { ShapeProps } from '../parts/picture-shape.ts';
import { hasYetToSplit } from './card-columns.ts';
import { cardSpace } from './card-space.ts';
import { barStart, COLUMN_HEAD, NAME_WIDTH } from './grid-layout.ts';

export function ColumnBands({ layout, remarks, opening }: ShapeProps): ReactNode {
  const { plan, boxes, cards } = layout;
  const isAlone = plan.ranges.length === 1;
  return plan.ranges.map(({ region, startKey, space: keySpace }, i) => {
    const { kind, tone } = remarks[region] ?? {};
    // A tint behind half of a card that has yet to split would hide that it is one card.
    const isSpanned = cards.some(
      (it) => it.status !== 'down' && it.startKey === startKey && hasYetToSplit(layout, it),
    );
    const isNews = tone === 'fault' || tone === 'election' || kind === 'moving';
    const isTinted = !isAlone && !isSpanned && isNews;
    const isPointedAt = opening.pointedAt.includes(region);
    // A dashed border divides the raw keys from the transactional ones.
    const beginsSpace = i > 0 && keySpace !== plan.ranges[i - 1]?.space;
    if (!isTinted && !isPointedAt && !beginsSpace) return null;
    const column = boxIn(boxes, idOf.column(startKey));
    const { x, width, size } = cardSpace(plan, startKey);
    const margin = size === 'disc' || size === 'stripe' ? 1 : 4;
    const box = {
      x: x - margin,
      y: column.y - 2,
      width: width + 2 * margin,
      height: column.height + 4,
    };
    return (
      <div
        key={startKey}
        className="column-band"
        style={styleOf(box)}
        data-tone={isTinted ? tone : undefined}
        data-size={size}
        data-moving={(isTinted && kind === 'moving') || undefined}
        data-begins={beginsSpace || undefined}
        data-mark={kind === 'hot' ? 'heat' : undefined}
        data-names={`region:r${region}`}
      />
    );
  });
}

const KEY_LINE = 16;
const TITLE_BOTTOM = 66;

/** Names the marks that have no room for words, in the corner above the stores' names. */
export function MarksKey({
  overview,
  layout: { plan, boxes, ranges, cards },
  options,
}: ShapeProps): ReactNode {
  const { y } = boxIn(boxes, idOf.column(plan.ranges[0]?.startKey ?? ''));
  if (plan.storeHead < NAME_WIDTH.usual || plan.detail === 'plain') return null;
  // The picture's title may reach down into the corner.
  const title = boxes.get(idOf.title);
  const titleBottom = title ? title.y + title.height : overview.traffic ? 0 : TITLE_BOTTOM;
  const top = options.hasCorner ? Math.max(y, titleBottom) : y;
  const room = Math.floor((y + COLUMN_HEAD - top) / KEY_LINE);
  const spaces = ranges.map(({ startKey }) => cardSpace(plan, startKey));
  const hasSigns = spaces.some(({ size }) => size === 'disc' || size === 'marks');
  const { x } = boxIn(boxes, plan.stores[0] ?? '');
  const item = (mark: string, ...wordings: string[]): ReactNode => (
    <span key={mark}>
      <i data-key-to={mark} />
      {fitting([...wordings, ''], 11.5, NAME_WIDTH.usual - 16)}
    </span>
  );
  const discs = cards.filter(({ startKey }) => cardSpace(plan, startKey).size === 'disc');
  const hasBadges = discs.some(({ behind }) => behind > 0);
  const hasCandidates = discs.some(({ status }) => asksForVotes(status));
  const hasBars = Boolean(overview.traffic?.cost);
  const items = hasBars
    ? [item('serving', t('serving')), item('copying', t('copying'))]
    : [
        hasSigns && item('leader', t('leader')),
        hasCandidates && item('candidate', t('candidate')),
        hasBadges && item('behind', t('entries behind')),
        !overview.traffic && spaces.length > 0 && item('timer', t('election timer')),
        spaces.some(({ log }) => log.width > 0) && item('commit', t('committed')),
      ];
  const left = hasBars ? barStart(plan) : 0;
  return (
    <p
      className="marks-key"
      style={styleOf({ x: x + left, y, width: plan.storeHead - left - 4, height: COLUMN_HEAD })}
      data-bars={hasBars || undefined}
      aria-hidden="true"
    >
      {items.filter(Boolean).slice(0, Math.max(0, room))}
    </p>
  );
}
