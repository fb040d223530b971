// Defines the event list text and short labels for requests to PD. PD's response is a separate event.

import { printable } from '../../../base/printable.ts';
import { rich, t } from '../../../language/translate.ts';
import type { PdRequestCommand } from '../../../sim/commands/pd.ts';
import { storeNode, type StoreId } from '../../../tikv/ids.ts';
import type { PdCommand } from '../../../tikv/pd/command.ts';
import { duration, listed, nodeName } from '../../state/format.ts';
import { ruleGroupWords } from '../pd/rule-group-words.ts';
import { labelsWords } from './labels.ts';
import { type CommandIcon, type WordsTable } from './words-table.ts';
import { fewKeys } from '../clients/request-words.ts';

export const pdCommands: WordsTable<PdRequestCommand['type']> = {
  pd: {
    line: ({ request }, { actor, pd: member }) => {
      const { operation, stores = [] } = wordsOf(request);
      const region = 'region' in request ? request.region : null;
      return {
        glyph: 'pd',
        nodes: [member, ...stores.map(storeNode)],
        parts: rich('<strong>{actor} asked PD</strong> to {operation}', { actor, operation }),
        ...(region === null ? {} : { region, namesRegion: true }),
      };
    },
    mark: ({ request }) => wordsOf(request).mark,
    icon: ({ request }) => wordsOf(request).icon ?? null,
    clause: null,
    button: ({ request }) => wordsOf(request).button ?? t('Change the cluster'),
    whatIf: null,
  },
};

interface RequestWords {
  /** The request as an infinitive phrase, such as `scatter Region 5`. */
  readonly operation: string;
  /** A short label, such as `R5 lead to S2`. */
  readonly mark: string;
  readonly stores?: readonly StoreId[];
  /** The label of the request's button in a generated lesson. It names no Region, because the ID may differ in the lesson. */
  readonly button?: string;
  readonly icon?: CommandIcon;
}

/** Selects the `PdCommand` variant whose `type` includes `Type`. */
type RequestOfType<Type, Request = PdCommand> = Request extends { readonly type: infer Types }
  ? Type extends Types
    ? Request
    : never
  : never;

type RequestTable = {
  readonly [Type in PdCommand['type']]: (request: RequestOfType<Type>) => RequestWords;
};

const name = (id: StoreId): string => nodeName(storeNode(id));

const REQUESTS: RequestTable = {
  'transfer-pd-leader': ({ member }) =>
    member === null
      ? { operation: t('change its leader'), mark: t('PD resigns'), button: t('Move a leader') }
      : {
          operation: t('make {member} its leader', { member: member.toUpperCase() }),
          mark: t('PD lead to {member}', { member: member.toUpperCase() }),
          button: t('Move a leader'),
        },
  'transfer-leader': ({ region, store }) => ({
    operation: t('make {store} the leader of Region {region}', { store: name(store), region }),
    mark: t('R{region} lead to {store}', { region, store: name(store) }),
    button: t('Move a leader'),
    stores: [store],
  }),
  'add-peer': ({ region, store }) => ({
    operation: t('add a replica of Region {region} on {store}', { region, store: name(store) }),
    mark: `R${region} +S${store}`,
    stores: [store],
  }),
  'add-learner': ({ region, store }) => ({
    operation: t('add a learner of Region {region} on {store}', { region, store: name(store) }),
    mark: t('R{region} + learner {store}', { region, store: name(store) }),
    stores: [store],
  }),
  'remove-peer': ({ region, store }) => ({
    operation: t('remove the replica of Region {region} on {store}', {
      region,
      store: name(store),
    }),
    mark: `R${region} −S${store}`,
    stores: [store],
  }),
  'transfer-peer': ({ region, from, to }) => ({
    operation: t('move the replica of Region {region} from {from} to {to}', {
      region,
      from: name(from),
      to: name(to),
    }),
    mark: t('R{region} {from} to {to}', { region, from: name(from), to: name(to) }),
    stores: [from, to],
  }),
  'transfer-region': ({ region, peers }) => ({
    operation: t('have Region {region} on {stores}', {
      region,
      stores: listed(peers.map(({ store, role }) => `${name(store)} (${role})`)),
    }),
    mark: t('R{region} to {stores}', {
      region,
      stores: peers.map(({ store }) => name(store)).join(' '),
    }),
    stores: peers.map(({ store }) => store),
  }),
  'split-region': (request) => ({
    operation: splitWords(request),
    mark: request.region === null ? t('split') : t('split R{region}', { region: request.region }),
    button: t('Split a Region'),
    icon: 'cut',
  }),
  'merge-region': ({ region, target }) => ({
    operation: t('merge Region {region} into Region {target}', { region, target }),
    mark: t('merge R{region}', { region }),
    button: t('Merge two Regions'),
    icon: 'merge',
  }),
  'scatter-region': ({ region }) => ({
    operation: t('scatter Region {region}', { region }),
    mark: t('scatter R{region}', { region }),
  }),
  'remove-operator': ({ region }) => ({
    operation: t('cancel its operator on Region {region}', { region }),
    mark: t('R{region} cancel', { region }),
  }),
  'remove-failed-stores': ({ stores }) => ({
    operation: t(
      'give up {stores} for good, and recover the Regions without {count, plural, one {it} other {them}}',
      { stores: listed(stores.map(name)), count: stores.length },
    ),
    mark: t('recover'),
    stores,
  }),
  'abort-recovery': () => ({ operation: t('abort the unsafe recovery'), mark: t('abort') }),
  'delete-store': ({ store }) => ({
    operation: t('move everything off {store}', { store: name(store) }),
    mark: t('drain {store}', { store: name(store) }),
    button: t('Retire a store'),
    stores: [store],
  }),
  'cancel-delete-store': ({ store }) => ({
    operation: t('keep {store} after all', { store: name(store) }),
    mark: t('keep {store}', { store: name(store) }),
    stores: [store],
  }),
  'label-store': ({ store, labels }) => ({
    operation: t('label {store} with {labels}', {
      store: name(store),
      labels: labelsWords(labels),
    }),
    mark: t('label {store}', { store: name(store) }),
    stores: [store],
  }),
  'location-labels': ({ labels }) => ({
    operation:
      labels.length === 0
        ? t('ignore locations when it places replicas')
        : t('spread replicas by {labels}', { labels: listed(labels) }),
    mark: t('location labels'),
  }),
  'isolation-level': ({ label }) => ({
    operation:
      label === ''
        ? t('let replicas of a Region have the same labels')
        : t('keep the replicas of a Region on stores with a different {label}', { label }),
    mark: t('isolation level'),
  }),
  'set-rules': ({ group, rules }) => ({
    operation: t('place replicas by {group}: {rules}', { group, rules: ruleGroupWords({ rules }) }),
    mark: t('rules {group}', { group }),
  }),
  'remove-rules': ({ group }) => ({
    operation: t('drop the placement rules of {group}', { group }),
    mark: t('rules {group}', { group }),
  }),
  'pin-regions': ({ id }) => ({
    operation: t('leave the Regions of {id} where they are', { id }),
    mark: t('label {id}', { id }),
  }),
  'unpin-regions': ({ id }) => ({
    operation: t('move the Regions of {id} again where that helps', { id }),
    mark: t('label {id}', { id }),
  }),
  'store-limit': (request) => ({
    operation: limitWords(request),
    mark: t('store limit'),
    stores: request.store === null ? [] : [request.store],
  }),
  'add-scheduler': ({ name: scheduler, store }) => ({
    operation:
      store === null
        ? t('start {scheduler}', { scheduler })
        : t('start {scheduler} for {store}', { scheduler, store: name(store) }),
    mark: t('scheduler'),
    stores: store === null ? [] : [store],
  }),
  'remove-scheduler': ({ name: scheduler, store }) => ({
    operation:
      store === null
        ? t('stop {scheduler}', { scheduler })
        : t('stop {scheduler} for {store}', { scheduler, store: name(store) }),
    mark: t('scheduler'),
    stores: store === null ? [] : [store],
  }),
  'pause-scheduler': ({ name: scheduler, duration: time }) => ({
    operation: t('pause {scheduler} for {time}', { scheduler, time: duration(time) }),
    mark: t('scheduler'),
  }),
  'resume-scheduler': ({ name: scheduler }) => ({
    operation: t('resume {scheduler}', { scheduler }),
    mark: t('scheduler'),
  }),
};

const wordsOf = (request: PdCommand): RequestWords =>
  (REQUESTS[request.type] as (request: PdCommand) => RequestWords)(request);

function splitWords({ region, keys }: RequestOfType<'split-region'>): string {
  if (keys.length === 0)
    return region === null ? t('split the Region') : t('split Region {region}', { region });
  const key = fewKeys(keys, printable);
  return region === null
    ? t('split the Region at {key}', { key })
    : t('split Region {region} at {key}', { region, key });
}

function limitWords({ store, limit, rate }: RequestOfType<'store-limit'>): string {
  const replicas =
    rate === null
      ? t('any number of replicas')
      : t('at most {rate, plural, one {# replica} other {# replicas}}', { rate });
  const stores = store === null ? t('each store') : name(store);
  if (limit === 'add-peer') return t('add {replicas} a minute on {stores}', { replicas, stores });
  if (limit === 'remove-peer')
    return t('remove {replicas} a minute on {stores}', { replicas, stores });
  return t('add or remove {replicas} a minute on {stores}', { replicas, stores });
}
