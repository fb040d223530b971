// Defines the event list text and short labels for Raft commands: elections, timers and admin requests.

import { byType, type ByType } from '../../../base/by-type.ts';
import { printable } from '../../../base/printable.ts';
import { rich, t } from '../../../language/translate.ts';
import type { ReplicaCommand } from '../../../sim/commands/raft.ts';
import { storeNode } from '../../../tikv/ids.ts';
import type { AdminRequest, RequestedChange } from '../../../tikv/raftstore/admin-command.ts';
import { keyOfBound } from '../../../tikv/raftstore/key-space.ts';
import { listed, nodeName, nodeNames } from '../../state/format.ts';
import { LINE_ONLY, type WordsTable } from './words-table.ts';
import { fewKeys } from '../clients/request-words.ts';

export const raftCommands: WordsTable<ReplicaCommand['type']> = {
  campaign: {
    line: ({ node }, { actor }) =>
      rich('<strong>{actor} made {store} start an election</strong>', {
        actor,
        store: nodeName(node),
      }),
    mark: ({ node }) => t('campaign {store}', { store: nodeName(node) }),
    icon: null,
    clause: null,
    button: () => t('Start an election'),
    whatIf: null,
  },
  admin: {
    line: ({ node, request }, { actor }) => [
      { text: byType(REQUESTS, request, actor, nodeName(node)), tone: 'strong' },
    ],
    mark: ({ request }) => byType(MARKS, request),
    icon: ({ request }) => (request.type === 'split' ? 'cut' : null),
    clause: null,
    button: ({ request }) =>
      request.type === 'transfer-leader' ? t('Move a leader') : t('Change the cluster'),
    whatIf: null,
  },
  'set-timer': {
    line: ({ timers }, { actor }) => {
      const nodes = timers.map(([node]) => node);
      return rich(
        '<strong>{actor} set the election {count, plural, one {timer} other {timers}} of {stores}</strong>',
        { actor, count: nodes.length, stores: nodeNames(nodes) },
      );
    },
    mark: ({ timers: [first, ...others] }) =>
      first === undefined || others.length > 0
        ? t('set timers')
        : t('set {store}’s timer', { store: nodeName(first[0]) }),
    icon: null,
    ...LINE_ONLY,
  },
};

const storeName = (store: number): string => nodeName(storeNode(store));

const REQUESTS: ByType<AdminRequest, string, [actor: string, store: string]> = {
  'compact-log': ({ index }, actor, store) =>
    index === null
      ? t('{actor} asked {store} to compact its log', { actor, store })
      : t('{actor} asked {store} to compact its log up to entry {index}', { actor, store, index }),
  'transfer-leader': ({ to }, actor, store) =>
    t('{actor} asked {store} to transfer its leadership to {heir}', {
      actor,
      store,
      heir: storeName(to),
    }),
  'consistency-check': (_, actor, store) =>
    t('{actor} asked {store} to check that all replicas are the same', { actor, store }),
  'request-snapshot': (_, actor, store) =>
    t('{actor} asked {store} to request a snapshot from its leader', { actor, store }),
  split: ({ keys: bounds, policy }, actor, store) => {
    if (policy !== 'usekey')
      return t('{actor} asked {store} to split its Region in the middle', { actor, store });
    const keys = fewKeys(bounds, (bound) => `"${printable(keyOfBound(bound)?.key ?? '')}"`);
    return t('{actor} asked {store} to split its Region at {keys}', { actor, store, keys });
  },
  'change-peer': ({ changes }, actor, store) => {
    if (changes.length === 0)
      return t('{actor} asked {store} to leave the joint configuration', { actor, store });
    const operations = listed(changes.map((each) => CHANGES[each.do](storeName(each.store))));
    return t('{actor} asked {store} to {operations}', { actor, store, operations });
  },
};

const MARKS: ByType<AdminRequest, string> = {
  'compact-log': () => t('compact'),
  'transfer-leader': ({ to }) => t('lead to {store}', { store: storeName(to) }),
  'consistency-check': () => t('check'),
  'request-snapshot': () => t('snapshot'),
  split: () => t('split'),
  'change-peer': ({ changes }) =>
    changes.length === 0
      ? t('leave joint')
      : changes.map((each) => CHANGE_MARKS[each.do](storeName(each.store))).join(' '),
};

type ChangeTable = Readonly<Record<RequestedChange['do'], (store: string) => string>>;

const addVoter = (store: string): string => t('add {store} as a voter', { store });

/** Describes each membership change as an infinitive phrase, so that several can be listed in one sentence. */
const CHANGES: ChangeTable = {
  join: addVoter,
  'add-peer': addVoter,
  'add-learner': (store) => t('add {store} as a learner', { store }),
  promote: (store) => t('promote {store} to a voter', { store }),
  demote: (store) => t('demote {store} to a learner', { store }),
  'remove-peer': (store) => t('remove the replica on {store}', { store }),
};

const CHANGE_MARKS: ChangeTable = {
  join: (store) => `+${store}`,
  'add-peer': (store) => `+${store}`,
  'add-learner': (store) => t('+ learner {store}', { store }),
  promote: (store) => t('promote {store}', { store }),
  demote: (store) => t('demote {store}', { store }),
  'remove-peer': (store) => `−${store}`,
};
