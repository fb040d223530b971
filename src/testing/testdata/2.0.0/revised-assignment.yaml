format: loom-assignment/1
id: week-1
revision: 2
title: Week 1
tasks:
  - challenge: two-leaders
  - lesson: who-can-win
  - rule: vote
  - experiment: replicas
