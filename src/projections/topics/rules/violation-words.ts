// Describes each invariant violation in plain words, keyed by its checker's name. Each text must fit every possible
// violation, so the Raft ones say "entry" rather than "write": not all entries are client writes.

import { t } from '../../../language/translate.ts';
import { capital } from '../../state/format.ts';

const VIOLATIONS: Readonly<Record<string, () => string>> = {
  'election-safety': () => t('one term has two leaders'),
  'leader-append-only': () => t('a leader changed its own log'),
  'log-matching': () => t('two logs differ where they must be equal'),
  'leader-completeness': () => t('a leader lacks a committed entry'),
  'state-machine-safety': () => t('two stores applied different entries'),
  'commit-stable': () => t('a committed entry was replaced'),
  'current-term-commit': () => t('an old entry was committed too early'),
  'quorum-durability': () => t('an entry was committed without a majority of the disks'),
  'term-monotonic': () => t('a store forgot its term or voted twice'),
  'applied-bound': () => t('a store applied an entry that is not committed'),
  'persist-before-reply': () => t('a store promised what its disk does not have'),
  'single-conf-change': () => t('two membership changes overlap'),
  'conf-consistency': () => t('stores disagree about who may vote'),
  'lease-exclusivity': () => t('an old leader still answers reads'),
  'read-index': () => t('a read missed a committed entry'),
  'durable-ack': () => t('the client heard “saved” too early'),
  'merge-handover': () => t('a merge left keys with two owners, or lost a write'),
  'no-overlap': () => t('one key is in two Regions'),
  'leaders-disjoint': () => t('two Regions serve the same key'),
  'epoch-range': () => t('stores disagree about a Region’s range'),
  'epoch-monotonic': () => t('a Region went back to an older version'),
  'one-pd-leader': () => t('two members of PD acted as its leader'),
  'pd-monotonic': () => t('PD gave out a timestamp or an id that was too low'),
  'route-monotonic': () => t('PD accepted outdated information'),
  'split-conservation': () => t('a split lost or doubled keys'),
  'key-in-region': () => t('a write went to the wrong Region'),
  'no-zombie': () => t('a removed replica came back'),
  'peer-identity': () => t('two replicas have one identity'),
  'replica-agreement': () => t('replicas have different data'),
  'peer-roles': () => t('stores disagree about the replicas’ roles'),
  'one-lock': () => t('one key has two locks'),
  'no-lost-lock': () => t('a lock vanished without a decision'),
  'one-outcome': () => t('a transaction was committed and rolled back'),
  'primary-first': () => t('another key was committed before the primary'),
  'all-or-nothing': () => t('half of a transaction is missing'),
  'one-commit-ts': () => t('one transaction has two commit timestamps'),
  'version-stays': () => t('an old version was overwritten'),
  'no-lost-update': () => t('an update was lost'),
  'snapshot-read': () => t('a read returned the wrong version'),
  'commit-after-reads': () => t('a commit changed what was already read'),
  'pessimistic-lock': () => t('another transaction wrote a locked key'),
  'async-commit': () => t('an async commit skipped a lock'),
  'no-orphan-lock': () => t('a finished transaction left a lock for good'),
  'only-garbage': () => t('data that is still needed was deleted'),
  'sees-acknowledged': () => t('a transaction missed a finished commit'),
  'true-failure': () => t('a committed transaction was reported as failed'),
  'safe-ts': () => t('a replica lacked a commit below its safe-ts'),
  'true-commit': () => t('a client reported a commit that no version matches'),
  'same-total': () => t('the total of the accounts is wrong'),
};

/** Returns a clause such as `one term has two leaders`, or null if this invariant checker has no description. */
export const violationClause = (judge: string): string | null => VIOLATIONS[judge]?.() ?? null;

/** Returns the violation's description as a heading, or the invariant checker's name if there is none. */
export function violationHeading(judge: string): string {
  const clause = violationClause(judge);
  return clause === null ? judge : capital(clause);
}
