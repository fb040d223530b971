// Reproduces Figure 16 of the Raft paper: five servers, no pre-vote, a heartbeat every 75 ms and a 15 ms broadcast time.
// The curves match the paper's only in shape, because the latencies and the timer rule differ.
// (differences.md#the-timer-rule)

export const electionRange = {
  format: 'loom-experiment/1',
  id: 'election-range',
  title: 'How much randomness does an election need?',
  question: 'The leader dies. How long until there’s a new one?',
  about: 'Each follower waits 150 ms, plus a random delay, before it asks for votes.',
  same: {
    Stores: '5',
    'A message': '7 ms',
    'A disk write': '1 ms',
    'Pre-vote': 'off, as in the Raft paper',
  },
  cluster: {
    stores: 5,
    config: {
      'raftstore.raft-base-tick-interval': 1,
      'raftstore.raft-heartbeat-ticks': 75,
      'raftstore.raft-election-timeout-ticks': 150,
      'raftstore.raft-max-election-timeout-ticks': '{{150 + $range}}',
      'raftstore.raft-store-max-leader-lease': 90,
      'raftstore.prevote': false,
      'raftstore.check-quorum': false,
      // Disable lease renewals, which would act as extra heartbeats.
      'raftstore.check-leader-lease-interval': 3_600_000,
      'network.latency': 7,
      'network.jitter': 1,
      'disk.fsync': 1,
      'disk.fsync-jitter': 0,
    },
  },
  vary: {
    $range: {
      values: [5, 10, 25, 50, 150, 500, 1500],
      names: ['0–5 ms', '0–10 ms', '0–25 ms', '0–50 ms', '0–150 ms', '0–500 ms', '0–1,500 ms'],
      label: 'Range of the random delay',
      unit: 'ms',
      scale: 'log',
    },
    $logs: { values: ['equal', 'unequal'], names: ['Equal logs', 'Unequal logs'], apart: true },
  },
  seeds: 100,
  script: [
    { bind: { $others: 'stores().slice(1).map(s => s.id)' } },
    { until: "region('r1').stores.length > $others.length" },
    { do: ['set-timer s1 150ms', 'set-timer {{$others}} 300ms'], until: "leader('r1') == 's1'" },
    // In the `unequal` case, hold back appends to create three log lengths, so that S2 and S3 cannot win.
    {
      do: ["hold MsgAppend from s1 to {{$logs == 'unequal' ? ['s2', 's3'] : []}}", 'put ann 1'],
      until: 'op(1).ended',
    },
    {
      do: ["hold MsgAppend from s1 to {{$logs == 'unequal' ? ['s4'] : []}}", 'put ann 2'],
      until: '50ms',
    },
    // The leader dies at a random moment between two heartbeats.
    { until: "messages().some(m => m.kind == 'heartbeat' && m.from == 's1')" },
    {
      draw: { $phase: { below: 67 } },
      until: '{{8 + $phase}}ms',
      bind: { $killed: 'now', $term: "region('r1').term" },
      expect: "leader('r1') == 's1'",
    },
    { do: 'kill s1', until: "leader('r1') != null", within: '10s', late: 'measure' },
    {
      until:
        "leader('r1') == null || stores().every(s => !s.up || peer(s.id).leader == leader('r1'))",
      within: '3s',
      late: 'measure',
    },
  ],
  measure: {
    downtime: {
      value: 'now - $killed',
      label: 'Time without a leader',
      unit: 'ms',
      scale: 'log',
      range: [100, 5000],
    },
    terms: { value: "region('r1').term - $term", label: 'Elections needed' },
    split: { value: "region('r1').term - $term > 1", label: 'First election failed' },
  },
  theory: [
    {
      name: 'Raft paper',
      source:
        'https://github.com/ongardie/dissertation/blob/42841d1/leaderelection/benchmarks-randomness.svg',
      points: [
        [5, 287],
        [25, 141],
        [50, 146],
        [150, 171],
      ],
    },
  ],
  conclusion: [
    {
      when: "$logs == 'equal' && split(5) > 0.9 && min(downtime(5), downtime(1500)) > 1.5 * downtime(50)",
      title: 'Too little randomness slows an election. So does too much.',
      say: [
        'At 0–5 ms, the followers all ask at nearly the same time, and the vote splits again and again. A typical run took {{downtime(5)}}.',
        'At 0–50 ms it took only {{downtime(50)}}. A wider range makes split votes rarer still, but everyone waits longer.',
      ],
    },
    {
      when: "$logs == 'unequal' && split(150) > split(150, 'equal') + 0.1",
      title: 'A candidate that cannot win holds up the others.',
      say: [
        'Here two of the four followers have logs that are too short to win, as in the paper. They still ask for votes.',
        "At 0–150 ms, the first election failed in {{split(150)}} of the runs. With equal logs, it failed in {{split(150, 'equal')}}.",
      ],
    },
  ],
  note: [
    {
      when: "$logs == 'equal' && downtime(5) > 2 * theory(5)",
      title: 'Why is the paper faster at 0–5 ms?',
      say: 'Here a vote request takes 8 ms to arrive, so a 5 ms head start isn’t enough. On the paper’s real servers, requests probably arrived sooner. Their logs also differed in length, while these are equal.',
    },
    {
      when: "$logs == 'unequal' && downtime(25) > 1.2 * theory(25)",
      title: 'Why is the paper faster?',
      say: 'Like TiKV, a follower here restarts its timer on any higher term, even if it refuses the vote. The paper’s follower does not. So a hopeless candidate costs everyone a whole timeout. TiKV avoids that with pre-vote.',
    },
  ],
  ask: {
    question: 'If messages were ten times slower, what would the best range be?',
    options: [
      { id: 'narrower', text: 'Narrower' },
      { id: 'same', text: 'About the same' },
      { id: 'wider', text: 'Wider' },
    ],
    answer: 'wider',
  },
};
