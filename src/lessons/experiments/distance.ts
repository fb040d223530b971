// An experiment on replica distance. A write needs two of three replicas, so it waits only for the nearer follower.

export const distance = {
  format: 'loom-experiment/1',
  id: 'distance',
  title: 'Which replica does a write wait for?',
  question: 'The third replica moves away. How long does a write take?',
  about:
    'S1 is the leader. A message to S2 takes 20 ms, or 100 ms in a second series. S3 moves from next door to another continent.',
  same: { Stores: '3', 'Client to leader': '2 ms', 'A disk write': '10 ms' },
  cluster: { stores: 3, config: { 'network.latency': 2, 'network.jitter': 1 } },
  vary: {
    $third: {
      values: [5, 20, 40, 60, 100, 150, 200],
      label: 'Distance of the third replica',
      unit: 'ms',
    },
    $second: {
      values: [20, 100],
      names: ['S2 at 20 ms', 'S2 at 100 ms'],
      label: 'Distance of the second replica',
      unit: 'ms',
    },
  },
  seeds: 10,
  script: [
    {
      until: "region('r1').stores.length == stores().length",
      bind: { $others: 'stores().slice(1).map(s => s.id)' },
    },
    { do: ['set-timer s1 1100ms', 'set-timer {{$others}} 1900ms'], until: "leader('r1') == 's1'" },
    // The first write fills the client's Region cache, so that the timed one goes straight to the leader.
    { do: 'put ann 0', until: 'op(1).ended && quiet()' },
    {
      do: [
        'latency s1 s2 {{$second}}ms jitter 1ms',
        'latency s1 s3 {{$third}}ms jitter 1ms',
        'put ann 1',
      ],
      until: 'op(2).ended',
      expect: 'op(2).ok && op(2).attempts == 1',
    },
  ],
  measure: {
    latency: {
      value: 'op(2).at - op(2).started',
      label: 'Time for one write',
      unit: 'ms',
      range: [0, 500],
    },
  },
  theory: [{ name: 'Formula', value: '4 + 10 + 2 * min($second, $third)' }],
  conclusion: {
    when: 'latency(200, 20) < latency(20, 20) + 5 && latency(200, 100) < latency(100, 100) + 5',
    title: 'A write waits only for the nearer follower.',
    say: [
      'With both followers 20 ms away, a write took {{latency(20, 20)}}. With S3 ten times as far, it took {{latency(200, 20)}}.',
      'The leader and one follower are a majority, so the first answer is enough. With S2 at 100 ms, the curve levels off there instead, at {{latency(200, 100)}}.',
    ],
  },
  note: {
    title: 'Where does the time go?',
    say: 'The formula adds 4 ms between client and leader, a round trip to the nearer follower, and 10 ms for that follower’s disk. The leader writes to its own disk meanwhile.',
  },
  ask: {
    question: 'S2 is 20 ms away, and S3 200 ms. Now S2 dies. About how long does a write take?',
    options: [
      { id: 'same', text: '54 ms' },
      { id: 'one-way', text: '214 ms' },
      { id: 'round-trip', text: '414 ms' },
      { id: 'never', text: 'It never ends' },
    ],
    answer: 'round-trip',
  },
};
