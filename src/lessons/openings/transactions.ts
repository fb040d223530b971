// A client dies halfway through a transfer. If the transfer is two separate writes, money vanishes.

import { KEYS_APART } from '../scenes/accounts.ts';
import { definePair } from './pair.ts';

/** The accounts split into a Region each, so no single log entry can change both. */
const CLUSTER = {
  stores: 3,
  clients: 2,
  config: KEYS_APART,
};

export const TRANSACTIONS = definePair('transactions', {
  picture: 'answers',
  opening: {
    title: 'Two separate writes',
    cluster: CLUSTER,
    requests: {
      design: ['put ann 100', 'put bob 100'],
      halfway: ['put ann 70'],
      read: ['c2: batch-get ann bob'],
    },
  },
  closing: {
    title: 'One transaction',
    cluster: { ...CLUSTER, accounts: ['ann', 'bob'] },
    requests: {
      design: ['begin as setup', 'put ann 100', 'put bob 100', 'commit'],
      halfway: ['move 30 ann bob'],
      read: ['c2: read ann bob'],
    },
  },
  steps: [
    {
      id: 'design',
      until: 'now >= 8000 && quiet()',
      expect: ["key('ann').region != key('bob').region", 'ops().every(o => o.ok)'],
      opening: {
        title: 'ann and bob have 200 together.',
        say: 'A transfer takes two writes. Nothing connects them.',
      },
      closing: {
        title: 'ann and bob have 200 together.',
        say: 'This time, one transaction holds both writes.',
      },
    },
    {
      id: 'halfway',
      action: { label: 'Move 30 to bob', on: 'client:c1' },
      // A key's second version would otherwise split its Region again.
      do: ['config set coprocessor.region-max-keys 24'],
      expect: ["key('ann').value == '70' && key('bob').value == '100'"],
      opening: {
        until: "client('c1').last.ok && quiet()",
        title: 'ann has paid.',
        say: 'Time is paused just before c1 writes bob.',
      },
      closing: {
        until: "key('ann').value == '70'",
        title: 'ann has paid.',
        say: 'Time is paused just before c1 commits bob.',
      },
    },
    {
      id: 'killed',
      action: { label: 'Kill c1', on: 'client:c1' },
      do: ['kill c1'],
      until: '200ms',
      opening: { title: 'c1 is dead.', say: 'Nobody else knew about the second write.' },
      closing: {
        expect: ["lock('bob').primary == 'ann'"],
        title: 'c1 is dead.',
        say: 'But bob’s lock names the primary, ann, so bob counts as paid.',
      },
    },
    {
      id: 'read',
      action: { label: 'Read both accounts', on: 'client:c2' },
      until: "client('c2').last.ended && quiet()",
      bind: { $total: "client('c2').last.sum", $lost: '200 - $total' },
      opening: {
        expect: ['$total == 170'],
        title: '{{$lost}} have vanished.',
        say: 'The total is {{$total}}, not 200. And no store even failed.',
      },
      closing: {
        expect: ['$total == 200', "key('bob').value == '130'"],
        title: 'All {{$total}} are still there.',
        say: 'c2 found the lock, saw that ann was committed, and finished the transfer.',
      },
    },
  ],
});
