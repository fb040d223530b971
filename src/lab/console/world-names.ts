// Provides the nodes, Regions and other names that a console line can refer to in the current world state.

import { plainKind } from '../../projections/explanations/actions/key-kinds.ts';
import { isInTransaction } from '../../projections/explanations/actions/obstacles.ts';
import { mapRegions, regionAt } from '../../projections/topics/cluster/region-map.ts';
import { boundOf } from '../../tikv/raftstore/key-space.ts';
import { kindProblem } from './kind-problem.ts';
import { pdNode } from '../../projections/topics/cluster/pd-group.ts';
import { nextTransaction } from '../../projections/topics/cluster/selectors.ts';
import { timestampAt } from '../../projections/state/mvcc.ts';
import type { World } from '../../projections/state/world.ts';
import type { ConsoleNames } from '../syntax/console-names.ts';
import { nodesIn, zoneNames } from '../../projections/topics/cluster/zone.ts';

export function consoleNamesIn(world: World): Omit<ConsoleNames, 'value'> {
  const nodes = Object.values(world.nodes);
  return {
    nodes: nodes.map(({ id }) => id),
    running: nodes.filter(({ status }) => status === 'up').map(({ id }) => id),
    pd: pdNode(world),
    regions: Object.keys(world.regions).map(Number),
    zones: () => new Map(zoneNames(world).map((zone) => [zone, nodesIn(world, zone)])),
    nextTransaction: () => nextTransaction(world),
    regionOf: (key) => regionAt(mapRegions(world), boundOf(plainKind(world, key), key)),
    kindOf: (key) => plainKind(world, key),
    isInTransaction: (client) => isInTransaction(world, client),
    kindProblem: (command, isKindNamed) => kindProblem(world, command, isKindNamed),
    timestamp: (position) => timestampAt(world.transactions, position),
  };
}
