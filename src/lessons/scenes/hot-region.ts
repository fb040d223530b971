// One Region takes most of the writes: PD sees that in the heartbeats and moves the Region to a store with less load.

import { defineScene } from '../../scenes/scene-format.ts';

export const hotRegion = defineScene({
  format: 'loom/1',
  id: 'hot-region',
  title: 'What helps when one Region is too busy?',
  minutes: 4,
  seed: 18,
  cluster: {
    stores: 4,
    config: {
      'replication.max-replicas': 3,
      'schedule.leader-schedule-limit': 0,
      'schedule.region-schedule-limit': 0,
      'coprocessor.region-max-keys': 1000,
      'coprocessor.region-split-keys': 1000,
      'coprocessor.region-max-size': 100000,
      'coprocessor.region-split-size': 100000,
    },
  },
  steer: [{ electionTimeout: { s1: '1100ms', s2: '1900ms', s3: '1900ms' } }],
  picture: 'load',
  script: [
    {
      id: 'one',
      do: ['put key0001 a'],
      until: "op(1).ended && leader('r1') == 's1'",
      within: '10s',
      expect: ['op(1).ok', "store('s4').regions.length == 0"],
      picture: 'cards',
      highlight: ['store:s4'],
      title: 'One Region, and a store to spare.',
      say: 'Region 1 has three replicas, and [S4](store:s4) is empty. All other balancing is off here, so only load can make a replica move.',
    },
    {
      id: 'three',
      do: ['operator add split-region r1 --keys key0300 --keys key0600'],
      until:
        "regions().length == 3 && regions().every(r => r.leader == 's1') && operators().length == 0",
      within: '10s',
      picture: 'stores',
      highlight: ['store:s1'],
      title: 'One store leads three Regions.',
      say: 'PD had the Region split at two keys. Now there are three Regions, and [S1](store:s1) is the leader of all three.',
    },
    {
      id: 'loaded',
      do: ['load hot 40/s'],
      until: "seen('pd/region-measured', e => e.flow.hot)",
      within: '30s',
      bind: {
        $hot: "last('pd/region-measured', e => e.flow.hot).regionId",
        $rate: "last('pd/region-measured', e => e.flow.hot).flow.writtenBytesRate",
      },
      expect: [
        "regions().every(r => r.id == $hot || last('pd/region-measured', e => e.regionId == r.id).flow.writtenBytesRate * 4 < $rate)",
      ],
      highlight: ['region:r{{$hot}}'],
      title: 'One Region gets hot.',
      say: 'A client writes 40 times a second, mostly to ten keys in [Region {{$hot}}](region:r{{$hot}}). S1 now reports {{$rate}} bytes a second to PD, which calls a Region hot after two such reports.',
    },
    {
      id: 'ordered',
      until: "seen('pd/operator-created', e => e.operator.kinds.includes('hot-region'))",
      within: '30s',
      bind: {
        $order: "last('pd/operator-created').operator.id",
        $why: "last('pd/operator-created').operator.reason",
        $from: "'s' + $why.from",
        $to: "'s' + $why.to",
        $before: '$why.fromRate',
      },
      expect: [
        "last('pd/operator-created').operator.regionId == $hot",
        "$from == 's1'",
        "$to == 's4'",
      ],
      highlight: ['store:{{$from}}', 'store:{{$to}}'],
      title: 'PD orders a move to the idle store.',
      say: '[{{$from}}](store:{{$from}}) handles {{$before}} bytes a second, and [{{$to}}](store:{{$to}}) none. Even with Region {{$hot}}, {{$to}} would handle less than {{$from}} does now.',
    },
    {
      id: 'moved',
      until:
        "seen('pd/operator-ended', e => e.operator == $order) && !store($from).regions.includes($hot)",
      within: '30s',
      bind: { $led: 'leader($hot)' },
      expect: [
        "last('pd/operator-ended', e => e.operator == $order).status == 'SUCCESS'",
        'store($to).regions.includes($hot)',
        'ops().every(o => !o.ended || o.ok)',
      ],
      // The meters of `load` would answer the question that follows.
      picture: 'stores',
      highlight: ['region:r{{$hot}}'],
      title: 'The hot Region has moved.',
      say: 'A replica of [Region {{$hot}}](region:r{{$hot}}) went from {{$from}} to {{$to}}, and {{$led}} now leads that Region. The client never had to stop.',
    },
    {
      id: 'cooler',
      ask: {
        question: 'PD has moved Region {{$hot}} to {{$to}}. Is the Region less busy now?',
        options: [
          {
            id: 'less',
            text: 'Yes',
            note: '{{$to}} has nothing else to do',
            why: '{{$to}} has room for it, but [the Region](region:r{{$hot}}) still gets every one of these writes, through one leader.',
          },
          { id: 'same', text: 'No', note: 'It has only moved to another store' },
        ],
        answer: "$still > $rate ? 'same' : 'less'",
        rule: 'Moving a Region moves its load. Only a split divides it.',
      },
      until: '6s',
      bind: {
        $after:
          "regions().filter(r => r.id != $hot).map(r => last('pd/region-measured', e => e.regionId == r.id).flow.writtenBytesRate)",
        $still: "last('pd/region-measured', e => e.regionId == $hot).flow.writtenBytesRate",
        $rest: '$after.at(0) + $after.at(1)',
      },
      expect: ['$rest * 4 < $before', '$still > $rate', 'ops().every(o => !o.ended || o.ok)'],
      highlight: ['store:{{$from}}', 'region:r{{$hot}}'],
      title: 'No. Its load has only moved.',
      say: '[{{$from}}](store:{{$from}}) now handles only {{$rest}} bytes a second, but [Region {{$hot}}](region:r{{$hot}}) gets {{$still}}, on another store. It is still one Region with one leader.',
    },
  ],
});
