// Decides which nodes to draw on a screen that starts with only the stores. A client or PD appears as soon as it is
// involved, because a headline or a label may then name it.

import { isAutocommit, isPlain } from '../../../tikv/client/request.ts';
import { isPdNode, type NodeId } from '../../../tikv/ids.ts';
import type { Command } from '../../../sim/command.ts';
import { isSetupOp } from '../../state/samples.ts';
import type { World } from '../../state/world.ts';

/** Which nodes to draw. With `clients`, PD is drawn only if it has several members or is not running. */
export type VisibleNodes = 'all' | 'clients' | 'stores';

function needsPd(command: Command): boolean {
  if (command.type === 'request') {
    const { request } = command;
    // A scan of transactional keys is shown to wait for PD. A plain write is only said to get a timestamp.
    return !isPlain(request) || (isAutocommit(request) && request.type === 'scan');
  }
  return command.type === 'pd' || command.type === 'join';
}

export function visibleNodesOf(world: World): VisibleNodes {
  const { clients, deeds, links, nodes, pd, regions, transactions } = world;
  const commands = deeds.list.map(({ command }) => command);
  const touched: NodeId[] = [
    ...commands.flatMap((command) => ('node' in command && command.node) || []),
    ...Object.values(nodes).flatMap(({ id, status }) => (status === 'up' ? [] : id)),
    ...Object.values(links).flatMap(({ from, to, cut, changed }) =>
      cut || changed ? [from, to] : [],
    ),
  ];
  const hasPd =
    Object.keys(regions).length !== 1 ||
    transactions.list.length + pd.ended.length + Object.keys(pd.operators).length > 0 ||
    commands.some(needsPd) ||
    touched.some(isPdNode);
  if (hasPd) return 'all';
  const hasClient = Object.values(clients).some(
    ({ node, load, open, ended }) =>
      load !== null ||
      touched.includes(node) ||
      [...open, ...ended].some(({ op }) => !isSetupOp(world, op)),
  );
  return hasClient ? 'clients' : 'stores';
}
