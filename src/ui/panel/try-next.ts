// What to try now: commands that would work at this moment, the most interesting first.

import { assertNever } from '../../base/assert.ts';
import { hasManyRegions, openOperations, storesOf } from '../../projections/cluster/questions.ts';
import { regionStatus } from '../../projections/status/region-status.ts';
import { canServe } from '../../projections/cluster/store-status.ts';
import type { Replica } from '../../projections/state/raft.ts';
import { withoutRoom } from '../../projections/state/pd.ts';
import type { World } from '../../projections/state/world.ts';
import { nameIn, nodeName, shown } from '../../projections/state/format.ts';
import { STORES_AT_ONCE } from '../../sim/cluster-config.ts';
import type { Command } from '../../sim/command.ts';
import { nextStore } from '../../sim/commands/nodes.ts';
import type { NodeId, RegionId } from '../../tikv/ids.ts';
import type { IconName } from '../kit/icon.tsx';
import { hasCuts, isIsolated, statusOf } from '../world/readings.ts';

export interface Suggestion {
  readonly key: string;
  readonly words: string;
  readonly icon: IconName;
  /** `bank`: accounts, and two clients that move money between them. */
  readonly command: Command | 'bank';
}

const BANK: Suggestion = {
  key: 'bank',
  words: 'Move money between two accounts',
  icon: 'twin',
  command: 'bank',
};

const MOST = 3;
const LETTERS = 'abcdefghijklmnopqrstuvwxyz';

/** At most three, the most telling first. */
export function tryNext(world: World, region: RegionId): Suggestion[] {
  const suggestions = suggestionsFor(world, region);
  return [...mending(world), ...suggestions].slice(0, MOST);
}

function suggestionsFor(world: World, region: RegionId): Suggestion[] {
  const status = regionStatus(world, region);
  switch (status.kind) {
    // There is nothing to read or write yet, or the Region serves no requests.
    case 'starting':
    case 'absent':
    case 'forced':
      return [];
    case 'no-majority':
      return status.leader === null
        ? [withoutLeader(world, region)]
        : withLeader(world, status.leader);
    case 'electing':
    case 'leaderless':
      return [withoutLeader(world, region), ...campaign(world, region)];
    case 'impaired':
    case 'rivals':
    case 'led':
      return withLeader(world, status.leader);
  }
  return assertNever(status);
}

function withLeader(world: World, { region, store }: Replica): Suggestion[] {
  const found = led(world, region, store, openOperations(world).length > 0);
  return found.toSpliced(1, 0, BANK);
}

/** What is broken can be mended. */
function mending(world: World): Suggestion[] {
  const stores = storesOf(world);
  const found: Suggestion[] = [];
  const nodes = Object.values(world.nodes).filter(({ kind }) => kind !== 'client');
  for (const { id: node } of nodes.filter(({ status }) => status === 'down'))
    found.push(
      of(`restart ${node}`, `Restart ${nameIn(world, node)}`, 'restart', { type: 'restart', node }),
    );
  for (const { id: node } of nodes.filter(({ status }) => status === 'paused'))
    found.push(
      of(`resume ${node}`, `Resume ${nameIn(world, node)}`, 'play', { type: 'resume', node }),
    );
  if (withoutRoom(world.pd).length > 0 && stores.length < STORES_AT_ONCE) {
    const node = nextStore(stores);
    const words = `Add ${nodeName(node)}`;
    found.push(of('join', words, 'add', { type: 'join', node, labels: [] }));
  }
  if (hasCuts(world))
    found.push(of('heal', 'Heal the network', 'heal', { type: 'heal', node: null }));
  return found;
}

function withoutLeader(world: World, region: RegionId): Suggestion {
  const written = keyOf(world, region);
  return written === null
    ? of('write', 'Write a key without a leader', 'send', put('a', '1'))
    : of('read', `Read ${shown(written)} without a leader`, 'send', get(written));
}

function campaign(world: World, region: RegionId): Suggestion[] {
  const node = storesOf(world).find(
    (store) => canServe(world, store) && world.replicas[store]?.[region]?.campaign === null,
  );
  if (node === undefined) return [];
  const words = `Let ${nodeName(node)} start an election`;
  return [of('campaign', words, 'target', { type: 'campaign', node, region })];
}

function led(world: World, region: RegionId, leader: NodeId, waits: boolean): Suggestion[] {
  const written = keyOf(world, region);
  const found: Suggestion[] = [];
  if (!waits && written === null) found.push(of('write', 'Write a = 1', 'send', put('a', '1')));
  if (!waits && written !== null && !asked(world, 'get'))
    found.push(of('read', `Read ${shown(written)} from ${nodeName(leader)}`, 'send', get(written)));
  if (statusOf(world, leader) === 'up' && written !== null)
    found.push(
      of('kill', `Kill ${nodeName(leader)}, ${theLeader(world, region)}`, 'kill', {
        type: 'kill',
        node: leader,
      }),
    );
  if (!waits && written !== null) {
    const next = LETTERS[(world.regions[region]?.data.length ?? 0) % LETTERS.length] ?? 'b';
    found.push(of('more', `Write ${next} = 2`, 'send', put(next, '2')));
  }
  if (!isIsolated(world, leader) && !hasCuts(world) && storesOf(world).length > 1)
    found.push(
      of('isolate', `Cut ${nodeName(leader)} off from all others`, 'cut', {
        type: 'isolate',
        node: leader,
      }),
    );
  return found;
}

const theLeader = (world: World, region: RegionId): string =>
  hasManyRegions(world) ? `the leader of Region ${region}` : 'the leader';

const of = (key: string, words: string, icon: IconName, command: Command): Suggestion => ({
  key,
  words,
  icon,
  command,
});

const put = (key: string, value: string): Command => ({
  type: 'request',
  client: 'c1',
  request: { type: 'put', key, value },
});

const get = (key: string): Command => ({
  type: 'request',
  client: 'c1',
  request: { type: 'get', key },
});

const keyOf = (world: World, region: RegionId): string | null =>
  world.regions[region]?.data[0]?.[0] ?? null;

/** Whether the newest answer was to such a request. */
const asked = (world: World, type: string): boolean =>
  Object.values(world.clients).some((client) => client.ended.at(-1)?.request.type === type);
