// Helpers shared by PD's calls: the response header, and the check that only PD's leader answers.

import { assert } from '../../base/assert.ts';
import { pdLeader } from '../../projections/topics/cluster/pd-group.ts';
import type { OutsidePdCall } from '../../tikv/client/outside.ts';
import type { PdAnswer } from '../../tikv/pd/message.ts';
import {
  awaitReachable,
  checkClusterId,
  method,
  send,
  type Handler,
  type MessageStem,
  type ServerCall,
  type RpcMethod,
} from './call.ts';
import { Unavailable } from './playground-cluster.ts';
import { RequestRefusal, type Decoded, type Encodable } from './wire/codec.ts';

type AnswerTo<PdCall extends OutsidePdCall> = Extract<
  PdAnswer,
  { type: PdCall['type'] extends `advance-${string}` ? 'gc-state' : PdCall['type'] }
>;

/** An error that PD reports in its response header. */
export class HeaderRefusal extends RequestRefusal {
  readonly header: Encodable<'pdpb.ResponseHeader'>;

  constructor({ origin }: ServerCall, message: string) {
    super(message);
    this.header = { clusterId: origin, error: { type: 'Unknown', message } };
  }
}

/** Clients recognize this message, and call GetMembers to find the leader. */
const notLeader = (): Unavailable => new Unavailable('not leader');

export async function askPd<PdCall extends OutsidePdCall>(
  call: ServerCall,
  message: PdCall,
): Promise<AnswerTo<PdCall>> {
  const response = await send(call, { type: 'pd-request', call: message });
  assert(response.type === 'pd-response', 'PD answers its calls');
  const { answer } = response;
  if (answer.type === 'not-leader') throw notLeader();
  if (answer.type === 'refused') throw new Unavailable(`PD refused the call: ${answer.reason}.`);
  return answer as AnswerTo<PdCall>;
}

/** Returns PD's view of the cluster once the member that received the call is reachable. That member must be the leader. */
export async function leaderPdState(call: ServerCall) {
  const world = await awaitReachable(call);
  if (pdLeader(world) !== call.node) throw notLeader();
  return world.pd;
}

/** Wraps a handler, so that it checks the request's cluster id and adds PD's header to the response. */
export function withHeader<Request extends object, Response>(
  handle: (request: Request, call: ServerCall) => Promise<Response>,
) {
  return async (request: Request, call: ServerCall) => {
    checkClusterId(call, (request as Partial<Decoded<'TsoRequest'>>).header?.clusterId ?? 0);
    return { header: { clusterId: call.origin }, ...(await handle(request, call)) };
  };
}

export const leaderMethod = <Stem extends MessageStem>(
  stem: Stem,
  handle: Handler<Stem>,
): RpcMethod => method(stem, withHeader(handle));
