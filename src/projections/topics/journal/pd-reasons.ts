// Translates PD's reasons for ending an operator or a recovery, or for refusing a call. Used by journal-sentences.ts.

import { t } from '../../../language/translate.ts';
import { andList, type SentenceEntry } from './sentence-entry.ts';

// Untranslated: each entry starts with the engine's own text.
export const PD_REASONS = {
  // Reasons why an operator cannot be planned
  'region-joint': [
    'Region {} is in a joint configuration',
    ([region]) => t('Region {region} is in a joint configuration', { region }),
  ],
  'plan-without-leader': [
    'PD knows no leader of Region {}',
    ([region]) => t('PD knows no leader of Region {region}', { region }),
  ],
  'no-voter-left': ['no voter would be left', () => t('no voter would be left')],
  'no-peer-id': [
    'PD has no id for a new peer at this moment',
    () => t('PD has no id for a new peer at this moment'),
  ],
  'no-other-leader': ['no other store could lead', () => t('no other store could lead')],
  'same-replicas': [
    'Region {} already has these replicas',
    ([region]) => t('Region {region} already has these replicas', { region }),
  ],
  'learner-not-ready': [
    'the learner is not ready to vote',
    () => t('the learner is not ready to vote'),
  ],

  // Reasons why an operator ends early
  'operator-canceled': ['you canceled it', () => t('you canceled it')],
  'recovery-runs': ['an unsafe recovery is running', () => t('an unsafe recovery is running')],
  'operator-replaced': [
    '{} is more urgent',
    ([operator]) => t('{operator} is more urgent', { operator }),
  ],
  'operator-timed-out': [
    'it took longer than {} s',
    ([seconds]) => t('it took longer than {seconds} s', { seconds }),
  ],
  'region-gone': ['the Region is gone', () => t('the Region is gone')],
  'operator-stuck': [
    'it made no progress for {} s: {}',
    ([seconds, reason], inner) =>
      t('it made no progress for {seconds} s: {reason}', { seconds, reason: inner(reason) }),
  ],
  'partner-ended': [
    'the operator of Region {} ended',
    ([region]) => t('the operator of Region {region} ended', { region }),
  ],
  'members-changed': [
    'something else changed the members of the Region',
    () => t('something else changed the members of the Region'),
  ],
  'no-voter-to-lead': [
    '{} has no voter that could lead',
    ([store]) => t('{store} has no voter that could lead', { store }),
  ],
  'store-not-up': ['{} is not up', ([store]) => t('{store} is not up', { store })],
  'other-peer-arrived': [
    '{} has another peer already',
    ([store]) => t('{store} has another peer already', { store }),
  ],
  'learner-gone': [
    'the learner on {} is gone',
    ([store]) => t('the learner on {store} is gone', { store }),
  ],
  'store-leads': ['{} leads', ([store]) => t('{store} leads', { store })],
  'promoted-learner-gone': [
    'a learner to promote is gone',
    () => t('a learner to promote is gone'),
  ],
  'leader-not-demoted': [
    '{} is the leader and cannot be demoted',
    ([store]) => t('{store} is the leader and cannot be demoted', { store }),
  ],
  'merge-outdated': [
    'Region {} has changed in the meantime',
    ([region]) => t('Region {region} has changed in the meantime', { region }),
  ],
  'merge-rolled-back': ['the merge was rolled back', () => t('the merge was rolled back')],
  'key-moved': [
    'another split moved the key to Region {}',
    ([region]) => t('another split moved the key to Region {region}', { region }),
  ],

  // Reasons why an operator's step is stuck
  'region-unreported': [
    'no leader reports the Region to PD',
    () => t('no leader reports the Region to PD'),
  ],
  'short-of-space': [
    '{} is short of disk space',
    ([store]) => t('{store} is short of disk space', { store }),
  ],
  'target-silent': [
    '{} does not answer the leader',
    ([store]) => t('{store} does not answer the leader', { store }),
  ],
  'target-behind': [
    '{} has not caught up with the log',
    ([store]) => t('{store} has not caught up with the log', { store }),
  ],
  'transfer-pending': [
    '{} has not taken over the leadership',
    ([store]) => t('{store} has not taken over the leadership', { store }),
  ],
  'split-pending': [
    '{} has not split the Region',
    ([store]) => t('{store} has not split the Region', { store }),
  ],
  'merge-pending': [
    'Region {} has not taken over the keys',
    ([region]) => t('Region {region} has not taken over the keys', { region }),
  ],
  'change-pending': [
    '{} has not changed the members',
    ([store]) => t('{store} has not changed the members', { store }),
  ],
  'change-unanswered': [
    '{} has not changed the members, and S{} does not answer it',
    ([leader, id]) =>
      t('{leader} has not changed the members, and S{id} does not answer it', { leader, id }),
  ],

  // Reasons why PD rejects a node's call
  'not-bootstrapped': [
    'the cluster is not bootstrapped',
    () => t('the cluster is not bootstrapped'),
  ],
  'too-many-calls': ['too many calls wait', () => t('too many calls wait')],
  'store-unregistered': [
    'store {} is not registered',
    ([id]) => t('store {id} is not registered', { id }),
  ],
  'store-tombstone': [
    'store {} is a tombstone, and its number cannot be used again',
    ([id]) => t('store {id} is a tombstone, and its number cannot be used again', { id }),
  ],
  'newer-region-known': [
    'Region {} is known in a newer state',
    ([region]) => t('Region {region} is known in a newer state', { region }),
  ],
  'region-unknown': [
    'Region {} is unknown',
    ([region]) => t('Region {region} is unknown', { region }),
  ],
  'region-stale': ['Region {} is stale', ([region]) => t('Region {region} is stale', { region })],
  'replica-may-be-needed': [
    'an unsafe recovery may need this replica',
    () => t('an unsafe recovery may need this replica'),
  ],
  'bad-split-count': [
    'a split makes 1 to {} Regions, not {}',
    ([most, count]) => t('a split makes 1 to {most} Regions, not {count}', { most, count }),
  ],
  'bad-timestamp-count': [
    '{} timestamps: from 1 to {} go',
    ([count, most]) => t('{count} timestamps: from 1 to {most} go', { count, most }),
  ],
  'timestamps-used-up': [
    'timestamps of this millisecond are used up',
    () => t('timestamps of this millisecond are used up'),
  ],

  // Reasons why an unsafe recovery fails
  'recovery-aborted': ['you aborted it', () => t('you aborted it')],
  'recovery-timed-out': [
    'it timed out while it waited for {}',
    ([stores]) => t('it timed out while it waited for {stores}', { stores: andList(stores) }),
  ],
  'no-ids-left': ['PD has no ids left on its disk', () => t('PD has no ids left on its disk')],
  'old-replica-in-the-way': [
    'S{} has an old replica of Region {} with keys that no newer Region holds',
    ([id, region]) =>
      t('S{id} has an old replica of Region {region} with keys that no newer Region holds', {
        id,
        region,
      }),
  ],
} satisfies Record<string, SentenceEntry>;
