// Which scenes the referee plays for each rule. There is one for each kind of case in which a wrong answer does harm or
// stops the cluster. If several fail, the first one is shown, so the plainest story of each harm comes first.

import type { Exercise, RuleScene } from './exercise.ts';
import * as raft from './raft-scenes.ts';
import * as txn from './txn-scenes.ts';

/** How many storms follow the scenes. */
export const STORMS = 20;

const ONE_OF_THREE = raft.storesFail('One of three stores fails', 3);
const TWO_OF_FIVE = raft.storesFail('Two of five stores fail', 5);
const MISSED_WRITE = raft.missedWrite('A store missed a write');
const ONE_AFTER_ANOTHER = txn.oneAfterAnother('One transaction after another');

const RAFT_SCENES: Readonly<Record<string, readonly RuleScene[]>> = {
  vote: [
    raft.storesFail('All logs are equal', 5),
    MISSED_WRITE,
    raft.oldLeaderRuns('An old leader returns', 3),
    raft.oldLeaderRuns('An old log of equal length', 2),
    raft.oldLeaderRuns('An old, short log', 1),
    raft.oldLeaderRuns('An old, very long log', 12),
  ],
  'vote-again': [
    TWO_OF_FIVE,
    MISSED_WRITE,
    raft.twoCandidates('A second candidate', 's1', false),
    raft.twoCandidates('It has a longer log', 's1', true),
    raft.twoCandidates('It has a higher id', 's3', false),
    raft.twoCandidates('It has both', 's3', true),
  ],
  accept: [
    ONE_OF_THREE,
    TWO_OF_FIVE,
    raft.lateLeader('An old leader’s message', 1),
    raft.lateLeader('It is two terms late', 2),
  ],
  fit: [
    TWO_OF_FIVE,
    raft.oldLeaderFollows('An old leader returns', 3, 1),
    raft.oldLeaderFollows('An older entry at the end', 2, 2),
    raft.oldLeaderFollows('An older entry in the middle', 3, 2),
    raft.newerEntry('A newer entry at the end', false),
    raft.newerEntry('A newer entry in the middle', true),
    raft.oldLeaderFollows('A store missed entries', 0, 2),
  ],
  commit: [
    ONE_OF_THREE,
    TWO_OF_FIVE,
    raft.minorityWrites('The leader is alone', 3, 1),
    raft.minorityWrites('Two of five are cut off', 5, 2),
    raft.figure8('An old entry on two of three', 3, 2),
    raft.figure8('An old entry on four of five', 5, 4),
    raft.figure8('An old entry on three of five', 5, 3),
  ],
  truncate: [
    TWO_OF_FIVE,
    raft.lateAppend('A message arrives late', 1),
    raft.oldLeaderFollows('A short, wrong tail', 1, 1),
    raft.oldLeaderFollows('A wrong tail of equal length', 2, 1),
    raft.oldLeaderFollows('A long, wrong tail', 3, 1),
    raft.oldLeaderFollows('A very long, wrong tail', 12, 1),
    raft.lateAppend('A message arrives very late', 8),
  ],
  read: [
    ONE_OF_THREE,
    TWO_OF_FIVE,
    raft.minorityReads('A replaced leader', 3, 1),
    raft.minorityReads('It still has a follower', 5, 2),
    raft.newLeaderReads('A new leader of three', 3),
    raft.newLeaderReads('A new leader of five', 5),
  ],
};

const TXN_SCENES: Readonly<Record<string, readonly RuleScene[]>> = {
  conflict: [
    ONE_AFTER_ANOTHER,
    txn.overlapping('They started first', 'B'),
    txn.overlapping('You started first', 'A'),
  ],
  lock: [
    ONE_AFTER_ANOTHER,
    txn.laterLock('A later transaction’s lock'),
    txn.halfCommitted('Half of a commit', false),
    txn.halfCommitted('A dead client’s lock', true),
  ],
  'commit-key': [
    ONE_AFTER_ANOTHER,
    txn.lateCommit('A commit after its rollback', 'none'),
    txn.lateCommit('Under a newer lock', 'newer'),
    txn.lateCommit('Under an older lock', 'older'),
  ],
};

export const isAboutTransactions = (rule: string): boolean =>
  Object.hasOwn(TXN_SCENES, rule) || rule.startsWith('txn/');

/** One of the engine's named rules has no scenes of its own, so it gets the plainest ones of its chapter. */
function builtInScenes(rule: string): readonly RuleScene[] {
  if (isAboutTransactions(rule)) return TXN_SCENES[rule] ?? [ONE_AFTER_ANOTHER];
  return RAFT_SCENES[rule] ?? [ONE_OF_THREE, TWO_OF_FIVE, MISSED_WRITE];
}

export const scenesOf = (exercise: Exercise): readonly RuleScene[] => [
  ...(exercise.scenes ?? []),
  ...builtInScenes(exercise.rule),
];
