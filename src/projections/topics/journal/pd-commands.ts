// Translates the messages with which PD refuses commands. Used by journal-sentences.ts.

import { paragraph, t } from '../../../language/translate.ts';
import { listed } from '../../state/format.ts';
import { andList, type SentenceEntry } from './sentence-entry.ts';
import { mayAdvise, advice } from '../wording/advice.ts';

// Untranslated: each entry starts with the engine's own text.
export const PD_COMMANDS = {
  // Stores and members
  'no-such-store': [
    'PD knows no store {}.',
    ([store]) => t('PD knows no store {store}.', { store }),
  ],
  'no-such-store-among': [
    'PD knows no store S{}. It knows {}.',
    ([id, stores]) => t('PD knows no store S{id}. It knows {stores}.', { id, stores }),
  ],
  'store-already-gone': [
    'S{} is already {}.',
    ([id, state]) => t('S{id} is already {state}.', { id, state }),
  ],
  'too-few-stores': [
    'S{} cannot be removed: {} left, and every Region needs {}. Add a store first{}',
    ([id, others, replicas]) => tooFewStores(id, Number.parseInt(others, 10), replicas),
  ],
  'last-to-lead': [
    'S{} cannot be removed: evict-leader-scheduler runs for every other store, so none could lead. Stop it first: scheduler remove evict-leader-scheduler',
    ([id]) =>
      paragraph([
        t(
          'S{id} cannot be removed: evict-leader-scheduler runs for every other store, so none could lead.',
          { id },
        ),
        advice('scheduler', t('Stop it first: scheduler remove evict-leader-scheduler')),
      ]),
  ],
  'not-being-emptied': [
    'S{} is {}: only a store that is being emptied can be kept.',
    ([id, state]) =>
      t('S{id} is {state}: only a store that is being emptied can be kept.', { id, state }),
  ],
  'takes-no-replicas': [
    '{} is {}, so it takes no more replicas.',
    ([store, state]) => t('{store} is {state}, so it takes no more replicas.', { store, state }),
  ],
  'lone-pd': [
    'PD has only one member, so no other can lead. Start a cluster with: pds 3',
    () => t('PD has only one member, so no other can lead. Start a cluster with: pds 3'),
  ],
  'no-pd-leader': [
    'PD has no leader. Try again in a few seconds.',
    () => t('PD has no leader. Try again in a few seconds.'),
  ],
  'member-leads': [
    '{} is already the leader.',
    ([member]) => t('{member} is already the leader.', { member }),
  ],
  'no-such-member': [
    'PD has no member {}.',
    ([member]) => t('PD has no member {member}.', { member }),
  ],

  // Regions and operators
  'no-such-region': [
    'PD knows no Region {}.',
    ([region]) => t('PD knows no Region {region}.', { region }),
  ],
  'no-known-leader': [
    'PD knows no leader of Region {}.',
    ([region]) => t('PD knows no leader of Region {region}.', { region }),
  ],
  'no-operator': [
    'Region {} has no operator.',
    ([region]) => t('Region {region} has no operator.', { region }),
  ],
  'has-operator': [
    'Region {} already has an operator: {}. Wait for it, or: operator remove {}',
    ([region, operator]) =>
      paragraph([
        t('Region {region} already has an operator: {operator}.', { region, operator }),
        advice('operator', t('Wait for it, or: operator remove {region}', { region })),
      ]),
  ],
  'store-limit': [
    'S{} has reached its store limit for {}.',
    ([id, limit]) => t('S{id} has reached its store limit for {limit}.', { id, limit }),
  ],
  'no-replica-there': [
    'Region {} has no replica on {}. It has them on {}.',
    ([region, store, stores]) =>
      t('Region {region} has no replica on {store}. It has them on {stores}.', {
        region,
        store,
        stores,
      }),
  ],
  'has-replica-there': [
    'Region {} already has a replica on {}.',
    ([region, store]) => t('Region {region} already has a replica on {store}.', { region, store }),
  ],
  'learner-cannot-lead': [
    'The replica on {} is a learner: it cannot lead.',
    ([store]) => t('The replica on {store} is a learner: it cannot lead.', { store }),
  ],
  'already-leads': [
    '{} is already the leader of Region {}.',
    ([store, region]) => t('{store} is already the leader of Region {region}.', { store, region }),
  ],
  'replica-silent': [
    'The replica on {} does not answer the leader.',
    ([store]) => t('The replica on {store} does not answer the leader.', { store }),
  ],
  'replica-behind': [
    'The replica on {} lacks a part of the log. Wait until it has caught up.',
    ([store]) =>
      t('The replica on {store} lacks a part of the log. Wait until it has caught up.', { store }),
  ],
  'evicted-as-slow': [
    '{} must not lead: evict-slow-store-scheduler has found its disk slow. Wait until it has recovered.',
    ([store]) =>
      t(
        '{store} must not lead: evict-slow-store-scheduler has found its disk slow. Wait until it has recovered.',
        { store },
      ),
  ],
  evicted: [
    '{} must not lead: evict-leader-scheduler runs for it. Stop that first: scheduler remove evict-leader-scheduler {}',
    ([store, node]) =>
      paragraph([
        t('{store} must not lead: evict-leader-scheduler runs for it.', { store }),
        advice(
          'scheduler',
          t('Stop that first: scheduler remove evict-leader-scheduler {node}', { node }),
        ),
      ]),
  ],
  'follower-by-rule': [
    'Your placement rules make {} a follower: config placement-rules show',
    ([store]) =>
      t('Your placement rules make {store} a follower: config placement-rules show', { store }),
  ],
  'store-named-twice': ['Name each store once.', () => t('Name each store once.')],
  'two-leaders': ['A Region has one leader.', () => t('A Region has one leader.')],
  'nobody-to-lead': [
    'One of the replicas must be a leader or a voter.',
    () => t('One of the replicas must be a leader or a voter.'),
  ],
  'nothing-to-split': [
    'Name a Region or a key to split at.',
    // The engine asks for a key or Region here, but the UI always supplies one, so report the real cause instead. The
    // engine's text cannot be changed, because saved journals contain it.
    () => t('PD knows no Region for the key yet.'),
  ],
  'already-split': [
    'Region {} already begins at {}.',
    ([region, key]) => t('Region {region} already begins at {key}.', { region, key }),
  ],
  'key-elsewhere': [
    'Region {} does not hold {}: region key {} says which one does.',
    ([region, key]) =>
      t('Region {region} does not hold {key}: region key {key} says which one does.', {
        region,
        key,
      }),
  ],
  'not-neighbors': [
    'Region {} can merge only into a Region next to it. {}',
    ([region, advice], inner) =>
      paragraph([
        t('Region {region} can merge only into a Region next to it.', { region }),
        inner(advice),
      ]),
  ],
  'no-neighbor': ['It has no neighbor.', () => t('It has no neighbor.')],
  'choose-neighbor': [
    'Choose {}.',
    ([regions], inner) =>
      t('Choose {regions}.', { regions: listed(regions.split(' or ').map(inner), 'or') }),
  ],
  region: ['Region {}', ([region]) => t('Region {region}', { region })],
  'merge-lagging': [
    'A replica of Region {} lags behind or does not answer. Wait until it has caught up.',
    ([region]) =>
      t(
        'A replica of Region {region} lags behind or does not answer. Wait until it has caught up.',
        { region },
      ),
  ],
  'merge-unrepaired': [
    'Region {} has too few or too many replicas, or misplaced ones. Wait until PD has repaired it.',
    ([region]) =>
      t(
        'Region {region} has too few or too many replicas, or misplaced ones. Wait until PD has repaired it.',
        { region },
      ),
  ],
  'scatter-unrepaired': [
    'Region {} does not have its replicas yet. PD repairs it first.',
    ([region]) =>
      t('Region {region} does not have its replicas yet. PD repairs it first.', { region }),
  ],
  'scatter-hot': [
    'Region {} is hot: balance-hot-region-scheduler moves it.',
    ([region]) => t('Region {region} is hot: balance-hot-region-scheduler moves it.', { region }),
  ],
  'already-scattered': [
    'Region {} is already where scattering would put it.',
    ([region]) => t('Region {region} is already where scattering would put it.', { region }),
  ],

  // Schedulers and settings
  'no-such-scheduler': [
    'There is no scheduler {}. Use one of: {}.',
    ([scheduler, schedulers]) =>
      t('There is no scheduler {scheduler}. Use one of: {schedulers}.', { scheduler, schedulers }),
  ],
  'scheduler-stopped': [
    '{} is not running. Start it with: scheduler add {}',
    ([scheduler]) =>
      t('{scheduler} is not running. Start it with: scheduler add {scheduler}', { scheduler }),
  ],
  'scheduler-runs': [
    '{} is already running.',
    ([scheduler]) => t('{scheduler} is already running.', { scheduler }),
  ],
  'scheduler-needs-store': [
    '{} needs a store: scheduler add {} s1',
    ([scheduler]) => t('{scheduler} needs a store: scheduler add {scheduler} s1', { scheduler }),
  ],
  'scheduler-conflict': [
    '{} runs for S{}. Stop it first: scheduler remove {} s{}',
    ([scheduler, id]) =>
      t('{scheduler} runs for S{id}. Stop it first: scheduler remove {scheduler} s{id}', {
        scheduler,
        id,
      }),
  ],
  'scheduler-not-for-store': [
    '{} does not run for S{}, only for {}.',
    ([scheduler, id, stores]) =>
      t('{scheduler} does not run for S{id}, only for {stores}.', { scheduler, id, stores }),
  ],
  'fixed-setting': [
    '{} holds for the life of a cluster.',
    ([setting]) => t('{setting} holds for the life of a cluster.', { setting }),
  ],
  'is-isolation-level': [
    "{} is the isolation level. Change that first: config set isolation-level ''",
    ([label]) =>
      t("{label} is the isolation level. Change that first: config set isolation-level ''''", {
        label,
      }),
  ],
  'no-such-label': [
    '{} is not a location label. Use one of: {}',
    ([label, labels]) =>
      t('{label} is not a location label. Use one of: {labels}', { label, labels }),
  ],
  'no-such-rules': [
    'There are no placement rules named {}.',
    ([group]) => t('There are no placement rules named {group}.', { group }),
  ],
  'no-such-region-label': [
    'No Regions are labeled as {}.',
    ([label]) => t('No Regions are labeled as {label}.', { label }),
  ],
  'rules-want-leaders': [
    'A Region has one leader, and {} want more',
    ([rules]) => t('A Region has one leader, and {rules} want more', { rules: andList(rules) }),
  ],
  'rules-allow-no-leader': [
    '{} lets no replica lead. Add leader=1 or voter=1',
    ([rules]) =>
      t('{rules} lets no replica lead. Add leader=1 or voter=1', { rules: andList(rules) }),
  ],

  // Unsafe recovery
  'no-operator-in-recovery': [
    'PD starts no operator while an unsafe recovery is running.',
    () => t('PD starts no operator while an unsafe recovery is running.'),
  ],
  'no-recovery': ['No unsafe recovery is running.', () => t('No unsafe recovery is running.')],
  'recovery-already-runs': [
    'An unsafe recovery is already running. See how far it is: unsafe remove-failed-stores show',
    () =>
      t(
        'An unsafe recovery is already running. See how far it is: unsafe remove-failed-stores show',
      ),
  ],
  'store-connected': [
    'S{} is up and connected, as far as PD knows. Wait until PD shows it as Disconnected: store s{}',
    ([id]) =>
      t(
        'S{id} is up and connected, as far as PD knows. Wait until PD shows it as Disconnected: store s{id}',
        { id },
      ),
  ],
  'no-store-left': [
    'No store would be left. Add one first, with join.',
    () => paragraph([t('No store would be left.'), advice('join', t('Add one first, with join.'))]),
  ],
} satisfies Record<string, SentenceEntry>;

function tooFewStores(id: string, left: number, replicas: string): string {
  const problem = t(
    'S{id} cannot be removed: {left, plural, one {# other store} other {# other stores}} would be left, and every Region needs {replicas}.',
    { id, left, replicas },
  );
  const mayLower = left > 0 && mayAdvise('config');
  if (!mayLower) return paragraph([problem, advice('join', t('Add a store first'))]);
  return paragraph([
    problem,
    advice('join', t('Add a store first, or: config set max-replicas {left}', { left })) ??
      t('To keep fewer replicas: config set max-replicas {left}', { left }),
  ]);
}
