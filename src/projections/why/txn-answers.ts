// Answers why a transaction is where it is.

import { t } from '../../language/translate.ts';
import { nodeName } from '../state/format.ts';
import type { Transaction } from '../state/mvcc.ts';
import { keysWord } from '../transactions/txn-words.ts';
import { answer, decided, type Root } from './cause.ts';
import { withPositions } from './key.ts';
import { operation } from './operations.ts';
import { latest, newest, type Asked } from '../journal/search.ts';

const STEPS = [
  'client/txn-begun',
  'client/txn-locking',
  'client/txn-prewriting',
  'client/lock-met',
  'client/txn-ended',
] as const;

/** A transaction is where its newest operation that reached a store has left it. */
export const lastOperationOf = (asked: Asked, startTs: number): number | null =>
  latest(STEPS.map((type) => newest(asked, type, ({ event }) => event.startTs === startTs)))?.event
    .op ?? null;

export function whyTransaction(asked: Asked, name: string): Root[] {
  const { world } = asked;
  const txn = world.transactions.list.findLast((each) => each.name === name);
  if (txn === undefined) return [answer(null, t('There is no transaction {txn}.', { txn: name }))];
  const isOurs = ({ event }: { event: { startTs: unknown } }): boolean =>
    event.startTs === txn.startTs;
  const ended = newest(asked, 'client/txn-ended', isOurs);
  const root = answer(ended, phaseWords(txn), () => {
    const op = lastOperationOf(asked, txn.startTs);
    return op === null ? [] : operation(asked, op);
  });
  const refused = latest(
    (['txn/prewrite-rejected', 'txn/commit-rejected'] as const).map((type) =>
      newest(asked, type, isOurs),
    ),
  );
  if (refused === null) return [root];
  const { verdicts } = refused.event;
  const verdict =
    verdicts.find(({ rule, holds }) => holds && rule === 'txn/write-conflict') ??
    verdicts.at(-1) ??
    null;
  const statement = t('{store} rejected it', { store: nodeName(refused.id.node) });
  return [root, decided(refused, statement, withPositions(world, verdict))];
}

function phaseWords({ name: txn, phase, buffer, client: node }: Transaction): string {
  const client = nodeName(node);
  const keys = buffer.length === 0 ? t('no keys') : keysWord(buffer.map(([key]) => key));
  switch (phase) {
    case 'open':
      return t("{client}'s transaction {txn} is open, with {keys}.", { client, txn, keys });
    case 'prewriting':
      return t("{client}'s transaction {txn} is locking its keys, with {keys}.", {
        client,
        txn,
        keys,
      });
    case 'committing':
      return t("{client}'s transaction {txn} is committing, with {keys}.", { client, txn, keys });
    case 'committed':
      return t("{client}'s transaction {txn} is committed, with {keys}.", { client, txn, keys });
    case 'rolled-back':
      return t("{client}'s transaction {txn} is rolled back, with {keys}.", { client, txn, keys });
    case 'failed':
      return t("{client}'s transaction {txn} has failed, with {keys}.", { client, txn, keys });
    case 'undetermined':
      return t("{client}'s transaction {txn} has an unknown outcome, with {keys}.", {
        client,
        txn,
        keys,
      });
    case 'abandoned':
      return t("{client}'s transaction {txn} lost its client, with {keys}.", { client, txn, keys });
  }
}
