// Defines the event list text and short labels for commands on nodes, disks and clocks, including power cuts and crashes.

import { rich, t, type TextPart } from '../../../language/translate.ts';
import type { NodesCommand } from '../../../sim/commands/nodes.ts';
import { commitMoment } from '../transactions/commit-step-words.ts';
import { duration, nameIn } from '../../state/format.ts';
import { labelsWords } from './labels.ts';
import {
  boldText,
  type CommandOf,
  LINE_ONLY,
  type LineFacts,
  type WordsTable,
} from './words-table.ts';
import { textOfParts } from '../wording/line.ts';

export const nodeCommands: WordsTable<NodesCommand['type']> = {
  kill: {
    line: (_, { actor, node, standing }) =>
      withRole(t('{actor} killed {node}', { actor, node }), standing),
    mark: (_, { node }) => t('kill {node}', { node }),
    icon: 'kill',
    clause: null,
    button: null,
    whatIf: (_, { isYou, node }) => ({
      noun: t('the kill'),
      does: t('{isYou, select, true {kill} other {kills}} {node}', { isYou, node }),
      done: t('killed {node}', { node }),
    }),
  },
  'kill-at': {
    line: ({ step }, { actor, node }) => {
      if (step === null)
        return rich('<strong>{actor} spared {client}</strong>', { actor, client: node });
      const moment = commitMoment(step);
      return rich('<strong>{actor} set {client} to die in its next commit</strong>, {moment}', {
        actor,
        client: node,
        moment,
      });
    },
    mark: ({ step }, { node }) =>
      step === null
        ? t('disarm {client}', { client: node })
        : t('plan to kill {client}', { client: node }),
    icon: 'kill',
    clause: 'bold',
    button: null,
    whatIf: ({ step }, { isYou, node }) =>
      step && {
        noun: t('the kill'),
        does: t('{isYou, select, true {plan} other {plans}} to kill {node}', { isYou, node }),
        done: t('killed {node}', { node }),
      },
  },
  restart: {
    line: (_, { actor, node }) => rich('<strong>{actor} started {node}</strong>', { actor, node }),
    mark: (_, { node }) => t('restart {node}', { node }),
    icon: 'restart',
    clause: null,
    button: null,
    whatIf: (_, { isYou, node }) => ({
      noun: t('the restart'),
      does: t('{isYou, select, true {restart} other {restarts}} {node}', { isYou, node }),
      done: t('restarted {node}', { node }),
    }),
  },
  pause: {
    line: (_, { actor, node, standing }) =>
      withRole(t('{actor} paused {node}', { actor, node }), standing),
    mark: (_, { node }) => t('pause {node}', { node }),
    icon: 'freeze',
    clause: null,
    button: null,
    whatIf: (_, { isYou, node }) => ({
      noun: t('the pause'),
      does: t('{isYou, select, true {pause} other {pauses}} {node}', { isYou, node }),
      done: t('paused {node}', { node }),
    }),
  },
  resume: {
    line: (_, { actor, node }) => rich('<strong>{actor} resumed {node}</strong>', { actor, node }),
    mark: (_, { node }) => t('resume {node}', { node }),
    icon: 'restart',
    clause: null,
    button: null,
    whatIf: (_, { isYou, node }) => ({
      noun: t('the resume'),
      does: t('{isYou, select, true {resume} other {resumes}} {node}', { isYou, node }),
      done: t('resumed {node}', { node }),
    }),
  },
  destroy: {
    line: (_, { actor, node, standing }) => {
      const sentence = withRole(t('{actor} destroyed {node}', { actor, node }), standing);
      return rich('{sentence}. Its disk is gone', { sentence });
    },
    mark: (_, { node }) => t('destroy {node}', { node }),
    icon: 'kill',
    clause: 'bold',
    button: null,
    whatIf: (_, { isYou, node }) => ({
      noun: t('the loss'),
      does: t('{isYou, select, true {destroy} other {destroys}} {node}', { isYou, node }),
      done: t('destroyed {node}', { node }),
    }),
  },
  join: {
    line: ({ node: id, labels }, { node }) => ({
      parts:
        labels.length === 0
          ? rich('<strong>{node} joined</strong>', { node })
          : rich('<strong>{node} joined</strong>: {labels}', { node, labels: labelsWords(labels) }),
      nodes: [id],
    }),
    mark: (_, { node }) => t('join {node}', { node }),
    icon: 'add',
    clause: (_, { actor, node }) => t('{actor} added {node}', { actor, node }),
    button: ({ node }, world, isOneOfSeveral) =>
      isOneOfSeveral ? t('Add stores') : t('Add {name}', { name: nameIn(world, node) }),
    whatIf: null,
  },
  label: {
    line: ({ labels }, { actor, node }) =>
      labels.length === 0
        ? rich('<strong>{actor} removed the labels of {node}</strong>', { actor, node })
        : rich('<strong>{actor} labeled {node}</strong> with {labels}', {
            actor,
            node,
            labels: labelsWords(labels),
          }),
    mark: (_, { node }) => t('label {store}', { store: node }),
    icon: null,
    ...LINE_ONLY,
  },
  disk: {
    line: diskLine,
    mark: (_, { node }) => t('disk {node}', { node }),
    icon: null,
    clause: (command, facts) => {
      const parts = diskLine(command, facts);
      return command.fault.type === 'slow' ? textOfParts(parts) : boldText(parts);
    },
    button: ({ node }, world) => t('Change {name}’s disk', { name: nameIn(world, node) }),
    whatIf: null,
  },
  skew: {
    line: skewParts,
    mark: (_, { node }) => t('skew {node}', { node }),
    icon: null,
    ...LINE_ONLY,
  },
  'power-cut': {
    line: () => ({
      parts: rich(
        '<strong>Power cut</strong>: this cluster was closed or reloaded, so every node lost its memory',
      ),
      nodes: [],
    }),
    mark: () => t('reload'),
    icon: 'kill',
    clause: () => t('Reloading the page or closing this cluster cut its power'),
    button: () => t('Cut the power'),
    whatIf: (_, { isYou }) => ({
      noun: t('the reload'),
      does: t('{isYou, select, true {reload} other {reloads}} the page', { isYou }),
      done: t('reloaded the page'),
    }),
  },
  crash: {
    line: (_, { node }) =>
      rich('<strong>{node} lost its thread</strong>, which counts as a power loss', { node }),
    mark: (_, { node }) => t('crash {node}', { node }),
    icon: 'kill',
    clause: 'bold',
    button: null,
    whatIf: null,
  },
};

/** Adds what the node was doing to a clause such as `You killed S1`. */
function withRole(action: string, role: LineFacts['standing']): TextPart[] {
  switch (role?.type) {
    case undefined:
      return rich('<strong>{action}</strong>', { action });
    case 'leader':
      return rich('<strong>{action}</strong>, the leader of term {term}', {
        action,
        term: role.term,
      });
    case 'pd-leader':
      return rich('<strong>{action}</strong>, PD’s leader', { action });
    case 'paused':
      return rich('<strong>{action}</strong>, which was paused', { action });
    case 'candidate':
      return rich('<strong>{action}</strong>, which was asking for votes', { action });
  }
}

function skewParts(command: CommandOf<'skew'>, { actor, node }: LineFacts): TextPart[] {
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

function diskLine({ fault }: CommandOf<'disk'>, { actor, node }: LineFacts): TextPart[] {
  switch (fault.type) {
    case 'none':
      return rich('<strong>{actor} repaired the disk of {node}</strong>', { actor, node });
    case 'slow':
      return rich('<strong>{actor} slowed down the disk of {node}</strong> by {delay}', {
        actor,
        node,
        delay: duration(fault.by),
      });
    case 'stuck':
      return rich('<strong>{actor} blocked the disk of {node}</strong>: writes never finish', {
        actor,
        node,
      });
    case 'almost-full':
      return rich(
        '<strong>{actor} almost filled the disk of {node}</strong>: new transactions need more room',
        { actor, node },
      );
    case 'full':
      return rich('<strong>{actor} filled the disk of {node}</strong>: it takes no more writes', {
        actor,
        node,
      });
    case 'lying':
      return rich(
        '<strong>{actor} made the disk of {node} lie</strong>: it reports writes as durable that are not',
        { actor, node },
      );
  }
}
