// A gRPC method as a row of a table, and what its handler may use.

import { COMMANDS } from '../../lab/commands/all.ts';
import { readShape } from '../../lab/syntax/schema-problem.ts';
import type { OutsideAnswer, OutsideMessage } from '../../tikv/client/outside.ts';
import type { NodeId } from '../../tikv/ids.ts';
import { composeTs } from '../../tikv/mvcc/timestamp.ts';
import type { Housekeeping } from './housekeeping.ts';
import type { Connection, KeySpaces } from './key-spaces.ts';
import { DRIFT_MS_MAX } from './limits.ts';
import { PROGRAM, type Caller, type LiveCluster } from './live-cluster.ts';
import {
  Refusal,
  type Codec,
  type Decoded,
  type Encodable,
  type MessageName,
} from './wire/codec.ts';

/** What all calls of a playground share. */
export interface Services {
  readonly live: LiveCluster;
  readonly housekeeping: Housekeeping;
  readonly spaces: KeySpaces;
  readonly codec: Codec;
  /** Unix time in milliseconds at virtual time 0. It differs between playgrounds, so it is the cluster's id too. */
  readonly origin: number;
  /** The port that a node has, or had when it last ran. */
  readonly portOf: (node: NodeId) => number | undefined;
}

export interface Call extends Services {
  readonly rpc: string;
  /** The node whose port was called. */
  readonly node: NodeId;
  readonly caller: Caller;
  readonly connection: Connection;
  /** The host name by which the program reached this computer. */
  readonly host: () => string;
}

export interface Method {
  /** Null if the method is refused whatever it asks. */
  readonly request: MessageName | null;
  readonly response: MessageName;
  readonly handle: (request: never, call: Call) => Promise<object>;
  /** Its field in BatchCommands. */
  readonly batch?: number;
  readonly isStream?: true;
}

export const method = <Request extends MessageName, Response extends MessageName>(
  [request, response]: readonly [Request, Response],
  handle: (request: Decoded<Request>, call: Call) => Promise<Encodable<Response>>,
  more: Pick<Method, 'batch' | 'isStream'> = {},
): Method => ({ request, response, handle, ...more });

/** Sends a message to the called node as a command, unless a recording could not hold it. */
export async function send(call: Call, message: OutsideMessage): Promise<OutsideAnswer> {
  const request = { to: call.node, rpc: call.rpc, message };
  const command = { type: 'outside', client: PROGRAM, ...request };
  const checked = readShape(COMMANDS.schema, command);
  if (checked.ok) return call.live.ask(request, call.caller);
  const field = checked.problem.path.findLast((key) => typeof key === 'string');
  throw new Refusal(`In ${call.rpc}, ${field} ${checked.problem.message}`);
}

/** A timestamp that PD gave out, or soon could. One far ahead would hold up every later commit on its store. */
export function plausible({ live }: Call, ts: number): number {
  if (ts <= composeTs(live.now / 1000 + DRIFT_MS_MAX, 0)) return ts;
  throw new Refusal(
    `This timestamp is more than ${DRIFT_MS_MAX / 1000} s ahead of PD. Take timestamps from PD: after a pause, the wall clock is ahead.`,
  );
}
