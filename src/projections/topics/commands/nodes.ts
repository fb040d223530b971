// Nodes, their disks and their clocks; nodes that join; what only hosts report.

import { rich, t, type Part } from '../../../language/translate.ts';
import type { NodesCommand } from '../../../sim/commands/nodes.ts';
import type { DiskFault } from '../../../sim/disk.ts';
import type { NodeId } from '../../../tikv/ids.ts';
import { commitMoment } from '../transactions/commit-step-words.ts';
import { fault, mending, type EventLine } from '../wording/event-line.ts';
import { duration, nameIn } from '../../state/format.ts';
import { labelsWords } from './labels.ts';
import { asks, breaks, mends, type Telling, type WordsTable } from './table.ts';

export const nodes: WordsTable<NodesCommand['type']> = {
  kill: {
    line: ({ node }, told) => {
      const deed = t('{actor} killed {node}', { actor: told.actor, node: nameIn(told, node) });
      return fault([node], withStanding(deed, told));
    },
    mark: ({ node }, world) => breaks(t('kill {node}', { node: nameIn(world, node) })),
  },
  'kill-at': {
    line: ({ node, step }, told) => {
      const { actor } = told;
      const client = nameIn(told, node);
      if (step === null)
        return mending(
          'heal',
          [node],
          rich('<strong>{actor} spared {client}</strong>', { actor, client }),
        );
      const moment = commitMoment(step);
      return fault(
        [node],
        rich('<strong>{actor} set {client} to die in its next commit</strong>, {moment}', {
          actor,
          client,
          moment,
        }),
      );
    },
    mark: ({ node, step }, world) =>
      step === null
        ? mends(t('disarm {client}', { client: nameIn(world, node) }))
        : asks(t('plan to kill {client}', { client: nameIn(world, node) })),
  },
  restart: {
    line: ({ node }, told) =>
      mending(
        'start',
        [node],
        rich('<strong>{actor} started {node}</strong>', {
          actor: told.actor,
          node: nameIn(told, node),
        }),
      ),
    mark: ({ node }, world) => mends(t('restart {node}', { node: nameIn(world, node) })),
  },
  pause: {
    line: ({ node }, told) => {
      const deed = t('{actor} paused {node}', { actor: told.actor, node: nameIn(told, node) });
      return fault([node], withStanding(deed, told));
    },
    mark: ({ node }, world) => breaks(t('pause {node}', { node: nameIn(world, node) })),
  },
  resume: {
    line: ({ node }, told) =>
      mending(
        'start',
        [node],
        rich('<strong>{actor} resumed {node}</strong>', {
          actor: told.actor,
          node: nameIn(told, node),
        }),
      ),
    mark: ({ node }, world) => mends(t('resume {node}', { node: nameIn(world, node) })),
  },
  destroy: {
    line: ({ node }, told) => {
      const deed = t('{actor} destroyed {node}', { actor: told.actor, node: nameIn(told, node) });
      const sentence = withStanding(deed, told);
      return fault([node], rich('{sentence}. Its disk is gone', { sentence }));
    },
    mark: ({ node }, world) => breaks(t('destroy {node}', { node: nameIn(world, node) })),
  },
  join: {
    line: ({ node, labels }, told) => {
      const name = nameIn(told, node);
      const parts =
        labels.length === 0
          ? rich('<strong>{node} joined</strong>', { node: name })
          : rich('<strong>{node} joined</strong>: {labels}', {
              node: name,
              labels: labelsWords(labels),
            });
      return mending('start', [node], parts);
    },
    mark: ({ node }, world) => asks(t('join {node}', { node: nameIn(world, node) })),
  },
  label: {
    line: ({ node, labels }, told) => {
      const { actor } = told;
      const name = nameIn(told, node);
      const parts =
        labels.length === 0
          ? rich('<strong>{actor} removed the labels of {node}</strong>', { actor, node: name })
          : rich('<strong>{actor} labeled {node}</strong> with {labels}', {
              actor,
              node: name,
              labels: labelsWords(labels),
            });
      return mending('start', [node], parts);
    },
    mark: ({ node }, world) => asks(t('label {store}', { store: nameIn(world, node) })),
  },
  disk: {
    line: ({ node, fault: given }, told) => diskLine(node, given, told),
    mark: ({ node, fault: given }, world) =>
      (given.type === 'none' ? mends : breaks)(t('disk {node}', { node: nameIn(world, node) })),
  },
  skew: {
    line: (command, told) => fault([command.node], skewParts(command, told)),
    mark: ({ node }, world) => breaks(t('skew {node}', { node: nameIn(world, node) })),
  },
  'power-cut': {
    line: () =>
      fault(
        [],
        rich('<strong>Power cut</strong>: this cluster was closed, so every node lost its memory'),
      ),
    mark: () => breaks(t('reload')),
  },
  crash: {
    line: ({ node }, told) =>
      fault(
        [node],
        rich('<strong>{node} lost its thread</strong>, which counts as a power loss', {
          node: nameIn(told, node),
        }),
      ),
    mark: ({ node }, world) => breaks(t('crash {node}', { node: nameIn(world, node) })),
  },
};

/** Adds what the node was doing to a clause such as `You killed S1`. */
function withStanding(deed: string, { standing }: Telling): Part[] {
  switch (standing?.type) {
    case undefined:
      return rich('<strong>{deed}</strong>', { deed });
    case 'leader':
      return rich('<strong>{deed}</strong>, the leader of term {term}', {
        deed,
        term: standing.term,
      });
    case 'pd-leader':
      return rich('<strong>{deed}</strong>, PD’s leader', { deed });
    case 'paused':
      return rich('<strong>{deed}</strong>, which was paused', { deed });
    case 'candidate':
      return rich('<strong>{deed}</strong>, which was asking for votes', { deed });
  }
}

function skewParts(command: Extract<NodesCommand, { type: 'skew' }>, told: Telling): Part[] {
  const { actor } = told;
  const node = nameIn(told, command.node);
  const offset = duration(Math.abs(command.offset));
  const isBehind = command.offset < 0;
  if (command.ppm === 0)
    return rich(
      '<strong>{actor} set the clock of {node}</strong> {offset} {isBehind, select, true {behind} other {ahead}}',
      { actor, node, offset, isBehind },
    );
  return rich(
    '<strong>{actor} set the clock of {node}</strong> {offset} {isBehind, select, true {behind} other {ahead}}, {gains, select, true {gaining} other {losing}} {ppm} ppm',
    { actor, node, offset, isBehind, gains: command.ppm > 0, ppm: Math.abs(command.ppm) },
  );
}

function diskLine(id: NodeId, given: DiskFault, told: Telling): EventLine {
  const { actor } = told;
  const node = nameIn(told, id);
  switch (given.type) {
    case 'none':
      return mending(
        'heal',
        [id],
        rich('<strong>{actor} repaired the disk of {node}</strong>', { actor, node }),
      );
    case 'slow':
      return fault(
        [id],
        rich('<strong>{actor} slowed down the disk of {node}</strong> by {delay}', {
          actor,
          node,
          delay: duration(given.by),
        }),
      );
    case 'stuck':
      return fault(
        [id],
        rich('<strong>{actor} blocked the disk of {node}</strong>: writes never finish', {
          actor,
          node,
        }),
      );
    case 'almost-full':
      return fault(
        [id],
        rich(
          '<strong>{actor} almost filled the disk of {node}</strong>: new transactions need more room',
          { actor, node },
        ),
      );
    case 'full':
      return fault(
        [id],
        rich('<strong>{actor} filled the disk of {node}</strong>: it takes no more writes', {
          actor,
          node,
        }),
      );
    case 'lying':
      return fault(
        [id],
        rich(
          '<strong>{actor} made the disk of {node} lie</strong>: it reports writes as durable that are not',
          { actor, node },
        ),
      );
  }
}
