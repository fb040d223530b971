// Translates the reasons that stores and clients write into the journal. Used by journal-sentences.ts.

import { t } from '../../../language/translate.ts';
import { andList, type SentenceEntry } from './sentence-entry.ts';

// Untranslated: each entry starts with the engine's own text.
export const STORE_REASONS = {
  // Reasons why a store cannot serve a request
  'disk-empty': [
    'PD knows a store {}, but this disk is empty',
    ([id]) => t('PD knows a store {id}, but this disk is empty', { id }),
  ],
  'installing-snapshot': [
    'a snapshot is being installed',
    () => t('a snapshot is being installed'),
  ],
  splitting: ['it is splitting the Region', () => t('it is splitting the Region')],
  merging: ['it is merging the Region', () => t('it is merging the Region')],
  'entries-behind': [
    'it is {} entries behind',
    ([count]) => t('it is {count} entries behind', { count }),
  ],
  'commands-under-way': [
    '{} commands are under way',
    ([count]) => t('{count} commands are under way', { count }),
  ],
  'too-many-commands': [
    'too many commands are under way',
    () => t('too many commands are under way'),
  ],
  'queue-full': ['its queue is full', () => t('its queue is full')],
  'deadline-exceeded': [
    'deadline is exceeded',
    () => t('the request waited too long to be answered in time'),
  ],
  'expired-at-latch': [
    'deadline is exceeded behind a latch',
    () => t('the request waited too long for a key’s latch'),
  ],
  'endless-appends': [
    'it kept sending appends without committing anything',
    () => t('it kept sending appends without committing anything'),
  ],

  // Reasons why a replica rejects an order from PD or an admin command
  'no-replica-of': [
    'the store has no replica of Region {}',
    ([region]) => t('the store has no replica of Region {region}', { region }),
  ],
  'no-replica': [
    'the store has no replica of the Region',
    () => t('the store has no replica of the Region'),
  ],
  'other-peer-ordered': ['the order is for another peer', () => t('the order is for another peer')],
  'not-leader': [
    'it is not the leader of the Region',
    () => t('it is not the leader of the Region'),
  ],
  'no-longer-leader': [
    'it is no longer the leader of the Region',
    () => t('it is no longer the leader of the Region'),
  ],
  'region-changed': [
    'the Region has changed in the meantime',
    () => t('the Region has changed in the meantime'),
  ],
  'being-merged': ['the Region is being merged', () => t('the Region is being merged')],
  'in-recovery': ['an unsafe recovery is under way', () => t('an unsafe recovery is under way')],
  'earlier-change': [
    'entry {} will change the Region first',
    ([index]) => t('entry {index} will change the Region first', { index }),
  ],
  'disk-full': [
    'the disk of {} is full',
    ([stores]) => t('the disk of {stores} is full', { stores: andList(stores) }),
  ],
  'no-proposal': ['Raft accepts no proposal now', () => t('Raft accepts no proposal now')],
  'own-term-unapplied': [
    'the leader has applied no entry of its own term yet',
    () => t('the leader has applied no entry of its own term yet'),
  ],

  // Membership
  'already-voter': [
    '{} is already a voter',
    ([store]) => t('{store} is already a voter', { store }),
  ],
  'has-learner': [
    '{} already has a learner of the Region: promote it',
    ([store]) => t('{store} already has a learner of the Region: promote it', { store }),
  ],
  'has-replica': [
    '{} already has a replica of the Region',
    ([store]) => t('{store} already has a replica of the Region', { store }),
  ],
  'has-no-learner': [
    '{} has no learner of the Region',
    ([store]) => t('{store} has no learner of the Region', { store }),
  ],
  'has-no-voter': [
    '{} has no voter of the Region',
    ([store]) => t('{store} has no voter of the Region', { store }),
  ],
  'has-no-replica': [
    '{} has no replica of the Region',
    ([store]) => t('{store} has no replica of the Region', { store }),
  ],
  'not-joint': [
    'the Region is not in a joint configuration',
    () => t('the Region is not in a joint configuration'),
  ],
  joint: [
    'the Region is in a joint configuration',
    () => t('the Region is in a joint configuration'),
  ],
  'leave-joint-first': [
    'the Region is in a joint configuration: leave it first',
    () => t('the Region is in a joint configuration: leave it first'),
  ],
  'would-demote-leader': [
    'this would make the leader a learner: transfer its leadership first',
    () => t('this would make the leader a learner: transfer its leadership first'),
  ],
  'removes-itself': [
    'a leader does not remove or demote itself: transfer its leadership first',
    () => t('a leader does not remove or demote itself: transfer its leadership first'),
  ],
  'store-twice': ['a store is named twice', () => t('a store is named twice')],
  'demote-first': [
    'S{} votes: in a joint change it becomes a learner first',
    ([id]) => t('S{id} votes: in a joint change it becomes a learner first', { id }),
  ],
  'learners-only': [
    'changes of learners alone need no joint configuration: give them one by one',
    () => t('changes of learners alone need no joint configuration: give them one by one'),
  ],
  'no-majority-left': [
    '{} {} not answer, so only {} of {} voters would be left to agree: no majority (rule {})',
    ([stores, verb, left, voters, rule]) =>
      t(
        '{stores} {isOne, select, true {does} other {do}} not answer, so only {left} of {voters} voters would be left to agree: no majority (rule {rule})',
        { stores: andList(stores), isOne: verb === 'does', left, voters, rule },
      ),
  ],
  'majority-behind': [
    'a majority of the voters after this change is known to have the log only up to entry {}, but the log begins at {}: wait until they have caught up (rule {})',
    ([index, first, rule]) =>
      t(
        'a majority of the voters after this change is known to have the log only up to entry {index}, but the log begins at {first}: wait until they have caught up (rule {rule})',
        { index, first, rule },
      ),
  ],
  'has-no-peer': ['S{} has no peer', ([id]) => t('S{id} has no peer', { id })],
  'has-other-peer': ['S{} has another peer', ([id]) => t('S{id} has another peer', { id })],
  votes: ['S{} votes', ([id]) => t('S{id} votes', { id })],
  'has-role': ['S{} already has that role', ([id]) => t('S{id} already has that role', { id })],
  'change-unapplied': [
    'the membership change in entry {} is not applied yet',
    ([index]) => t('the membership change in entry {index} is not applied yet', { index }),
  ],
  'other-conf-version': [
    'the Region is in conf_ver {}, not {}',
    ([actual, expected]) =>
      t('the Region is in conf_ver {actual}, not {expected}', { actual, expected }),
  ],

  // Leadership
  'is-leader': ['S{} is already the leader', ([id]) => t('S{id} is already the leader', { id })],
  'target-is-learner': [
    'S{} has a learner, which cannot lead',
    ([id]) => t('S{id} has a learner, which cannot lead', { id }),
  ],
  'own-disk-full': [
    'its own disk has no room, and the disk of S{} has',
    ([id]) => t('its own disk has no room, and the disk of S{id} has', { id }),
  ],
  'does-not-vote': ['it does not vote', () => t('it does not vote')],
  'snapshot-under-way': ['a snapshot is under way', () => t('a snapshot is under way')],
  'target-lacks-change': [
    'it has not applied the membership change in entry {}',
    ([index]) => t('it has not applied the membership change in entry {index}', { index }),
  ],
  'target-lacks-entries': [
    'it has applied only entry {} of {}',
    ([applied, last]) => t('it has applied only entry {applied} of {last}', { applied, last }),
  ],

  // The log and snapshots
  'follower-needs-log': [
    'a follower still needs every entry from {} on',
    ([index]) => t('a follower still needs every entry from {index} on', { index }),
  ],
  'log-begins-later': [
    'the log begins at entry {}',
    ([index]) => t('the log begins at entry {index}', { index }),
  ],
  'not-applied-yet': [
    'only entries below {}, the last one applied, can be given up',
    ([index]) => t('only entries below {index}, the last one applied, can be given up', { index }),
  ],
  'leader-asks-nobody': ['a leader has nobody to ask', () => t('a leader has nobody to ask')],
  'no-leader': ['there is no leader', () => t('there is no leader')],
  'has-snapshot': ['a snapshot is here already', () => t('a snapshot is here already')],
  'snapshot-asked-for': ['it was asked for already', () => t('it was asked for already')],
  'log-of-earlier-term': [
    'the log ends in an earlier term',
    () => t('the log ends in an earlier term'),
  ],
  'log-may-be-needed': [
    'entry {} is not known to be committed: the leader may need this log for it',
    ([index]) =>
      t('entry {index} is not known to be committed: the leader may need this log for it', {
        index,
      }),
  ],
  'connection-broke': ['the connection broke', () => t('the connection broke')],
  'first-chunk-missing': ['the first chunk is missing', () => t('the first chunk is missing')],
  'chunk-missing': [
    'chunk {} is missing',
    ([number]) => t('chunk {number} is missing', { number }),
  ],
  'newer-snapshot': ['a newer one began', () => t('a newer one began')],
  'too-many-snapshots': [
    'too many snapshots are arriving',
    () => t('too many snapshots are arriving'),
  ],
  'no-answer': ['no answer arrived', () => t('no answer arrived')],
  'chunk-late': [
    'the next chunk did not arrive in time',
    () => t('the next chunk did not arrive in time'),
  ],

  // Splits and merges
  'region-empty': ['the Region holds no data', () => t('the Region holds no data')],
  'no-key-inside': [
    'no such key lies inside the Region, in order',
    () => t('no such key lies inside the Region, in order'),
  ],
  'no-split-key': ['a split names no key', () => t('a split names no key')],
  'split-keys-unordered': [
    'the keys of a split do not lie in the Region in order',
    () => t('the keys of a split do not lie in the Region in order'),
  ],
  'other-peer-count': [
    'the Region has {} peers',
    ([count]) => t('the Region has {count} peers', { count }),
  ],
  'not-adjacent': [
    'Region {} is not adjacent',
    ([region]) => t('Region {region} is not adjacent', { region }),
  ],
  'other-stores': [
    'the replicas of Region {} are on other stores, or have other roles',
    ([region]) =>
      t('the replicas of Region {region} are on other stores, or have other roles', { region }),
  ],
  'log-gap': [
    'the log gap is too large: a replica has entry {} of {}, and knows {} as committed',
    ([matched, last, committed]) =>
      t(
        'the log gap is too large: a replica has entry {matched} of {last}, and knows {committed} as committed',
        { matched, last, committed },
      ),
  ],
  'snapshot-gap': [
    'a replica has not reached entry {}, where the log of another begins',
    ([index]) =>
      t('a replica has not reached entry {index}, where the log of another begins', { index }),
  ],
  'admin-uncommitted': [
    'a replica does not know yet that the admin command in entry {} is committed',
    ([index]) =>
      t('a replica does not know yet that the admin command in entry {index} is committed', {
        index,
      }),
  ],
  'gap-too-large': [
    'the entries that a replica lacks are too large for one CommitMerge',
    () => t('the entries that a replica lacks are too large for one CommitMerge'),
  ],
  'other-epoch': [
    'the store knows Region {} in another epoch',
    ([region]) => t('the store knows Region {region} in another epoch', { region }),
  ],
  'target-merging': [
    'Region {} is being merged itself',
    ([region]) => t('Region {region} is being merged itself', { region }),
  ],

  // Clients and transactions
  'no-region-for-key': [
    'it knows no Region for the key',
    () => t('it knows no Region for the key'),
  ],
  'leader-silent': ['its leader is silent', () => t('its leader is silent')],
  'no-replica-leads': ['no replica leads', () => t('no replica leads')],
  'keys-disagree': [
    'the keys of transaction {} disagree: {}, {}',
    ([txn, first, second]) =>
      t('the keys of transaction {txn} disagree: {first}, {second}', { txn, first, second }),
  ],
  'force-lock-one-key': [
    'force-lock takes one key at a time',
    () => t('force-lock takes one key at a time'),
  ],
  'pessimistic-check': [
    'CheckNotExists in a pessimistic prewrite',
    () => t('CheckNotExists in a pessimistic prewrite'),
  ],

  // Details of admin commands and of student-written rules
  'hash-of': ['hash of {}', ([index]) => t('hash of {index}', { index })],
  'compact-to': ['compact to {}', ([index]) => t('compact to {index}', { index })],
  'leave-joint': ['leave joint', () => t('leave joint')],
  'merge-into': ['into r{}', ([region]) => t('into r{region}', { region })],
  entry: ['entry {}', ([index]) => t('entry {index}', { index })],
  'written-rule': [
    '`{}` is `{}` here',
    ([rule, values]) => t('`{rule}` is `{values}` here', { rule, values }),
  ],
} satisfies Record<string, SentenceEntry>;
