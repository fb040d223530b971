// Finds the first command that would bring back a store, PD or the network, to suggest as a repair.

import { t } from '../../../language/translate.ts';
import type { Command } from '../../../sim/command.ts';
import type { NodeId } from '../../../tikv/ids.ts';
import { hasCuts } from '../../topics/cluster/reach.ts';
import { nameIn } from '../../state/format.ts';
import type { World } from '../../state/world.ts';

export interface Repair {
  readonly label: string;
  readonly hint: string;
  readonly command: Command;
}

/** Returns the first available repair, or null. Dead clients are skipped, because one-click actions restart them anyway. */
export function firstRepair(world: World): Repair | null {
  for (const { id: node, kind, status, diskFault } of Object.values(world.nodes)) {
    const bringBack = (hint: string, command: Command): Repair => ({
      label: t('Bring {store} back', { store: nameIn(world, node) }),
      hint,
      command,
    });
    if (status === 'paused') return bringBack(t('Let it run again'), { type: 'resume', node });
    if (kind === 'client' || isTombstone(world, node)) continue;
    if (status === 'down' && world.nodes[node]?.incarnation !== 0)
      return bringBack(t('It starts from its disk'), { type: 'restart', node });
    if (status === 'up' && ['stuck', 'full', 'almost-full'].includes(diskFault.type))
      return {
        label: t('Repair {store}’s disk', { store: nameIn(world, node) }),
        hint: t('It can write again'),
        command: { type: 'disk', node, fault: { type: 'none' } },
      };
  }
  if (!hasCuts(world)) return null;
  return {
    label: t('Heal the network'),
    hint: t('Reconnect every link'),
    command: { type: 'heal', node: null },
  };
}

const isTombstone = ({ pd }: World, store: NodeId): boolean =>
  Object.values(pd.stores).some(({ node, state }) => node === store && state === 'Tombstone');
