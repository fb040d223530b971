// Builds the faults that several kinds of storm inject, each with the commands that end it.

import { pick, type Rng } from '../../base/rng.ts';
import type { Command } from '../../sim/command.ts';
import type { DiskFault } from '../../sim/disk.ts';
import { COMMIT_STEPS } from '../../tikv/client/commit-step.ts';
import type { Micros, NodeId } from '../../tikv/ids.ts';

/** The commands that start a fault, and those that end it after `lasts` or a random time. */
export type FaultSteps = readonly [
  begin: readonly Command[],
  end?: readonly Command[],
  lasts?: Micros,
];

/** Kills a node. No command is needed to end this fault, because a storm restarts any node that it finds down. */
export const crash = (node: NodeId): FaultSteps => [[{ type: 'kill', node }]];

/** Kills a client at a random step of its next commit. */
export const crashInCommit = (rng: Rng, node: NodeId): FaultSteps => [
  [{ type: 'kill-at', node, step: pick(rng, COMMIT_STEPS) }],
];

export const pause = (node: NodeId): FaultSteps => [
  [{ type: 'pause', node }],
  [{ type: 'resume', node }],
];

export function cut(links: readonly (readonly [from: NodeId, to: NodeId])[]): FaultSteps {
  const all = (type: 'cut' | 'mend') =>
    links.filter(([from, to]) => from !== to).map(([from, to]) => ({ type, from, to }));
  return [all('cut'), all('mend')];
}

export const hold = (kind: string, from: NodeId | null, to: NodeId | null = null): FaultSteps => [
  [{ type: 'hold-kind', kind, from, to }],
  [{ type: 'release-kind', kind, from, to }],
];

export const disk = (node: NodeId, fault: DiskFault): FaultSteps => [
  [{ type: 'disk', node, fault }],
  [{ type: 'disk', node, fault: { type: 'none' } }],
];
