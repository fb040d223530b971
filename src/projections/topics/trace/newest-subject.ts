// Chooses what the Trace view shows when no operation is specified, as in a lesson or a demo.

import { isLoadOp } from '../../../tikv/client/load-runner.ts';
import type { Operation } from '../../state/clients.ts';
import { isSetupOp } from '../../state/samples.ts';
import type { World } from '../../state/world.ts';
import { operationOfCommand } from '../clients/step-requests.ts';

type Subject = { type: 'operation'; op: number } | { type: 'transaction'; name: string };

/**
 * Returns the highlighted transaction, or else the latest operation of the highlighted client or of any client. Load
 * operations are ignored.
 */
export function newestSubject(world: World, highlight: readonly string[]): Subject | null {
  const txn = world.transactions.list.findLast(({ name }) => highlight.includes(`txn:${name}`));
  if (txn !== undefined) return { type: 'transaction', name: txn.name };
  const all = Object.values(world.clients);
  const marked = all.filter(({ node }) => highlight.includes(`client:${node}`));
  const isUserOp = ({ op }: Operation): boolean => !isLoadOp(op) && !isSetupOp(world, op);
  const ops = (marked.length > 0 ? marked : all)
    .flatMap(({ open, ended }) => [...open, ...ended])
    .filter(isUserOp)
    .map(({ op }) => op);
  if (ops.length === 0) return null;
  const newest = Math.max(...ops);
  // A step's last request may not be its main one, and `continue` belongs to an older commit.
  const issued = world.deeds.list.findLast(
    ({ op, command }) =>
      op === newest || (command.type === 'continue-commit' && marked.length === 0),
  );
  return { type: 'operation', op: (issued && operationOfCommand(world, issued)?.op) ?? newest };
}
