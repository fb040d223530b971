format: loom/1
id: cut-off
title: Can one store elect itself?
seed: 3
cluster: { stores: 3 }
steer:
  - electionTimeout: { s1: 1100ms, s2: 1900ms, s3: 1900ms }
picture: cards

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
