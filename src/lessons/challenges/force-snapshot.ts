// A challenge in which a follower must be offline during log compaction, so that it needs a snapshot.

import { defineScene } from '../../scenes/scene-format.ts';
import { annIsWritten } from './ready.ts';

export const forceSnapshot = defineScene({
  id: 'force-snapshot',
  title: 'Make a store need a snapshot',
  minutes: 5,
  seed: 7,
  cluster: {
    stores: 3,
    config: { 'raftstore.raft-log-gc-threshold': 3, 'raftstore.raft-log-gc-count-limit': 6 },
  },
  steer: [{ electionTimeout: { s1: '1100ms', s2: '1900ms', s3: '1900ms' } }],
  script: [annIsWritten('All three logs are the same.')],
  challenge: {
    task: 'Make a store need a snapshot.',
    solved: 'The log was not enough, so the store needs a snapshot.',
    because:
      'The store needed entries that the leader had already removed from its log. The leader can no longer send them one by one, so it sends a copy of all the data instead.',
    goals: [
      { text: 'A leader sends a snapshot', when: "seen('raft/snapshot-sent')" },
      { text: 'A store installs it', when: "seen('raft/snapshot-restored')" },
    ],
    allow: ['kill', 'restart', 'cut', 'put'],
    budget: { actions: 12 },
    hints: [
      'A snapshot is sent only if no log still has the missing entries.',
      'A leader keeps its log for a while for a store that is away. How long?',
    ],
    solution: [
      [
        'kill s3',
        ...['bob', 'joe', 'max', 'pam', 'tom', 'eve', 'dan', 'amy'].map((key) => `put ${key} 1`),
        "wait until {peer('s1').firstIndex > peer('s3').lastIndex + 1} within 20s",
        'restart s3',
        'wait 3s',
      ],
    ],
    wrong: [['kill s3', 'put bob 1', 'wait 2s', 'restart s3', 'wait 5s']],
  },
});
