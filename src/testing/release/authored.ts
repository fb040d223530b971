// The sample lessons, rule exercise and scripts that each release stores, written as a teacher would write them.

import { NEWEST_EDITION } from '../../tikv/editions.ts';

export const LESSON = `format: loom/1
id: cut-off
title: Can one store elect itself?
seed: 3
cluster: { stores: 3 }
picture: cards
steer:
  - electionTimeout: { s1: 1100ms, s2: 1900ms, s3: 1900ms }
script:
  - id: leads
    do: put ann 100
    until: leader('r1') == 's1' && op(1).ended
    say: S1 is the leader.
  - id: alone
    ask:
      question: S3 is cut off. Who leads three seconds later?
      options:
        - { id: s1, text: S1 }
        - { id: s3, text: S3, why: Nobody hears S3. }
      answer: leader('r1')
      rule: Only a majority can elect a leader.
    do: isolate s3
    until: 3s
    say: S1 and S2 are still a majority.
`;

export const EXERCISE = `format: loom-rule/1
name: own-term
title: Which entries may a leader count?
intro: A majority has this entry on disk.
prompt: Commit the entry if
rule: raft/commit-current-term
facts:
  entryTerm: the term in which the entry was created
  term: { about: your term, values: [1, 2, 3] }
possible: entryTerm <= term
answer: entryTerm == term
hints:
  - Compare the terms.
`;

/** This lesson and the next together use every lesson field, including `hi`, the old name for `highlight`. */
export const FIGURE_LESSON = `format: loom/1
id: first-timer
title: { en: Who asks for votes first?, zh: 谁先请求投票？ }
minutes: 3
edition: ${NEWEST_EDITION}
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
`;

export const CHALLENGE_LESSON = `format: loom/2
id: no-leader
title: When can nobody lead?
api: txn
manualTime: false
seed: 3
cluster:
  stores: 3
  clients: 2
  pds: 3
  config: { raftstore.prevote: false }
  mutations: [M06]
  accounts: [bob, joe]
start: empty
picture: answers
script:
  - { id: elect, until: "region('r1').stores.length == 3 && leader('r1') != null && quiet()", say: The stores elect a leader. }
  - id: leads
    chapter: A write
    do: [put ann 100, wait 100ms, "expect key('ann').value == 100"]
    picture: bank
    keys: [ann]
    say: The Region has a leader, and {{ann}} is written.
    verbatim: true
challenge:
  task: Leave the Region without a leader for a while.
  solved: The Region has recovered.
  because:
    - { text: One store won the election., when: "leaders('r1').length == 1" }
    - { text: A leader needs a majority. }
  moment: { before: "leader('r1') == null", figure: election }
  goals:
    - { text: Nobody leads, when: "leader('r1') == null" }
    - { text: A store leads again, when: "leader('r1') != null", end: true, then: true }
  never:
    - { text: The value changes, when: "key('ann').value == '0'" }
  allow: [kill, restart, put]
  rules: [{ rule: M01, text: Never vote for an older log. }]
  budget: { actions: 6, time: 20s }
  hints: [Take away the majority.]
  solution: [[kill s1, kill s2, kill s3, wait 100ms, restart s1, restart s2, restart s3]]
  wrong: [[put ann 0]]
`;

/**
 * A sample script that overloads its stores. It pins its edition (engine version), so that later releases run it the same
 * way.
 */
export const SCRIPT = `edition ${NEWEST_EDITION}
stores 3
clients 2
pds 1
seed 5
set cpu.request-time 20   # milliseconds
set cpu.queue-limit 4

wait until {leader('r1') != null && quiet()}
load traffic 120/s for 2s --reads 50% --keys growing --path leader
wait 1s
kill {leader('r1')}
wait 500ms
`;

/** A sample story. It uses every story line, lines that wait, and one that does not. */
export const STORY = `edition ${NEWEST_EDITION}
title A zone fails during a transfer
seed 4
set network.zones 3

hide
put ann 100
put zoe 100
split m
tune region-size 40
show
say Ann and Zoe have 100 each.

title The transfer
view keys ann zoe
begin
put ann 70
put zoe 130
commit &
wait until locks().length == 2
point lock:ann leader
say Both keys are locked.

view auto
kill zone=east
settle
expect key('ann').value + key('zoe').value == 200
say No money is lost.

restart all
kill leader of zoe
requests keys 2/s for 1s
wait 2s
`;
