// A lesson in which a reader recovers a dead client's async commit, first with all locks in place and then with one missing.

import { defineScene } from '../../scenes/scene-format.ts';
import { linesOf } from './race-setup.ts';

const KEYS = "['ann', 'bob', 'eve']";

const readByC2 = (key: string): string[] => ['c2: begin', `c2: get ${key}`, 'c2: commit'];

export const txnAsyncRecovery = defineScene({
  id: 'txn-async-recovery',
  title: 'How is an async commit recovered?',
  minutes: 6,
  seed: 3,
  cluster: { stores: 3, clients: 2, config: { 'network.jitter': 0, 'disk.fsync-jitter': 0 } },
  picture: 'locks',
  script: [
    {
      id: 'accounts',
      do: linesOf('c2', ['begin as setup', 'put ann 100', 'put bob 100', 'put eve 100', 'commit']),
      until: "txn('setup').phase == 'done' && now > 3000 && quiet()",
      highlight: ['key:ann', 'key:bob', 'key:eve'],
      title: 'Three accounts have 100 each.',
      say: 'An async commit is final as soon as all its keys are locked. If its client dies, others must work out what happened from the locks alone. First, let’s spread out [ann](key:ann), [bob](key:bob) and [eve](key:eve).',
    },
    {
      id: 'regions',
      do: ['split-at-leader r1 bob eve --space txn'],
      until: 'stores().every(s => s.leads.length == 1) && operators().length == 0 && quiet()',
      bind: { $slow: "leader(key('eve').region)" },
      highlight: ['key:ann', 'key:bob', 'key:eve'],
      title: 'Three Regions, three leaders.',
      say: 'No store leads all three keys. Now c1 will move 10 from [ann](key:ann) to [bob](key:bob), and 10 from ann to [eve](key:eve), in one async commit.',
    },
    {
      id: 'two-locks',
      do: [
        'link c1 {$slow} 500ms',
        'begin async as A',
        'put ann 80',
        'put bob 110',
        'put eve 110',
        'commit',
      ],
      until: 'locks().length == 2',
      within: '5s',
      expect: ["lock('eve') == null", "txn('A').primary == 'ann'"],
      highlight: ['lock:ann', 'key:eve'],
      title: 'The primary lists the other keys.',
      say: '[ann’s lock](lock:ann) names bob and eve. Each lock also has a min_commit_ts, later than any read that its store had served. The prewrite of [eve](key:eve) is slow. Before it arrives, c2 will read eve.',
    },
    {
      id: 'dies',
      do: [...readByC2('eve'), 'kill c1'],
      until: "locks().length == 3 && lock('ann').expired",
      within: '10s',
      bind: {
        $read: "position(last('mvcc/key-read').readTs)",
        $early: "position(last('mvcc/lock-written', e => e.key == 'ann').minCommitTs)",
        $late: "position(last('mvcc/lock-written', e => e.key == 'eve').minCommitTs)",
      },
      expect: ['$late == $read', '$early < $late', "!client('c1').up"],
      highlight: ['lock:eve'],
      title: 'c1 dies with every key locked.',
      say: 'c2 read eve = 100 at timestamp {{$read}}, and then [eve was locked](lock:eve) too. All three locks have expired.',
    },
    {
      id: 'checks',
      ask: {
        question: 'c2 reads bob and finds a lock. What does it do?',
        options: [
          {
            id: 'undoes',
            text: 'It rolls back',
            note: 'The primary is uncommitted',
            why: 'That is right for an ordinary commit. But if all three keys are locked, c1 may already have reported success. So c2 gets the list from [ann](lock:ann) and [checks every key](mark:checks).',
          },
          {
            id: 'commits',
            text: 'It commits bob',
            note: 'Its lock says async',
            why: 'One lock proves nothing, because another prewrite may have failed. So c2 follows bob’s lock to ann, gets the list, and [checks every key](mark:checks).',
          },
          { id: 'checks', text: 'It checks every key', note: 'The primary lists them' },
        ],
        answer: "seen('txn/secondaries-checked') ? 'checks' : 'undoes'",
        rule: 'An async commit is committed if, and only if, every one of its keys was prewritten.',
        decidedBy: 'txn/async-all-locked',
      },
      do: readByC2('bob'),
      until: "count('txn/secondaries-checked') == 2",
      within: '10s',
      expect: ['locks().length == 3'],
      highlight: ['lock:ann', 'mark:checks'],
      title: 'It checks every key.',
      say: 'bob’s lock points to the primary, and [ann’s lock](lock:ann) lists bob and eve. c2 asks their stores and [finds all the locks](mark:checks) in place. So the transaction is committed.',
    },
    {
      id: 'timestamp',
      ask: {
        question: 'c2 writes the commit records. With which commit timestamp?',
        options: [
          {
            id: 'primary',
            text: '{{$early}}½',
            note: 'The primary’s min_commit_ts',
            why: 'The read at {{$read}} found eve = 100. A commit at {{$early}}½ would change that answer after the fact. Only the largest value is late enough for every key.',
          },
          { id: 'largest', text: '{{$late}}½', note: 'The largest min_commit_ts' },
          {
            id: 'fresh',
            text: 'A new one',
            note: 'From PD',
            why: 'Two readers could recover it at once, and would get different timestamps from PD. From the locks, everyone computes the same one that c1 would have used.',
          },
        ],
        answer: `${KEYS}.every(k => position(versions(k)[0].commitTs) == $late) ? 'largest' : 'fresh'`,
        rule: 'The commit timestamp is the largest min_commit_ts of all the locks.',
      },
      until: 'locks().length == 0 && quiet()',
      within: '10s',
      expect: ["key('bob').value == '110'"],
      highlight: ['mark:records'],
      title: '{{$late}}½, the largest.',
      say: 'The timestamp in [the commit records](mark:records) is later than every read that found the old values, such as the one at {{$read}}. And anyone who recovers this transaction computes the same one.',
    },
    {
      id: 'one-missing',
      do: [
        'restart c1',
        'hold kv-prewrite from c1 to {$slow}',
        'begin async as B',
        'put ann 60',
        'put bob 120',
        'put eve 120',
        'commit',
      ],
      until: 'locks().length == 2',
      within: '5s',
      expect: ["lock('eve') == null"],
      highlight: ['lock:eve'],
      title: 'This time, one lock is missing.',
      say: 'c1 is back and makes the same transfer again. The prewrite of eve is stuck on the wire, so eve has [no lock](lock:eve).',
    },
    {
      id: 'undone',
      ask: {
        question: 'c1 dies again, and c2 reads bob. What becomes of this transfer?',
        options: [
          { id: 'undone', text: 'It is rolled back', note: 'One lock is missing' },
          {
            id: 'commits',
            text: 'It is committed',
            note: 'Two of three keys are locked',
            why: 'Keys do not vote. Without eve, 10 would vanish, and c1 cannot have reported success. c2 rolls back all three; the [record](mark:records) on eve makes a late prewrite fail.',
          },
          {
            id: 'waits',
            text: 'It stays open',
            note: 'The prewrite may still arrive',
            why: 'It may, so the check itself leaves a [rollback record](mark:records) on eve, which makes a late prewrite fail. Now the transfer can never commit, and c2 removes the other locks.',
          },
        ],
        answer: "key('bob').value == '110' ? 'undone' : 'commits'",
        rule: 'If one lock is missing, the check writes a rollback record in its place, and the whole transaction is rolled back.',
        decidedBy: 'txn/async-all-locked',
      },
      do: ['kill c1', ...readByC2('bob')],
      until: "locks().length == 0 && client('c2').last.ended",
      within: '15s',
      expect: ["seen('mvcc/write-written', e => e.key == 'eve' && e.writeType == 'Rollback')"],
      highlight: ['mark:records'],
      title: 'It is rolled back.',
      say: 'Once the locks expire, c2 checks every key and finds no lock on eve. The check leaves a [rollback record](mark:records) there, so the late prewrite will fail. Then c2 removes the other locks.',
    },
  ],
});
