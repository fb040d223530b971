format: loom/2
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
