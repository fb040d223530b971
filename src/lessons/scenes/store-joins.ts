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
  script: [
    {
      id: 'three',
      do: ['load append 20/s for 4s'],
      until: 'regions().length == 4 && ops().every(o => o.ended)',
      within: '30s',
      bind: { $count: 'regions().length' },
      expect: ['stores().every(s => s.regions.length == $count)'],
      say: '{{$count}} Regions with three replicas each, on three stores: every store has a copy of everything.',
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
      say: 'S4 joins with an empty disk. PD sees that the other stores each hold a replica of every Region.',
    },
    {
      id: 'ordered',
      until: "store('s4').regions.length == 1",
      within: '30s',
      bind: { $moved: "store('s4').regions.at(0)" },
      expect: ["last('pd/operator-created', e => e.operator.regionId == $moved) != null"],
      highlight: ['store:s4', 'region:r{{$moved}}'],
      say: 'PD moves no data itself. It answered a heartbeat of Region {{$moved}}’s leader with an order: add S4 as a learner. A learner gets the log but has no vote.',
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
            why: 'PD only gives orders. It has no data itself.',
          },
        ],
        answer: "last('raft/snapshot-restored', e => e.node == 's4') == null ? 'pd' : 'leader'",
        rule: 'PD plans, and the leaders of the Regions carry it out.',
      },
      do: ['put log000000 z'],
      until: "seen('raft/snapshot-restored', e => e.node == 's4')",
      within: '20s',
      expect: ["last('raft/snapshot-sent').node == leader($moved)"],
      highlight: ['store:s4'],
      title: 'The leader does.',
      say: 'The new replica gets a snapshot first and log entries after that. No write waits for it, because a learner does not count toward a majority.',
    },
    {
      id: 'changed',
      do: ['get log000000'],
      until: "region($moved).stores.length == 3 && region($moved).stores.includes('s4')",
      within: '30s',
      highlight: ['store:s4'],
      say: 'Then one step makes S4 a voter and removes another store. Until it is complete, both the old and the new majority must agree. Region {{$moved}} has three replicas again.',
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
      highlight: ['pd'],
      say: 'PD repeats this, a few Regions at a time, until the stores are balanced. c1 can read and write the whole time.',
    },
  ],
});
