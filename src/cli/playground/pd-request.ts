// Helpers shared by PD's calls: the response header, and the check that only PD's leader answers.

import { assert } from '../../base/assert.ts';
import { pdLeader } from '../../projections/topics/cluster/pd-group.ts';
import type { OutsidePdCall } from '../../tikv/client/outside.ts';
import type { PdAnswer } from '../../tikv/pd/message.ts';
import { checkClusterId, send, type Call, type Method } from './call.ts';
import { Unavailable } from './live-cluster.ts';
import { Refusal, type Decoded, type Encodable, type MessageName } from './wire/codec.ts';

type AnswerTo<Asked extends OutsidePdCall> = Extract<
  PdAnswer,
  { type: Asked['type'] extends `advance-${string}` ? 'gc-state' : Asked['type'] }
>;

/** A refusal that PD reports in the header of its answer. */
export class HeaderRefusal extends Refusal {
  readonly header: Encodable<'pdpb.ResponseHeader'>;

  constructor({ origin }: Call, message: string) {
    super(message);
    this.header = { clusterId: origin, error: { type: 'Unknown', message } };
  }
}

/** Clients recognize this message, and call GetMembers to find the leader. */
const notLeader = (): Unavailable => new Unavailable('not leader');

export async function askPd<Asked extends OutsidePdCall>(
  call: Call,
  asked: Asked,
): Promise<AnswerTo<Asked>> {
  const response = await send(call, { type: 'pd-request', call: asked });
  assert(response.type === 'pd-response', 'PD answers its calls');
  const { answer } = response;
  if (answer.type === 'not-leader') throw notLeader();
  if (answer.type === 'refused') throw new Unavailable(`PD refused the call: ${answer.reason}.`);
  return answer as AnswerTo<Asked>;
}

/** Returns PD's view of the cluster once the called member is reachable. The member must be the leader. */
export async function beliefs(call: Call) {
  await call.live.reach(call.node, call.caller);
  const { world } = call.live.lab;
  if (pdLeader(world) !== call.node) throw notLeader();
  return world.pd;
}

export function ofLeader<Request extends MessageName, Response extends MessageName>(
  [request, response]: readonly [Request, Response],
  handle: (request: Decoded<Request>, call: Call) => Promise<Encodable<Response>>,
): Method {
  const withHeader = async (asked: Decoded<Request>, call: Call): Promise<object> => {
    const { clusterId } = (asked as Partial<Decoded<'TsoRequest'>>).header ?? { clusterId: 0 };
    checkClusterId(call, clusterId);
    return { header: { clusterId: call.origin }, ...(await handle(asked, call)) };
  };
  return { request, response, handle: withHeader };
}
