// An operator challenge to restart one store at a time, moving its leaders away first.

import { defineScene } from '../../scenes/scene-format.ts';
import { APPLICATION, ONLY_STORES, SMALL_REGIONS, THREE_REGIONS } from './cluster.ts';

const evictAndRestart = (store: string): string[] => [
  `scheduler add evict-leader-scheduler ${store}`,
  `wait until {store('${store}').leads.length == 0 && operators().length == 0}`,
  `kill ${store}`,
  'wait 500ms',
  `restart ${store}`,
  'wait 1s',
  `scheduler remove evict-leader-scheduler ${store}`,
];

export const rollingRestart = defineScene({
  id: 'rolling-restart',
  title: 'Restart every store',
  minutes: 8,
  seed: 1,
  cluster: { stores: 3, config: SMALL_REGIONS },
  picture: 'stores',
  script: [
    {
      ...THREE_REGIONS,
      highlight: ['store:s1', 'store:s2', 'store:s3'],
      title: 'An upgrade is due.',
      say: '[S1](store:s1), [S2](store:s2) and [S3](store:s3) hold three Regions. Each store must be restarted once, while the application keeps running.',
    },
    {
      id: 'briefing',
      do: APPLICATION,
      until: '500ms',
      highlight: ['client:c1'],
      title: 'Requests cannot wait for an election.',
      say: 'The application, [c1](client:c1), gives up on a request after one second, and an election takes longer. Every Region needs a leader throughout the upgrade.',
    },
  ],
  challenge: {
    task: 'Restart every store with no failed write.',
    solved: 'Three restarts, and no request failed.',
    because:
      'A leader that hands over needs no election timeout, and two of three replicas are a majority. TiUP upgrades a cluster in the same way: evict, restart, remove the scheduler, next store.',
    goals: [
      ...['s1', 's2', 's3'].map((store) => ({
        text: `${store.toUpperCase()} was restarted, and runs`,
        when: `seen('node/killed', e => e.node == '${store}') && store('${store}').up`,
        end: true as const,
      })),
      {
        text: 'No store is left evicted',
        when: "!schedulers().some(s => s.name == 'evict-leader-scheduler')",
        end: true,
      },
    ],
    never: [
      ONLY_STORES,
      {
        text: 'That store still led a Region. Its requests would have to wait for an election.',
        when: "last('node/killed').t == now && regions().some(r => r.leader == null && r.candidates.length == 0)",
      },
      {
        text: 'Two stores were down at once, so no Region had a majority.',
        when: "last('node/killed').t == now && stores().filter(s => !s.up).length > 1",
      },
      {
        text: 'A request failed, or took more than a second.',
        when: "client('c1').open.some(o => now - o.started > 1000) || seen('client/op-ended', e => e.outcome.status != 'ok')",
      },
    ],
    allow: ['kill', 'restart', 'scheduler', 'operator'],
    hints: [
      'A store that leads no Region can stop without an election. One of PD’s schedulers moves a store’s leaders away.',
      'Run “scheduler add evict-leader-scheduler s1”, and wait until “store” shows 0 leaders for S1.',
      'Kill and restart S1, and run “scheduler remove evict-leader-scheduler s1”. Then do the same for the next store.',
    ],
    solution: [['s1', 's2', 's3'].flatMap(evictAndRestart)],
    wrong: [
      ['kill s1', 'restart s1', 'kill s2', 'restart s2', 'kill s3', 'restart s3'],
      ['kill c1'],
    ],
  },
});
