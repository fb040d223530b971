// The built-in example schedules. Each tells a short story, and names its anomaly only after the run.

import { t } from '../language/translate.ts';
import type { ReadPair } from '../projections/state/txn-log.ts';
import type { Mode } from '../sim/mark.ts';

export interface ScheduleExample {
  readonly id: string;
  readonly text: string;
  /** The isolation mode that the example opens in, chosen to demonstrate it best. */
  readonly mode: Mode;
  readonly title: () => string;
  readonly story: () => string;
  /** Describes what T1 and T2 do. */
  readonly roles: () => readonly string[];
  /** Interprets a run's reads in terms of the example's story, such as the total that an audit found. */
  readonly finding?: (read: readonly ReadPair[]) => string | null;
  readonly afterword: () => string;
  /** Extra search terms for the example. */
  readonly keywords: () => string;
}

export const SCHEDULE_EXAMPLES: readonly ScheduleExample[] = [
  {
    id: 'lost-update',
    text: 'ann=100 r1(ann) r2(ann) w1(ann=ann-30) c1 w2(ann=ann-20) c2',
    mode: 'optimistic',
    title: () => t('Two withdrawals'),
    story: () => t('Ann has 100. One cash machine pays out 30 while another pays out 20.'),
    roles: () => [t('takes out 30'), t('takes out 20')],
    afterword: () => t('If one withdrawal erases the other, that is a lost update.'),
    keywords: () => t('lost update, write conflict, serializable, isolation, schedule'),
  },
  {
    id: 'read-skew',
    text: 'ann=100 bob=100 r2(bob) w1(ann=70) w1(bob=130) c1 r2(ann) c2',
    mode: 'read-committed',
    title: () => t('An audit during a transfer'),
    story: () => t('Ann sends Bob 30 while an audit adds up their accounts. It should find 200.'),
    roles: () => [t('moves 30'), t('adds up both')],
    finding: (read) =>
      read.length < 2
        ? null
        : t('This audit finds {sum}.', {
            sum: read.reduce((sum, [, value]) => sum + Number(value), 0),
          }),
    afterword: () =>
      t(
        'An audit that sees half a transfer is read skew. Locks prevent it at the cost of waits and failures. A snapshot prevents it without either.',
      ),
    keywords: () => t('read skew, non-repeatable read, snapshot isolation, repeatable read, MVCC'),
  },
  {
    id: 'write-skew',
    text: 'amy=1 ben=1 r1(ben) r2(amy) w1(amy=0 if ben==1) w2(ben=0 if amy==1) c1 c2',
    mode: 'optimistic',
    title: () => t('Two doctors go home'),
    story: () => t('Amy and Ben are on call (1). Each goes home (0) only if the other stays.'),
    roles: () => [t('Amy leaves'), t('Ben leaves')],
    afterword: () =>
      t(
        'If both go home, that is write skew. A snapshot does not prevent it, but locking the reads does.',
      ),
    keywords: () => t('write skew, serializable, snapshot isolation, SELECT FOR UPDATE'),
  },
  {
    id: 'deadlock',
    text: 'ann=0 bob=0 w1(ann=1) w2(bob=2) w1(bob=1) w2(ann=2) c1 c2',
    mode: 'pessimistic',
    title: () => t('Locks in opposite order'),
    story: () =>
      t(
        'Two clerks put their number on both accounts. One starts with Ann’s, and the other with Bob’s.',
      ),
    roles: () => [t('ann first'), t('bob first')],
    afterword: () =>
      t('If each waits for the other’s lock, that is a deadlock. Locking in one order avoids it.'),
    keywords: () => t('deadlock, two-phase locking, 2PL, dirty write'),
  },
  {
    id: 'dirty-read',
    text: 'ann=100 w1(ann=1000) r2(ann) w1(ann=110) c1 c2',
    mode: 'none',
    title: () => t('A typo, soon corrected'),
    story: () =>
      t(
        'A clerk types 1000 for Ann’s balance, and corrects it to 110. Meanwhile a lender looks at it.',
      ),
    roles: () => [t('fixes a typo'), t('checks the balance')],
    afterword: () => t('Seeing a value that was never meant to stay is a dirty read.'),
    keywords: () => t('dirty read, read uncommitted, read committed'),
  },
  {
    id: 'phantom',
    text: 'amy=1 ben=1 s1(a..z) i2(joe=1) c2 s1(a..z) c1',
    mode: 'read-committed',
    title: () => t('A guest list, counted twice'),
    story: () => t('A host goes through the guest list twice. Meanwhile Joe signs up.'),
    roles: () => [t('counts twice'), t('adds joe')],
    afterword: () =>
      t('A key that appears between two scans is a phantom. A snapshot’s repeated scan sees none.'),
    keywords: () => t('phantom, scan, range, predicate, gap lock, serializable'),
  },
];

export const exampleNamed = (id: string): ScheduleExample | undefined =>
  SCHEDULE_EXAMPLES.find((example) => example.id === id);
