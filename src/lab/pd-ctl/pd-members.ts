// Formats the list of PD members, as console text and as pd-ctl's JSON. (PD: server/api/member.go)

import { paragraph, t } from '../../language/translate.ts';
import { isPdGroup, pdLeader, pdMembers } from '../../projections/topics/cluster/pd-group.ts';
import type { World } from '../../projections/state/world.ts';
import { groupWords, memberWords } from '../../projections/topics/pd/pd-group-words.ts';
import { parseNodeId, PD_NODE, type NodeId } from '../../tikv/ids.ts';
import { print } from './pd-json.ts';
import type { PdNotation } from './pd-notation.ts';

const memberJson = (member: NodeId, notation: PdNotation) => ({
  name: member,
  member_id: parseNodeId(member)?.number ?? 0,
  peer_urls: [notation.memberUrls(member).peer],
  client_urls: [notation.memberUrls(member).client],
});

/** Returns the etcd leader: the running PD member that is Raft leader in the highest term. */
function etcdLeader(world: World): NodeId | null {
  if (!isPdGroup(world)) return pdLeader(world);
  const [newest] = Object.entries(world.pd.group.roles)
    .filter(([member, { role }]) => role === 'Leader' && world.nodes[member]?.status === 'up')
    .toSorted(([, a], [, b]) => b.term - a.term);
  return newest?.[0] ?? null;
}

export function membersJson(world: World, notation: PdNotation): string {
  const leader = pdLeader(world);
  const etcd = etcdLeader(world);
  return print({
    header: { cluster_id: notation.clusterId },
    members: pdMembers(world).map((member) => memberJson(member, notation)),
    ...(leader === null ? {} : { leader: memberJson(leader, notation) }),
    ...(etcd === null ? {} : { etcd_leader: memberJson(etcd, notation) }),
  });
}

export function leaderJson(world: World, notation: PdNotation): string {
  const leader = pdLeader(world);
  return leader === null ? leaderText(world) : print(memberJson(leader, notation));
}

export function healthJson(world: World, notation: PdNotation): string {
  return print(
    pdMembers(world).map((member) => {
      const { peer_urls: _, ...known } = memberJson(member, notation);
      return { ...known, health: world.nodes[member]?.status === 'up' };
    }),
  );
}

export function leaderText(world: World): string {
  if (isPdGroup(world)) return paragraph(groupWords(world));
  const status = world.nodes[PD_NODE]?.status ?? 'down';
  return t(
    'PD1 is PD’s only member, and {status, select, up {its leader} paused {it is paused} destroyed {it is destroyed} other {it is down}}.',
    { status },
  );
}

export function membersText(world: World): string {
  if (!isPdGroup(world)) return leaderText(world);
  const rows = pdMembers(world).map((member) => {
    const term = world.pd.group.roles[member]?.term;
    const state = memberWords(world, member);
    const details = term === undefined ? state : t('{state}, term {term}', { state, term });
    return `${member.toUpperCase()}  ${details}`;
  });
  return [...rows, leaderText(world)].join('\n');
}
