// Draws a replica that is moving to another store: an arrow under its row, and an outline where it was or will be.

import type { ReactNode } from 'react';
import { t } from '../../../../language/translate.ts';
import { nodeName } from '../../../../projections/state/format.ts';
import { boxIn } from '../layout/layout.ts';
import type { DrawnCluster, PictureLine } from '../layout/lines.ts';
import { styleOf } from './place.ts';

/** The arrows for snapshots and replica moves. They share a path, so a snapshot in transit replaces the move's arrow. */
export function moveLines({
  overview,
  rows,
  layout: { cards },
  routes,
}: DrawnCluster): PictureLine[] {
  const snapshots = cards.flatMap(({ snapshotFrom: from, store: to, region }) =>
    from ? { region, from, to, words: t('Snapshot from {store}', { store: nodeName(from) }) } : [],
  );
  const moves = rows.flatMap(({ region }) => {
    const move = overview.moves?.findLast((it) => it.region === region);
    if (!move || cards.some((it) => it.region === region && it.received !== null)) return [];
    return {
      ...move,
      words: t('{to} replaces {from}', { to: nodeName(move.to), from: nodeName(move.from) }),
    };
  });
  return [...snapshots, ...moves].flatMap(({ region, from, to, words }, i): PictureLine | [] => {
    const lane = routes.between(from, to, region);
    if (lane === null) return [];
    return { id: `move/${i}`, lane, words, tone: 'replication', mark: 'message', isDashed: false };
  });
}

/** Draws the outlines where a moving replica was or will be. */
export function MoveEnds({
  overview,
  rows,
  layout: { plan, boxes, cards },
}: DrawnCluster): ReactNode {
  const { inset, height } = plan.card;
  return rows.flatMap(({ region, startKey }) => {
    const move = overview.moves?.findLast((it) => it.region === region);
    if (!move || plan.shape !== 'columns') return [];
    return [move.from, move.to].map((store) => {
      if (cards.some((it) => it.store === store && it.parts.some(({ row }) => row === startKey)))
        return null;
      const { x, width } = boxIn(boxes, store);
      const y = plan.cardTop(store, startKey);
      const box = { x: x + inset, y, width: width - 2 * inset, height };
      return (
        <p key={store + startKey} className="move-end" style={styleOf(box)}>
          {store === move.to ? t('will move here') : t('was here')}
        </p>
      );
    });
  });
}
