// Defines how the playground's gRPC methods are declared, and the context and helpers available to their handlers.

import { COMMANDS } from '../../lab/commands/all.ts';
import { readShape } from '../../lab/syntax/schema-problem.ts';
import type { World } from '../../projections/state/world.ts';
import type { OutsideAnswer, OutsideMessage } from '../../tikv/client/outside.ts';
import type { NodeId } from '../../tikv/ids.ts';
import { composeTs } from '../../tikv/mvcc/timestamp.ts';
import type { EncodedSplits } from './encoded-splits.ts';
import type { Housekeeping } from './housekeeping.ts';
import type { Connection } from './key-spaces.ts';
import { DRIFT_MS_MAX } from './limits.ts';
import { outsideCommand, type CallerStatus, type PlaygroundCluster } from './playground-cluster.ts';
import type { LockTags } from './lock-tags.ts';
import type { Notices } from './notices.ts';
import type { SpaceGuesses } from './space-guesses.ts';
import {
  unsupported,
  RequestRefusal,
  type Codec,
  type Decoded,
  type Encodable,
  type MessageName,
} from './wire/codec.ts';

/** Every node has a main port, and a store also has a status port for HTTP. */
export type PortKind = 'main' | 'status';

/** The state shared by all of a playground's calls. */
export interface PlaygroundServices {
  readonly live: PlaygroundCluster;
  readonly housekeeping: Housekeeping;
  readonly spaces: SpaceGuesses;
  readonly encodedSplits: EncodedSplits;
  readonly notices: Notices;
  readonly lockTags: LockTags;
  readonly codec: Codec;
  /** The Unix time in milliseconds at virtual time 0. It is unique to each playground, so it doubles as the cluster id. */
  readonly origin: number;
  /** Returns a node's current port, or its last one if it is down. */
  readonly portOf: (node: NodeId, kind: PortKind) => number | undefined;
}

export interface ServerCall extends PlaygroundServices {
  readonly rpc: string;
  /** The node that received the call. */
  readonly node: NodeId;
  readonly caller: CallerStatus;
  readonly connection: Connection;
  /** The host name that the client program used to reach this machine. */
  readonly host: () => string;
}

/** Returns a node's address, using the same host name as the client program did. */
export const nodeAddress = (call: ServerCall, node: NodeId, kind: PortKind = 'main'): string =>
  `${call.host()}:${call.portOf(node, kind) ?? 0}`;

export interface RpcMethod {
  /** Null if the method is always refused. */
  readonly request: MessageName | null;
  readonly response: MessageName;
  readonly handle: (request: never, call: ServerCall) => Promise<object>;
  /** The method's field number in BatchCommands. */
  readonly batch?: number;
  readonly isStream?: true;
}

/** The common prefix of a request and response type, such as `Get` for GetRequest and GetResponse. */
export type MessageStem = {
  [Name in MessageName]: Name extends `${infer Stem}Request`
    ? `${Stem}Response` extends MessageName
      ? Stem
      : never
    : never;
}[MessageName];

export type Handler<Stem extends MessageStem> = (
  request: Decoded<`${Stem}Request`>,
  call: ServerCall,
) => Promise<Encodable<`${Stem}Response`>>;

export const method = <Stem extends MessageStem>(stem: Stem, handle: Handler<Stem>): RpcMethod => ({
  request: `${stem}Request`,
  response: `${stem}Response`,
  handle,
});

/** Declares a method that can also be sent through BatchCommands, under the field number `batch`. */
export const batchable = <Stem extends MessageStem>(
  stem: Stem,
  batch: number,
  handle: Handler<Stem>,
): RpcMethod => ({ ...method(stem, handle), batch });

/** Waits until the node that received the call is reachable, then returns the cluster state. */
export async function awaitReachable({ live, node, caller }: ServerCall): Promise<World> {
  await live.reach(node, caller);
  return live.lab.world;
}

/** Sends a message to the called node as a simulation command. Rejects messages that a recording could not store. */
export async function send(call: ServerCall, message: OutsideMessage): Promise<OutsideAnswer> {
  const request = { to: call.node, rpc: call.rpc, message };
  const checked = readShape(COMMANDS.schema, outsideCommand(request));
  if (checked.ok) return call.live.ask(request, call.caller);
  const field = checked.problem.path.findLast((key) => typeof key === 'string');
  throw new RequestRefusal(`In ${call.rpc}, ${field} ${checked.problem.message}`);
}

/** Rejects a request meant for another cluster. An id of 0 means that the client did not specify one. */
export function checkClusterId({ origin }: ServerCall, clusterId: number): void {
  if (clusterId !== 0 && clusterId !== origin)
    throw new RequestRefusal(
      `mismatch cluster id, need ${origin} but got ${clusterId}. The program was connected to an earlier playground, so restart it.`,
    );
}

/** The keyspace id that an API V1 client sends. */
export const NO_KEYSPACE = 0xffff_ffff;

export function checkKeyspace(named: { keyspaceId: number; keyspaceName?: string }): void {
  const { keyspaceId, keyspaceName = '' } = named;
  if ((keyspaceId !== 0 && keyspaceId !== NO_KEYSPACE) || keyspaceName !== '')
    throw unsupported('keyspaces. Use API V1 without one');
}

/** Rejects a timestamp far ahead of PD's clock, because it would delay every later commit on its store. */
export function checkedTs({ live }: ServerCall, ts: number): number {
  if (ts <= composeTs(live.now / 1000 + DRIFT_MS_MAX, 0)) return ts;
  throw new RequestRefusal(
    `This timestamp is more than ${DRIFT_MS_MAX / 1000} s ahead of PD. Take timestamps from PD: after a pause, the wall clock is ahead.`,
  );
}
