// Translates PD's reasons for ending an operator or a recovery, or for refusing a call. Used by journal-sentences.ts.

import { phrase } from '../../../base/phrase.ts';
import { t } from '../../../language/translate.ts';
import { regionLimitWords } from '../wording/region-limit-words.ts';
import { andList, type SentenceEntry } from './sentence-entry.ts';

// Untranslated: each pair starts with the engine's own text. A `phrase` must match that text word for word.
export const PD_REASONS = {
  // Reasons why an operator cannot be planned
  'region-joint': ([region]) => phrase('Region {region} is in a joint configuration', { region }),
  'plan-without-leader': ([region]) => phrase('PD knows no leader of Region {region}', { region }),
  'no-voter-left': () => phrase('no voter would be left'),
  'no-peer-id': () => phrase('PD has no id for a new peer at this moment'),
  'no-other-leader': () => phrase('no other store could lead'),
  'same-replicas': ([region]) => phrase('Region {region} already has these replicas', { region }),
  'learner-not-ready': () => phrase('the learner is not ready to vote'),

  // Reasons why an operator ends early
  'operator-canceled': () => phrase('you canceled it'),
  'recovery-runs': () => phrase('an unsafe recovery is running'),
  'operator-replaced': ([operator]) => phrase('{operator} is more urgent', { operator }),
  'operator-timed-out': ([seconds]) => phrase('it took longer than {seconds} s', { seconds }),
  'region-gone': () => phrase('the Region is gone'),
  'operator-stuck': [
    'it made no progress for {} s: {}',
    ([seconds, reason], inner) =>
      t('it made no progress for {seconds} s: {reason}', { seconds, reason: inner(reason) }),
  ],
  'partner-ended': ([region]) => phrase('the operator of Region {region} ended', { region }),
  'members-changed': () => phrase('something else changed the members of the Region'),
  'no-voter-to-lead': ([store]) => phrase('{store} has no voter that could lead', { store }),
  'store-not-up': ([store]) => phrase('{store} is not up', { store }),
  'other-peer-arrived': ([store]) => phrase('{store} has another peer already', { store }),
  'learner-gone': ([store]) => phrase('the learner on {store} is gone', { store }),
  'store-leads': ([store]) => phrase('{store} leads', { store }),
  'promoted-learner-gone': () => phrase('a learner to promote is gone'),
  'leader-not-demoted': ([store]) =>
    phrase('{store} is the leader and cannot be demoted', { store }),
  'merge-outdated': ([region]) => phrase('Region {region} has changed in the meantime', { region }),
  'merge-rolled-back': () => phrase('the merge was rolled back'),
  'key-moved': ([region]) => phrase('another split moved the key to Region {region}', { region }),

  // Reasons why an operator's step is stuck
  'region-unreported': () => phrase('no leader reports the Region to PD'),
  'short-of-space': ([store]) => phrase('{store} is short of disk space', { store }),
  'target-silent': ([store]) => phrase('{store} does not answer the leader', { store }),
  'target-behind': ([store]) => phrase('{store} has not caught up with the log', { store }),
  'transfer-pending': ([store]) => phrase('{store} has not taken over the leadership', { store }),
  'split-pending': ([store]) => phrase('{store} has not split the Region', { store }),
  'merge-pending': ([region]) => phrase('Region {region} has not taken over the keys', { region }),
  'change-pending': ([store]) => phrase('{store} has not changed the members', { store }),
  'change-unanswered': ([leader, id]) =>
    phrase('{leader} has not changed the members, and S{id} does not answer it', { leader, id }),

  // Reasons why PD rejects a node's call
  'not-bootstrapped': () => phrase('the cluster is not bootstrapped'),
  'too-many-calls': () => phrase('too many calls wait'),
  'store-unregistered': ([id]) => phrase('store {id} is not registered', { id }),
  'store-tombstone': ([id]) =>
    phrase('store {id} is a tombstone, and its number cannot be used again', { id }),
  'newer-region-known': ([region]) =>
    phrase('Region {region} is known in a newer state', { region }),
  'region-unknown': ([region]) => phrase('Region {region} is unknown', { region }),
  'region-stale': ([region]) => phrase('Region {region} is stale', { region }),
  'replica-may-be-needed': () => phrase('an unsafe recovery may need this replica'),
  'bad-split-count': ([most, count]) =>
    phrase('a split makes 1 to {most} Regions, not {count}', { most, count }),
  'no-room-to-split': [
    'Region {} cannot split, because a cluster can have at most {} Regions',
    ([region, most]) => regionLimitWords(Number(region), Number(most)),
  ],
  'bad-timestamp-count': ([count, most]) =>
    phrase('{count} timestamps: from 1 to {most} go', { count, most }),
  'timestamps-used-up': () => phrase('timestamps of this millisecond are used up'),

  // Reasons why an unsafe recovery fails
  'recovery-aborted': () => phrase('you aborted it'),
  'recovery-timed-out': [
    'it timed out while it waited for {}',
    ([stores]) => t('it timed out while it waited for {stores}', { stores: andList(stores) }),
  ],
  'no-ids-left': () => phrase('PD has no ids left on its disk'),
  'old-replica-in-the-way': ([id, region]) =>
    phrase('S{id} has an old replica of Region {region} with keys that no newer Region holds', {
      id,
      region,
    }),
} satisfies Record<string, SentenceEntry>;
