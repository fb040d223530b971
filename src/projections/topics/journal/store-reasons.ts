// Translates the reasons that stores and clients write into the journal. Used by journal-sentences.ts.

import { phrase } from '../../../base/phrase.ts';
import { t } from '../../../language/translate.ts';
import { andList, type SentenceEntry } from './sentence-entry.ts';

// Untranslated: each pair starts with the engine's own text. A `phrase` must match that text word for word.
export const STORE_REASONS = {
  // Reasons why a store cannot serve a request
  'disk-empty': ([id]) => phrase('PD knows a store {id}, but this disk is empty', { id }),
  'installing-snapshot': () => phrase('a snapshot is being installed'),
  splitting: () => phrase('it is splitting the Region'),
  merging: () => phrase('it is merging the Region'),
  'entries-behind': ([count]) => phrase('it is {count} entries behind', { count }),
  'commands-under-way': ([count]) => phrase('{count} commands are under way', { count }),
  'too-many-commands': () => phrase('too many commands are under way'),
  'queue-full': () => phrase('its queue is full'),
  'deadline-exceeded': [
    'deadline is exceeded',
    () => t('the request waited too long to be answered in time'),
  ],
  'expired-at-latch': [
    'deadline is exceeded behind a latch',
    () => t('the request waited too long for a key’s latch'),
  ],
  'endless-appends': () => phrase('it kept sending appends without committing anything'),

  // Reasons why a replica rejects an order from PD or an admin command
  'no-replica-of': ([region]) => phrase('the store has no replica of Region {region}', { region }),
  'no-replica': () => phrase('the store has no replica of the Region'),
  'other-peer-ordered': () => phrase('the order is for another peer'),
  'not-leader': () => phrase('it is not the leader of the Region'),
  'no-longer-leader': () => phrase('it is no longer the leader of the Region'),
  'region-changed': () => phrase('the Region has changed in the meantime'),
  'being-merged': () => phrase('the Region is being merged'),
  'in-recovery': () => phrase('an unsafe recovery is under way'),
  'earlier-change': ([index]) => phrase('entry {index} will change the Region first', { index }),
  'disk-full': [
    'the disk of {} is full',
    ([stores]) => t('the disk of {stores} is full', { stores: andList(stores) }),
  ],
  'no-proposal': () => phrase('Raft accepts no proposal now'),
  'own-term-unapplied': () => phrase('the leader has applied no entry of its own term yet'),

  // Membership
  'already-voter': ([store]) => phrase('{store} is already a voter', { store }),
  'has-learner': ([store]) =>
    phrase('{store} already has a learner of the Region: promote it', { store }),
  'has-replica': ([store]) => phrase('{store} already has a replica of the Region', { store }),
  'has-no-learner': ([store]) => phrase('{store} has no learner of the Region', { store }),
  'has-no-voter': ([store]) => phrase('{store} has no voter of the Region', { store }),
  'has-no-replica': ([store]) => phrase('{store} has no replica of the Region', { store }),
  'not-joint': () => phrase('the Region is not in a joint configuration'),
  joint: () => phrase('the Region is in a joint configuration'),
  'leave-joint-first': () => phrase('the Region is in a joint configuration: leave it first'),
  'would-demote-leader': () =>
    phrase('this would make the leader a learner: transfer its leadership first'),
  'removes-itself': () =>
    phrase('a leader does not remove or demote itself: transfer its leadership first'),
  'store-twice': () => phrase('a store is named twice'),
  'demote-first': ([id]) =>
    phrase('S{id} votes: in a joint change it becomes a learner first', { id }),
  'learners-only': () =>
    phrase('changes of learners alone need no joint configuration: give them one by one'),
  'no-majority-left': [
    '{} {} not answer, so only {} of {} voters would be left to agree: no majority (rule {})',
    ([stores, verb, left, voters, rule]) =>
      t(
        '{stores} {isOne, select, true {does} other {do}} not answer, so only {left} of {voters} voters would be left to agree: no majority (rule {rule})',
        { stores: andList(stores), isOne: verb === 'does', left, voters, rule },
      ),
  ],
  'majority-behind': ([index, first, rule]) =>
    phrase(
      'a majority of the voters after this change is known to have the log only up to entry {index}, but the log begins at {first}: wait until they have caught up (rule {rule})',
      { index, first, rule },
    ),
  'has-no-peer': ([id]) => phrase('S{id} has no peer', { id }),
  'has-other-peer': ([id]) => phrase('S{id} has another peer', { id }),
  votes: ([id]) => phrase('S{id} votes', { id }),
  'has-role': ([id]) => phrase('S{id} already has that role', { id }),
  'change-unapplied': ([index]) =>
    phrase('the membership change in entry {index} is not applied yet', { index }),
  'other-conf-version': ([actual, expected]) =>
    phrase('the Region is in conf_ver {actual}, not {expected}', { actual, expected }),

  // Leadership
  'is-leader': ([id]) => phrase('S{id} is already the leader', { id }),
  'target-is-learner': ([id]) => phrase('S{id} has a learner, which cannot lead', { id }),
  'own-disk-full': ([id]) => phrase('its own disk has no room, and the disk of S{id} has', { id }),
  'does-not-vote': () => phrase('it does not vote'),
  'snapshot-under-way': () => phrase('a snapshot is under way'),
  'target-lacks-change': ([index]) =>
    phrase('it has not applied the membership change in entry {index}', { index }),
  'target-lacks-entries': ([applied, last]) =>
    phrase('it has applied only entry {applied} of {last}', { applied, last }),

  // The log and snapshots
  'follower-needs-log': ([index]) =>
    phrase('a follower still needs every entry from {index} on', { index }),
  'log-begins-later': ([index]) => phrase('the log begins at entry {index}', { index }),
  'not-applied-yet': ([index]) =>
    phrase('only entries below {index}, the last one applied, can be given up', { index }),
  'leader-asks-nobody': () => phrase('a leader has nobody to ask'),
  'no-leader': () => phrase('there is no leader'),
  'has-snapshot': () => phrase('a snapshot is here already'),
  'snapshot-asked-for': () => phrase('it was asked for already'),
  'log-of-earlier-term': () => phrase('the log ends in an earlier term'),
  'log-may-be-needed': ([index]) =>
    phrase('entry {index} is not known to be committed: the leader may need this log for it', {
      index,
    }),
  'connection-broke': () => phrase('the connection broke'),
  'first-chunk-missing': () => phrase('the first chunk is missing'),
  'chunk-missing': ([number]) => phrase('chunk {number} is missing', { number }),
  'newer-snapshot': () => phrase('a newer one began'),
  'too-many-snapshots': () => phrase('too many snapshots are arriving'),
  'no-answer': () => phrase('no answer arrived'),
  'chunk-late': () => phrase('the next chunk did not arrive in time'),

  // Splits and merges
  'region-empty': () => phrase('the Region holds no data'),
  'no-key-inside': () => phrase('no such key lies inside the Region, in order'),
  'no-split-key': () => phrase('a split names no key'),
  'split-keys-unordered': () => phrase('the keys of a split do not lie in the Region in order'),
  'other-peer-count': ([count]) => phrase('the Region has {count} peers', { count }),
  'not-adjacent': ([region]) => phrase('Region {region} is not adjacent', { region }),
  'other-stores': ([region]) =>
    phrase('the replicas of Region {region} are on other stores, or have other roles', { region }),
  'log-gap': ([matched, last, committed]) =>
    phrase(
      'the log gap is too large: a replica has entry {matched} of {last}, and knows {committed} as committed',
      { matched, last, committed },
    ),
  'snapshot-gap': ([index]) =>
    phrase('a replica has not reached entry {index}, where the log of another begins', { index }),
  'admin-uncommitted': ([index]) =>
    phrase('a replica does not know yet that the admin command in entry {index} is committed', {
      index,
    }),
  'gap-too-large': () =>
    phrase('the entries that a replica lacks are too large for one CommitMerge'),
  'other-epoch': ([region]) =>
    phrase('the store knows Region {region} in another epoch', { region }),
  'target-merging': ([region]) => phrase('Region {region} is being merged itself', { region }),

  // Clients and transactions
  'no-region-for-key': () => phrase('it knows no Region for the key'),
  'leader-silent': () => phrase('its leader is silent'),
  'no-replica-leads': () => phrase('no replica leads'),
  'keys-disagree': ([txn, first, second]) =>
    phrase('the keys of transaction {txn} disagree: {first}, {second}', { txn, first, second }),
  'force-lock-one-key': () => phrase('force-lock takes one key at a time'),
  'pessimistic-check': () => phrase('CheckNotExists in a pessimistic prewrite'),

  // Details of admin commands and of student-written rules
  'hash-of': ([index]) => phrase('hash of {index}', { index }),
  'compact-to': ([index]) => phrase('compact to {index}', { index }),
  'leave-joint': () => phrase('leave joint'),
  'merge-into': ([region]) => phrase('into r{region}', { region }),
  entry: ([index]) => phrase('entry {index}', { index }),
  'written-rule': ([rule, values]) => phrase('`{rule}` is `{values}` here', { rule, values }),
} satisfies Record<string, SentenceEntry>;
