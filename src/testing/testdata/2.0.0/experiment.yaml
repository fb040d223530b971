format: loom-experiment/1
id: voters
title: Who votes?
cluster:
  stores: "{{$stores}}"
vary:
  $stores: [1, 3]
seeds: 2
script:
  - until: leader('r1') != null
measure:
  voters:
    value: region('r1').voters.length
    range: [0, 10]
conclusion:
  when: voters(3) == 3
  title: SECRET
  say: Every store votes.
note:
  when: "true"
  title: Why?
  say: SECRET
ask:
  question: How many of three stores vote?
  options:
    - id: two
      text: =1+1
    - id: all
      text: <b>All</b>
  answer: all
