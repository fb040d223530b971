// A store joins: PD moves replicas to it, one operator after another, until the stores are balanced.

import { defineScene } from '../../scenes/scene-format.ts';

export const storeJoins = defineScene({
  format: 'loom/1',
  id: 'store-joins',
  title: 'How does a new store get its data?',
  minutes: 4,
  seed: 12,
  cluster: { stores: 3, config: { 'replication.max-replicas': 3 } },
  steer: [{ electionTimeout: { s1: '1100ms', s2: '1900ms', s3: '1900ms' } }],
  picture: 'stores',
  script: [
    {
      id: 'three',
      do: ['load names 20/s for 4s'],
      until: 'regions().length == 4 && ops().every(o => o.ended)',
      within: '30s',
      bind: { $count: 'regions().length' },
      expect: ['stores().every(s => s.regions.length == $count)'],
      highlight: ['store:s1', 'store:s2', 'store:s3'],
      title: 'Every store has a copy of everything.',
      say: 'There are {{$count}} Regions with three replicas each. With only three stores, [S1](store:s1), [S2](store:s2) and [S3](store:s3) each hold a replica of every Region.',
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
      do: ['put abe 75'],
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
      do: ['get abe'],
      until: "region($moved).stores.length == 3 && region($moved).stores.includes('s4')",
      within: '30s',
      highlight: ['region:r{{$moved}}'],
      title: 'S4 takes another store’s place.',
      say: 'One change gives S4 a vote and removes another replica. Until it is complete, both the old and the new majority must agree. [Region {{$moved}}](region:r{{$moved}}) has three replicas again.',
    },
    {
      id: 'even',
      until:
        "store('s4').regions.length >= 3 && regions().every(r => r.stores.length == 3) && operators().length == 0",
      within: '40s',
      expect: [
        'stores().every(s => s.regions.length == 3 || s.regions.length == 4)',
        'ops().every(o => o.ok)',
        'regions().every(r => r.leader != null)',
      ],
      highlight: ['store:s4', 'pd'],
      title: 'PD repeats this until the stores are balanced.',
      say: '[PD](pd) moves a few Regions at a time, until [S4](store:s4) holds its share. c1 can read and write the whole time.',
    },
  ],
});
