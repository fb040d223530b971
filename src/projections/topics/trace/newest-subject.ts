// Chooses what the Trace view shows when no operation is specified, as in a lesson or a demo.

import { isUserOpIn } from '../../state/samples.ts';
import type { World } from '../../state/world.ts';
import { operationOfCommand } from '../clients/step-requests.ts';

type Subject = { type: 'operation'; op: number } | { type: 'transaction'; name: string };

/** Returns the highlighted transaction, or else the user's latest operation, on a highlighted client if there is one. */
export function newestSubject(world: World, highlight: readonly string[]): Subject | null {
  const txn = world.transactions.list.findLast(({ name }) => highlight.includes(`txn:${name}`));
  if (txn !== undefined) return { type: 'transaction', name: txn.name };
  const all = Object.values(world.clients);
  const highlighted = all.filter(({ node }) => highlight.includes(`client:${node}`));
  const ops = (highlighted.length > 0 ? highlighted : all)
    .flatMap(({ open, ended }) => [...open, ...ended])
    .filter(isUserOpIn(world))
    .map(({ op }) => op);
  if (ops.length === 0) return null;
  const newest = Math.max(...ops);
  // Prefer the command's main operation, which may not be the newest: `continue`, for example, resumes an older commit.
  const issued = world.deeds.list.findLast(
    ({ op, command }) =>
      op === newest || (command.type === 'continue-commit' && highlighted.length === 0),
  );
  return { type: 'operation', op: (issued && operationOfCommand(world, issued)?.op) ?? newest };
}
