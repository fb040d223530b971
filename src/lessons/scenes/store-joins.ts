// Three stores cannot keep up. A fourth joins, and PD moves replicas to it until the stores share the work.

import { defineScene } from '../../scenes/scene-format.ts';
import { BUSY_STORES, PUT_EVERYONE } from './busy-stores.ts';

const LONGEST_WAIT = 'round(max(stores().map(s => cpu(s.id, 3).waited)))';

export const storeJoins = defineScene({
  format: 'loom/1',
  id: 'store-joins',
  title: 'How does a new store get its data?',
  minutes: 4,
  seed: 12,
  cluster: {
    stores: 3,
    config: {
      ...BUSY_STORES,
      'coprocessor.region-split-keys': 25,
      'coprocessor.region-max-keys': 30,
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
        $slow: LONGEST_WAIT,
      },
      expect: [
        'stores().every(s => s.regions.length == $count)',
        'max($before, traffic(3).done) < 0.9 * $wanted',
      ],
      highlight: ['store:s1', 'store:s2', 'store:s3'],
      title: 'Three stores cannot keep up.',
      say: '[S1](store:s1), [S2](store:s2) and [S3](store:s3) each hold all {{$count}} Regions, so each works on every write. Clients want {{$wanted}} writes a second. Only {{$before}} get done, and the longest queue takes {{$slow}} ms.',
    },
    {
      id: 'joined',
      do: ['join s4'],
      until: "stores().some(s => s.id == 's4' && s.up && s.pd == 'Up')",
      within: '10s',
      expect: [
        "store('s4').regions.length == 0",
        "['s1', 's2', 's3'].every(s => store(s).regions.length == regions().length)",
      ],
      highlight: ['store:s4', 'pd'],
      title: 'A fourth store joins.',
      say: '[S4](store:s4) starts with an empty disk. [PD](pd) sees that it holds nothing, while the others hold every Region.',
    },
    {
      id: 'ordered',
      until: "store('s4').regions.length == 1",
      within: '30s',
      bind: { $moved: "store('s4').regions.at(0)" },
      expect: ["last('pd/operator-created', e => e.operator.regionId == $moved) != null"],
      highlight: ['store:s4', 'region:r{{$moved}}'],
      title: 'PD picks a Region to move.',
      say: 'PD told the leader of [Region {{$moved}}](region:r{{$moved}}) to add a replica on [S4](store:s4). It starts as a learner: a replica without a vote.',
    },
    {
      id: 'filled',
      ask: {
        question: 'S4 is empty. Who sends it the data of Region {{$moved}}?',
        options: [
          { id: 'leader', text: 'The leader of the Region' },
          {
            id: 'pd',
            text: 'PD',
            note: 'It gave the order',
            why: 'PD only gives orders. It has no data itself, so the leader, [{{$sender}}](store:{{$sender}}), sends [S4](store:s4) a snapshot: a copy of all the Region’s data.',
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
      say: '[{{$sender}}](store:{{$sender}}) sends [S4](store:s4) a snapshot, a copy of all the Region’s data, and log entries after that. No write waits for it, because a learner does not count toward a majority.',
    },
    {
      id: 'changed',
      until: "region($moved).stores.length == 3 && region($moved).stores.includes('s4')",
      within: '30s',
      highlight: ['region:r{{$moved}}'],
      title: 'S4 takes another store’s place.',
      say: 'One change gives S4 a vote and removes another replica. Until it is complete, both the old and the new majority must agree. [Region {{$moved}}](region:r{{$moved}}) has three replicas again.',
    },
    {
      id: 'even',
      until:
        "operators().length == 0 && now > last('pd/operator-ended').t + 4000 && traffic(1).done == $wanted",
      within: '40s',
      bind: { $after: 'traffic(1).done', $fast: LONGEST_WAIT },
      expect: [
        'stores().every(s => s.regions.length == 3 && s.leads.length == 1)',
        'traffic(3).done >= 0.95 * $wanted && $fast < $slow / 4',
        'traffic(60).failed == 0',
      ],
      highlight: ['store:s4', 'pd'],
      title: 'Four stores share the work, and keep up.',
      say: '[PD](pd) repeated this until [S4](store:s4) held its share, and no write failed. Now {{$after}} writes a second get done instead of {{$before}}, and the longest queue takes {{$fast}} ms instead of {{$slow}}.',
    },
  ],
});
