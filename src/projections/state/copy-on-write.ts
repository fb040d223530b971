// How a fold changes a world that others may have kept. A kept world never changes: what it has in common with the newer
// one is copied before it is changed, once. So keeping a moment costs next to nothing, and equal references mean that
// nothing has changed.

import type { NodeId, RegionId } from '../../tikv/ids.ts';
import type { ClientState } from './clients.ts';
import type { NodeState } from './cluster.ts';
import type { Replica } from './raft.ts';
import type { World } from './world.ts';

/** A part of a world that a fold may change, one level deep: what lies below is its own only once it was asked for. */
export type Own<T> = T extends readonly (infer Each)[]
  ? Each[]
  : { -readonly [K in keyof T]: T[K] };

/** What each world has copied since it was last kept; a world that nobody ever kept owns all that it holds. */
const copies = new WeakMap<World, Set<object>>();

/** The world as it is now: it stays so, and may go its own way. */
export function keepWorld(world: World): World {
  const kept = { ...world };
  copies.set(world, new Set());
  copies.set(kept, new Set());
  return kept;
}

const shallowCopy = (part: object): object =>
  Array.isArray(part) ? [...(part as unknown[])] : { ...part };

/** The part may be changed in place, and so may everything that holds it. */
export const owns = (world: World, part: object): boolean => copies.get(world)?.has(part) ?? true;

function ownCopy<Part extends object>(world: World, part: Part): Part {
  const copy = shallowCopy(part);
  copies.get(world)?.add(copy);
  return copy as Part;
}

/** The part of `parent` under this name, to be changed. `parent` is the world itself, or a part that is its own. */
export function own<Parent extends object, Name extends keyof Parent>(
  world: World,
  parent: Parent,
  name: Name,
): Own<Parent[Name]> {
  let part = parent[name] as Parent[Name] & object;
  if (!owns(world, part)) parent[name] = part = ownCopy(world, part);
  return part as Own<Parent[Name]>;
}

/** The same for an entry of a list or record, which may be missing. */
export function ownEntry<Entry extends object>(
  world: World,
  parent: Record<string | number, Entry> | Entry[],
  key: string | number,
): Own<Entry> | undefined {
  const entries = parent as Record<string | number, Entry | undefined>;
  const part = entries[key];
  if (part === undefined || owns(world, part)) return part as Own<Entry> | undefined;
  return (entries[key] = ownCopy(world, part)) as Own<Entry>;
}

export function ownNode(world: World, id: NodeId): Own<NodeState> | undefined {
  const known = world.nodes[id];
  if (known === undefined || owns(world, known)) return known;
  return ownEntry(world, own(world, world, 'nodes'), id);
}

export const ownClient = (world: World, id: NodeId): Own<ClientState> | undefined =>
  ownEntry(world, own(world, world, 'clients'), id);

/** A replica that is to be changed. */
export function ownReplica(
  world: World,
  store: NodeId,
  region: RegionId,
): Own<Replica> | undefined {
  const known = world.replicas[store]?.[region];
  if (known === undefined || owns(world, known)) return known;
  const ofStore = ownEntry(world, own(world, world, 'replicas'), store);
  return ofStore === undefined ? undefined : ownEntry(world, ofStore, region);
}

/** All replicas of a store, to be changed. */
export function ownReplicas(world: World, store: NodeId): Own<Replica>[] {
  return Object.values(world.replicas[store] ?? {})
    .map(({ region }) => ownReplica(world, store, region))
    .filter((replica) => replica !== undefined);
}
