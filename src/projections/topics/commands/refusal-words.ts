// Explains why the simulation refused a command or a replay. The compiler requires an entry for every kind of refusal.

import { paragraph, t } from '../../../language/translate.ts';
import type { CommandRefusal, NodeTask } from '../../../sim/commands/refusal.ts';
import type { RecordId } from '../../../sim/record-id.ts';
import type { ReplayMismatch } from '../../../sim/replay.ts';
import type { NodeId } from '../../../tikv/ids.ts';
import { series } from '../../state/format.ts';
import { mistakeWords } from '../wording/expression-mistake-words.ts';
import { asSentence, withoutPeriod } from '../wording/line.ts';
import { advice } from '../wording/advice.ts';
import { badTuningWords } from '../tune/tune-words.ts';

/** A sentence that says what is wrong, and optional advice for a user who typed the command. */
type Words = readonly [problem: string, advice?: string | null];

type RefusalOf<Kind> = CommandRefusal & { readonly kind: Kind };

type Table = { readonly [Kind in CommandRefusal['kind']]: (refusal: RefusalOf<Kind>) => Words };

/** What a node was asked to do, as an infinitive phrase that completes “so it cannot …”. */
const TASKS: Readonly<Record<NodeTask, () => string>> = {
  commit: () => t('commit anything'),
  request: () => t('ask for anything'),
  'pass-on': () => t('pass on a request'),
  'start-load': () => t('run a load'),
  'continue-commit': () => t('continue a commit'),
  'stop-load': () => t('stop a load'),
  campaign: () => t('start an election'),
  admin: () => t('take such a request'),
  'set-timer': () => t('have its election timer set'),
  answer: () => t('answer'),
  'take-over': () => t('take over'),
  'change-settings': () => t('change its settings'),
};

const nameOf = (node: NodeId): string => node.toUpperCase();
const idOf = ({ node, n }: RecordId): string => `${node}#${n}`;
const resumeAdvice = (node: NodeId): string | null =>
  advice('resume', t('Resume it with: resume {node}', { node }));
const restartAdvice = (node: NodeId): string | null =>
  advice('restart', t('Start it with: restart {node}', { node }));
const killAdvice = (node: NodeId): string | null =>
  advice('kill', t('Kill it first with: kill {node}', { node }));

const WORDS: Table = {
  'no-such-node': ({ node, nodes }) => [
    t('There is no node {node}.', { node }),
    t('Use one of: {words}.', { words: series(nodes) }),
  ],
  'no-such-store': ({ node }) => [t('There is no store {node}.', { node })],
  'no-such-member': ({ node }) => [t('PD has no member {node}.', { node })],
  'wrong-node-kind': ({ node, needs, task }) => [
    t('{node} is not a {needs, select, store {store} client {client} other {pd}}.', {
      node: nameOf(node),
      needs,
    }),
    t('Only a {needs, select, store {store} client {client} other {pd}} can {task}.', {
      needs,
      task: TASKS[task](),
    }),
  ],
  'node-paused': ({ node, task }) => [
    t('{node} is paused, so it cannot {task}.', { node: nameOf(node), task: TASKS[task]() }),
    resumeAdvice(node),
  ],
  'node-down': ({ node, task }) => [
    t('{node} is down, so it cannot {task}.', { node: nameOf(node), task: TASKS[task]() }),
    restartAdvice(node),
  ],
  'node-destroyed': ({ node, task }) => [
    t('{node} is destroyed, so it cannot {task}.', { node: nameOf(node), task: TASKS[task]() }),
  ],
  'no-pd-leader': ({ task }) => [
    t('PD has no leader, so it cannot {task}.', { task: TASKS[task]() }),
    t('A majority of its members elects one within seconds: {line}', { line: WAIT_FOR_PD }),
  ],
  'host-died': ({ node, error }) => [
    asSentence(withoutPeriod(error)),
    t('This counts as a power loss of {node}.', { node: nameOf(node) }),
  ],

  'no-power': noPowerWords,
  'already-running': ({ node }) => [
    t('{node} is already running.', { node: nameOf(node) }),
    killAdvice(node),
  ],
  'not-down': ({ node }) => [
    t('{node} is paused, not down.', { node: nameOf(node) }),
    killAdvice(node),
  ],
  'already-paused': ({ node }) => [
    t('{node} is already paused.', { node: nameOf(node) }),
    resumeAdvice(node),
  ],
  'not-paused': ({ node }) => [t('{node} is not paused.', { node: nameOf(node) })],
  'already-destroyed': ({ node }) => [t('{node} is already destroyed.', { node: nameOf(node) })],
  'no-commit-steps': ({ node }) => [
    t('Only clients commit transactions, so {node} has no such steps.', { node: nameOf(node) }),
    t('To kill it now: kill {node}', { node }),
  ],
  'member-disk-lost': ({ node }) => [
    t('{node} lost its disk, and with it the votes that it gave.', { node: nameOf(node) }),
    t('It cannot come back.'),
  ],
  'pd-disk-lost': () => [
    t('PD1 lost its disk, and with it all that it knew.'),
    t('It cannot come back.'),
  ],
  'store-disk-lost': ({ node, next }) => [
    t('{node} lost its disk, so it cannot come back under its old peer ids.', {
      node: nameOf(node),
    }),
    advice('join', t('Let a new store take its place: join {next}', { next })),
  ],

  'cannot-join': ({ node }) => [
    t('{node} cannot join.', { node: nameOf(node) }),
    t('Stores and clients can.'),
  ],
  'labeled-by-pd': ({ node }) => [
    t('PD keeps the labels of stores. Use: store label {node} zone=z1', { node }),
  ],
  'too-many-distances': ({ most }) => [
    t('A cluster has at most {most} distances between zones. Set one back to default first.', {
      most,
    }),
  ],
  'too-many-clients': ({ most }) => [t('A cluster has at most {most} clients.', { most })],
  'client-out-of-turn': ({ next }) => [
    t('Clients are numbered in turn.'),
    t('The next one: join {next}', { next }),
  ],
  'store-number-taken': ({ node, next }) => [
    t('The number of {node} is taken, and each number is used only once.', { node: nameOf(node) }),
    t('The next free one: join {next}', { next }),
  ],
  'store-number-too-high': ({ number, most }) => [
    t('Store numbers go up to {most}, and {number} is higher.', { most, number }),
  ],
  'too-many-stores': ({ most }) => [
    t('A cluster has at most {most} stores at a time.', { most }),
    advice('destroy', t('Empty one and destroy it first: store delete s1')),
  ],
  'label-twice': ({ label }) => [t('The label {label} is given twice.', { label })],

  'no-disk': ({ node }) => [t('{node} has lost its disk.', { node: nameOf(node) })],
  'no-user-data': ({ node }) => [
    t('{node} holds no user data.', { node: nameOf(node) }),
    t('Only the disk of a store can be full.'),
  ],
  'bad-disk-delay': () => [t('A disk can be slowed down by 1 µs to 60 s.')],
  'bad-clock-offset': () => [t('A clock can differ from virtual time by at most one hour.')],
  'bad-clock-drift': () => [t('A clock can gain or lose at most a tenth: 100000 millionths.')],

  'too-few-sides': () => [
    t('A partition needs at least two sides with a node in each: partition s1,s2|s3'),
  ],
  'on-two-sides': ({ node }) => [
    t('{node} is on two sides of the partition.', { node: nameOf(node) }),
    t('Name it once.'),
  ],
  'link-to-itself': ({ node }) => [
    t('{node} has no link to itself.', { node: nameOf(node) }),
    t('Name two nodes.'),
  ],
  'bad-latency': () => [
    t('Latency and jitter are whole microseconds, and jitter is not negative.'),
  ],
  'latency-too-high': () => [
    t('Latency can be at most 60 s.'),
    advice('cut', t('To stop all messages, cut the link: partition s1|s2')),
  ],
  'latency-too-low': () => [
    t(
      'Latency minus jitter must be at least 1 ms, because nodes are simulated that far ahead of each other.',
    ),
  ],
  'bad-share': () => [t('This is a share from 0% to 100%.')],
  'not-in-flight': ({ message }) => [
    t('Message {id} is not under way.', { id: idOf(message) }),
    t('It has arrived, was lost, or never existed.'),
  ],
  'not-a-raft-message': () => [
    t('Only Raft messages can be duplicated.'),
    t('Calls of clients and of PD travel on connections of their own.'),
  ],
  'bad-message-delay': () => [
    t('A message can be delayed by 1 µs to 60 s.'),
    t('To stop it altogether, hold it.'),
  ],
  'not-held': ({ message }) => [t('Message {id} is not held.', { id: idOf(message) })],
  'no-such-hold': () => [
    t('No such messages are held.'),
    t('To let everything go on: release all'),
  ],
  'nothing-held': () => [t('No messages are held.')],

  'no-timer': () => [t('Name a store and a duration: set-timer s1 1500ms')],
  'bad-timer': () => [t('An election timer can be set to 1 ms up to 10 minutes.')],
  'store-still-runs': ({ node }) => [
    t('{node} is still running, and recovery is only for stores that are gone.', {
      node: nameOf(node),
    }),
    paragraph([
      advice('heal', t('If it is cut off, heal it.')),
      advice('kill', t('To give it up, stop it first: kill {node}', { node })),
    ]),
  ],

  'bad-read-committed': () => [
    t('A read-committed transaction is always pessimistic, and cannot read at a fixed timestamp.'),
  ],
  'same-account': () => [t('Money moves between two different accounts.')],
  'wrong-receiver': ({ request, to, isForPd }) => [
    t('A {request} goes to {isForPd, select, true {PD} other {a store}}, not to {to}.', {
      request,
      to,
      isForPd,
    }),
  ],
  'bad-load-rate': ({ most }) => [t('A load runs at 1 to {most} operations a second.', { most })],
  'load-too-short': () => [t('A load lasts at least 1 ms.')],

  'no-such-rule': ({ rule }) => [t('There is no rule {rule}.', { rule })],
  'already-broken': ({ rule }) => [t('{rule} is already broken.', { rule })],
  'already-in-force': ({ rule }) => [t('{rule} is already in force.', { rule })],
  'not-writable': ({ rule }) => [t('There is no rule {rule} that you can write.', { rule })],
  'not-written': ({ rule }) => [t('TiKV’s own rule already decides {rule}.', { rule })],
  'already-upgraded': ({ edition }) => [
    t('The cluster already runs edition {edition}.', { edition }),
  ],
  'bad-expression': ({ mistake }) => [mistakeWords(mistake)],
  'bad-tuning': ({ tuning, range }) => badTuningWords(tuning, range),
  'bad-setting': ({ problem }) => [problem],
};

// Untranslated: this is a console command.
const WAIT_FOR_PD = 'wait until {pdLeader()}';

function noPowerWords({ node, isDestroyed, fault }: RefusalOf<'no-power'>): Words {
  const name = nameOf(node);
  const problem =
    fault === 'kill'
      ? t(
          '{name} is {isDestroyed, select, true {destroyed} other {already down}}: it has no power to lose.',
          { name, isDestroyed },
        )
      : t(
          '{name} is {isDestroyed, select, true {destroyed} other {already down}}: it cannot be paused.',
          { name, isDestroyed },
        );
  return isDestroyed ? [problem] : [problem, restartAdvice(node)];
}

/** Looks up a refusal's wording. Without the cast, the compiler cannot tell that the entry matches the refusal's kind. */
const wordsFor = (refusal: CommandRefusal): Words =>
  (WORDS[refusal.kind] as (refusal: CommandRefusal) => Words)(refusal);

/** Says what is wrong with a command, and what to do instead. */
export function refusalWords(refusal: CommandRefusal): string {
  const [problem, remedy = null] = wordsFor(refusal);
  return paragraph([problem, remedy]);
}

/** Says what is wrong without giving advice, for a command that the user did not type. */
export const refusalWithoutAdvice = (refusal: CommandRefusal): string => wordsFor(refusal)[0];

/** Says why a recording does not replay. */
export function mismatchWords(mismatch: ReplayMismatch): string {
  switch (mismatch.kind) {
    case 'differs-before-command':
      return t(
        'The recording does not match what happens before command {number} ({type}). It was edited, or made by another version of Loom.',
        { number: mismatch.number, type: mismatch.type },
      );
    case 'differs-before-end':
      return t(
        'The recording does not match what happens before its end. It was edited, or made by another version of Loom.',
      );
    case 'command-refused':
      return t('Command {number} ({type}) is not possible at that moment: {reason}', {
        number: mismatch.number,
        type: mismatch.type,
        reason: refusalWords(mismatch.refusal),
      });
    case 'history-differs':
      return t('This history does not replay as it was recorded. Save it as a file and open that.');
    case 'engine-failed':
      return t(
        'Loom cannot replay this recording: {error}. It was edited, or made by another version of Loom.',
        { error: mismatch.error },
      );
  }
}
