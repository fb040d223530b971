// Defines the stored form and console line of each PD command, using pd-ctl's syntax.

import * as v from 'valibot';
import { t } from '../../language/translate.ts';
import { wordOf } from '../../projections/topics/wording/console-word.ts';
import { ruleGroupWords } from '../../projections/topics/pd/rule-group-words.ts';
import type { Command } from '../../sim/command.ts';
import type { PdRequestCommand } from '../../sim/commands/pd.ts';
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
  integer,
} from './atoms.ts';
import { printLabels } from './nodes.ts';
import { unionSpec, entry, type SpecTable } from './table.ts';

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
  count: integer(1, 9),
  constraints: listOf(constraint, 16),
});

const target = v.strictObject({ store, role: oneOf(ROLES) });

const range = {
  from: v.nullable(bytes),
  to: v.nullable(bytes),
  space: oneOf(['raw', 'txn']),
};

const storeOperator = entry(
  { region, store },
  (req) => `operator add ${req.type} r${req.region} s${req.store}`,
);
const schedulerCommand = (word: 'add' | 'remove') =>
  entry({ name: scheduler, store: v.nullable(store) }, (req) => {
    const suffix = req.store === null ? '' : ` s${req.store}`;
    return `scheduler ${word} ${req.name}${suffix}`;
  });

const request = unionSpec<PdCommand>(
  {
    'transfer-pd-leader': entry({ member: v.nullable(node) }, ({ member }) =>
      member === null ? 'member leader resign' : `member leader transfer ${member}`,
    ),
    'transfer-leader': storeOperator,
    'add-peer': storeOperator,
    'add-learner': storeOperator,
    'remove-peer': storeOperator,
    'transfer-peer': entry(
      { region, from: store, to: store },
      (req) => `operator add transfer-peer r${req.region} s${req.from} s${req.to}`,
    ),
    'transfer-region': entry(
      { region, peers: nonEmptyListOf(target, 9, () => t('must have an entry')) },
      (req) => {
        const peers = req.peers.map((peer) => ` s${peer.store} ${peer.role}`).join('');
        return `operator add transfer-region r${req.region}${peers}`;
      },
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
      (req) => `merge r${req.region} r${req.target}`,
    ),
    'scatter-region': entry({ region }, (req) => `operator add scatter-region r${req.region}`),
    'remove-operator': entry({ region }, (req) => `operator remove r${req.region}`),
    'add-scheduler': schedulerCommand('add'),
    'remove-scheduler': schedulerCommand('remove'),
    'pause-scheduler': entry(
      { name: scheduler, duration: time },
      (req) => `scheduler pause ${req.name} ${printDuration(req.duration)}`,
    ),
    'resume-scheduler': entry({ name: scheduler }, (req) => `scheduler resume ${req.name}`),
    'remove-failed-stores': entry(
      {
        stores: nonEmptyListOf(store, STORE_NUMBER_MAX, () => t('must name a store')),
        timeout: time,
      },
      (req) => {
        const stores = req.stores.map((id) => `s${id}`).join(',');
        const timeout =
          req.timeout === RECOVERY_TIMEOUT ? '' : ` --timeout ${printDuration(req.timeout)}`;
        return `unsafe remove-failed-stores ${stores}${timeout}`;
      },
    ),
    'abort-recovery': entry({}, () => 'unsafe remove-failed-stores abort'),
    'delete-store': entry({ store }, (req) => `store delete s${req.store}`),
    'cancel-delete-store': entry({ store }, (req) => `store cancel-delete s${req.store}`),
    'label-store': entry(
      { store, labels },
      (req) => `store label s${req.store}${printLabels(req.labels)}`,
    ),
    'isolation-level': entry(
      { label: v.union([v.literal(''), locationLabel]) },
      (req) => `config set isolation-level ${req.label || "''"}`,
    ),
    'set-rules': entry(
      {
        group: locationLabel,
        rules: nonEmptyListOf(rule, 8, () => t('must have an entry')),
        ...range,
      },
      (req) =>
        `config placement-rules set ${req.group} ${ruleGroupWords({ rules: req.rules })}${printRange(req)}`,
    ),
    'remove-rules': entry(
      { group: locationLabel },
      (req) => `config placement-rules delete ${req.group}`,
    ),
    'pin-regions': entry(
      { id: locationLabel, ...range },
      (req) => `config region-label set ${req.id} schedule=deny${printRange(req)}`,
    ),
    'unpin-regions': entry({ id: locationLabel }, (req) => `config region-label delete ${req.id}`),
    'store-limit': entry(
      {
        store: v.nullable(store),
        limit: v.nullable(oneOf(['add-peer', 'remove-peer'])),
        rate: v.nullable(integer(1, 999_999)),
      },
      (req) => {
        const stores = req.store === null ? 'all' : `s${req.store}`;
        const kind = req.limit === null ? '' : ` ${req.limit}`;
        return `store limit ${stores} ${req.rate ?? 'none'}${kind}`;
      },
    ),
    'location-labels': entry({ labels: listOf(locationLabel, LOCATION_LABELS_MAX) }, (req) =>
      req.labels.length === 0
        ? "config set location-labels ''"
        : `config set location-labels ${req.labels.join(',')}`,
    ),
  },
  () => t('is not a request that PD knows'),
);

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

export const pd: SpecTable<Command, PdRequestCommand['type']> = {
  pd: entry({ request: request.schema }, (command) => request.line(command.request, null)),
};
