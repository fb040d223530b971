// Defines the actions on a store's replica of one Region: leadership, membership, the log and unsafe recovery.

import { t } from '../../../language/translate.ts';
import { leaderOf, membersIn, storesOf } from '../../../projections/topics/cluster/selectors.ts';
import { nodeName } from '../../../projections/state/format.ts';
import { isJoint, votersIn } from '../../../projections/state/membership.ts';
import { isRecovering } from '../../../projections/state/recovery.ts';
import type { World } from '../../../projections/state/world.ts';
import type { Command } from '../../../sim/command.ts';
import { parseNodeId, type NodeId, type RegionId } from '../../../tikv/ids.ts';
import type { AdminRequest, RequestedChange } from '../../../tikv/raftstore/admin-command.ts';
import { setViewer } from '../../state/selection/viewer-store.ts';
import { replicaMove } from '../drops.ts';
import { recoveryWithout } from '../../../projections/explanations/actions/lost-majority.ts';
import type { ActionDefs, ActionDef } from './action.ts';

const adminCommands = (node: NodeId | null, region: RegionId, request: AdminRequest): Command[] =>
  node === null ? [] : [{ type: 'admin', node, region, request }];

/** Returns no entries for a node that is not a store. */
export function replicaEntries(world: World, region: RegionId, node: NodeId): ActionDefs {
  const id = parseNodeId(node);
  if (id?.kind !== 'store') return {};
  const store = nodeName(node);
  const members = membersIn(world, region);
  const leader = leaderOf(world, region)?.store ?? null;
  const ifLeaderless =
    leader === null ? t('Region {region} has no leader.', { region }) : undefined;
  const change = (kind: RequestedChange['do'], label: string, title: string): ActionDef => ({
    label,
    title,
    icon: kind === 'remove-peer' || kind === 'demote' ? 'left' : 'add',
    commands: adminCommands(leader, region, {
      type: 'change-peer',
      changes: [{ do: kind, store: id.number }],
    }),
    unavailable:
      kind === 'demote' && node === leader
        ? t('A leader cannot demote itself. Transfer its leadership first.')
        : ifLeaderless,
  });
  const replica = world.replicas[node]?.[region];
  const peer = world.regions[region]?.region.peers.find(({ storeId }) => storeId === id.number);
  const asFollower = (isVoter: boolean): ActionDefs => ({
    'transfer-leader': {
      label: t('Make it the leader'),
      title: t('Transfer the leadership of Region {region} to {store}', { region, store }),
      icon: 'right',
      commands: adminCommands(leader, region, { type: 'transfer-leader', to: id.number }),
      unavailable: ifLeaderless ?? (isVoter ? undefined : t('{store} is not a voter.', { store })),
    },
    snapshot: {
      label: t('Request a snapshot'),
      title: t('Make {store} request a snapshot of Region {region}', { region, store }),
      icon: 'download',
      commands: adminCommands(node, region, { type: 'request-snapshot' }),
      unavailable: ifLeaderless,
    },
  });
  const roleEntries =
    node === leader
      ? leaderEntries(region, node)
      : replica && asFollower(votersIn(members).includes(replica.peer));
  const asVoter = t('Make {store} a voter of Region {region}', { region, store });
  const asLearner = t('Make {store} a learner of Region {region}', { region, store });
  const membership: ActionDefs =
    peer === undefined
      ? {
          voter: change('add-peer', t('Add it as a voter'), asVoter),
          learner: change('add-learner', t('Add it as a learner'), asLearner),
        }
      : {
          voter: peer.role === 'Learner' ? change('promote', t('Make it a voter'), asVoter) : null,
          learner:
            peer.role === 'Learner' ? null : change('demote', t('Make it a learner'), asLearner),
          'remove-peer': change(
            'remove-peer',
            t('Remove its replica'),
            t('Remove the replica of Region {region} on {store}', { region, store }),
          ),
        };
  const leave: ActionDef = {
    label: t('Leave the joint configuration'),
    title: t('Make Region {region} leave its joint configuration', { region }),
    icon: 'check',
    commands: adminCommands(leader, region, { type: 'change-peer', changes: [] }),
    unavailable: ifLeaderless,
  };
  return { ...roleEntries, ...membership, 'leave-joint': isJoint(members) ? leave : null };
}

/** Returns an entry for each store that could take the replica. PD can also move a replica off a store that is down. */
export function moveEntries(world: World, region: RegionId, store: NodeId): ActionDefs {
  const entries: Record<string, ActionDef> = {};
  if (world.nodes[store]?.kind !== 'store') return entries;
  for (const to of storesOf(world)) {
    const { words, request } = replicaMove(world, { type: 'replica', store, region }, to);
    if (request?.type !== 'transfer-peer') continue;
    entries[`move-to-${to}`] = {
      label: nodeName(to),
      title: words,
      icon: 'right',
      commands: [{ type: 'pd', request }],
    };
  }
  return entries;
}

const leaderEntries = (region: RegionId, node: NodeId): ActionDefs => ({
  compact: {
    label: t('Compact the log'),
    title: t('Compact the log of Region {region}', { region }),
    icon: 'cut',
    commands: adminCommands(node, region, { type: 'compact-log', index: null }),
  },
  check: {
    label: t('Check that all replicas agree'),
    title: t('Check that all replicas of Region {region} agree', { region }),
    icon: 'check',
    commands: adminCommands(node, region, { type: 'consistency-check' }),
  },
});

/** Returns no entries if there is nothing to recover or show. */
export function recoveryEntries(world: World): ActionDefs {
  const recovery = isRecovering(world.recovery)
    ? null
    : (recoveryWithout(world, ['destroyed']) ?? recoveryWithout(world, ['destroyed', 'down']));
  const under = recovery && world.recovery.run ? [t('Unsafe recovery')] : [];
  return {
    recover: recovery && {
      under,
      label: t('Recover…'),
      title: t('Recover the Regions that lost their majority…'),
      icon: 'heal',
      verbs: ['unsafe'],
      run: () => setViewer({ recovery }),
    },
    'show-recovery': world.recovery.run && {
      under,
      label: t('Show the recovery'),
      icon: 'list',
      run: () => setViewer({ recoveryStagesOpen: true }),
    },
  };
}
