// What the menu of a store offers of its Region's group: leadership, membership, the log. Each entry has its commands, or the reason why it cannot be used.

import { isJoint, votersIn } from '../../../projections/state/membership.ts';
import { leaderOf, membersIn } from '../../../projections/cluster/questions.ts';
import { nodeName } from '../../../projections/state/format.ts';
import { isRecovering } from '../../../projections/state/recovery.ts';
import type { World } from '../../../projections/state/world.ts';
import type { Command } from '../../../sim/command.ts';
import { parseNodeId, type NodeId, type RegionId } from '../../../tikv/ids.ts';
import type { AdminRequest, WantedChange } from '../../../tikv/raftstore/admin-command.ts';
import type { MenuEntry } from '../../actions/menu-entry.ts';
import { recoveryWithout } from './lost-majority.ts';

/** One group for leadership and log, one for members; none where the node is no store. */
export function raftEntries(world: World, region: RegionId, node: NodeId): MenuEntry[][] {
  const store = parseNodeId(node);
  if (store?.kind !== 'store') return [];
  const me = nodeName(node);
  const members = membersIn(world, region);
  const leader = leaderOf(world, region)?.store ?? null;
  const nobody = leader === null ? `Region ${region} has no leader` : null;
  const ask = (to: NodeId | null, request: AdminRequest): Command[] =>
    to === null ? [] : [{ type: 'admin', node: to, region, request }];
  const change = (word: string, kind: WantedChange['do'], why = nobody): MenuEntry => ({
    word,
    icon: kind === 'remove-peer' || kind === 'demote' ? 'left' : 'add',
    commands: ask(leader, { type: 'change-peer', changes: [{ do: kind, store: store.number }] }),
    why,
  });
  const replica = world.replicas[node]?.[region];
  const votes = replica !== undefined && votersIn(members).includes(replica.peer);
  const leadership: MenuEntry[] = [
    {
      word: `Transfer leadership to ${me}`,
      icon: 'right',
      commands: ask(leader, { type: 'transfer-leader', to: store.number }),
      why: nobody ?? (votes ? null : `${me} is not a voter`),
    },
    {
      word: 'Request a snapshot from the leader',
      icon: 'download',
      commands: ask(node, { type: 'request-snapshot' }),
      why: nobody,
    },
  ];
  const compact: MenuEntry = {
    word: 'Compact the log',
    icon: 'cut',
    commands: ask(node, { type: 'compact-log', index: null }),
  };
  const check: MenuEntry = {
    word: 'Check that all replicas agree',
    icon: 'check',
    commands: ask(node, { type: 'consistency-check' }),
  };
  const peer = world.regions[region]?.region.peers.find(({ storeId }) => storeId === store.number);
  const leads = 'A leader cannot demote itself. Transfer its leadership first';
  const membership =
    peer === undefined
      ? [
          change(`Add ${me} as a voter`, 'add-peer'),
          change(`Add ${me} as a learner`, 'add-learner'),
        ]
      : [
          peer.role === 'Learner'
            ? change(`Make ${me} a voter`, 'promote')
            : change(`Make ${me} a learner`, 'demote', node === leader ? leads : nobody),
          change(`Remove the replica on ${me}`, 'remove-peer'),
        ];
  const leave: MenuEntry = {
    word: 'Leave the joint configuration',
    icon: 'check',
    commands: ask(leader, { type: 'change-peer', changes: [] }),
    why: nobody,
  };
  return [
    ...(replica === undefined ? [] : [node === leader ? [compact, check] : leadership]),
    [...membership, ...(isJoint(members) ? [leave] : [])],
  ];
}

/** One group for unsafe recovery; none where there is nothing to recover or to show. */
export function recoveryEntries(world: World): MenuEntry[][] {
  const recovery = isRecovering(world.recovery)
    ? null
    : (recoveryWithout(world, ['destroyed']) ?? recoveryWithout(world, ['destroyed', 'down']));
  const entries: MenuEntry[] = [];
  if (recovery !== null)
    entries.push({ word: 'Recover…', icon: 'heal', commands: [], shows: { recovery } });
  if (world.recovery.run !== null)
    entries.push({
      word: 'Show the recovery',
      icon: 'list',
      commands: [],
      shows: { recoveryStagesOpen: true },
    });
  return entries.length === 0 ? [] : [entries];
}
