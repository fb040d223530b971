// Defines the stored form and console line of each PD command, using pd-ctl's syntax.

import * as v from 'valibot';
import { t } from '../../language/translate.ts';
import { wordOf } from '../../projections/topics/wording/line-word.ts';
import { ruleGroupWords } from '../../projections/topics/pd/rule-group-words.ts';
import type { Command } from '../../sim/command.ts';
import type { AskPd } from '../../sim/commands/pd.ts';
import type { PdCommand, SetRules } from '../../tikv/pd/command.ts';
import { LOCATION_LABELS_MAX } from '../../tikv/pd/location.ts';
import { schedulerNamed } from '../../tikv/pd/schedulers.ts';
import { RECOVERY_TIMEOUT } from '../../tikv/pd/recovery-plan.ts';
import { STORE_NUMBER_MAX } from '../../sim/cluster-config.ts';
import { printDuration } from '../syntax/print-duration.ts';
import {
  bytes,
  label,
  labels,
  listOf,
  node,
  nonEmptyListOf,
  oneOf,
  region,
  splitKeys,
  store,
  time,
  whole,
} from './atoms.ts';
import { printLabels } from './nodes.ts';
import { describe, entry, type Table } from './table.ts';

const scheduler = v.pipe(
  v.string(() => t('must name a scheduler')),
  v.check(
    (name) => schedulerNamed(name) === name,
    () => t('is not a PD scheduler'),
  ),
);
const locationLabel = v.pipe(
  v.string(() => t('must name a label')),
  v.regex(/^[a-z][a-z0-9_-]{0,30}$/i, () => t('is not a label name')),
);

const ROLES = ['voter', 'leader', 'follower', 'learner'] as const;
const constraint = v.pipe(
  v.strictObject({ ...label.entries, op: oneOf(['in', 'notIn']) }),
  v.check(
    ({ key }) => !ROLES.some((role) => role === key.toLowerCase()),
    () => t('must not be named like a role'),
  ),
);
const rule = v.strictObject({
  role: oneOf(ROLES),
  count: whole(1, 9),
  constraints: listOf(constraint, 16),
});

const target = v.strictObject({ store, role: oneOf(ROLES) });

const range = {
  from: v.nullable(bytes),
  to: v.nullable(bytes),
  space: oneOf(['raw', 'txn']),
};

const onStore = entry(
  { region, store },
  (asked) => `operator add ${asked.type} r${asked.region} s${asked.store}`,
);
const ofScheduler = (word: 'add' | 'remove') =>
  entry({ name: scheduler, store: v.nullable(store) }, (asked) => {
    const of = asked.store === null ? '' : ` s${asked.store}`;
    return `scheduler ${word} ${asked.name}${of}`;
  });

const request = describe<PdCommand>(
  {
    'transfer-pd-leader': entry({ member: v.nullable(node) }, ({ member }) =>
      member === null ? 'member leader resign' : `member leader transfer ${member}`,
    ),
    'transfer-leader': onStore,
    'add-peer': onStore,
    'add-learner': onStore,
    'remove-peer': onStore,
    'transfer-peer': entry(
      { region, from: store, to: store },
      (asked) => `operator add transfer-peer r${asked.region} s${asked.from} s${asked.to}`,
    ),
    'transfer-region': entry(
      {
        region,
        peers: nonEmptyListOf(target, 9, () => t('must have an entry')),
      },
      (asked) =>
        `operator add transfer-region r${asked.region}${asked.peers.map(({ store: id, role }) => ` s${id} ${role}`).join('')}`,
    ),
    'split-region': entry(
      {
        region: v.nullable(region),
        policy: oneOf(['approximate', 'scan', 'usekey']),
        keys: splitKeys,
        space: oneOf(['raw', 'txn']),
      },
      printSplit,
    ),
    'merge-region': entry(
      { region, target: region },
      (asked) => `merge r${asked.region} r${asked.target}`,
    ),
    'scatter-region': entry({ region }, (asked) => `operator add scatter-region r${asked.region}`),
    'remove-operator': entry({ region }, (asked) => `operator remove r${asked.region}`),
    'add-scheduler': ofScheduler('add'),
    'remove-scheduler': ofScheduler('remove'),
    'pause-scheduler': entry(
      { name: scheduler, duration: time },
      (asked) => `scheduler pause ${asked.name} ${printDuration(asked.duration)}`,
    ),
    'resume-scheduler': entry({ name: scheduler }, (asked) => `scheduler resume ${asked.name}`),
    'remove-failed-stores': entry(
      {
        stores: nonEmptyListOf(store, STORE_NUMBER_MAX, () => t('must name a store')),
        timeout: time,
      },
      (asked) =>
        `unsafe remove-failed-stores ${asked.stores.map((id) => `s${id}`).join(',')}${asked.timeout === RECOVERY_TIMEOUT ? '' : ` --timeout ${printDuration(asked.timeout)}`}`,
    ),
    'abort-recovery': entry({}, () => 'unsafe remove-failed-stores abort'),
    'delete-store': entry({ store }, (asked) => `store delete s${asked.store}`),
    'cancel-delete-store': entry({ store }, (asked) => `store cancel-delete s${asked.store}`),
    'label-store': entry(
      { store, labels },
      (asked) => `store label s${asked.store}${printLabels(asked.labels)}`,
    ),
    'isolation-level': entry({ label: v.union([v.literal(''), locationLabel]) }, (asked) =>
      asked.label === ''
        ? "config set isolation-level ''"
        : `config set isolation-level ${asked.label}`,
    ),
    'set-rules': entry(
      {
        group: locationLabel,
        rules: nonEmptyListOf(rule, 8, () => t('must have an entry')),
        ...range,
      },
      printRules,
    ),
    'remove-rules': entry(
      { group: locationLabel },
      (asked) => `config placement-rules delete ${asked.group}`,
    ),
    'pin-regions': entry(
      { id: locationLabel, ...range },
      (asked) => `config region-label set ${asked.id} schedule=deny${printRange(asked)}`,
    ),
    'unpin-regions': entry(
      { id: locationLabel },
      (asked) => `config region-label delete ${asked.id}`,
    ),
    'store-limit': entry(
      {
        store: v.nullable(store),
        limit: v.nullable(oneOf(['add-peer', 'remove-peer'])),
        rate: v.nullable(whole(1, 999_999)),
      },
      (asked) => {
        const of = asked.store === null ? 'all' : `s${asked.store}`;
        const kind = asked.limit === null ? '' : ` ${asked.limit}`;
        return `store limit ${of} ${asked.rate ?? 'none'}${kind}`;
      },
    ),
    'location-labels': entry({ labels: listOf(locationLabel, LOCATION_LABELS_MAX) }, (asked) =>
      asked.labels.length === 0
        ? "config set location-labels ''"
        : `config set location-labels ${asked.labels.join(',')}`,
    ),
  },
  () => t('is not a request that PD knows'),
);

function printRules({ group, rules, ...of }: Omit<SetRules, 'type'>): string {
  return `config placement-rules set ${group} ${ruleGroupWords({ rules })}${printRange(of)}`;
}

function printRange({ from, to, space }: Pick<SetRules, 'from' | 'to' | 'space'>): string {
  const option = (name: string, key: string | null) =>
    key === null ? '' : ` --${name} ${wordOf(key)}`;
  const keys = `${option('from', from)}${option('to', to)}`;
  return space === 'txn' && keys !== '' ? `${keys} --txn` : keys;
}

type Split = Omit<Extract<PdCommand, { type: 'split-region' }>, 'type'>;

function printSplit({ region: id, policy, keys, space }: Split): string {
  const txn = space === 'txn' ? ' --txn' : '';
  const [first] = keys;
  if (id === null)
    return first === undefined ? '# a split of nothing' : `split ${quotedKey(first)}${txn}`;
  if (keys.length > 0)
    return `operator add split-region r${id}${keys.map((key) => ` --keys ${wordOf(key)}`).join('')}${txn}`;
  return `operator add split-region r${id} --policy ${policy}`;
}

/** Quotes the key if it could be mistaken for a Region. */
function quotedKey(key: string): string {
  const word = wordOf(key);
  return /^r?\d+$/i.test(word) ? `'${word}'` : word;
}

export const pd: Table<Command, AskPd['type']> = {
  pd: entry({ request: request.schema }, (command) => request.line(command.request, null)),
};
