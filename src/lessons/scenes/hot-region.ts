// A lesson on a Region that is too busy for one store. Moving it only moves the queue, but splitting it helps.

import { defineScene } from '../../scenes/scene-format.ts';
import { STILL_PD } from './accounts.ts';
import { BUSY_STORES, SPLIT_UNEVENLY } from './busy-stores.ts';

/** These cover only the last second, so that the lesson's text matches the charts beside it. */
const DONE = 'traffic(1).done';
const TYPICAL_SECONDS = 'round(traffic(1).median / 100) / 10';

export const hotRegion = defineScene({
  id: 'hot-region',
  title: 'What helps when one Region is too busy?',
  minutes: 4,
  seed: 18,
  cluster: { stores: 4, config: { ...BUSY_STORES, ...STILL_PD } },
  steer: [{ electionTimeout: { s1: '1100ms', s2: '1900ms', s3: '1900ms' } }],
  picture: 'load',
  script: [
    {
      id: 'one',
      do: ['batch-put joe 30 max 90'],
      until: "op(1).ended && leader('r1') == 's1'",
      within: '10s',
      expect: ['op(1).ok', "store('s4').regions.length == 0"],
      picture: 'stores',
      highlight: ['store:s4'],
      title: 'One Region, and a store to spare.',
      say: 'Region 1 has three replicas, and [S4](store:s4) is empty. All other balancing is off here, so only load can make a replica move.',
    },
    {
      id: 'loaded',
      do: [SPLIT_UNEVENLY, 'load traffic 36/s --reads 60'],
      until: "seen('pd/region-measured', e => e.flow.hot)",
      bind: {
        $hot: "key('joe').region",
        $wanted: 'round(traffic(2).wanted)',
        $first: DONE,
        $slow: TYPICAL_SECONDS,
      },
      expect: [
        "regions().length == 5 && leader($hot) == 's1'",
        "cpu('s1', 2).busy > 0.95",
        '$first < 0.8 * $wanted',
      ],
      highlight: ['region:r{{$hot}}'],
      title: 'One Region gets hot.',
      say: 'Now there are five Regions. Clients want {{$wanted}} requests a second, mostly in [Region {{$hot}}](region:r{{$hot}}). They queue at its leader, S1: only {{$first}} get done, and a typical one takes {{$slow}} s.',
    },
    {
      id: 'ordered',
      until: "seen('pd/operator-created', e => e.operator.kinds.includes('hot-region'))",
      bind: {
        $order: "last('pd/operator-created').operator.id",
        $why: "last('pd/operator-created').operator.reason",
        $from: "'s' + $why.from",
        $to: "'s' + $why.to",
        $bytes: '$why.fromRate',
      },
      expect: [
        "last('pd/operator-created').operator.regionId == $hot",
        "$from == 's1'",
        "$to == 's4'",
      ],
      highlight: ['store:{{$from}}', 'store:{{$to}}'],
      title: 'PD orders a move to the idle store.',
      say: '[{{$from}}](store:{{$from}}) reports {{$bytes}} written bytes a second to PD, and [{{$to}}](store:{{$to}}) none. Even with Region {{$hot}}, {{$to}} would handle less than {{$from}} does now.',
    },
    {
      id: 'moved',
      until:
        "seen('pd/operator-ended', e => e.operator == $order) && !store($from).regions.includes($hot)",
      bind: { $led: 'leader($hot)' },
      expect: [
        "last('pd/operator-ended', e => e.operator == $order).status == 'SUCCESS'",
        'store($to).regions.includes($hot)',
        'ops().every(o => !o.ended || o.ok)',
      ],
      // The request rates in the `load` picture would give away the answer to the next question.
      picture: 'stores',
      highlight: ['region:r{{$hot}}'],
      title: 'The hot Region has moved.',
      say: 'A replica of [Region {{$hot}}](region:r{{$hot}}) went from {{$from}} to {{$to}}, and {{$led}} now leads that Region. The client never had to stop.',
    },
    {
      id: 'cooler',
      ask: {
        question: 'PD has moved Region {{$hot}} to {{$to}}. How busy is the Region now?',
        options: [
          {
            id: 'less',
            text: 'Less busy',
            note: '{{$to}} has nothing else to do',
            why: '{{$to}} has room for it, but [the Region](region:r{{$hot}}) still gets every one of these requests, through one leader.',
          },
          { id: 'same', text: 'Just as busy', note: 'It has the same keys' },
        ],
        answer: "cpu($led).busy > 0.95 ? 'same' : 'less'",
        rule: 'Moving a Region moves its load. Only a split divides it.',
      },
      until: '6s',
      bind: { $moved: DONE, $still: TYPICAL_SECONDS },
      expect: [
        'leader($hot) == $led',
        'cpu($from).busy < 0.3',
        'max($moved, traffic().done) < 0.85 * $wanted',
      ],
      highlight: ['store:{{$led}}', 'region:r{{$hot}}'],
      title: 'Its load has only moved.',
      say: '[Region {{$hot}}](region:r{{$hot}}) still has one leader, so now the queue is at [{{$led}}](store:{{$led}}). Only {{$moved}} of {{$wanted}} requests a second get done, and a typical one takes {{$still}} s.',
    },
    {
      id: 'split',
      do: ['split lea'],
      until: 'traffic(1).done == $wanted && traffic(3).median < 300',
      bind: {
        $left: "leader(key('joe').region)",
        $right: "leader(key('max').region)",
        $done: DONE,
        $fast: 'round(traffic(1).median)',
      },
      expect: ['$left != $right', 'traffic(3).done >= 0.95 * $wanted'],
      highlight: ['store:{{$left}}', 'store:{{$right}}'],
      title: 'A split divides the load.',
      say: 'We split the Region, and PD gave its halves different leaders, [{{$left}}](store:{{$left}}) and [{{$right}}](store:{{$right}}). Now {{$done}} requests a second get done, and a typical one takes {{$fast}} ms.',
    },
  ],
});
