// A lesson on two-phase commit. The client locks both keys, and committing the primary key then decides the outcome for
// both, even if the client dies.

import { defineScene } from '../../scenes/scene-format.ts';
import { BANK, KEYS_APART, TWO_REGIONS } from './accounts.ts';

/** True once every replica has caught up. A lagging follower would make the picture contradict a step's text. */
const ALL_APPLIED = 'regions().every(r => r.stores.every(s => peer(s, r.id).applied == r.applied))';

export const txnTwoKeys = defineScene({
  id: 'txn-two-keys',
  title: 'How can two keys change together?',
  minutes: 5,
  seed: 3,
  ...BANK,
  cluster: { ...BANK.cluster, config: KEYS_APART },
  script: [
    {
      ...TWO_REGIONS,
      // Wait until the picture no longer marks the split as recent.
      until: `now >= 8000 && ${TWO_REGIONS.until}`,
      highlight: ['key:ann', 'key:bob'],
      title: 'Half a transfer loses money.',
      say: '[ann](key:ann) and [bob](key:bob) have 100 each. A transfer changes both, and its client may die at any moment. We need a transaction: a group of changes that happen together or not at all.',
    },
    {
      id: 'two-regions',
      // Raise the split limits. Every version counts as a key, so the transfer would otherwise cause more splits.
      do: [
        'config set coprocessor.region-max-keys 24',
        'config set coprocessor.region-split-keys 16',
        'transfer-leader r1 s2',
      ],
      until: `leader('r1') == 's2' && ${ALL_APPLIED} && quiet()`,
      bind: { $left: "key('ann').region" },
      expect: ["$left != 1 && key('bob').region == 1", "leader($left) == 's1'"],
      highlight: ['region:r{{$left}}', 'region:r1'],
      title: 'Two keys, two leaders.',
      say: 'S1 leads [ann’s Region](region:r{{$left}}), and S2 now leads [bob’s](region:r1). Each Region has its own log, so no single entry can change both keys.',
    },
    {
      id: 'locked',
      ask: {
        question: 'c1 moves 30 from ann to bob. What comes after reading both?',
        options: [
          { id: 'locks', text: 'Reserve both keys', note: 'It moves no money yet' },
          {
            id: 'writes',
            text: 'Take 30 from ann',
            note: 'It can refund them later',
            why: 'A dead client refunds nothing. So c1’s transaction, named A, first puts a lock on [ann](lock:ann) and [bob](lock:bob). A lock keeps other writers out, and holds the new value ready.',
          },
        ],
        answer: "versions('ann').at(0).value == '100' ? 'locks' : 'writes'",
        rule: 'Lock all keys first, then change them. This is two-phase commit.',
        decidedBy: 'txn/commit-ts-after-prewrite',
      },
      action: { label: 'Start the transfer', on: 'client:c1' },
      do: ['move 30 ann bob'],
      until: "txn('A').phase == 'locked'",
      within: '10s',
      expect: [
        "lock('ann').txn == 'A' && lock('bob').txn == 'A'",
        "!seen('client/txn-committing', e => e.startTs == txn('A').startTs) && key('ann').value == '100' && key('bob').value == '100'",
      ],
      highlight: ['lock:ann', 'lock:bob'],
      title: 'It reserves both keys with locks.',
      say: 'c1’s transaction, named A, puts a lock on [ann](lock:ann) and [bob](lock:bob). A lock keeps other writers out, and holds the new value ready. If c1 died now, both would keep their 100.',
    },
    {
      id: 'commit-point',
      ask: {
        question:
          'Committing a key replaces its lock with the new value. c1 commits ann, then bob. When is the transfer final?',
        options: [
          { id: 'ann', text: 'Once ann is committed' },
          {
            id: 'both',
            text: 'Once both are committed',
            why: 'Two commits cannot happen at one instant, so one key decides for both: the [primary](mark:primary), here ann. [The lock on bob](lock:bob) says “ask ann”.',
          },
        ],
        answer: "lock('bob') == null ? 'both' : 'ann'",
        rule: 'Committing the primary commits the whole transaction.',
        decidedBy: 'txn/primary-first',
      },
      until: "txn('A').committed",
      within: '5s',
      expect: ["versions('ann').at(0).value == '70'", "versions('bob').at(0).value == '100'"],
      highlight: ['lock:bob', 'mark:primary'],
      title: 'Once ann is committed.',
      say: 'One key decides for both: the [primary](mark:primary), here ann. Its commit is one log entry, which cannot happen halfway. [The lock on bob](lock:bob) says “ask ann”. What if c1 dies right now?',
    },
    {
      id: 'dies',
      action: { label: 'Kill c1', on: 'client:c1' },
      do: ['kill c1'],
      until: '600ms',
      expect: [
        ALL_APPLIED,
        "!client('c1').up && lock('bob') != null",
        "key('ann').value == '70' && versions('bob').at(0).value == '100'",
      ],
      highlight: ['client:c1'],
      title: 'c1 dies halfway.',
      say: '[c1](client:c1) will never commit bob. The stores have 70 for ann, and still 100 for bob.',
    },
    {
      id: 'total',
      ask: {
        question: 'Another client, c2, reads both. What total does it get?',
        options: [
          {
            id: 'wrong',
            text: '170',
            why: '170 was stored, but [c2](client:c2) found the lock on bob and asked ann, which is committed. So c2 committed bob itself, and read 130.',
          },
          { id: 'right', text: '200' },
        ],
        answer: "op(6).pairs[1][1] == '130' ? 'right' : 'wrong'",
        rule: 'A read that meets a lock asks the primary what became of the transaction.',
        decidedBy: 'txn/primary-decides',
      },
      action: { label: 'Read ann and bob', on: 'client:c2' },
      do: ['c2: read ann bob'],
      until: `op(6).ended && lock('bob') == null && ${ALL_APPLIED}`,
      within: '10s',
      expect: [
        'regions().length == 2',
        "op(6).pairs[0][1] == '70'",
        "seen('client/lock-settled', e => e.node == 'c2' && e.status == 'committed')",
      ],
      highlight: ['client:c2', 'mark:total'],
      title: '200. The reader finishes the transfer.',
      say: '[c2](client:c2) found the lock on bob and asked ann, which is committed. So c2 committed bob itself, and read 130. [The total](mark:total) is right, although c1 never came back.',
    },
  ],
});
