// An experiment that compares the three commit protocols in one Region. Two are equally fast, so it also counts log entries.

export const commitPaths = {
  format: 'loom-experiment/1',
  id: 'commit-paths',
  title: 'What does a faster commit save?',
  question: 'Every link gets slower. How long does a commit take?',
  about:
    'A transaction writes two keys, and commits in one of three ways: in two phases, asynchronously, or in one phase.',
  same: {
    Stores: '3',
    Keys: '2, in one Region',
    'A disk write': '10 ms',
    'Lease reads': 'on, as in TiKV',
  },
  cluster: {
    stores: 3,
    // Without lease reads, each phase would spend another round trip confirming leadership.
    config: { 'network.latency': '{{$link}}', 'network.jitter': 1, 'client.lease-reads': true },
  },
  vary: {
    $link: { values: [2, 10, 25, 50, 100], label: 'Latency of a link', unit: 'ms' },
    $path: {
      values: ['2pc', 'async', '1pc'],
      names: ['Two-phase', 'Async', 'One-phase'],
      label: 'Kind of commit',
    },
  },
  seeds: 10,
  script: [
    { until: "leader('r1') != null" },
    // The first transaction fills the client's Region cache.
    { do: ['begin', 'put ann 0', 'put bob 0', 'commit'], until: 'op(4).ended && quiet()' },
    {
      do: ["begin {{$path == '2pc' ? '' : $path}} as T", 'put ann 1', 'put bob 1'],
      until: 'op(7).ended',
    },
    { do: 'commit', until: 'op(8).ended', expect: "op(8).ok && txn('T').path == $path" },
    { until: 'quiet()' },
  ],
  measure: {
    latency: {
      value: 'op(8).at - op(8).started',
      label: 'Time for the commit',
      unit: 'ms',
      range: [0, 1500],
    },
    entries: {
      value: "count('raftstore/proposed', e => e.t > op(8).started)",
      label: 'Log entries',
    },
  },
  theory: [{ name: 'Formula', value: "$path == '2pc' ? 5 * 2 * $link + 20 : 3 * 2 * $link + 10" }],
  conclusion: {
    when: "['async', '1pc'].every(p => latency(100, '2pc') - latency(100, p) > 380 && latency(100, p) > 580)",
    title: 'A faster commit saves two round trips of five.',
    say: [
      "On 100 ms links, two-phase commit took {{latency(100, '2pc')}}. Async commit took {{latency(100, 'async')}}, because it answers before the second phase. That saves the client’s round trip to the leader, and the leader’s to a follower.",
      "One-phase commit took {{latency(100, '1pc')}}. It saves work instead: it wrote {{entries(100, '1pc')}} log entry, where async commit wrote {{entries(100, 'async')}}.",
    ],
  },
  note: {
    title: 'Where do the round trips go?',
    say: 'One fetches a timestamp from PD. Each phase takes two more: from the client to the leader, and from the leader to a follower, whose disk adds 10 ms.',
  },
  ask: {
    question: 'What does one-phase commit save, compared with async commit?',
    options: [
      { id: 'wait', text: 'A round trip for the client' },
      { id: 'entry', text: 'An entry in the Region’s log' },
      { id: 'nothing', text: 'Nothing that you can count' },
    ],
    answer: 'entry',
  },
};
