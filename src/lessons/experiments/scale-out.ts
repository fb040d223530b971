// An experiment on scaling out. The load exceeds every cluster's capacity, so throughput measures that capacity.

import { BUSY_STORES, splitEvenly } from '../scenes/busy-stores.ts';

export const scaleOut = {
  format: 'loom-experiment/1',
  id: 'scale-out',
  title: 'Do twice the stores write twice as much?',
  question: 'You add stores. How many writes a second get done?',
  about:
    'A store can serve 25 writes a second, and copying one as a follower is half the work. One workload scatters its keys. Another writes growing keys, such as timestamps.',
  same: {
    Replicas: '3',
    Regions: '12',
    'Clients want': '100 writes a second',
    Measured: 'for 4 s, once PD has spread the Regions',
  },
  cluster: {
    stores: '{{$stores}}',
    config: {
      ...BUSY_STORES,
      'schedule.leader-schedule-limit': 8,
      'schedule.region-schedule-limit': 8,
      'schedule.hot-region-schedule-limit': 0,
      // No leader fails here, so fewer heartbeats and lease renewals only make the run faster.
      'raftstore.raft-heartbeat-ticks': 5,
      'raftstore.check-leader-lease-interval': 3_600_000,
    },
  },
  vary: {
    $stores: { values: [3, 4, 5, 6], label: 'Stores' },
    $keys: { values: ['all', 'growing'], names: ['Scattered keys', 'Growing keys'] },
  },
  seeds: 3,
  script: [
    { until: "leader('r1') != null && quiet()" },
    { do: splitEvenly(12), until: '3s' },
    {
      until: "operators().length == 0 && now > (last('pd/operator-ended').t ?? 0) + 1200",
      within: '120s',
    },
    { do: 'load traffic 100/s --keys {{$keys}}', until: '7s' },
  ],
  measure: {
    done: { value: 'traffic(4).done', label: 'Writes done per second', range: [0, 100] },
    time: { value: 'traffic(4).median', label: 'Typical time of a write', unit: 'ms' },
    busy: {
      value: 'sum(stores().map(s => cpu(s.id, 4).busy)) / stores().length',
      label: 'How busy the average store is',
      percent: true,
    },
  },
  theory: [{ name: 'Formula', value: "$keys == 'all' ? 25 * $stores / 2 : 25" }],
  conclusion: {
    when: "done(6, 'all') > 1.7 * done(3, 'all') && done(6, 'growing') < 1.1 * done(3, 'growing')",
    title: 'Only scattered keys scale out.',
    say: [
      "With scattered keys, three stores did {{done(3, 'all')}} writes a second, and six did {{done(6, 'all')}}.",
      "With growing keys, six stores did only {{done(6, 'growing')}}. Every new key lands in the last Region, and that has one leader.",
    ],
  },
  note: {
    when: "done(3, 'all') < 1.05 * theory(3, 'all')",
    title: 'Why don’t three stores do 75 writes a second?',
    say: 'Two followers copy each write, which doubles its cost. So the formula is 25 × stores ÷ 2, if every store is busy all the time. For growing keys, it is one leader’s 25.',
  },
  ask: {
    question:
      'Your keys are scattered over six full stores. You go from three replicas to five. How many writes get done?',
    options: [
      { id: 'double', text: 'Twice as many' },
      { id: 'more', text: 'A third more' },
      { id: 'same', text: 'Just as many' },
      { id: 'fewer', text: 'A third fewer' },
    ],
    answer: 'fewer',
  },
};
