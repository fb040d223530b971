// The text of a comparison of the three commit protocols, for the console and the screen.

import { duration, plural, shown } from '../../projections/state/format.ts';
import type { CommitPath } from '../../tikv/client/request.ts';
import type { Call, ComparedWay, Comparison } from './compare.ts';

export const WAYS: Readonly<Record<CommitPath, string>> = {
  '2pc': 'Two-phase commit',
  async: 'Async commit',
  '1pc': 'One-phase commit',
};
export const SHORT_WAYS: typeof WAYS = { '2pc': 'Two-phase', async: 'Async', '1pc': 'One-phase' };

/** Requests that are sent at the same moment, in the order of these moments. */
export function tripsOf({ calls }: ComparedWay): Call[][] {
  const trips = new Map<number, Call[]>();
  for (const call of calls) trips.set(call.sentAt, [...(trips.get(call.sentAt) ?? []), call]);
  return [...trips.values()];
}

/** Until the client hears yes, or would have heard it. */
export const roundTrips = (way: ComparedWay): number =>
  tripsOf(way).filter(([first]) => (first?.sentAt ?? 0) < (way.answeredAt ?? Infinity)).length;

/** The answer to `compare`. */
export function comparisonText({ transfer, ways }: Comparison): string {
  const lines = ways.map((way) => {
    const { answeredAt, reader } = way;
    const trips = plural(roundTrips(way), 'round trip');
    if (answeredAt !== null) return `${WAYS[way.path]}: ${trips}, ${duration(answeredAt)}`;
    const found = reader?.pairs.map(([key, value]) => `${shown(key)} = ${shown(value)}`) ?? [];
    return `${WAYS[way.path]}: c1 died after the commit point; c2 needed ${duration(reader?.took ?? 0)} to read ${found.join(' and ')}`;
  });
  const counts = ways.map(roundTrips);
  const last = counts.pop() ?? 0;
  const head = transfer.kill
    ? 'c1 died in all three, and no money is lost:'
    : `${counts.join(', ')} and ${last} round trips until the client hears yes:`;
  return [head, ...lines].join('\n');
}
