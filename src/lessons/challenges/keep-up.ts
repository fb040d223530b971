// Three challenges in which the cluster cannot keep up, each for a different reason. They share the same task and
// commands, so only the measurements show which fix is needed. The student cannot change the load or a setting.

import { defineScene, type SceneSource } from '../../scenes/scene-format.ts';
import { STILL_PD } from '../scenes/accounts.ts';
import { BUSY_STORES, PUT_EVERYONE, SPLIT_UNEVENLY, splitEvenly } from '../scenes/busy-stores.ts';

interface Case {
  readonly id: string;
  readonly title: string;
  /** Introduces the case without giving away its bottleneck. */
  readonly briefing: string;
  readonly config?: Readonly<Record<string, number>>;
  readonly split: string;
  readonly load: string;
  readonly because: string;
  readonly hint: string;
  readonly solution: readonly string[];
}

const sceneOf = ({ id, title, briefing, config, split, load, ...answer }: Case): SceneSource =>
  defineScene({
    id,
    title,
    minutes: 3,
    seed: 1,
    cluster: { stores: 3, config: { ...BUSY_STORES, ...config } },
    picture: 'load',
    steer: [{ electionTimeout: { s1: '1100ms', s2: '1900ms', s3: '1900ms' } }],
    script: [
      {
        id: 'data',
        do: PUT_EVERYONE,
        until: 'op(1).ended && quiet()',
        title: 'You take over a cluster.',
        say: 'Three stores hold a hundred keys, and each store can serve 25 requests a second. Next, the keys go into several Regions and the clients arrive.',
      },
      {
        id: 'briefing',
        do: [split, load],
        until: '9s',
        bind: { $wanted: 'round(traffic().wanted)', $done: 'round(traffic().done)' },
        expect: ['$done < 0.85 * $wanted'],
        title: briefing,
        say: 'At the start, the clients wanted {{$wanted}} requests a second and got {{$done}}. Find the bottleneck before you act.',
      },
    ],
    challenge: {
      task: 'Make the cluster keep up.',
      solved: 'The cluster keeps up.',
      because: answer.because,
      goals: [
        {
          text: 'Over 5 seconds, 95% of the wanted requests get done, typically within 0.4 s',
          when: 'traffic(5).done > 0 && traffic(5).done >= 0.95 * traffic(5).wanted && traffic(5).median <= 400',
        },
      ],
      allow: ['split', 'transfer-leader', 'join'],
      budget: { actions: 3, time: '180s' },
      hints: ['Is one store full, or are all of them? What fills it?', answer.hint],
      solution: [answer.solution],
    },
  });

export const KEEP_UP: readonly SceneSource[] = [
  sceneOf({
    id: 'keep-up',
    title: 'Keep up: case 1',
    briefing: 'This cluster serves a catalog.',
    split: SPLIT_UNEVENLY,
    load: 'load traffic 40/s --reads 100',
    because:
      'One Region got more reads than any store can serve, so moving it could not help. Its parts can have their leaders on different stores.',
    hint: 'Compare the Regions. Could any one store serve the busiest?',
    solution: ['split lea'],
  }),
  sceneOf({
    id: 'keep-up-2',
    title: 'Keep up: case 2',
    briefing: 'The second cluster records orders.',
    split: splitEvenly(6),
    load: 'load traffic 48/s',
    because:
      'With three stores and three replicas, every store had to serve or copy every write. With more stores than replicas, each handles only some of the writes.',
    hint: 'Every write keeps three replicas busy. Does any store have time to spare?',
    solution: ['join s4', 'join s5', 'join s6'],
  }),
  sceneOf({
    id: 'keep-up-3',
    title: 'Keep up: case 3',
    briefing: 'The last cluster serves user profiles.',
    config: { ...STILL_PD, 'schedule.hot-region-schedule-limit': 0 },
    split: splitEvenly(4),
    load: 'load traffic 44/s --reads 100',
    because:
      'PD’s balancing was off, so S1 led every Region and served every read. The other stores already had the data, and only needed to lead some Regions.',
    hint: 'Which replica of a Region serves its reads? PD’s balancing is off in this cluster.',
    solution: ['transfer-leader r1 s2', 'transfer-leader r1005 s3'],
  }),
];
