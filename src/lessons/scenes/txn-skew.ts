// Write skew: two transactions are each correct, but together break a constraint. Locking the keys they read fixes it.

import { defineScene } from '../../scenes/scene-format.ts';
import { ALL_DONE, linesOf, startOfC2, WAIT_FOR_C2 } from './race-setup.ts';

const READ_BOTH = ['get amy', 'get ben'];

export const txnSkew = defineScene({
  format: 'loom/1',
  id: 'txn-skew',
  title: 'Can two correct transactions be wrong together?',
  minutes: 5,
  seed: 3,
  cluster: {
    stores: 3,
    clients: 2,
    config: { 'network.jitter': 0, 'disk.fsync-jitter': 0 },
    accounts: ['amy', 'ben'],
  },
  picture: 'race',
  show: ['keys'],
  steer: [{ electionTimeout: { s1: '1100ms', s2: '1900ms', s3: '1900ms' } }],
  script: [
    {
      id: 'on-duty',
      do: ['begin as setup', 'put amy on', 'put ben on', 'commit'],
      until: "txn('setup').phase == 'done' && quiet()",
      within: '15s',
      highlight: ['key:amy', 'key:ben'],
      title: 'One doctor must stay on duty.',
      say: '[Amy](key:amy) and [Ben](key:ben) are doctors, and both are on duty. The hospital’s rule is that at least one of them must stay.',
    },
    {
      id: 'both-look',
      do: [
        ...linesOf('c1', ['begin as A', ...READ_BOTH]),
        ...linesOf('c2', ['begin as B', ...READ_BOTH]),
      ],
      until: 'op(7).ended && op(10).ended',
      within: '5s',
      expect: ["op(7).value == 'on' && op(9).value == 'on'"],
      highlight: ['mark:reads'],
      title: 'Each sees the other on duty.',
      say: 'Both want to go home. Amy runs transaction A on c1, and Ben runs B on c2. After these [reads](mark:reads), it seems fine to leave.',
    },
    {
      id: 'nobody',
      ask: {
        question: 'Each signs off, in a transaction of its own. Who is on duty then?',
        options: [
          { id: 'nobody', text: 'Neither of them', note: 'Both transactions commit' },
          {
            id: 'one',
            text: 'One of them',
            note: 'The second transaction fails',
            why: 'A transaction fails if a key that it writes has changed. One writes [amy](key:amy) and the other [ben](key:ben), so neither sees a conflict.',
          },
        ],
        answer:
          "versions('amy').at(0).value == 'off' && versions('ben').at(0).value == 'off' ? 'nobody' : 'one'",
        rule: 'Only writes to the same key conflict. A key that was only read can still change.',
        decidedBy: 'txn/write-conflict',
      },
      do: ['c1: put amy off', 'c1: commit', 'c2: put ben off', 'c2: commit'],
      until: "txn('A').phase == 'done' && txn('B').phase == 'done'",
      within: '10s',
      highlight: ['key:amy', 'key:ben'],
      title: 'Nobody.',
      say: 'One wrote [amy](key:amy) and the other [ben](key:ben), so no check failed. Each transaction was correct on its own. This is called write skew. TiKV allows it, because it does not check keys that were only read.',
      try: {
        say: 'Drag c2’s start to replay this with Ben only looking. When does he see that Amy has left?',
        from: 'both-look',
        handles: [startOfC2(0)],
        do: [
          ...linesOf('c1', ['begin as A', ...READ_BOTH, 'put amy off', 'commit']),
          WAIT_FOR_C2,
          ...linesOf('c2', ['begin as B', ...READ_BOTH]),
          `wait until {${ALL_DONE}}`,
        ],
        goal: {
          when: "ops('c2').some(o => o.key == 'amy' && o.value == 'off')",
          say: 'Ben began after Amy’s commit, so he knows that he must stay. Write skew needs transactions that overlap.',
        },
      },
    },
    {
      id: 'again',
      do: [...linesOf('c1', ['begin as reset', 'put amy on', 'put ben on', 'commit'])],
      until: "txn('reset').phase == 'done'",
      within: '10s',
      highlight: ['key:amy', 'key:ben'],
      title: 'Both come back.',
      say: '[Amy](key:amy) and [Ben](key:ben) are on duty again. This time each also locks what it has read.',
    },
    {
      id: 'remedy',
      ask: {
        question: 'Each locks both names and signs off. Who is on duty now?',
        options: [
          {
            id: 'nobody',
            text: 'Neither of them',
            why: 'Now both transactions touch both keys, so they conflict, and one of them [fails](mark:refused).',
          },
          { id: 'one', text: 'One of them' },
        ],
        answer:
          "versions('amy').at(0).value == 'off' && versions('ben').at(0).value == 'off' ? 'nobody' : 'one'",
        rule: 'A read that must stay true is locked, as if it were written.',
        decidedBy: { rule: 'txn/write-conflict', holds: true },
      },
      do: [
        ...linesOf('c1', ['begin as C', ...READ_BOTH]),
        ...linesOf('c2', ['begin as D', ...READ_BOTH]),
        ...linesOf('c1', ['lock amy ben', 'put amy off', 'commit']),
        ...linesOf('c2', ['lock amy ben', 'put ben off', 'commit']),
      ],
      until: ALL_DONE,
      within: '10s',
      expect: [
        "txn('C').phase == 'failed'",
        "['amy', 'ben'].filter(k => versions(k).at(0).value == 'on').length == 1",
      ],
      highlight: ['mark:refused'],
      title: 'One of them.',
      say: 'Ben’s transaction, D, locks both keys first. It does not change amy, but its lock counts as a write. So Amy’s [check fails](mark:refused), and she stays on duty.',
    },
  ],
});
