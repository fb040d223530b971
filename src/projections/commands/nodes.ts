// Nodes, their disks and their clocks; nodes that join; what only hosts report.

import type { NodesCommand } from '../../sim/commands/nodes.ts';
import type { DiskFault } from '../../sim/disk.ts';
import { isPdNode, type NodeId } from '../../tikv/ids.ts';
import { leaderOf } from '../facts/questions.ts';
import { commitMoment } from '../words/commit-step-words.ts';
import { fault, mending, type EventLine } from '../words/event-line.ts';
import { duration, nameIn } from '../state/format.ts';
import { strong } from '../words/line.ts';
import type { World } from '../state/world.ts';
import { asks, breaks, mends, notTakenBack, type WordsTable } from './table.ts';

export const nodes: WordsTable<NodesCommand['type']> = {
  kill: {
    line: ({ node }, world) => hit(node, 'killed', world),
    mark: ({ node }, world) => breaks(`kill ${nameIn(world, node)}`),
    back: ({ node }) => [{ type: 'restart', node }],
  },
  'kill-at': {
    line: ({ node, step }, world) =>
      step === null
        ? mending('heal', [node], strong(`You spared ${nameIn(world, node)}`))
        : fault(
            [node],
            strong(`You set ${nameIn(world, node)} to die in its next commit`),
            `, ${commitMoment(step)}`,
          ),
    mark: ({ node, step }, world) =>
      step === null
        ? mends(`disarm ${nameIn(world, node)}`)
        : asks(`plan to kill ${nameIn(world, node)}`),
    back: ({ node }, { clients }) => [{ type: 'kill-at', node, step: clients[node]?.trap ?? null }],
  },
  restart: {
    line: ({ node }, world) =>
      mending('start', [node], strong(`You started ${nameIn(world, node)}`)),
    mark: ({ node }, world) => mends(`restart ${nameIn(world, node)}`),
    back: ({ node }) => [{ type: 'kill', node }],
  },
  pause: {
    line: ({ node }, world) => hit(node, 'paused', world),
    mark: ({ node }, world) => breaks(`pause ${nameIn(world, node)}`),
    back: ({ node }) => [{ type: 'resume', node }],
  },
  resume: {
    line: ({ node }, world) =>
      mending('start', [node], strong(`You resumed ${nameIn(world, node)}`)),
    mark: ({ node }, world) => mends(`resume ${nameIn(world, node)}`),
    back: ({ node }) => [{ type: 'pause', node }],
  },
  destroy: {
    line: ({ node }, world) => hit(node, 'destroyed', world, '. Its disk is gone'),
    mark: ({ node }, world) => breaks(`destroy ${nameIn(world, node)}`),
    back: ({ node }, world) =>
      `The disk of ${nameIn(world, node)} is gone, and nothing can bring it back.${isPdNode(node) ? '' : ' A new store can take its place.'}`,
  },
  join: {
    line: ({ node, labels }, world) => {
      const where = labels.map(({ key, value }) => `${key} ${value}`).join(', ');
      const name = strong(`${nameIn(world, node)} joined`);
      return mending('start', [node], name, where === '' ? '' : `: ${where}`);
    },
    mark: ({ node }, world) => asks(`join ${nameIn(world, node)}`),
    back: notTakenBack,
  },
  disk: {
    line: ({ node, fault: given }, world) => diskLine(world, node, given),
    mark: ({ node, fault: given }, world) =>
      (given.type === 'none' ? mends : breaks)(`disk ${nameIn(world, node)}`),
    back: (command, { nodes: known }) => {
      const node = known[command.node];
      return node === undefined ? [] : [{ ...command, fault: node.diskFault }];
    },
  },
  skew: {
    line: ({ node, offset, ppm }, world) => {
      const where = `${duration(Math.abs(offset))} ${offset < 0 ? 'behind' : 'ahead'}`;
      const drift = ppm === 0 ? '' : `, ${ppm > 0 ? 'gaining' : 'losing'} ${Math.abs(ppm)} ppm`;
      return fault(
        [node],
        strong(`You set the clock of ${nameIn(world, node)}`),
        ` ${where}${drift}`,
      );
    },
    mark: ({ node }, world) => breaks(`skew ${nameIn(world, node)}`),
    back: (command, { nodes: known }) => {
      const node = known[command.node];
      if (node === undefined) return [];
      const { offset, ppm } = node.clock;
      return [{ ...command, offset, ppm }];
    },
  },
  'power-cut': {
    line: () =>
      fault([], strong('Power cut'), ': this cluster was closed, so every node lost its memory'),
    mark: () => breaks('reload'),
    back: notTakenBack,
  },
  crash: {
    line: ({ node }, world) =>
      fault(
        [node],
        strong(`${nameIn(world, node)} lost its thread`),
        ', which counts as a power loss',
      ),
    mark: ({ node }, world) => breaks(`crash ${nameIn(world, node)}`),
    back: notTakenBack,
  },
};

function hit(node: NodeId, done: string, world: World, then = ''): EventLine {
  const leads = Object.values(world.replicas[node] ?? {}).find(
    (replica) => leaderOf(world, replica.region) === replica,
  );
  const was = leads === undefined ? roleNote(world, node) : `, the leader of term ${leads.term}`;
  return fault([node], strong(`You ${done} ${nameIn(world, node)}`), `${was}${then}`);
}

/** What a node was doing, where it did not lead. */
function roleNote({ nodes: known, replicas, pd }: World, node: NodeId): string {
  if (pd.group.leader === node) return ', PD’s leader';
  if (known[node]?.status === 'paused') return ', which was paused';
  const campaigns = Object.values(replicas[node] ?? {}).some(({ campaign }) => campaign !== null);
  return campaigns ? ', which was asking for votes' : '';
}

function diskLine(world: World, node: NodeId, given: DiskFault): EventLine {
  const disk = `the disk of ${nameIn(world, node)}`;
  switch (given.type) {
    case 'none':
      return mending('heal', [node], strong(`You repaired ${disk}`));
    case 'slow':
      return fault([node], strong(`You slowed down ${disk}`), ` by ${duration(given.by)}`);
    case 'stuck':
      return fault([node], strong(`You blocked ${disk}`), ': writes never finish');
    case 'almost-full':
      return fault(
        [node],
        strong(`You almost filled ${disk}`),
        ': new transactions need more room',
      );
    case 'full':
      return fault([node], strong(`You filled ${disk}`), ': it takes no more writes');
    case 'lying':
      return fault(
        [node],
        strong(`You made ${disk} lie`),
        ': it reports writes as durable that are not',
      );
  }
}
