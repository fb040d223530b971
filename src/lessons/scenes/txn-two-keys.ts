// Two-phase commit: locks on both keys, then one record that decides for both.

import { defineScene } from '../../scenes/scene-format.ts';
import { BANK, SPLIT, TWO_REGIONS } from './accounts.ts';

export const txnTwoKeys = defineScene({
  format: 'loom/1',
  id: 'txn-two-keys',
  title: 'How can two keys change together?',
  minutes: 5,
  seed: 3,
  ...BANK,
  script: [
    {
      ...TWO_REGIONS,
      highlight: ['key:ann', 'key:bob'],
      title: 'A transfer changes two keys.',
      say: '[ann](key:ann) and [bob](key:bob) have 100 each. A transfer must change both or neither, so that the total stays 200. Such a group of changes is called a transaction.',
    },
    {
      ...SPLIT,
      highlight: ['region:r{{$left}}', 'region:r1'],
      title: 'Two keys, two logs.',
      say: 'ann is now in [Region {{$left}}](region:r{{$left}}), and bob is in [Region 1](region:r1). No single log entry can change both.',
    },
    {
      id: 'locked',
      ask: {
        question: 'c1 moves 30 from ann to bob. What does it do first?',
        options: [
          { id: 'locks', text: 'Lock both accounts', note: 'Nothing moves yet' },
          {
            id: 'writes',
            text: 'Take 30 from ann',
            note: 'Then give it to bob',
            why: 'A crash in between would lose 30. So c1 first locks [ann](lock:ann) and [bob](lock:bob), and the new values wait behind the locks.',
          },
        ],
        answer: "versions('ann').at(0).value == '100' ? 'locks' : 'writes'",
        rule: 'A transaction writes its new values behind locks, where nobody can read them yet.',
      },
      do: ['move 30 ann bob'],
      until: "txn('A').phase == 'locked'",
      within: '10s',
      expect: ["lock('ann').txn == 'A' && lock('bob').txn == 'A'"],
      highlight: ['lock:ann', 'lock:bob'],
      title: 'It locks both accounts.',
      say: 'The new values, 70 and 130, wait behind the locks on [ann](lock:ann) and [bob](lock:bob), and c1 could still give up. This first phase is called prewrite.',
    },
    {
      id: 'commit-point',
      ask: {
        question: 'Next, c1 commits ann, then bob. At which point is the transfer final?',
        options: [
          { id: 'ann', text: 'Once ann is committed', note: 'bob is still locked then' },
          {
            id: 'both',
            text: 'Once both are committed',
            why: 'It is decided earlier. ann is the [primary](mark:primary), the key that decides for all. The lock on bob says “ask ann”, so whatever happened to ann will happen to bob.',
          },
        ],
        answer: "lock('bob') == null ? 'both' : 'ann'",
        rule: 'One key is the primary. Its commit record commits the whole transaction.',
      },
      until: "txn('A').committed",
      within: '5s',
      expect: ["versions('ann').at(0).value == '70'", "versions('bob').at(0).value == '100'"],
      picture: 'inside',
      highlight: ['lock:bob', 'mark:primary'],
      title: 'Once ann is committed.',
      say: 'One key decides for all: the [primary](mark:primary), which here is ann. [The lock on bob](lock:bob) is a row that says “ask ann”, so bob can only follow. TiKV keeps such rows in RocksDB, a sorted map on each store’s disk.',
    },
    {
      id: 'told',
      // Only the commit of bob is still to be sent, and the reader must get there first.
      do: ['hold kv-commit from c1'],
      until: 'op(5).ended',
      within: '5s',
      expect: ['op(5).ok', "lock('bob') != null"],
      highlight: ['client:c1', 'lock:bob'],
      title: 'c1 does not wait for bob.',
      say: '[c1](client:c1) gets its answer, “committed”, although [bob is still locked](lock:bob). The outcome can no longer change, so there is nothing to wait for.',
    },
    {
      id: 'total',
      ask: {
        question: 'ann has 70, and bob still has 100. c2 reads both now. What do they add up to?',
        options: [
          {
            id: 'wrong',
            text: '170',
            note: 'That is what is stored',
            why: 'That is what is stored, but [c2](client:c2) does not stop there. It finds bob locked, asks ann, and learns that the transfer is committed.',
          },
          { id: 'right', text: '200', note: 'As always' },
        ],
        answer: "op(8).value == '130' ? 'right' : 'wrong'",
        rule: 'A read that meets a lock asks the primary what became of the transaction.',
      },
      do: ['c2: begin as B', 'c2: get ann', 'c2: get bob'],
      until: "op(8).ended && lock('bob') == null",
      within: '10s',
      expect: [
        "op(7).value == '70'",
        "seen('client/lock-settled', e => e.node == 'c2' && e.status == 'committed')",
      ],
      highlight: ['client:c2', 'mark:total'],
      title: '200, as always.',
      say: '[c2](client:c2) found bob locked and asked ann, which is committed. So c2 committed bob itself and read 130, for [a total of 200](mark:total). This protocol is called Percolator.',
    },
  ],
});
