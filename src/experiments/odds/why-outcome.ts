// Chooses the outcome whose odds to measure when a Why explanation leads back to chance.

import type { WhyAnswer } from '../../projections/explanations/why/why.ts';
import type { JournalRecord } from '../../sim/record.ts';

/** The records are consecutive, starting with the one that Why attributes to chance. */
function electionAfter([first, ...later]: readonly JournalRecord[]): string | null {
  if (first === undefined) return null;
  const { event } = first;
  // Untranslated: this is a condition.
  if (event.type.startsWith('pd/')) return `first('pd/became-leader').node == '${first.id.node}'`;
  if (!('region' in event)) return null;
  for (const { event: next } of later) {
    if (next.type !== 'raft/became-leader' || next.region !== event.region) continue;
    const isSplit = event.type === 'raft/became-candidate' && event.term < next.term;
    return isSplit
      ? `split-vote:r${next.region}:${event.term}`
      : `elected:r${next.region}:${next.term}`;
  }
  return null;
}

/**
 * Returns the name of an outcome, or null if chance played too small a part. Every election involves some chance, so an
 * ordinary win counts only if chance is the root cause. `failedOp` is the operation that was asked about, if it failed.
 */
export function outcomeBehind(
  { brief, chain }: WhyAnswer,
  kept: readonly JournalRecord[],
  failedOp: number | null,
): string | null {
  const chances = chain.filter(({ origin }) => origin === 'chance');
  if (failedOp !== null && chances.length > 0) return `failed-op:${failedOp}`;
  const first = kept[0]?.n ?? 0;
  const names = chances
    .filter(({ n }) => n >= first)
    .flatMap(({ n }) => electionAfter(kept.slice(n - first)) ?? []);
  const split = names.find((name) => name.startsWith('split-vote'));
  return split ?? (brief.reason.root.kind === 'chance' ? (names[0] ?? null) : null);
}
