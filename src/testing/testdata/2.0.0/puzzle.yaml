format: loom-puzzle/1
id: likes
title: Two likes
story: Two people like a post at the same time.
schedule: likes=0 r1(likes) w1(likes=likes+1) c1 r2(likes) w2(likes=likes+1) c2
mode: pessimistic
edition: 6
break: wrong
harm: A like is lost.
avoid:
  - failure
allow:
  modes:
    - read-committed
    - optimistic
    - pessimistic
  locks: true
  moves: false
afterword: Each read has to lock.
