// Translates the messages with which PD refuses commands. Used by journal-sentences.ts.

import { phrase } from '../../../base/phrase.ts';
import { paragraph, t } from '../../../language/translate.ts';
import { listed } from '../../state/format.ts';
import { andList, type SentenceEntry } from './sentence-entry.ts';
import { mayAdvise, advice } from '../wording/advice.ts';
import { regionLimitWords } from '../wording/region-limit-words.ts';

// Untranslated: each pair starts with the engine's own text. A `phrase` must match that text word for word.
export const PD_COMMANDS = {
  // Stores and members
  'no-such-store': ([store]) => phrase('PD knows no store {store}.', { store }),
  'no-such-store-among': ([id, stores]) =>
    phrase('PD knows no store S{id}. It knows {stores}.', { id, stores }),
  'store-already-gone': ([id, state]) => phrase('S{id} is already {state}.', { id, state }),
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
  'not-being-emptied': ([id, state]) =>
    phrase('S{id} is {state}: only a store that is being emptied can be kept.', { id, state }),
  'takes-no-replicas': ([store, state]) =>
    phrase('{store} is {state}, so it takes no more replicas.', { store, state }),
  'lone-pd': () =>
    phrase('PD has only one member, so no other can lead. Start a cluster with: pds 3'),
  'no-pd-leader': () => phrase('PD has no leader. Try again in a few seconds.'),
  'member-leads': ([member]) => phrase('{member} is already the leader.', { member }),
  'no-such-member': ([member]) => phrase('PD has no member {member}.', { member }),

  // Regions and operators
  'no-such-region': ([region]) => phrase('PD knows no Region {region}.', { region }),
  'no-known-leader': ([region]) => phrase('PD knows no leader of Region {region}.', { region }),
  'no-operator': ([region]) => phrase('Region {region} has no operator.', { region }),
  'has-operator': [
    'Region {} already has an operator: {}. Wait for it, or: operator remove {}',
    ([region, operator]) =>
      paragraph([
        t('Region {region} already has an operator: {operator}.', { region, operator }),
        advice('operator', t('Wait for it, or: operator remove {region}', { region })),
      ]),
  ],
  'store-limit': ([id, limit]) =>
    phrase('S{id} has reached its store limit for {limit}.', { id, limit }),
  'no-replica-there': ([region, store, stores]) =>
    phrase('Region {region} has no replica on {store}. It has them on {stores}.', {
      region,
      store,
      stores,
    }),
  'has-replica-there': ([region, store]) =>
    phrase('Region {region} already has a replica on {store}.', { region, store }),
  'learner-cannot-lead': ([store]) =>
    phrase('The replica on {store} is a learner: it cannot lead.', { store }),
  'already-leads': ([store, region]) =>
    phrase('{store} is already the leader of Region {region}.', { store, region }),
  'replica-silent': ([store]) =>
    phrase('The replica on {store} does not answer the leader.', { store }),
  'replica-behind': ([store]) =>
    phrase('The replica on {store} lacks a part of the log. Wait until it has caught up.', {
      store,
    }),
  'evicted-as-slow': ([store]) =>
    phrase(
      '{store} must not lead: evict-slow-store-scheduler has found its disk slow. Wait until it has recovered.',
      { store },
    ),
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
  'follower-by-rule': ([store]) =>
    phrase('Your placement rules make {store} a follower: config placement-rules show', { store }),
  'store-named-twice': () => phrase('Name each store once.'),
  'two-leaders': () => phrase('A Region has one leader.'),
  'nobody-to-lead': () => phrase('One of the replicas must be a leader or a voter.'),
  'nothing-to-split': [
    'Name a Region or a key to split at.',
    // The engine asks for a key or Region here, but the UI always supplies one, so report the real cause instead. The
    // engine's text cannot be changed, because saved journals contain it.
    () => t('PD knows no Region for the key yet.'),
  ],
  'region-limit': [
    'Region {} cannot split, because a cluster can have at most {} Regions.',
    ([region, most]) => regionLimitWords(Number(region), Number(most)),
  ],
  'already-split': ([region, key]) =>
    phrase('Region {region} already begins at {key}.', { region, key }),
  'key-elsewhere': ([region, key]) =>
    phrase('Region {region} does not hold {key}: region key {key} says which one does.', {
      region,
      key,
    }),
  'not-neighbors': [
    'Region {} can merge only into a Region next to it. {}',
    ([region, advice], inner) =>
      paragraph([
        t('Region {region} can merge only into a Region next to it.', { region }),
        inner(advice),
      ]),
  ],
  'no-neighbor': () => phrase('It has no neighbor.'),
  'choose-neighbor': [
    'Choose {}.',
    ([regions], inner) =>
      t('Choose {regions}.', { regions: listed(regions.split(' or ').map(inner), 'or') }),
  ],
  region: ([region]) => phrase('Region {region}', { region }),
  'merge-lagging': ([region]) =>
    phrase(
      'A replica of Region {region} lags behind or does not answer. Wait until it has caught up.',
      { region },
    ),
  'merge-unrepaired': ([region]) =>
    phrase(
      'Region {region} has too few or too many replicas, or misplaced ones. Wait until PD has repaired it.',
      { region },
    ),
  'scatter-unrepaired': ([region]) =>
    phrase('Region {region} does not have its replicas yet. PD repairs it first.', { region }),
  'scatter-hot': ([region]) =>
    phrase('Region {region} is hot: balance-hot-region-scheduler moves it.', { region }),
  'already-scattered': ([region]) =>
    phrase('Region {region} is already where scattering would put it.', { region }),

  // Schedulers and settings
  'no-such-scheduler': ([scheduler, schedulers]) =>
    phrase('There is no scheduler {scheduler}. Use one of: {schedulers}.', {
      scheduler,
      schedulers,
    }),
  'scheduler-stopped': ([scheduler]) =>
    phrase('{scheduler} is not running. Start it with: scheduler add {scheduler}', { scheduler }),
  'scheduler-runs': ([scheduler]) => phrase('{scheduler} is already running.', { scheduler }),
  'scheduler-needs-store': ([scheduler]) =>
    phrase('{scheduler} needs a store: scheduler add {scheduler} s1', { scheduler }),
  'scheduler-conflict': ([scheduler, id]) =>
    phrase('{scheduler} runs for S{id}. Stop it first: scheduler remove {scheduler} s{id}', {
      scheduler,
      id,
    }),
  'scheduler-not-for-store': ([scheduler, id, stores]) =>
    phrase('{scheduler} does not run for S{id}, only for {stores}.', { scheduler, id, stores }),
  'fixed-setting': ([setting]) => phrase('{setting} holds for the life of a cluster.', { setting }),
  'is-isolation-level': [
    "{} is the isolation level. Change that first: config set isolation-level ''",
    ([label]) =>
      t("{label} is the isolation level. Change that first: config set isolation-level ''''", {
        label,
      }),
  ],
  'no-such-label': ([label, labels]) =>
    phrase('{label} is not a location label. Use one of: {labels}', { label, labels }),
  'no-such-rules': ([group]) => phrase('There are no placement rules named {group}.', { group }),
  'no-such-region-label': ([label]) => phrase('No Regions are labeled as {label}.', { label }),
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
  'no-operator-in-recovery': () =>
    phrase('PD starts no operator while an unsafe recovery is running.'),
  'no-recovery': () => phrase('No unsafe recovery is running.'),
  'recovery-already-runs': () =>
    phrase(
      'An unsafe recovery is already running. See how far it is: unsafe remove-failed-stores show',
    ),
  'store-connected': ([id]) =>
    phrase(
      'S{id} is up and connected, as far as PD knows. Wait until PD shows it as Disconnected: store s{id}',
      { id },
    ),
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
