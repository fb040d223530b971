// Generates the commands that a user's clicks in the workbench would issue, for randomized tests.

import type { ClusterLab } from '../../../lab/lab.ts';
import { pdMembers } from '../../../projections/topics/cluster/pd-group.ts';
import { storesOf } from '../../../projections/topics/cluster/selectors.ts';
import type { Command } from '../../../sim/command.ts';
import type { ClientRequest } from '../../../tikv/client/request.ts';
import { repairAll } from '../../../projections/topics/network/active-faults.ts';
import { clusterChanges } from '../../../ui/actions/table/cluster-changes.ts';
import { regionActions } from '../../../ui/actions/table/region-actions.ts';
import { commandsOf } from '../../../ui/actions/tool-commands.ts';
import { tryNext } from '../../../ui/panels/story/try-next.ts';

/** The kinds of click. Repeating one makes it more likely to be picked. */
export const GESTURES = [
  'tool',
  'tool',
  'link',
  'button',
  'button',
  'suggestion',
  'request',
  'request',
  'heal',
  'heal',
  'wait',
] as const;

/** Returns the commands for one click. `a` and `b` are random numbers that select its target. */
export function click(
  { world }: ClusterLab,
  gesture: (typeof GESTURES)[number],
  a: number,
  b: number,
): readonly Command[] {
  const nthOf = <T>(list: readonly T[], n: number): T => list[n % list.length] as T;
  const stores = storesOf(world);
  const node = nthOf([...stores, ...stores, ...pdMembers(world)], b);
  switch (gesture) {
    case 'tool':
      return (
        commandsOf(world, nthOf(['kill', 'kill', 'pause', 'cut'] as const, a), {
          type: 'node',
          node,
        }) ?? []
      );
    case 'link':
      return (
        commandsOf(world, 'cut', { type: 'link', from: nthOf(stores, a), to: node, both: true }) ??
        []
      );
    case 'button': {
      const retire = { commands: commandsOf(world, 'retire', { type: 'node', node }) ?? [] };
      const changes = clusterChanges(world, true).filter(({ id }) => !id.startsWith('heal'));
      const region = nthOf(Object.keys(world.regions), b);
      const onBar = regionActions(world, Number(region)).filter((each) => each.section === 'act');
      return nthOf([retire, ...changes, ...onBar], a).commands ?? [];
    }
    case 'suggestion':
      return tryNext(world, 1)?.commands ?? [];
    case 'request': {
      const key = nthOf(['a', 'k', 'z'], b);
      const requests: ClientRequest[] = [
        { type: 'put', key, value: `${b}` },
        { type: 'get', key },
        { type: 'move', amount: 1 + (b % 5), from: 'ann', to: 'bob' },
      ];
      return [{ type: 'request', client: 'c1', request: nthOf(requests, a) }];
    }
    case 'heal':
      return repairAll(world);
    case 'wait':
      return [];
  }
}
