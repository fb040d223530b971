// A lesson in which a client dies before the commit point, and the next reader removes its locks. A merely slow client
// loses its locks too, which is safe because its commit is then rejected.

import { defineScene } from '../../scenes/scene-format.ts';
import { ACCOUNTS_IN_TABLE, newestStamp, ALL_FINISHED } from './table-setup.ts';

const WRITE_BOTH = ['try step write ann 70', 'try step write bob 130'];

/** Advances a single-stepped commit until both keys are locked. It pauses before each lock and before committing the primary. */
const LOCK_BOTH = Array.from({ length: 3 }, () => 'try step commit --step');

const readBob = (name: string): string[] => [`c2: begin as ${name}`, 'c2: get bob'];

const EXPIRED = 'locks().length == 2 && locks().every(l => l.expired)';
const NEEDS_LOCK =
  'A store commits a key only if the transaction’s lock is still on it. c2 removed the primary’s lock first, so [the commit](mark:newest) is refused, and no money moves.';

const UNCHANGED = "['ann', 'bob'].every(k => versions(k).at(0).value == '100')";
const HAS_READ = "client('c2').open.length == 0 && locks().length == 0";

export const txnClientDies = defineScene({
  id: 'txn-client-dies',
  title: 'What if the client dies halfway?',
  minutes: 4,
  seed: 3,
  ...ACCOUNTS_IN_TABLE,
  script: [
    {
      id: 'writes',
      do: WRITE_BOTH,
      bind: { $first: newestStamp('ann') },
      highlight: ['key:ann', 'key:bob'],
      title: 'c1 prepares a transfer, A.',
      say: 'Time runs down this table. [ann](key:ann) and [bob](key:bob) have had 100 since @{{$first}}. That is a timestamp: a number from PD that only grows. A is optimistic: c1 buffers its writes, and locks nothing before its commit begins.',
    },
    {
      id: 'locks',
      action: { label: 'Let c1 lock both keys' },
      do: LOCK_BOTH,
      expect: ["txn('A').held == 'before-primary-commit' && txn('A').primary == 'ann'"],
      highlight: ['lock:ann', 'lock:bob'],
      title: 'The commit begins with locks.',
      say: 'TiKV calls this phase the prewrite. [ann](lock:ann) is the primary, and is not committed yet. Each lock expires after a few seconds.',
    },
    {
      id: 'dies',
      action: { label: 'Kill c1' },
      do: ['kill c1'],
      until: EXPIRED,
      within: '10s',
      highlight: ['lock:ann', 'lock:bob'],
      title: 'c1 dies, and its locks stay.',
      say: 'The locks on [ann](lock:ann) and [bob](lock:bob) have expired by now, but they are still there.',
    },
    {
      id: 'undone',
      ask: {
        question: 'Now c2 reads bob in a new transaction, B. What becomes of the transfer?',
        options: [
          {
            id: 'finished',
            text: 'It is finished',
            note: 'Both accounts were ready',
            why: 'They were ready, but the primary, ann, was never committed, and its lock has expired. So c2 rolls A back, and reads 100.',
          },
          { id: 'undone', text: 'It is undone', note: 'Nobody has committed it' },
          {
            id: 'stuck',
            text: 'It stays locked',
            note: 'Only its client can unlock it',
            why: 'Any client that meets an expired lock may clean up. c2 asks the primary, ann, which is not committed. So c2 rolls A back, and reads 100.',
          },
        ],
        answer:
          "lock('bob') != null ? 'stuck' : versions('bob').at(0).value == '100' ? 'undone' : 'finished'",
        rule: 'If the primary is not committed and its lock has expired, the transaction never happened.',
        decidedBy: { rule: 'txn/lock-expired', holds: true },
      },
      action: { label: 'Let c2 read bob' },
      do: readBob('B'),
      until: HAS_READ,
      within: '10s',
      expect: [UNCHANGED],
      highlight: ['mark:newest'],
      title: 'It is undone. The reader frees the locks.',
      say: 'bob’s lock sends c2 to the primary, ann. Her lock has expired, so c2 rolls it back. Now A can never commit. c2 reads 100, and [rolls bob back too](mark:newest).',
    },
    {
      id: 'slow',
      action: { label: 'Restart c1 to retry' },
      setup: ['c2: commit', 'restart c1', 'wait 1s'],
      do: [...WRITE_BOTH, ...LOCK_BOTH],
      until: EXPIRED,
      within: '10s',
      expect: ["client('c1').up && txn('C').held == 'before-primary-commit'"],
      show: ['newest'],
      highlight: ['lock:ann', 'lock:bob'],
      title: 'This time c1 is only slow.',
      say: 'Its new transfer, C, has locked [ann](lock:ann) and [bob](lock:bob). Then c1 stalled until both locks expired.',
    },
    {
      id: 'mistaken',
      action: { label: 'Let c2 read bob' },
      do: readBob('D'),
      until: HAS_READ,
      within: '10s',
      expect: [UNCHANGED, "client('c1').up"],
      show: ['newest'],
      highlight: ['client:c2'],
      title: 'A slow client looks like a dead one.',
      say: '[c2](client:c2) reads bob again, in transaction D. It rolls C back too, and c1 knows nothing about it.',
    },
    {
      id: 'late',
      ask: {
        question: 'c1 wakes up, and commits ann. What happens?',
        options: [
          {
            id: 'half',
            text: 'Only ann pays',
            note: 'bob is no longer locked',
            why: NEEDS_LOCK,
          },
          {
            id: 'both',
            text: 'The money moves',
            note: 'c1 was alive all along',
            why: NEEDS_LOCK,
          },
          { id: 'refused', text: 'c1 is refused', note: 'ann is no longer locked' },
        ],
        answer: `${UNCHANGED} ? 'refused' : versions('bob').at(0).value == '100' ? 'half' : 'both'`,
        rule: 'The primary is either committed or rolled back, whichever comes first.',
      },
      action: { label: 'Let c1 commit ann' },
      do: ['continue --all'],
      until: ALL_FINISHED,
      within: '10s',
      expect: ["client('c1').last.ok == false"],
      show: ['newest'],
      highlight: ['mark:newest'],
      title: 'c1 is refused.',
      say: 'Its lock on the primary is gone, so [the commit](mark:newest) fails, and no money moves. That is why a reader may safely take a slow client for dead.',
    },
  ],
});
