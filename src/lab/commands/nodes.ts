// Commands for nodes, their disks and their clocks, and the reports that only hosts give.

import * as v from 'valibot';
import { t } from '../../language/translate.ts';
import { series } from '../../projections/state/format.ts';
import { commitStepMeaning } from '../../projections/transactions/commit-step-words.ts';
import type { Command } from '../../sim/command.ts';
import type { NodesCommand } from '../../sim/commands/nodes.ts';
import type { DiskFault } from '../../sim/disk.ts';
import { COMMIT_STEPS } from '../../tikv/client/commit-step.ts';
import type { StoreLabel } from '../../tikv/pd/message.ts';
import type { Args } from '../syntax/line-args.ts';
import { printDuration } from '../syntax/print-duration.ts';
import { anyNode, does, type Action, type Verb } from '../verbs/verb.ts';
import { count, inputKey, labels, missed, node, oneOf, whole } from './atoms.ts';
import { describe, entry, type Table } from './table.ts';

const ofNode = entry({ node }, (command) => `${command.type} ${command.node}`);

const fault = describe<DiskFault>(
  {
    none: entry({}, () => 'ok'),
    slow: entry({ by: count }, ({ by }) => `slow ${printDuration(by)}`),
    stuck: entry({}, () => 'stuck'),
    lying: entry({}, () => 'lying'),
    'almost-full': entry({}, () => 'almost-full'),
    full: entry({}, () => 'full'),
  },
  () => t('is not a disk fault'),
);

export const printLabels = (list: readonly StoreLabel[]): string =>
  list.map(({ key, value }) => ` ${key}=${value}`).join('');

const signed = whole(-Number.MAX_SAFE_INTEGER, Number.MAX_SAFE_INTEGER);

export const nodes: Table<Command, NodesCommand['type']> = {
  kill: ofNode,
  'kill-at': entry({ node, step: v.nullable(oneOf(COMMIT_STEPS)) }, (command) =>
    command.step === null ? `disarm ${command.node}` : `kill ${command.node} at ${command.step}`,
  ),
  restart: entry({ node, missed }, (command) => `restart ${command.node}`),
  pause: ofNode,
  resume: ofNode,
  destroy: ofNode,
  join: entry(
    { node, labels, missed },
    (command) => `join ${command.node}${printLabels(command.labels)}`,
  ),
  disk: entry(
    { node, fault: fault.schema },
    (command) => `disk ${command.node} ${fault.line(command.fault, null)}`,
  ),
  skew: entry({ node, offset: signed, ppm: whole(-1_000_000, 1_000_000) }, (command) => {
    const drift = command.ppm === 0 ? '' : ` drift ${command.ppm}`;
    return `skew ${command.node} ${printDuration(command.offset)}${drift}`;
  }),
  // Nobody can type these two: their lines are remarks.
  'power-cut': entry(
    { kept: v.array(v.strictTuple([node, inputKey])), missed },
    () => '# power cut: the cluster was closed or lost its power',
  ),
  crash: entry(
    { node, kept: v.nullable(inputKey) },
    (command) => `# crash of ${command.node}: its thread died, or its disk failed`,
  ),
};

// ---- console words ------------------------------------------------------------------------------------------

type Simple = 'restart' | 'pause' | 'resume' | 'destroy';

/** What has to have happened to s1 before it can be brought back. */
// Untranslated: These are console lines.
const BEFORE: Partial<Readonly<Record<Simple, readonly string[]>>> = {
  restart: ['kill s1'],
  resume: ['pause s1'],
};

const simple = (word: Simple, what: () => string, aliases: readonly string[] = []): Verb => ({
  aliases,
  before: BEFORE[word] ?? [],
  usage: `${word} NODE`,
  what,
  example: `${word} s1`,
  read: (args) => does({ type: word, node: anyNode(args) }),
});

const CLIENT = ['client'] as const;

export const NODE_VERBS: readonly Verb[] = [
  {
    usage: 'kill NODE [at STEP]',
    what: () =>
      t(
        'Cuts a node’s power. Its memory is gone, and so are writes that were not synced; the rest of its disk stays. With a step, a client dies when its next commit comes there. Steps: {steps}.',
        { steps: series(COMMIT_STEPS) },
      ),
    example: 'kill s1',
    read: (args) => {
      const node = anyNode(args);
      if (!args.has('at', t('a client, at a step of its next commit')))
        return does({ type: 'kill', node });
      const step = args.oneOf(COMMIT_STEPS, 'commit-step', commitStepMeaning);
      return does({ type: 'kill-at', node, step });
    },
  },
  {
    usage: 'disarm CLIENT',
    what: () => t('Spares a client that was to be killed at a step of its next commit.'),
    example: 'disarm c1',
    before: ['kill c1 at before-answer'],
    read: (args) => does({ type: 'kill-at', node: args.node(CLIENT, 'client'), step: null }),
  },
  simple('restart', () => t('Starts a node from its disk.'), ['start']),
  simple(
    'pause',
    () => t('Freezes a node. It processes nothing while its clock runs on, but it loses nothing.'),
    ['freeze'],
  ),
  simple('resume', () =>
    t('Resumes a paused node. It gets everything that waited for it at once.'),
  ),
  simple('destroy', () => t('Cuts a node’s power and destroys its disk.')),
  {
    usage: 'disk NODE ok | slow DURATION | almost-full | full | stuck | lying',
    what: () =>
      t(
        'Makes a disk slow, almost full, full, stuck or lying: it reports writes as durable before they are. With ok it works normally again.',
      ),
    example: 'disk s2 slow 200ms',
    read: (args) => does({ type: 'disk', node: anyNode(args), fault: diskFault(args) }),
  },
  {
    usage: 'skew NODE DURATION|-DURATION [drift N]',
    what: () =>
      t(
        'Moves a node’s clock away from virtual time. Drift makes it run faster or slower, in millionths.',
      ),
    example: 'skew s3 250ms',
    read: skew,
  },
];

function diskFault(args: Args): DiskFault {
  const word = args.oneOf(['ok', 'slow', 'almost-full', 'full', 'stuck', 'lying'], 'disk-state');
  if (word === 'slow') return { type: 'slow', by: args.duration() };
  return { type: word === 'ok' ? 'none' : word };
}

function skew(args: Args): Action {
  const node = anyNode(args);
  const offset = args.signedDuration();
  const ppm = args.has('drift') ? args.count('drift', 100_000, -100_000) : 0;
  return does({ type: 'skew', node, offset, ppm });
}
