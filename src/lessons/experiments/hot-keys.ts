// An experiment on hot keys. Increasing keys all land in the last Region, so more stores do not spread the writes.

export const hotKeys = {
  format: 'loom-experiment/1',
  id: 'hot-keys',
  title: 'Do more stores always share the work?',
  question: 'You add stores. What share of the writes does the busiest one lead?',
  about:
    'One workload writes growing keys, such as order numbers. Another scatters its keys. Regions split as they fill up, and PD spreads them.',
  same: {
    Replicas: '3',
    Writes: '10 a second',
    'A Region splits': 'above 15 keys',
    Measured: 'for 10 s, after 20 s of load',
  },
  cluster: {
    stores: '{{$stores}}',
    config: {
      'replication.max-replicas': 3,
      'coprocessor.region-max-keys': 15,
      'coprocessor.region-split-keys': 10,
      // Send fewer heartbeats and lease renewals. They would be nearly half of all events, and no leader fails here.
      'raftstore.raft-heartbeat-ticks': 5,
      'raftstore.check-leader-lease-interval': 3_600_000,
    },
  },
  vary: {
    $stores: {
      values: [3, 5, 7],
      names: ['3 stores', '5 stores', '7 stores'],
      label: 'Size of the cluster',
    },
    $keys: { values: ['append', 'uniform'], names: ['Growing keys', 'Scattered keys'] },
  },
  seeds: 4,
  script: [
    { until: "leader('r1') != null" },
    // Double the rate for the uniform workload, because only half of its requests are writes.
    {
      do: "load {{$keys}} {{$keys == 'uniform' ? 20 : 10}}/s",
      until: '20s',
      bind: { $from: 'now' },
    },
    {
      until: '10s',
      bind: { $leaders: "ev('raftstore/proposed', e => e.t > $from).map(e => e.node)" },
    },
  ],
  measure: {
    busiest: {
      value: 'max(stores().map(s => $leaders.filter(n => n == s.id).length)) / $leaders.length',
      label: 'Writes that the busiest store leads',
      percent: true,
    },
    regions: { value: 'regions().length', label: 'Regions' },
  },
  theory: [{ name: 'An even share', value: '1 / $stores' }],
  conclusion: {
    when: "busiest(7, 'append') > 0.9 && busiest(7, 'uniform') < busiest(3, 'uniform')",
    title: 'With growing keys, more stores don’t help.',
    say: [
      "Even among seven stores, one led {{busiest(7, 'append')}} of the writes. Each new key is the largest so far, so it lands in the last Region, however often that splits.",
      "With scattered keys, the busiest store’s share fell from {{busiest(3, 'uniform')}} to {{busiest(7, 'uniform')}}.",
    ],
  },
  note: {
    when: "busiest(7, 'uniform') > theory(7)",
    title: 'Why don’t scattered keys reach an even share?',
    say: 'PD can move only whole Regions, and they differ in width. Each run also counts only about a hundred writes, so some store gets more by chance.',
  },
  ask: {
    question: 'Your keys are timestamps, and one store leads every write. What helps?',
    options: [
      { id: 'hash', text: 'A hash in front of each key' },
      { id: 'stores', text: 'More stores to share the work' },
      { id: 'splits', text: 'A smaller size for Regions' },
    ],
    answer: 'hash',
  },
};
