// The console line for the page's six actions. The recording gets the ordinary commands that it chooses.

import { t } from '../../language/translate.ts';
import type { Wish } from '../../projections/actions/offer.ts';
import type { NodeId } from '../../tikv/ids.ts';
import { AMOUNT_MAX } from '../syntax/argument-limits.ts';
import { Args } from '../syntax/line-args.ts';
import { key, type Verb } from './verb.ts';

function readWish(args: Args, client: NodeId): Wish {
  const type = args.oneOf(
    ['write', 'split', 'move', 'conflict', 'kill', 'store', 'prepare'],
    'action',
  );
  if (type === 'write') return { type, restartsStores: args.flag('restart') };
  if (type === 'split' && !args.done)
    return args.isRegion() ? { type, region: args.region() } : { type, key: key(args) };
  if (type !== 'move' || args.done) return { type };
  const amount = args.count('amount', AMOUNT_MAX);
  return { type, client, payment: { amount, from: key(args, 'payer'), to: key(args, 'payee') } };
}

export const TRY: Verb = {
  usage:
    'try write [--restart] | try split [KEY] | try split REGION | try move [AMOUNT FROM TO] | try conflict | try kill | try store | try prepare',
  what: () =>
    t(
      'Does what one of the workbench’s six buttons does: it chooses the arguments, and first sets up the keys and clients that it needs. With --restart, stores that are down come back first. prepare only makes the page’s sample keys transactional.',
    ),
  example: 'try write',
  read: (args, client) => ({ type: 'try', wish: readWish(args, client) }),
};
