// An experiment on the chance of a split vote when one of five stores dies, as in section 9.2 of Ongaro's dissertation.

export const splitChance = {
  format: 'loom-experiment/1',
  id: 'split-chance',
  title: 'How often does a vote split?',
  question: 'The leader dies. How often does the first election fail?',
  about:
    'Four stores are left, and a winner needs three votes. Each waits between 1 and 2 s before it asks.',
  same: {
    Stores: '5, with equal logs',
    'Election timeout': '1 to 2 s',
    'Pre-vote': 'off, as in the formula',
  },
  cluster: {
    stores: 5,
    config: {
      'raftstore.prevote': false,
      'raftstore.check-quorum': false,
      // Subtract the 1 ms that a candidate spends persisting its own vote before it requests votes.
      'network.latency': '{{$delay - 1}}',
      'network.jitter': 0,
      'disk.fsync': 1,
      'disk.fsync-jitter': 0,
    },
  },
  vary: {
    $delay: { values: [50, 100, 200, 300], label: 'Time until a vote request arrives', unit: 'ms' },
  },
  seeds: 400,
  script: [
    {
      until: "region('r1').stores.length == stores().length",
      bind: { $others: 'stores().slice(1).map(s => s.id)' },
    },
    { do: ['set-timer s1 1s', 'set-timer {{$others}} 4s'], until: "leader('r1') == 's1'" },
    { until: '700ms', bind: { $term: "region('r1').term" } },
    { do: 'kill s1', until: "leader('r1') != null || region('r1').term > $term + 1" },
  ],
  measure: {
    split: { value: "region('r1').term > $term + 1", label: 'Split votes', summary: 'share' },
  },
  theory: [
    {
      name: 'Ongaro’s formula',
      source: 'https://github.com/ongardie/dissertation/blob/42841d1/leaderelection/splitrate.tex',
      bind: { $l: '$delay / 1000' },
      value: '1 - pow(1 - $l, 3) * (1 + 3 * $l)',
    },
  ],
  conclusion: {
    when: 'split(100) > 0 && split(200) > 2 * split(100) && split(300) > split(200)',
    title: 'Twice the delay more than doubles the split votes.',
    say: [
      'At 100 ms, {{split(100)}} of the elections failed. At 200 ms, {{split(200)}} did.',
      'The vote splits if two more stores time out while the first request is still on its way. A longer delay gives each of them more time to do so.',
    ],
  },
  note: {
    when: '[50, 100, 200, 300].every(d => max(split(d) - theory(d), theory(d) - split(d)) < 0.05)',
    title: 'Does the formula agree?',
    say: 'Yes, within five points in every column. It says 1 − (1 − d)³(1 + 3d), where d is the delay divided by the range of the timeouts. At 200 ms, that is {{theory(200)}}.',
  },
  ask: {
    question:
      'You want fewer than one election in ten to fail. Which is the longest delay that you can afford?',
    options: [
      { id: '50', text: '50 ms' },
      { id: '100', text: '100 ms' },
      { id: '200', text: '200 ms' },
      { id: '300', text: '300 ms' },
    ],
    answer: '100',
  },
};
