// States each invariant in one sentence, keyed by the name of its judge (invariant checker).

import { t } from '../../../language/translate.ts';

const STATEMENTS: Readonly<Record<string, () => string>> = {
  'election-safety': () => t('A Region has at most one leader per term.'),
  'leader-append-only': () =>
    t('A leader only appends to its log. It never changes or deletes an entry.'),
  'log-matching': () =>
    t(
      'If two logs have an entry with the same index and term, they are identical up to that entry.',
    ),
  'leader-completeness': () => t('A leader has every entry that was committed in earlier terms.'),
  'state-machine-safety': () => t('All stores apply the same entry at the same index.'),
  'commit-stable': () =>
    t('A running peer’s commit index only grows, and the entries below it never change.'),
  'current-term-commit': () =>
    t(
      'A leader counts replicas only for entries of its own term. Older entries are committed together with one of those.',
    ),
  'quorum-durability': () =>
    t(
      'A committed entry is on the disks of a majority, so any later majority includes one of them.',
    ),
  'term-monotonic': () =>
    t(
      'A peer never returns to an older term and votes only once per term, even after a power loss.',
    ),
  'applied-bound': () =>
    t(
      'A store applies an entry only when it knows that the entry is committed. Unless it created the entry as the leader, it also needs it on disk.',
    ),
  'persist-before-reply': () =>
    t(
      'A peer writes its term, vote and entries to disk before it tells others about them, and the disk keeps them.',
    ),
  'single-conf-change': () =>
    t(
      'A leader proposes a membership change only after applying the previous one, and never inside a joint configuration.',
    ),
  'conf-consistency': () =>
    t(
      'A configuration has voters, no peer is both voter and learner, and Raft’s voters match the roles in the Region.',
    ),
  'lease-exclusivity': () =>
    t(
      'While a leader’s lease is valid, there is no leader in a later term. Otherwise its reads can be stale.',
    ),
  'read-index': () => t('A read sees every write that was committed before the read began.'),
  'durable-ack': () =>
    t(
      'A client hears that its write is done only when the write is committed and on the disks of a majority.',
    ),
  'merge-handover': () =>
    t(
      'A merge is either committed or rolled back. Its target gets every write of the source, which serves nothing afterward.',
    ),
  'no-overlap': () => t('On each store, a key belongs to only one Region.'),
  'leaders-disjoint': () => t('For each key, only one Region of a version has a leader.'),
  'epoch-range': () =>
    t(
      'A version of a Region has the same range on every store, in PD, and for a client that reads it.',
    ),
  'epoch-monotonic': () => t('A Region’s epoch never goes back on any store.'),
  'one-pd-leader': () =>
    t('Once PD has a new leader, no other member answers a call or gives an order.'),
  'pd-monotonic': () =>
    t(
      'PD’s timestamps and ids never repeat or go back, even across a restart or a change of leader.',
    ),
  'route-monotonic': () =>
    t('PD never replaces what it knows about a Region with older information.'),
  'split-conservation': () =>
    t('The parts of a split cover exactly the old Region, and are the same on every store.'),
  'key-in-region': () => t('A Region applies writes only to keys in its range.'),
  'no-zombie': () => t('A removed peer never comes back with the same id.'),
  'peer-identity': () =>
    t('A peer belongs to one Region and one store, and a store has at most one peer of a Region.'),
  'replica-agreement': () => t('Replicas that have applied the same entries have the same data.'),
  'peer-roles': () =>
    t('Stores that know a Region with the same conf_ver also know the same peers and roles.'),
  'one-lock': () => t('A key has one lock at most.'),
  'no-lost-lock': () =>
    t('A lock is removed only when a record says what became of its transaction.'),
  'one-outcome': () => t('On a key, a transaction is committed or rolled back, never both.'),
  'primary-first': () => t('The primary is committed before the other keys of its transaction.'),
  'all-or-nothing': () => t('A committed transaction is rolled back on none of its keys.'),
  'one-commit-ts': () => t('All keys of a transaction are committed at the same timestamp.'),
  'version-stays': () => t('A version of a key is never overwritten.'),
  'no-lost-update': () => t('A transaction that writes a key knows the key’s newest version.'),
  'snapshot-read': () =>
    t('A read returns the newest version that was committed at or before its timestamp.'),
  'commit-after-reads': () => t('A commit never changes what a read has already returned.'),
  'pessimistic-lock': () =>
    t('While a transaction holds a pessimistic lock on a key, no other transaction writes it.'),
  'async-commit': () =>
    t('An async commit needs a lock on every key, and takes the highest of their timestamps.'),
  'no-orphan-lock': () =>
    t('Once a transaction is known to be over, its locks go, and its primary gets none.'),
  'only-garbage': () =>
    t('Garbage collection removes nothing that a reader or a lock still needs.'),
  'sees-acknowledged': () =>
    t(
      'A transaction sees every commit that was acknowledged before it began. Under read committed, so does each read.',
    ),
  'true-failure': () =>
    t('A transaction that its client reports as failed has no version, and never gets one.'),
  'safe-ts': () =>
    t('A replica has every commit at or below its safe-ts, and nothing commits there later.'),
  'true-commit': () =>
    t('The commit timestamp that a client reports is the one that the versions have.'),
  'same-total': () => t('Transactions never change the total of the accounts that a scene names.'),
};

/** Returns the sentence that states the invariant, or the name of its checker (`judge`) if there is none. */
export const invariantWords = (judge: string): string => STATEMENTS[judge]?.() ?? judge;
