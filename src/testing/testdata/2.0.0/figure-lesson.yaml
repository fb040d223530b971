format: loom/1
id: first-timer
title: { en: Who asks for votes first?, zh: 谁先请求投票？ }
minutes: 3
edition: 7
seed: 1
cluster: { stores: 3 }
steer:
  - electionTimeout: { s1: 1200ms, s2: 1500ms, s3: 1900ms }
  - latency: { from: s1, to: s2, ms: 20 }
  - hold: { kind: MsgTimeoutNow, from: s1, to: s3 }
  - drop: { from: s3, to: s2 }
setup: [wait 10ms]
picture: election
show: [plain]
script:
  - { id: quiet, say: No store leads yet. }
  - id: race
    ask:
      question: Who wins the election?
      options:
        - { id: s1, text: S1, note: Its timer is the shortest }
        - id: s2
          text: S2
          why: S2 has voted before its timer runs out.
          world:
            name: S2 asks first
            script:
              - { id: early, do: set-timer s2 1s, until: "leader('r1') != null", say: S2 wins. }
      answer: leader('r1')
      rule: Only a majority can elect a leader.
      decidedBy: raft/vote-majority
      tag: leader
    until: leader('r1') != null
    within: 5s
    bind: { $term: "region('r1').term" }
    expect: leaders('r1').length == 1
    highlight: [timer:s1, mark:first]
    title: The shortest timer wins.
    say: "[S1](mark:leader) leads term {{$term}}."
    try:
      say: Drag S1’s timer until S2 wins.
      from: race
      handles:
        - { name: $wait, on: "timer:s1", values: [1200, 1800], start: 1200, label: [Early, Late], do: heal }
      bind: { $last: $wait + 100 }
      do:
        - set-timer s1 {{$wait}}ms s2 1.5s s3 {{$last}}ms
        - wait until {leader('r1') != null} within 5s
      goal: { when: "leader('r1') == 's2'", say: S2’s timer now runs out first. }
  - id: write
    action: Write ann
    do: put ann 1
    until: op(1).ended
    picture: logs
    show: [client]
    hi: mark:committed
    say: A majority has the write.
  - id: dies
    ask:
      question: S3 dies. Who leads now?
      options: [{ id: s1, text: S1 }, { id: s2, text: S2 }]
      answer: s1
      rule: A leader needs only a majority.
      decidedBy: { rule: raft/vote-majority, holds: true, step: race }
    action: { label: Kill S3, on: "store:s3" }
    setup: [put bob 2, wait 200ms]
    do: kill s3
    until: 100ms
    picture: inside
    highlight: [store:s3, mark:memory]
    say: S3 has lost its memory, and S1 still leads.
  - id: orders
    schedule: { text: lost-update, mode: optimistic, show: orders, compare: [none] }
    say: No order loses a withdrawal.
