// Decides from its text whether a console line uses a transaction. A script or lesson with such a line has
// transactional keys from the start.

import { verbIn } from './line-verb.ts';

const TXN_VERB = /^(?:begin|commit|rollback|move|lock|insert|read|gc|mvcc|txn-[a-z]+)$/;
const TXN_ACTION = /^(?:move|conflict|prepare|step|begin|lock|read|abandon|reader)$/;
const TXN_LOAD = /^(?:transfers|one-account)$/;

/** Whether this verb, such as one in a challenge's `allow`, works only with transactional keys. */
export const isTransactionVerb = (verb: string): boolean => TXN_VERB.test(verb);

export function usesTransaction(line: string): boolean {
  const found = verbIn(line);
  if (found === null) return false;
  const [name = ''] = found.verb.usage.split(' ');
  const typed = found.words.map((word) => word.toLowerCase());
  const comment = typed.findIndex((word) => word.startsWith('#'));
  const words = comment < 0 ? typed : typed.slice(0, comment);
  if (name === 'try' && TXN_ACTION.test(words[0] ?? '')) return true;
  if (['requests', 'load'].includes(name) && TXN_LOAD.test(words[0] ?? '')) return true;
  return isTransactionVerb(name) || words.includes('--txn');
}
