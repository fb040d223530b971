// Lists the scripted scenarios that test a student's rule in each exercise. There is one for each way that a wrong rule
// can violate safety or stall the cluster. Only the first failure is shown, so the simplest scenarios come first.

import { t } from '../language/translate.ts';
import type { Exercise, RuleScenario } from './exercise.ts';
import * as raft from './raft-scenarios.ts';
import * as txn from './txn-scenarios.ts';

/** The number of randomized fault tests that run after the scenarios. */
export const STORMS = 20;

const oneOfThree = (): RuleScenario => raft.storesFail(t('One of three stores fails'), 3);
const twoOfFive = (): RuleScenario => raft.storesFail(t('Two of five stores fail'), 5);
const missedWrite = (): RuleScenario => raft.missedWrite(t('A store missed a write'));
const oneAfterAnother = (): RuleScenario => txn.oneAfterAnother(t('One transaction after another'));

const RAFT_SCENARIOS: Readonly<Record<string, () => RuleScenario[]>> = {
  vote: () => [
    raft.storesFail(t('All logs are equal'), 5),
    missedWrite(),
    raft.oldLeaderRuns(t('An old leader returns'), 3),
    raft.oldLeaderRuns(t('An old log of equal length'), 2),
    raft.oldLeaderRuns(t('An old, short log'), 1),
    raft.oldLeaderRuns(t('An old, very long log'), 12),
  ],
  'vote-again': () => [
    twoOfFive(),
    missedWrite(),
    raft.twoCandidates(t('A second candidate'), 's1', false),
    raft.twoCandidates(t('It has a longer log'), 's1', true),
    raft.twoCandidates(t('It has a higher id'), 's3', false),
    raft.twoCandidates(t('It has both'), 's3', true),
  ],
  accept: () => [
    oneOfThree(),
    twoOfFive(),
    raft.lateLeader(t('An old leader’s message'), 1),
    raft.lateLeader(t('It is two terms late'), 2),
  ],
  fit: () => [
    twoOfFive(),
    raft.oldLeaderFollows(t('An old leader returns'), 3, 1),
    raft.oldLeaderFollows(t('An older entry at the end'), 2, 2),
    raft.oldLeaderFollows(t('An older entry in the middle'), 3, 2),
    raft.newerEntry(t('A newer entry at the end'), false),
    raft.newerEntry(t('A newer entry in the middle'), true),
    raft.oldLeaderFollows(t('A store missed entries'), 0, 2),
  ],
  commit: () => [
    oneOfThree(),
    twoOfFive(),
    raft.minorityWrites(t('The leader is alone'), 3, 1),
    raft.minorityWrites(t('Two of five are cut off'), 5, 2),
    raft.figure8(t('An old entry on two of three'), 3, 2),
    raft.figure8(t('An old entry on four of five'), 5, 4),
    raft.figure8(t('An old entry on three of five'), 5, 3),
  ],
  truncate: () => [
    twoOfFive(),
    raft.lateAppend(t('A message arrives late'), 1),
    raft.oldLeaderFollows(t('A short, wrong tail'), 1, 1),
    raft.oldLeaderFollows(t('A wrong tail of equal length'), 2, 1),
    raft.oldLeaderFollows(t('A long, wrong tail'), 3, 1),
    raft.oldLeaderFollows(t('A very long, wrong tail'), 12, 1),
    raft.lateAppend(t('A message arrives very late'), 8),
  ],
  read: () => [
    oneOfThree(),
    twoOfFive(),
    raft.minorityReads(t('A replaced leader'), 3, 1),
    raft.minorityReads(t('It still has a follower'), 5, 2),
    raft.newLeaderReads(t('A new leader of three'), 3),
    raft.newLeaderReads(t('A new leader of five'), 5),
  ],
};

const TXN_SCENARIOS: Readonly<Record<string, () => RuleScenario[]>> = {
  conflict: () => [
    oneAfterAnother(),
    txn.overlapping(t('They started first'), 'B'),
    txn.overlapping(t('You started first'), 'A'),
  ],
  lock: () => [
    oneAfterAnother(),
    txn.laterLock(t('A later transaction’s lock')),
    txn.halfCommitted(t('Half of a commit'), false),
    txn.halfCommitted(t('A dead client’s lock'), true),
  ],
  'commit-key': () => [
    oneAfterAnother(),
    txn.lateCommit(t('A commit after its rollback'), 'none'),
    txn.lateCommit(t('Under a newer lock'), 'newer'),
    txn.lateCommit(t('Under an older lock'), 'older'),
  ],
};

export const isAboutTransactions = (rule: string): boolean =>
  Object.hasOwn(TXN_SCENARIOS, rule) || rule.startsWith('txn/');

/** Returns a rule's built-in scenarios. A rule without its own gets the basic ones for Raft or for transactions. */
function builtInScenarios(rule: string): readonly RuleScenario[] {
  if (isAboutTransactions(rule)) return TXN_SCENARIOS[rule]?.() ?? [oneAfterAnother()];
  return RAFT_SCENARIOS[rule]?.() ?? [oneOfThree(), twoOfFive(), missedWrite()];
}

export const scenariosOf = (exercise: Exercise): readonly RuleScenario[] => [
  ...(exercise.scenes ?? []),
  ...builtInScenarios(exercise.rule),
];
