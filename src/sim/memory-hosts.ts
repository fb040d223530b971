// Runs all nodes in this thread with in-memory disks, for tests, the command line and replays. Two variants exist only to
// test determinism: one clones everything that enters or leaves a node, and one freezes it.
// (determinism.md#immutable-outputs)

import { clonePlain, deepFreeze, type Plain } from '../base/plain.ts';
import type { NodeId } from '../tikv/ids.ts';
import type { DiskImage, Node, NodeInput } from '../tikv/node/node.ts';
import type { Boot, Hosts, NodeHost } from './host.ts';
import { MemoryDisk } from './memory-disk.ts';
import { NodeLoop, type LoopOptions } from './node-loop.ts';

export type NodeIoHandling = 'plain' | 'clone' | 'freeze';

export interface MemoryHosts extends Hosts {
  /** What each node's disk holds now; nodes that never had a disk are left out. */
  images(): [NodeId, DiskImage][];
  /** Like `images`, but reads each disk lazily. */
  eachImage(): Iterable<[NodeId, DiskImage]>;
}

export interface MemoryHostsOptions {
  readonly handling?: NodeIoHandling;
  readonly create?: NonNullable<LoopOptions['create']>;
  /** The initial disks, from a recording's base or a saved state. */
  readonly images?: readonly (readonly [NodeId, DiskImage])[];
}

export function memoryHosts(options: MemoryHostsOptions = {}): MemoryHosts {
  const disks = new Map<NodeId, MemoryDisk>();
  for (const [node, image] of options.images ?? []) disks.set(node, new MemoryDisk(image));
  const loopOptions: LoopOptions = {
    ...(options.create === undefined ? {} : { create: options.create }),
    ...(options.handling === undefined ? {} : { wrap: wrapper(options.handling) }),
  };
  function* eachImage(): Generator<[NodeId, DiskImage]> {
    for (const [node, disk] of disks) yield [node, disk.load()];
  }
  return {
    start(boot: Boot, saved?: Plain): NodeHost {
      const disk = disks.get(boot.node) ?? new MemoryDisk();
      disks.set(boot.node, disk);
      const loop =
        saved === undefined
          ? new NodeLoop(boot, disk, loopOptions)
          : NodeLoop.resumeFrom(boot, disk, saved, loopOptions);
      return {
        run: (request) => loop.run(request),
        fireTimer: (key) => loop.fireTimer(key),
        idle: { until: () => loop.idleUntil(), pass: (end) => loop.passIdleTicks(end) },
        stop: () => undefined,
      };
    },
    wipe(node: NodeId): void {
      disks.delete(node);
    },
    images: () => [...eachImage()],
    eachImage,
  };
}

const HANDLERS: Record<NodeIoHandling, <T>(value: T) => T> = {
  plain: (value) => value,
  clone: clonePlain,
  freeze: deepFreeze,
};

function wrapper(handling: NodeIoHandling): (node: Node) => Node {
  const pass = HANDLERS[handling];
  return (node) => ({
    id: node.id,
    step: (input: NodeInput) => pass(node.step(pass(input))),
    save: () => pass(node.save()),
  });
}
