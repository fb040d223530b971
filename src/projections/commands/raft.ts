// Elections, timers, and what a replica is asked.

import { byType, type ByType } from '../../base/by-type.ts';
import type { RaftCommand } from '../../sim/commands/raft.ts';
import { storeNode } from '../../tikv/ids.ts';
import type { AdminRequest, WantedChange } from '../../tikv/raftstore/admin-command.ts';
import { keyOfBound } from '../../tikv/raftstore/key-space.ts';
import { mending } from '../words/event-line.ts';
import { listed, nodeName, nodeNames } from '../state/format.ts';
import { strong } from '../words/line.ts';
import { asks, type WordsTable } from './table.ts';

const history = (): string =>
  'The replicas have moved on since, and their history cannot be undone.';

export const raft: WordsTable<RaftCommand['type']> = {
  campaign: {
    line: ({ node }) =>
      mending('start', [node], strong(`You made ${nodeName(node)} start an election`)),
    mark: ({ node }) => asks(`campaign ${nodeName(node)}`),
    back: history,
  },
  admin: {
    line: ({ node, request }) =>
      mending(
        'start',
        [node],
        strong(`You asked ${nodeName(node)} ${byType(REQUESTS, request)[0]}`),
      ),
    mark: ({ request }) => asks(byType(REQUESTS, request)[1]),
    back: history,
  },
  'set-timer': {
    line: ({ timers }) => {
      const nodes = timers.map(([node]) => node);
      const what = nodes.length === 1 ? 'timer' : 'timers';
      return mending('start', nodes, strong(`You set the election ${what} of ${nodeNames(nodes)}`));
    },
    mark: () => asks('timers'),
    back: history,
  },
};

const storeName = (store: number): string => nodeName(storeNode(store));

/** After `You asked S1`, and in a word or two: `+S4`, `lead to S2`. */
const REQUESTS: ByType<AdminRequest, readonly [words: string, mark: string]> = {
  'compact-log': ({ index }) => [
    `to compact its log${index === null ? '' : ` up to entry ${index}`}`,
    'compact',
  ],
  'transfer-leader': ({ to }) => [
    `to transfer its leadership to ${storeName(to)}`,
    `lead to S${to}`,
  ],
  'consistency-check': () => ['to check that all replicas are the same', 'check'],
  'request-snapshot': () => ['to request a snapshot from its leader', 'snapshot'],
  split: ({ keys, policy }) => {
    const at = listed(keys.map((bound) => `"${keyOfBound(bound)?.key ?? ''}"`));
    return [`to split its Region ${policy === 'usekey' ? `at ${at}` : 'in the middle'}`, 'split'];
  },
  'change-peer': ({ changes }) =>
    changes.length === 0
      ? ['to leave the joint configuration', 'leave joint']
      : [
          `to ${listed(changes.map((change) => CHANGES[change.do](storeName(change.store))))}`,
          changes.map((change) => `${MEMBER_SIGNS[change.do]}S${change.store}`).join(' '),
        ],
};

const join = (store: string): string => `add ${store} as a voter`;

const CHANGES: Readonly<Record<WantedChange['do'], (store: string) => string>> = {
  join,
  'add-peer': join,
  'add-learner': (store) => `add ${store} as a learner`,
  promote: (store) => `promote ${store} to a voter`,
  demote: (store) => `demote ${store} to a learner`,
  'remove-peer': (store) => `remove the replica on ${store}`,
};

const MEMBER_SIGNS: Readonly<Record<WantedChange['do'], string>> = {
  join: '+',
  'add-peer': '+',
  'add-learner': '+ learner ',
  promote: 'promote ',
  demote: 'demote ',
  'remove-peer': '−',
};
