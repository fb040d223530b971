// A lesson on scaling out. Three stores are overloaded, a fourth joins, and PD moves replicas until they share the work.

import { defineScene } from '../../scenes/scene-format.ts';
import { BUSY_STORES, PUT_EVERYONE } from './busy-stores.ts';

const LONGEST_WAIT = 'round(max(stores().map(s => cpu(s.id, 3).waited)))';

export const storeJoins = defineScene({
  id: 'store-joins',
  title: 'How does a new store get its data?',
  minutes: 4,
  seed: 2,
  cluster: {
    stores: 3,
    config: {
      ...BUSY_STORES,
      'coprocessor.region-split-keys': 25,
      'coprocessor.region-max-keys': 30,
      // Move one replica at a time, so that the student can follow along.
      'schedule.region-schedule-limit': 1,
    },
  },
  steer: [{ electionTimeout: { s1: '1100ms', s2: '1900ms', s3: '1900ms' } }],
  picture: 'load',
  script: [
    {
      id: 'three',
      do: [...PUT_EVERYONE, 'load traffic 44/s'],
      until: '10s',
      bind: {
        $count: 'regions().length',
        $wanted: 'round(traffic(3).wanted)',
        $before: 'traffic(1).done',
        $typical: 'round(traffic(1).median)',
        $slow: LONGEST_WAIT,
      },
      expect: [
        'stores().every(s => s.regions.length == $count)',
        'max($before, traffic(3).done) < 0.9 * $wanted',
      ],
      highlight: ['mark:queue'],
      title: 'Three stores cannot keep up.',
      say: 'Clients want {{$wanted}} writes a second, but only {{$before}} get done. Each dot is a waiting write. A typical one takes {{$typical}} ms, but those in [the longest queue](mark:queue) wait {{$slow}} ms.',
    },
    {
      id: 'busy',
      expect: ['stores().every(s => cpu(s.id, 3).busy > 0.9 && cpu(s.id, 3).copied > 0)'],
      highlight: ['mark:busy'],
      title: 'Every store works on every write.',
      say: 'A Region’s leader serves a write, and both followers copy it. Each store holds all {{$count}} Regions, so all three are [busy](mark:busy) nearly all the time. They need help.',
    },
    {
      id: 'joined',
      action: { label: 'Add a fourth store' },
      do: ['join s4'],
      until: "stores().some(s => s.id == 's4' && s.up && s.pd == 'Up')",
      within: '10s',
      expect: [
        "store('s4').regions.length == 0",
        "['s1', 's2', 's3'].every(s => store(s).regions.length == regions().length)",
      ],
      highlight: ['store:s4'],
      title: 'An empty store cannot help.',
      say: 'A store works only for the Regions that it holds, and [S4](store:s4) holds none. It stays idle until some replicas move to it. Planning such moves is PD’s second job.',
    },
    {
      id: 'ordered',
      until: "store('s4').regions.length == 1",
      bind: { $moved: "store('s4').regions.at(0)" },
      expect: [
        "!region($moved).voters.includes('s4')",
        "last('pd/operator-created', e => e.operator.regionId == $moved) != null",
      ],
      highlight: ['store:s4', 'region:r{{$moved}}'],
      title: 'PD picks a replica to move.',
      say: 'First, [Region {{$moved}}](region:r{{$moved}}) gets an extra replica on [S4](store:s4). It starts as a learner: it has no vote, so no write waits for it.',
    },
    {
      id: 'filled',
      ask: {
        question: 'Who sends the data to S4?',
        options: [
          { id: 'leader', text: 'The leader of that Region' },
          {
            id: 'pd',
            text: 'PD, which chose the move',
            why: 'PD only knows where the data is. So the leader, [{{$sender}}](store:{{$sender}}), sends [S4](store:s4) a snapshot: a copy of all the Region’s data.',
          },
        ],
        answer: "last('raft/snapshot-restored', e => e.node == 's4') == null ? 'pd' : 'leader'",
        rule: 'PD plans, and the leaders of the Regions carry it out.',
      },
      until: "seen('raft/snapshot-restored', e => e.node == 's4')",
      within: '20s',
      bind: { $sender: 'leader($moved)' },
      expect: ["last('raft/snapshot-sent').node == $sender"],
      highlight: ['store:s4', 'store:{{$sender}}', 'region:r{{$moved}}'],
      title: 'The Region’s leader does.',
      say: '[{{$sender}}](store:{{$sender}}) leads Region {{$moved}}, so it is the one to send [S4](store:s4) a snapshot: a copy of all that Region’s data. Writes go on meanwhile, and S4 gets those from the log.',
    },
    {
      id: 'changed',
      until:
        "region($moved).stores.length == 3 && region($moved).stores.includes('s4') && operators().every(o => o.region != $moved)",
      bind: { $left: 'stores().find(s => !s.regions.includes($moved)).id' },
      expect: ["region($moved).voters.includes('s4')"],
      highlight: ['region:r{{$moved}}'],
      title: 'S4 takes {{$left}}’s place.',
      say: 'With the data in place, S4 becomes a follower. Only then does {{$left}} delete its replica, so [Region {{$moved}}](region:r{{$moved}}) never has fewer than three.',
    },
    {
      id: 'even',
      until:
        "operators().length == 0 && now > last('pd/operator-ended').t + 4000 && traffic(1).done == $wanted && stores().every(s => cpu(s.id, 1).busy < 0.97)",
      within: '40s',
      bind: { $after: 'traffic(1).done', $fast: LONGEST_WAIT },
      expect: [
        'stores().every(s => s.regions.length == 3 && s.leads.length == 1)',
        'traffic(3).done >= 0.95 * $wanted && $fast < $slow / 4',
        'traffic(60).failed == 0',
      ],
      highlight: ['store:s4', 'pd'],
      title: 'Four stores share the work, and keep up.',
      say: '[PD](pd) went on until [S4](store:s4) had its share of replicas and leaders. Now {{$after}} writes a second get done instead of {{$before}}. Even the longest queue adds only {{$fast}} ms to a write’s time, not {{$slow}} ms.',
    },
  ],
});
