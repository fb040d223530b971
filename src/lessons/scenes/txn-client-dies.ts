// A lesson in which a client dies during a transfer, first before the commit point and then after it. The next reader
// rolls the first transfer back, and finishes the second.

import { defineScene } from '../../scenes/scene-format.ts';
import { ACCOUNTS_APART, linesOf, RACE_IN_BANK } from './race-setup.ts';

export const txnClientDies = defineScene({
  format: 'loom/1',
  id: 'txn-client-dies',
  title: 'What if the client dies halfway?',
  minutes: 5,
  seed: 3,
  ...RACE_IN_BANK,
  show: ['keys', 'expiry'],
  script: [
    ...ACCOUNTS_APART,
    {
      id: 'dies',
      do: ['kill c1 at before-primary-commit', 'c1: move 30 ann bob'],
      until:
        "!client('c1').up && lock('ann') != null && lock('ann').expired && lock('bob').expired",
      within: '10s',
      highlight: ['lock:ann', 'lock:bob'],
      title: 'c1 dies, and its locks stay.',
      say: 'To move 30, c1’s transaction A had locked [ann](lock:ann) and [bob](lock:bob). Nobody renews these locks, so after three seconds they have expired.',
    },
    {
      id: 'undone',
      ask: {
        question: 'Now c2 reads bob. What becomes of the transfer?',
        options: [
          { id: 'undone', text: 'It is undone', note: 'Nobody has committed it' },
          {
            id: 'finished',
            text: 'It is finished',
            note: 'Both accounts were ready',
            why: 'They were ready, but ann was never committed. c2 [asks there](mark:ask), cannot know whether c1 wanted to go on, and removes the locks.',
          },
          {
            id: 'stuck',
            text: 'It stays locked',
            note: 'Only its client can unlock it',
            why: 'A lock has a lifetime. Once it has expired, a client that meets it may [ask the primary](mark:ask) and clean up. ann is not committed, so c2 removes both locks.',
          },
        ],
        answer:
          "lock('bob') != null ? 'stuck' : versions('bob').at(0).value == '100' ? 'undone' : 'finished'",
        rule: 'If the primary is not committed and its lock has expired, the transaction never happened.',
        decidedBy: { rule: 'txn/lock-expired', holds: true },
      },
      do: ['c2: begin as B', 'c2: get bob', 'c2: commit'],
      until: "lock('ann') == null && lock('bob') == null",
      within: '10s',
      expect: ["['ann', 'bob'].every(k => versions(k).at(0).value == '100')"],
      highlight: ['mark:ask'],
      title: 'It is undone.',
      say: 'c2 finds the lock on bob, and [asks the primary](mark:ask), ann. That is not committed, and its lock has expired. So c2 removes both locks, and the total is still 200.',
    },
    {
      id: 'dies-later',
      do: ['restart c1', 'kill c1 at before-secondary-commit', 'c1: move 30 ann bob'],
      until: "!client('c1').up",
      within: '10s',
      expect: ["versions('ann').at(0).value == '70'", "lock('bob') != null"],
      highlight: ['key:ann', 'lock:bob'],
      title: 'This time c1 dies a moment later.',
      say: 'c1 came back and tried again, in transaction C. When it died, [ann](key:ann) was committed, and [bob was still locked](lock:bob).',
    },
    {
      id: 'finished',
      ask: {
        question: 'c2 reads bob again. What happens this time?',
        options: [
          {
            id: 'undone',
            text: 'c2 undoes the transfer',
            note: 'Its client is dead',
            why: 'Too late for that: c2 [learns](mark:ask) that ann is committed, and another client may already have read her new balance. So c2 commits bob too.',
          },
          { id: 'finished', text: 'c2 finishes the transfer', note: 'ann is committed' },
        ],
        answer: "versions('bob').at(0).value == '130' ? 'finished' : 'undone'",
        rule: 'If the primary is committed, the others must follow.',
        decidedBy: 'txn/primary-decides',
      },
      do: ['c2: begin as D', 'c2: get bob', 'c2: commit'],
      until: "lock('bob') == null",
      within: '10s',
      expect: ["versions('bob').at(0).value == '130'"],
      highlight: ['mark:ask', 'key:bob'],
      title: 'c2 finishes it.',
      say: 'The lock on bob names its primary, so c2 [asks ann](mark:ask), which is committed. c2 then commits [bob](key:bob), for a client that will never come back.',
      try: {
        say: 'Slide c1’s death to the earliest moment at which the money still moves.',
        from: 'dies-later',
        handles: [
          {
            name: '$step',
            values: [
              'before-locks',
              'between-locks',
              'before-primary-commit',
              'before-answer',
              'before-secondary-commit',
            ],
            start: 'before-secondary-commit',
            label: [
              'Dies before locking',
              'Dies with one lock',
              'Dies with both locks',
              'Dies as ann commits',
              'Dies before bob commits',
            ],
          },
        ],
        do: [
          'restart c1',
          'kill c1 at {{$step}}',
          'c1: move 30 ann bob',
          "wait until {!client('c1').up && (locks().every(l => l.expired) || versions('ann').at(0).value == '70')}",
          ...linesOf('c2', ['begin as D', 'read ann bob', 'commit']),
          "wait until {client('c2').open.length == 0 && locks().length == 0}",
        ],
        goal: {
          when: "$step == 'before-answer' && key('bob').value == '130'",
          say: 'Once ann, the primary, is committed, the transfer is final, even if c1 never finds out.',
        },
      },
    },
  ],
});
