// Implements copy-on-write for the world, so that applying (folding) records never changes a saved copy. A shared part is
// copied once, before its first change. This makes saving a world almost free, and equal references mean that nothing has
// changed.

import type { NodeId, RegionId } from '../../tikv/ids.ts';
import type { ClientState } from './clients.ts';
import type { NodeState } from './cluster.ts';
import type { Replica } from './raft.ts';
import type { World } from './world.ts';

/** A part of the `World` that may be mutated, one level deep. Each nested part must be obtained with `own` first. */
export type Writable<T> = T extends readonly (infer Each)[]
  ? Each[]
  : { -readonly [K in keyof T]: T[K] };

/** The parts that each world has copied since it was last saved. A world that was never saved owns all of its parts. */
const copies = new WeakMap<World, Set<object>>();

/** Returns a snapshot of the world. From then on, changing either one does not affect the other. */
export function keepWorld(world: World): World {
  const kept = { ...world };
  copies.set(world, new Set());
  copies.set(kept, new Set());
  return kept;
}

/** Whether the part, and therefore everything that contains it, may be mutated in place. */
export const owns = (world: World, part: object): boolean => copies.get(world)?.has(part) ?? true;

function ownCopy<Part extends object>(world: World, part: Part): Part {
  const copy = Array.isArray(part) ? [...(part as unknown[])] : { ...part };
  copies.get(world)?.add(copy);
  return copy as Part;
}

/** Returns `parent[name]` for mutation, copying it if it is shared. `parent` must be the world or a part that it owns. */
export function own<Parent extends object, Name extends keyof Parent>(
  world: World,
  parent: Parent,
  name: Name,
): Writable<Parent[Name]> {
  let part = parent[name] as Parent[Name] & object;
  if (!owns(world, part)) parent[name] = part = ownCopy(world, part);
  return part as Writable<Parent[Name]>;
}

/** Like `own`, but for an entry of a list or record, which may be missing. */
export function ownEntry<Entry extends object>(
  world: World,
  parent: Record<string | number, Entry> | Entry[],
  key: string | number,
): Writable<Entry> | undefined {
  const entries = parent as Record<string | number, Entry | undefined>;
  const part = entries[key];
  if (part === undefined || owns(world, part)) return part as Writable<Entry> | undefined;
  return (entries[key] = ownCopy(world, part)) as Writable<Entry>;
}

export function ownNode(world: World, id: NodeId): Writable<NodeState> | undefined {
  const known = world.nodes[id];
  if (known === undefined || owns(world, known)) return known;
  return ownEntry(world, own(world, world, 'nodes'), id);
}

export const ownClient = (world: World, id: NodeId): Writable<ClientState> | undefined =>
  ownEntry(world, own(world, world, 'clients'), id);

export function ownReplica(
  world: World,
  store: NodeId,
  region: RegionId,
): Writable<Replica> | undefined {
  const known = world.replicas[store]?.[region];
  if (known === undefined || owns(world, known)) return known;
  const ofStore = ownEntry(world, own(world, world, 'replicas'), store);
  return ofStore === undefined ? undefined : ownEntry(world, ofStore, region);
}

/** Like `ownReplica`, for all of a store's replicas. */
export function ownReplicas(world: World, store: NodeId): Writable<Replica>[] {
  return Object.values(world.replicas[store] ?? {})
    .map(({ region }) => ownReplica(world, store, region))
    .filter((replica) => replica !== undefined);
}
