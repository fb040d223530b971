// The verdict of a partition: who leads and how many stores each leader reaches, or whether the logs agree again.

import { rich } from '../../../language/translate.ts';
import { leadersOf, votingReplicas } from '../../topics/cluster/questions.ts';
import { groupsOf, holdsMajority, isTornInTwo } from '../../topics/cluster/region-map.ts';
import { canServe } from '../../topics/cluster/store-status.ts';
import type { Verdict } from '../figures/kit/figure.ts';
import { nodeName, nodeNames } from '../../state/format.ts';
import { entryAt } from '../../state/log-window.ts';
import type { Replica } from '../../state/raft.ts';
import type { World } from '../../state/world.ts';
import type { RegionId } from '../../../tikv/ids.ts';

/** Two logs that end in the same entry are the same. */
const endOf = ({ log }: Replica): string => `${log.lastIndex} ${entryAt(log, log.lastIndex)?.term}`;

export function partitionVerdict(world: World, region: RegionId): Verdict {
  const voters = votingReplicas(world, region);
  const all = voters.length;
  const [leader, rival] = leadersOf(world, region).toSorted((a, b) => b.term - a.term);
  if (leader === undefined) return { parts: rich('No store is the leader.'), hues: [] };
  const store = nodeName(leader.store);
  if (!isTornInTwo(world)) {
    const behind = voters.filter((each) => endOf(each) !== endOf(leader)).map((each) => each.store);
    if (behind.length === 0)
      return {
        parts: rich('{store} is the leader, and <strong>all {all} logs agree</strong>.', {
          store,
          all,
        }),
        hues: ['commit'],
      };
    return {
      parts: rich(
        '{store} is the leader, and the {count, plural, one {log of <strong>{stores}</strong> differs} other {logs of <strong>{stores}</strong> differ}} from its own.',
        { store, stores: nodeNames(behind), count: behind.length },
      ),
      hues: ['replication'],
    };
  }
  const reachOf = (from: Replica) => {
    const side = groupsOf(world).find((group) => group.includes(from.store)) ?? [];
    const reached = voters.filter(
      (each) => side.includes(each.store) && canServe(world, each.store),
    );
    return {
      count: reached.length,
      hue: holdsMajority(world, region, side) ? 'commit' : 'lock',
    } as const;
  };
  const own = reachOf(leader);
  if (rival === undefined)
    return {
      parts: rich(
        'The leader, {store}, has <strong>{count} of {all} stores</strong> on its side.',
        {
          store,
          count: own.count,
          all,
        },
      ),
      hues: [own.hue],
    };
  const other = reachOf(rival);
  return {
    parts: rich(
      'Two leaders: {rival} has <strong>{few} of {all} stores</strong> on its side, and {store} has <strong>{count}</strong>.',
      { rival: nodeName(rival.store), few: other.count, store, count: own.count, all },
    ),
    hues: [other.hue, own.hue],
  };
}
