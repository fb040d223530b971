// Defines the console commands for nodes, their disks and their clocks.

import { paragraph, t } from '../../language/translate.ts';
import { series } from '../../projections/state/format.ts';
import { commitStepMeaning } from '../../projections/topics/transactions/commit-step-words.ts';
import type { DiskFault } from '../../sim/disk.ts';
import { COMMIT_STEPS } from '../../tikv/client/commit-step.ts';
import type { Args } from '../syntax/line-args.ts';
import { anyNode, toAction, type LineAction, type Verb } from './verb.ts';
import { isZoneNext, onNodeOrZone } from './zone-args.ts';

type SimpleVerb = 'restart' | 'pause' | 'resume' | 'destroy';

/** The lines that must run before each verb's example. */
// Untranslated: These are console lines.
const BEFORE: Partial<Readonly<Record<SimpleVerb, readonly string[]>>> = {
  restart: ['kill s1'],
  resume: ['pause s1'],
};

const simpleVerb = (
  word: SimpleVerb,
  what: () => string,
  aliases: readonly string[] = [],
): Verb => ({
  aliases,
  before: BEFORE[word] ?? [],
  usage: `${word} NODE | ${word} zone=ZONE`,
  what,
  example: `${word} s1`,
  read: (args) => onNodeOrZone(args, () => ({ type: word })),
});

const RESTART = simpleVerb(
  'restart',
  () => t('Starts a node from its disk, or every node that is down.'),
  ['start'],
);

export const NODE_VERBS: readonly Verb[] = [
  {
    usage: 'kill NODE [at STEP] | kill zone=ZONE',
    what: () =>
      paragraph([
        t(
          'Cuts a node’s power. Its memory is gone, and so are writes that were not synced; the rest of its disk stays. With a step, a client dies when its next commit comes there. Steps: {steps}.',
          { steps: series(COMMIT_STEPS) },
        ),
        t('A zone means its stores and, if PD has several members, those too. Clients stay up.'),
      ]),
    example: 'kill s1',
    read: (args) => {
      if (isZoneNext(args)) return onNodeOrZone(args, () => ({ type: 'kill' }));
      const node = anyNode(args);
      if (!args.has('at', t('a client, at a step of its next commit')))
        return toAction({ type: 'kill', node });
      const step = args.oneOf(COMMIT_STEPS, 'commit-step', commitStepMeaning);
      return toAction({ type: 'kill-at', node, step });
    },
  },
  {
    usage: 'disarm CLIENT',
    what: () => t('Spares a client that was to be killed at a step of its next commit.'),
    example: 'disarm c1',
    before: ['kill c1 at before-answer'],
    read: (args) =>
      toAction({ type: 'kill-at', node: args.node(['client'], 'client'), step: null }),
  },
  {
    ...RESTART,
    usage: 'restart NODE | restart zone=ZONE | restart all',
    read: (args, client) =>
      args.peek() === 'all' && args.has('all')
        ? { type: 'try', request: { type: 'restart' } }
        : RESTART.read(args, client),
  },
  simpleVerb(
    'pause',
    () => t('Pauses a node. It processes nothing while its clock runs on, but it loses nothing.'),
    ['freeze'],
  ),
  simpleVerb('resume', () =>
    t('Resumes a paused node. It gets everything that waited for it at once.'),
  ),
  simpleVerb('destroy', () => t('Cuts a node’s power and destroys its disk.')),
  {
    usage: 'disk NODE ok | slow DURATION | almost-full | full | stuck | lying',
    what: () =>
      paragraph([
        t(
          'Makes a disk slow, almost full, full, stuck or lying: it reports writes as durable before they are. With ok it works normally again.',
        ),
        t('zone=east in place of the node means all stores in that zone.'),
      ]),
    example: 'disk s2 slow 200ms',
    read: (args) => onNodeOrZone(args, () => ({ type: 'disk', fault: diskFault(args) })),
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

function skew(args: Args): LineAction {
  const node = anyNode(args);
  const offset = args.signedDuration();
  const ppm = args.has('drift') ? args.count('drift', 100_000, -100_000) : 0;
  return toAction({ type: 'skew', node, offset, ppm });
}
