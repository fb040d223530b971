// Sends a program's request to a client and waits for the outcome. Each request is one command in the recording.

import { inEnglish } from '../../language/translate.ts';
import type { Operation, HiddenCause } from '../../projections/state/clients.ts';
import { nextTransaction, operation } from '../../projections/topics/cluster/selectors.ts';
import type { World } from '../../projections/state/world.ts';
import { CLIENTS_MAX } from '../../sim/cluster-config.ts';
import type { Command } from '../../sim/command.ts';
import { nextClient } from '../../sim/commands/nodes.ts';
import type { ClientOutcome, ClientRequest } from '../../tikv/client/request.ts';
import type { NodeId } from '../../tikv/ids.ts';
import type { LabCore } from '../core/lab-core.ts';
import type { RequestResult } from './answer.ts';
import { Client } from './client.ts';
import { answered, type StartedCall } from '../core/waits.ts';
import { capital } from '../../projections/state/format.ts';
import { whyWords } from '../../projections/topics/clients/failure-words.ts';

/** Sends a request through `client` or, if that is null, through any client with no open transaction, adding one if needed. */
export async function beginRequest(
  lab: LabCore,
  request: ClientRequest,
  client: NodeId | null,
  isPart = false,
): Promise<StartedCall<RequestResult>> {
  const issued = await lab.give(() => commandFor(lab.world, request, client), {
    inLanguage: inEnglish,
  });
  if (!issued.ok) return answered({ ok: false, reason: issued.reason });
  if (issued.kind !== 'command' || issued.command.type !== 'request' || issued.op === null)
    return { type: 'again' };
  const { op, command } = issued;
  const answer = (): RequestResult => {
    const outcome = outcomeOf(lab, op);
    const hiddenCause = operation(lab.world, op)?.setback ?? null;
    return { ok: true, client: command.client, outcome, ...messagesOf(outcome, hiddenCause) };
  };
  return { type: isPart ? 'part' : 'request', op, answer };
}

/** Builds error messages on the cluster's side, so that the client in the page does not have to load every failure message. */
function messagesOf(outcome: ClientOutcome | null, hiddenCause: HiddenCause | null) {
  if (outcome === null || outcome.status === 'ok') return {};
  const explain = (failed: typeof outcome): string =>
    inEnglish(() => `${capital(whyWords(failed, hiddenCause))}.`);
  const { why } = outcome;
  return {
    message: explain(outcome),
    ...(why.type === 'partly-done' && {
      restMessage: explain({ status: 'failed', why: why.rest }),
    }),
  };
}

function commandFor(world: World, request: ClientRequest, client: NodeId | null): Command {
  const free = client ?? freeClient(world);
  if (free !== null) return { type: 'request', client: free, request: withTxnName(world, request) };
  const node = nextClient(Object.keys(world.nodes)) ?? `c${CLIENTS_MAX + 1}`;
  return { type: 'join', node, labels: [] };
}

/** Names an unnamed transaction with the next letter, as the console does. */
const withTxnName = (world: World, request: ClientRequest): ClientRequest =>
  request.type === 'begin' && request.name === null
    ? { ...request, name: nextTransaction(world) }
    : request;

/** Returns the first running client that has no open transaction and is not about to begin one. */
function freeClient({ clients, nodes, transactions }: World): NodeId | null {
  const isFree = (node: NodeId): boolean =>
    nodes[node]?.status === 'up' &&
    !transactions.list.some((txn) => txn.client === node && txn.endedAt === null) &&
    !(clients[node]?.open ?? []).some(beginsTxn);
  return Object.keys(clients).find(isFree) ?? null;
}

const beginsTxn = ({ request }: Operation): boolean =>
  request.type === 'begin' || request.type === 'move';

function outcomeOf(lab: LabCore, op: number): ClientOutcome | null {
  const known = operation(lab.world, op);
  if (known !== null) return known.outcome;
  for (const { event } of lab.journal.ofType('client/op-ended').toReversed())
    if (event.type === 'client/op-ended' && event.op === op) return event.outcome;
  return null;
}

/** Creates a client for Loom's own code, which awaits one call at a time. User programs get theirs from program.ts. */
export const clientOf = (lab: LabCore): Client =>
  new Client((...args) => lab.waits.finish(() => beginRequest(lab, ...args)));
