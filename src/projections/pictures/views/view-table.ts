// The registry of all views, and of the names that lessons, demos and URLs use for them. All these names are stored or
// public. This half of the registry needs no DOM. The components are in `ui/views/view-components.tsx`.
// (architecture.md#adding-a-view)

import { t } from '../../../language/translate.ts';
import type { ViewMenuEntry, ViewRow } from './view-row.ts';

const KEYS_VIEW = {
  family: 'keys',
  namedIn: 'lessons',
  manual: 'views.md#keys',
} as const;

const WITH_TOPIC = { namedIn: 'lessons', isLarge: true, isWhole: true } as const;

/** Builds a figure's registry entry. The rest of its definition is in `figures/`, outside the initial bundle. */
const figure = <Name extends string>(name: Name, entry: () => ViewMenuEntry) =>
  ({
    family: 'figure',
    namedIn: 'lessons',
    address: name,
    manual: `views.md#${name}`,
    entry,
  }) as const;

/** All views, in tab and menu order. */
export const VIEWS = {
  logs: {
    ...figure('logs', () => ({
      label: t('Logs'),
      title: t('Figure: each replica’s log, and what is committed'),
    })),
    aliases: {
      reads: { namedIn: 'lessons', about: () => t('what a read waits for'), parts: ['read'] },
    },
  },
  election: figure('election', () => ({
    label: t('Election'),
    title: t('Figure: the timers and votes of an election'),
  })),
  majority: figure('majority', () => ({
    label: t('Majority'),
    title: t('Figure: who saved the last write, and who voted'),
  })),
  timestamps: figure('timestamps', () => ({
    label: t('Timestamps'),
    title: t('Figure: the timestamps that PD gave out'),
  })),
  race: figure('race', () => ({
    label: t('Race'),
    title: t('Figure: transactions that want the same key'),
  })),
  merge: figure('merge', () => ({
    label: t('Merge'),
    title: t('Figure: who serves each key in a merge or a split'),
  })),
  freshness: figure('freshness', () => ({
    label: t('Freshness'),
    title: t('Figure: which moments each replica can read alone'),
  })),
  ring: {
    family: 'cluster',
    namedIn: 'demos',
    address: 'region',
    manual: 'views.md#cluster',
    entry: () => ({
      label: t('One Region'),
      title: t('Cluster: one Region’s column, opened wide'),
    }),
    tab: { icon: 'stage', digit: 1 },
    aliases: {
      auto: {
        namedIn: 'demos',
        about: () => t('`cluster`, or `keys` during transactions'),
        isLarge: true,
        pins: 'in-use',
      },
      cards: {
        namedIn: 'lessons',
        about: () => t('a ring of large cards without logs, until the first split'),
        isLarge: true,
        isPlain: true,
      },
      answers: {
        namedIn: 'lessons',
        about: () => t('`cards` with each client’s answer in large type'),
        isLarge: true,
        isPlain: true,
        isBrisk: true,
        topic: 'answers',
      },
      sides: {
        namedIn: 'lessons',
        about: () => t('the two sides of a partition'),
        hasSides: true,
      },
    },
  },
  weave: {
    family: 'cluster',
    namedIn: 'demos',
    address: 'regions',
    manual: 'views.md#cluster',
    entry: () => ({
      label: t('All Regions'),
      title: t('Cluster: all Regions side by side'),
    }),
    tab: { icon: 'panels', digit: 2 },
    aliases: {
      cluster: {
        namedIn: 'lessons',
        about: () => t('a row for each store, and a column for each Region'),
        isWhole: true,
      },
      regions: {
        namedIn: 'lessons',
        about: () => t('the same picture as `cluster`'),
      },
      splits: {
        ...WITH_TOPIC,
        topic: 'sizes',
        about: () => t('the size of each Region'),
        marks: { cut: () => t('the place where a Region will be cut') },
      },
      locks: {
        ...WITH_TOPIC,
        topic: 'locks',
        about: () => t('a transaction’s locks'),
        marks: {
          checks: () => t('what a reader found at each key'),
          records: () => t('the commit and rollback records'),
        },
      },
      zones: {
        ...WITH_TOPIC,
        topic: 'zones',
        about: () => t('the distances between zones'),
        handles: ['power', 'zones'],
      },
      stores: {
        namedIn: 'lessons',
        topic: 'stores',
        about: () => t('replicas without their keys'),
      },
      load: {
        ...WITH_TOPIC,
        topic: 'load',
        about: () => t('the load on each store'),
        marks: {
          queue: () => t('the longest queues'),
          busy: () => t('how busy each store is'),
          rate: () => t('the replicas that serve requests'),
        },
      },
      bank: {
        namedIn: 'lessons',
        about: () => t('the cluster’s accounts'),
        pins: 'given',
        marks: {
          primary: () => t('the account that is the primary'),
          total: () => t('the total that a read returns'),
        },
      },
      keys: {
        namedIn: 'demos',
        about: () => t('transactional keys as accounts'),
        isLarge: true,
        pins: 'given',
      },
    },
  },
  inside: {
    family: 'cluster',
    namedIn: 'lessons',
    address: 'inside',
    manual: 'views.md#inside-a-store',
    about: () => t('one replica’s memory, log and rows'),
    marks: {
      memory: () => t('what is in memory'),
      vote: () => t('the saved term and vote'),
      rows: () => t('the column families'),
      primary: () => t('the words that name a lock’s primary'),
    },
  },
  steps: {
    namedIn: 'lessons',
    address: 'transactions',
    manual: 'transactions.md#send-a-transaction',
    about: () => t('each transaction’s steps, with the keys’ versions and locks'),
    entry: () => ({
      label: t('Transactions'),
      title: t('Transactions: send your own, step by step'),
    }),
    tab: { icon: 'lock', digit: 7 },
    shows: { newest: () => t('only the newest transactions that overlap') },
    marks: { newest: () => t('the row of the newest step') },
  },
  schedule: {
    namedIn: 'lessons',
    manual: 'schedules.md#run-a-schedule',
    about: () => t('the step’s `schedule`'),
  },
  map: {
    ...KEYS_VIEW,
    address: 'keys',
    about: () => t('all keys in order'),
    entry: () => ({ label: t('Keys'), title: t('Keys: all of them in order, with their Regions') }),
    tab: { icon: 'map', digit: 4 },
    handles: ['seek', 'next'],
    marks: {
      range: () => t('each Region’s range'),
      seek: () => t('the field in which a key is sought'),
      asked: () => t('the leaders that the scan asks'),
    },
  },
  versions: {
    ...KEYS_VIEW,
    address: 'versions',
    manual: 'views.md#versions',
    about: () => t('each key’s versions as rows on disk'),
    marks: {
      found: () => t('the version that answers the read'),
      removed: () => t('the versions that garbage collection has removed'),
      seek: () => t('the read’s Seek'),
      bars: () => t('the ruler of timestamps, with each version’s bar'),
      'safe-point': () => t('the safe point'),
    },
  },
  'range-or-hash': {
    ...KEYS_VIEW,
    address: 'range-or-hash',
    about: () => t('the keys beside a cluster that hashes them'),
    marks: {
      range: () => t('the cluster that places keys by range'),
      hash: () => t('the cluster that places keys by hash'),
      asked: () => t('the Regions that the scan asks'),
      busiest: () => t('a Region that gets every new write'),
      scan: () => t('the fields of the scan'),
    },
  },
  'client-map': {
    ...KEYS_VIEW,
    address: 'client-map',
    about: () => t('a client’s cached Regions'),
    marks: {
      epoch: () => t('the epochs of the true Regions'),
      stale: () => t('the cached Regions that are out of date'),
      request: () => t('the newest request'),
      rejection: () => t('a store’s rejection'),
    },
  },
  spacetime: {
    namedIn: 'demos',
    address: 'messages',
    manual: 'views.md#messages',
    entry: () => ({
      label: t('Messages'),
      title: t('Messages: who sent what, and what came first'),
    }),
    tab: { icon: 'zigzag', digit: 5 },
  },
  calls: {
    namedIn: 'demos',
    address: 'calls',
    manual: 'views.md#calls',
    needsProgram: true,
    readsWholeRun: true,
    entry: () => ({
      label: t('Calls'),
      title: t('Calls: what your program asked, and the requests behind it'),
    }),
    tab: { icon: 'console', digit: 6 },
    aliases: {
      program: { namedIn: 'lessons', about: () => t('the calls of an outside program') },
    },
  },
  trace: {
    namedIn: 'lessons',
    address: 'trace',
    manual: 'views.md#trace',
    readsWholeRun: true,
    about: () => t('where an operation’s time went'),
  },
  compare: { manual: 'views.md#commit-paths' },
} as const satisfies Record<string, ViewRow>;
