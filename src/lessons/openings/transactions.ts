// The transactions chapter's opening and closing. A client dies midway through a transfer. With two separate writes,
// money vanishes. With a transaction, the student can safely kill any node at any step.

import { defineScene, type SceneSource } from '../../scenes/scene-format.ts';
import { KEYS_APART } from '../scenes/accounts.ts';
import { firstTimers } from './pair.ts';

const opening = defineScene({
  id: 'transactions-opening',
  title: 'Two separate writes',
  seed: 1,
  // Put each account in its own Region, so that no single log entry can change both.
  cluster: { stores: 3, clients: 2, config: KEYS_APART },
  steer: [{ electionTimeout: firstTimers(3) }],
  picture: 'answers',
  script: [
    {
      id: 'design',
      do: ['put ann 100', 'put bob 100'],
      until: 'now >= 8000 && quiet()',
      expect: ["key('ann').region != key('bob').region", 'ops().every(o => o.ok)'],
      title: 'ann and bob have 200 together.',
      say: 'A transfer takes two writes. Nothing connects them.',
    },
    {
      id: 'halfway',
      action: { label: 'Move 30 to bob', on: 'client:c1' },
      // Raise the split limit first. Otherwise, writing a second version of the key would split its Region again.
      do: ['config set coprocessor.region-max-keys 24', 'put ann 70'],
      until: "client('c1').last.ok && quiet()",
      expect: ["key('ann').value == '70' && key('bob').value == '100'"],
      title: 'ann has paid.',
      say: 'Time is paused just before c1 writes bob.',
    },
    {
      id: 'killed',
      action: { label: 'Kill c1', on: 'client:c1' },
      do: ['kill c1'],
      until: '200ms',
      title: 'c1 is dead.',
      say: 'Nobody else knew about the second write.',
    },
    {
      id: 'read',
      action: { label: 'Read both accounts', on: 'client:c2' },
      do: ['c2: batch-get ann bob'],
      until: "client('c2').last.ended && quiet()",
      bind: { $total: "client('c2').last.sum", $lost: '200 - $total' },
      expect: ['$total == 170'],
      title: '{{$lost}} have vanished.',
      say: 'The total is {{$total}}, not 200. And no store even failed.',
    },
  ],
});

const TRANSFER = 'ann=100 bob=100 w1(ann=70) w1(bob=130) c1';

const closing = defineScene({
  id: 'transactions-closing',
  title: 'One transaction',
  seed: 1,
  cluster: { stores: 3 },
  script: [
    {
      id: 'choose',
      schedule: { text: TRANSFER, mode: 'optimistic', show: 'crash' },
      title: 'You choose who dies, and when.',
      say: 'The transaction T1 moves 30 from ann to bob. Pick a square to kill a node during its commit. Afterward a reader, R, checks both accounts. Can you leave half a transfer?',
    },
    {
      id: 'every-crash',
      schedule: { text: TRANSFER, mode: 'optimistic', show: 'crashes' },
      title: 'All or nothing, in every crash.',
      say: 'Each square is a real run, and none leaves half. The primary’s commit decides: if the client dies before it, nothing moves. “No answer” means that the client never heard the outcome.',
    },
  ],
});

export const TRANSACTIONS: readonly SceneSource[] = [opening, closing];
