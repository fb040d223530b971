// Computes the timeline's rows for pinned keys: a band per key with its values and locked periods, and the commit points
// that cross all bands.

import type { Bytes } from '../../../base/bytes.ts';
import type { TrackedTxn } from '../../../projections/state/mvcc.ts';
import { shown } from '../../../projections/state/format.ts';
import type { World } from '../../../projections/state/world.ts';
import { locksIn } from '../../../projections/topics/transactions/transaction.ts';
import type { Micros } from '../../../tikv/ids.ts';
import type { TimelineLabel } from './timeline-commands.tsx';
import type { TimelineWindow } from '../../state/selection/timeline-window.ts';
import { t } from '../../../language/translate.ts';
import { nameWord } from '../../../projections/topics/transactions/txn-words.ts';

export interface PinnedBand {
  readonly key: string;
  /** The row index, from the top. */
  readonly row: number;
  readonly kind: 'value' | 'changed' | 'locked' | 'expired';
  readonly from: Micros;
  /** The end time, or null if the band is ongoing. */
  readonly to: Micros | null;
  readonly text: string;
}

export interface PinnedTimeline {
  readonly names: readonly string[];
  readonly bands: readonly PinnedBand[];
  readonly commits: readonly { readonly key: string; readonly at: Micros }[];
  /** The label of the latest commit point. */
  readonly words: readonly TimelineLabel[];
}

/** The timeline's span while keys are pinned. A transfer takes about a second. */
export const PINNED_SPAN: Micros = 3_000_000;

export function pinnedTimeline(
  world: World,
  keys: readonly Bytes[],
  { from, to }: TimelineWindow,
  now: Micros,
): PinnedTimeline {
  const isVisible = (band: PinnedBand) => band.from <= to && (band.to ?? now) >= from;
  const { list } = world.transactions;
  const txns = list.filter((txn) => keys.some((key) => keyStateOf(txn, key) !== undefined));
  const bands = keys.flatMap((key, row) => [
    ...valuesOf(txns, key, row),
    ...locksOf(txns, key, row, now),
  ]);
  // Skip transactions that read nothing, because all they do is create the accounts.
  const commits = txns.flatMap(({ committedAt: at, startTs, reads }) =>
    at === null || at < from || at > to || reads.length === 0 ? [] : [{ key: `${startTs}`, at }],
  );
  return {
    names: keys.map(shown),
    bands: bands.filter(isVisible),
    commits,
    words: commits
      .slice(-1)
      .map(({ key, at }) => ({ key, at, text: t('commit point'), kind: 'commit' })),
  };
}

const keyStateOf = (txn: TrackedTxn, name: Bytes) => txn.keys.find(({ key }) => key === name);

/** A band for each value, from its commit to the next one. */
function valuesOf(list: readonly TrackedTxn[], key: Bytes, row: number): PinnedBand[] {
  const changes = list
    .flatMap((txn) => {
      const state = keyStateOf(txn, key);
      const [, value = null] = txn.buffer.find(([each]) => each === key) ?? [];
      return state?.end === 'committed' && state.endedAt !== null
        ? [{ at: state.endedAt, text: value === null ? t('deleted') : shown(value) }]
        : [];
    })
    .toSorted((a, b) => a.at - b.at);
  return changes.map(({ at, text }, i) => ({
    // Untranslated: this is an id.
    key: `${row} value ${at}`,
    row,
    text,
    from: at,
    kind: i === 0 ? 'value' : 'changed',
    to: changes[i + 1]?.at ?? null,
  }));
}

function locksOf(list: readonly TrackedTxn[], key: Bytes, row: number, now: Micros): PinnedBand[] {
  const spans = list.flatMap((txn) => {
    const state = keyStateOf(txn, key);
    return state === undefined ? [] : locksIn(state).map((span) => ({ txn, ...span }));
  });
  return spans.flatMap(({ txn, lockedAt, expiresAt, endedAt }): PinnedBand[] => {
    const end = endedAt ?? now;
    // Untranslated: this is an id.
    const name = `${row} lock ${txn.startTs} ${lockedAt}`;
    const band = { row, key: name, kind: 'locked', from: lockedAt, to: endedAt } as const;
    const text = t('locked by {txn}', { txn: nameWord(txn.name) });
    if (expiresAt === null || expiresAt >= end) return [{ ...band, text }];
    const expired = { ...band, key: `${name}:over`, kind: 'expired' as const, from: expiresAt };
    return [
      { ...band, to: expiresAt, text },
      { ...expired, text: t('expired') },
    ];
  });
}
