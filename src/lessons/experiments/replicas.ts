// An experiment on replica count. Stores fail at random in each run, and the result is the share of runs that can write.

export const replicas = {
  format: 'loom-experiment/1',
  id: 'replicas',
  title: 'Does every replica help?',
  question: 'Each store is down one time in five. How often can you write?',
  about:
    'Every store has one replica. In each run, chance picks the stores that die, and then a client tries to write.',
  same: {
    'A store dies': 'in 20% of runs, independently',
    'The client gives up': 'if a store takes its write and is silent for 2 s',
    'A run ends': 'when the write ends, or after 8 s',
  },
  cluster: { stores: '{{$replicas}}' },
  vary: { $replicas: { values: [1, 2, 3, 4, 5, 6, 7], label: 'Replicas' } },
  seeds: 200,
  script: [
    { until: "leader('r1') != null", expect: "region('r1').voters.length == stores().length" },
    {
      draw: { $down: { of: 'stores().map(s => s.id)', percent: 20 } },
      do: ['kill {{$down}}', 'put ann 1'],
      until: 'op(1).ended',
      within: '8s',
      late: 'measure',
    },
  ],
  measure: {
    written: { value: 'op(1).ok == true', label: 'Writes that succeed', summary: 'share' },
    majority: { value: '$down.length * 2 < stores().length', label: 'A majority is up' },
    fast: {
      value: 'op(1).ok == true && op(1).at - op(1).started < 1000',
      label: 'Written within 1 s',
    },
  },
  theory: [
    {
      name: 'Binomial formula',
      bind: { $tolerated: '[0, 1, 2, 3].filter(k => 2 * k < $replicas)' },
      value:
        'sum($tolerated.map(k => choose($replicas, k) * pow(0.2, k) * pow(0.8, $replicas - k)))',
    },
  ],
  conclusion: {
    when: 'written(4) < written(3) && written(5) > written(3)',
    title: 'Four replicas are worse than three.',
    say: [
      'With three replicas, {{written(3)}} of the writes succeeded. With four, only {{written(4)}} did.',
      'Both survive one failure and no more, but four have one more store that can fail. Five survive two, and reached {{written(5)}}.',
    ],
  },
  note: {
    when: '[1, 2, 3, 4, 5, 6, 7].every(n => written(n) == majority(n))',
    title: 'Why do the runs miss the formula a little?',
    say: 'The formula is the chance that a majority is up. Writes succeeded exactly as often as a majority was up, so the gap comes only from the failures that these runs happened to draw.',
  },
  ask: {
    question: 'You have six stores. With how many replicas can you write most often?',
    options: [
      { id: 'three', text: 'Three' },
      { id: 'four', text: 'Four' },
      { id: 'five', text: 'Five' },
      { id: 'six', text: 'Six' },
    ],
    answer: 'five',
  },
};
