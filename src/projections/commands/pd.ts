// What PD is asked. The answer, or the refusal, is an event of PD's own.

import { textOf } from '../../base/bytes.ts';
import type { AskPd } from '../../sim/commands/pd.ts';
import { storeNode, type StoreId } from '../../tikv/ids.ts';
import type { PdCommand } from '../../tikv/pd/command.ts';
import { pdNode } from '../facts/pd-group.ts';
import { mending } from '../words/event-line.ts';
import { duration, listed, nodeName, plural } from '../state/format.ts';
import { strong } from '../words/line.ts';
import { ruleGroupWords } from '../words/operator-words.ts';
import { asks, notTakenBack, type WordsTable } from './table.ts';

export const pd: WordsTable<AskPd['type']> = {
  pd: {
    line: ({ request }, world) => {
      const { does, stores = [] } = wordsOf(request);
      const nodes = [pdNode(world), ...stores.map(storeNode)];
      const line = mending('start', nodes, strong('You asked PD'), ` to ${does}`);
      const region = 'region' in request ? request.region : null;
      return { ...line, glyph: 'pd', ...(region === null ? {} : { region }) };
    },
    mark: ({ request }) => asks(wordsOf(request).mark),
    back: notTakenBack,
  },
};

interface RequestWords {
  /** After `You asked PD to`. */
  readonly does: string;
  /** In a word or two: `R5 lead to S2`. */
  readonly mark: string;
  readonly stores?: readonly StoreId[];
}

/** The member of the union that can have this type. */
type Of<Type, Request = PdCommand> = Request extends { readonly type: infer Types }
  ? Type extends Types
    ? Request
    : never
  : never;

type RequestTable = {
  readonly [Type in PdCommand['type']]: (request: Of<Type>) => RequestWords;
};

const name = (id: StoreId): string => nodeName(storeNode(id));

const REQUESTS: RequestTable = {
  'transfer-pd-leader': ({ member }) => ({
    does: member === null ? 'change its leader' : `make ${member.toUpperCase()} its leader`,
    mark: member === null ? 'PD resigns' : `PD lead to ${member.toUpperCase()}`,
  }),
  'transfer-leader': ({ region, store }) => ({
    does: `make ${name(store)} the leader of Region ${region}`,
    mark: `R${region} lead to S${store}`,
    stores: [store],
  }),
  'add-peer': ({ region, store }) => ({
    does: `add a replica of Region ${region} on ${name(store)}`,
    mark: `R${region} +S${store}`,
    stores: [store],
  }),
  'add-learner': ({ region, store }) => ({
    does: `add a learner of Region ${region} on ${name(store)}`,
    mark: `R${region} + learner S${store}`,
    stores: [store],
  }),
  'remove-peer': ({ region, store }) => ({
    does: `remove the replica of Region ${region} on ${name(store)}`,
    mark: `R${region} −S${store}`,
    stores: [store],
  }),
  'transfer-peer': ({ region, from, to }) => ({
    does: `move the replica of Region ${region} from ${name(from)} to ${name(to)}`,
    mark: `R${region} S${from} to S${to}`,
    stores: [from, to],
  }),
  'transfer-region': ({ region, peers }) => ({
    does: `have Region ${region} on ${listed(peers.map(({ store, role }) => `${name(store)} (${role})`))}`,
    mark: `R${region} to ${peers.map(({ store }) => `S${store}`).join(' ')}`,
    stores: peers.map(({ store }) => store),
  }),
  'split-region': ({ region, keys: [key] }) => ({
    does: `split ${region === null ? 'the Region' : `Region ${region}`}${key === undefined ? '' : ` at ${textOf(key)}`}`,
    mark: region === null ? 'split' : `split R${region}`,
  }),
  'merge-region': ({ region, target }) => ({
    does: `merge Region ${region} into Region ${target}`,
    mark: `merge R${region}`,
  }),
  'scatter-region': ({ region }) => ({
    does: `scatter Region ${region}`,
    mark: `scatter R${region}`,
  }),
  'remove-operator': ({ region }) => ({
    does: `cancel its operator on Region ${region}`,
    mark: `R${region} cancel`,
  }),
  'remove-failed-stores': ({ stores }) => ({
    does: `give up ${listed(stores.map(name))} for good, and recover the Regions without ${stores.length === 1 ? 'it' : 'them'}`,
    mark: 'recover',
    stores,
  }),
  'abort-recovery': () => ({ does: 'abort the unsafe recovery', mark: 'abort' }),
  'delete-store': ({ store }) => ({
    does: `move everything off ${name(store)}`,
    mark: `drain S${store}`,
    stores: [store],
  }),
  'cancel-delete-store': ({ store }) => ({
    does: `keep ${name(store)} after all`,
    mark: `keep S${store}`,
    stores: [store],
  }),
  'label-store': ({ store, labels }) => ({
    does: `label ${name(store)} with ${labels.map(({ key, value }) => `${key} ${value}`).join(', ')}`,
    mark: `label S${store}`,
    stores: [store],
  }),
  'location-labels': ({ labels }) => ({
    does:
      labels.length === 0
        ? 'ignore locations when it places replicas'
        : `spread replicas by ${listed(labels)}`,
    mark: 'location labels',
  }),
  'isolation-level': ({ label }) => ({
    does:
      label === ''
        ? 'let replicas of a Region have the same labels'
        : `keep the replicas of a Region on stores with a different ${label}`,
    mark: 'isolation level',
  }),
  'set-rules': ({ group, rules }) => ({
    does: `place replicas by ${group}: ${ruleGroupWords({ rules })}`,
    mark: `rules ${group}`,
  }),
  'remove-rules': ({ group }) => ({
    does: `drop the placement rules of ${group}`,
    mark: `rules ${group}`,
  }),
  'pin-regions': ({ id }) => ({
    does: `leave the Regions of ${id} where they are`,
    mark: `label ${id}`,
  }),
  'unpin-regions': ({ id }) => ({
    does: `move the Regions of ${id} again where that helps`,
    mark: `label ${id}`,
  }),
  'store-limit': ({ store, limit, rate }) => {
    const what = { 'add-peer': 'add', 'remove-peer': 'remove', both: 'add or remove' }[
      limit ?? 'both'
    ];
    const most = rate === null ? 'any number of replicas' : `at most ${plural(rate, 'replica')}`;
    return {
      does: `${what} ${most} a minute on ${store === null ? 'each store' : name(store)}`,
      mark: 'store limit',
      ...(store === null ? {} : { stores: [store] }),
    };
  },
  'add-scheduler': ({ name: scheduler, store }) => ({
    does: `start ${scheduler}${store === null ? '' : ` for ${name(store)}`}`,
    mark: 'scheduler',
    ...(store === null ? {} : { stores: [store] }),
  }),
  'remove-scheduler': ({ name: scheduler, store }) => ({
    does: `stop ${scheduler}${store === null ? '' : ` for ${name(store)}`}`,
    mark: 'scheduler',
    ...(store === null ? {} : { stores: [store] }),
  }),
  'pause-scheduler': ({ name: scheduler, duration: time }) => ({
    does: `pause ${scheduler} for ${duration(time)}`,
    mark: 'scheduler',
  }),
  'resume-scheduler': ({ name: scheduler }) => ({
    does: `resume ${scheduler}`,
    mark: 'scheduler',
  }),
};

const wordsOf = (request: PdCommand): RequestWords =>
  (REQUESTS[request.type] as (request: PdCommand) => RequestWords)(request);
