// Helpers shared by PD's calls: the response header, and the check that only PD's leader answers.

import { assert } from '../../base/assert.ts';
import { pdLeader } from '../../projections/topics/cluster/pd-group.ts';
import type { OutsidePdCall } from '../../tikv/client/outside.ts';
import type { PdAnswer } from '../../tikv/pd/message.ts';
import { checkClusterId, send, type ServerCall, type RpcMethod } from './call.ts';
import { Unavailable } from './playground-cluster.ts';
import { RequestRefusal, type Decoded, type Encodable, type MessageName } from './wire/codec.ts';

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
  await call.live.reach(call.node, call.caller);
  const { world } = call.live.lab;
  if (pdLeader(world) !== call.node) throw notLeader();
  return world.pd;
}

export function leaderMethod<Request extends MessageName, Response extends MessageName>(
  [request, response]: readonly [Request, Response],
  handle: (request: Decoded<Request>, call: ServerCall) => Promise<Encodable<Response>>,
): RpcMethod {
  const withHeader = async (message: Decoded<Request>, call: ServerCall): Promise<object> => {
    const { clusterId } = (message as Partial<Decoded<'TsoRequest'>>).header ?? { clusterId: 0 };
    checkClusterId(call, clusterId);
    return { header: { clusterId: call.origin }, ...(await handle(message, call)) };
  };
  return { request, response, handle: withHeader };
}
