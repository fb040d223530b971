// The isolation chapter's opening and closing. The student interleaves two withdrawals. Without transactions, an update
// can be lost. TiKV prevents that, but still allows write skew.

import { defineScene, type SceneSource } from '../../scenes/scene-format.ts';

const opening = defineScene({
  id: 'isolation-opening',
  title: 'Read, then write',
  seed: 1,
  cluster: { stores: 3 },
  script: [
    {
      id: 'order',
      schedule: { text: 'lost-update', mode: 'none', show: 'turns' },
      title: 'Two withdrawals run at once.',
      say: 'ann has 100. T1 takes out 30, and T2 takes out 20. Each reads the balance, and then writes the new one. You choose whose step comes next. Make the bank forget a withdrawal.',
    },
    {
      id: 'lost',
      schedule: { text: 'lost-update', mode: 'none', show: 'run' },
      title: 'One withdrawal is lost.',
      say: 'Both read 100, so the second write ignored the first. The bank paid out 50, but ann has more than 50 left. And nothing even crashed.',
    },
  ],
});

const closing = defineScene({
  id: 'isolation-closing',
  title: 'Snapshot isolation',
  seed: 1,
  cluster: { stores: 3 },
  script: [
    {
      id: 'same-order',
      schedule: { text: 'lost-update', mode: 'optimistic', show: 'run' },
      title: 'The same order loses nothing on TiKV.',
      say: 'Both withdrawals read 100 again, now in transactions. The second commit is rejected, so that withdrawal pays nothing until it has started over.',
    },
    {
      id: 'every-order',
      schedule: { text: 'lost-update', mode: 'optimistic', show: 'orders', compare: ['none'] },
      title: 'No order loses a withdrawal.',
      say: 'These six steps can take turns in 20 orders, and each square is a real run of one. Without transactions, most go wrong. With optimistic ones, none does: if the two overlap, one fails. Pick a square to see its run.',
    },
    {
      id: 'doctors',
      schedule: { text: 'write-skew', mode: 'optimistic', show: 'orders', compare: ['lock-reads'] },
      title: 'A snapshot does not prevent everything.',
      say: 'Two doctors are on call (1). Each goes home (0) if their transaction’s snapshot says that the other stays. They write different keys, so both commit, and nobody is left. This is write skew. Locking the reads prevents it.',
    },
  ],
});

export const ISOLATION: readonly SceneSource[] = [opening, closing];
