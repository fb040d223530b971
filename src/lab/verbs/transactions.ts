// Console queries about versions, locks and transactions. Queries are not recorded and change nothing.

import { t } from '../../language/translate.ts';
import { AMOUNT_MAX } from '../syntax/argument-limits.ts';
import { LineProblem } from '../syntax/line-tokens.ts';
import { toQuery, type Verb, key } from './verb.ts';

export const TXN_QUERY_VERBS: readonly Verb[] = [
  {
    usage: 'txn [NAME]',
    isFree: true,
    what: () => t('Shows each transaction: its start timestamp, its keys and its commit.'),
    example: 'txn t1',
    read(args) {
      const name = args.done ? null : args.transaction();
      return toQuery((world, reports) => reports.transactionsText(world, name));
    },
  },
  {
    usage: 'steps',
    isFree: true,
    what: () =>
      t(
        'Shows the table of the Transactions tab: the newest steps, the keys’ versions and locks, and the verdict.',
      ),
    example: 'steps',
    read: () => toQuery((world, reports) => reports.stepsText(reports.stepsTable(world, world.at))),
  },
  {
    usage: 'mvcc KEY',
    isFree: true,
    what: () => t('Shows a key’s LOCK, WRITE and DEFAULT records on the leader.'),
    example: 'mvcc ann',
    read: (args) => {
      const name = key(args);
      const result = { type: 'versions', key: name } as const;
      return toQuery((world, reports) => reports.mvccText(world, name), result);
    },
  },
  {
    usage: 'locks [FROM] [TO]',
    isFree: true,
    what: () => t('Lists locks, from one key up to another, which is not included.'),
    example: 'locks a z',
    read: (args) => {
      const from = args.done ? '' : args.optionalKey('first-key').bytes;
      const to = args.done ? '' : args.optionalKey('last-key').bytes;
      return toQuery((world, reports) => reports.locksText(world, from, to));
    },
  },
  {
    usage: 'compare move AMOUNT FROM TO [--kill]',
    isFree: true,
    what: () =>
      t(
        'Plays the same transfer in three clusters of its own: committed in two phases, async, and in one phase. With --kill the client dies right after the commit point, and another one reads both accounts.',
      ),
    example: 'compare move 30 ann bob',
    read: (args) => {
      const kill = args.flag('kill');
      args.oneOf(['move'], 'comparable');
      const amount = args.count('amount', AMOUNT_MAX);
      const from = key(args, 'payer');
      const place = args.place();
      const to = key(args, 'payee');
      if (from === to) throw new LineProblem(t('A transfer needs two accounts.'), place);
      return { type: 'compare', transfer: { amount, from, to, kill } };
    },
  },
];
