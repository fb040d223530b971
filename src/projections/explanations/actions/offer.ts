// Defines the one-click actions: the request that the user makes, and Loom's answer (an "offer"), which is either a
// plan of commands or the reason that the action cannot run.

import type { Bytes } from '../../../base/bytes.ts';
import type { Command } from '../../../sim/command.ts';
import type { Mode, StepMark } from '../../../sim/mark.ts';
import type { ClientRequest, TxnMode } from '../../../tikv/client/request.ts';
import type { Micros, NodeId, RegionId } from '../../../tikv/ids.ts';
import type { KeySpace } from '../../../tikv/raftstore/key-space.ts';
import type { Tuning } from '../../../tikv/tuning.ts';
import type { World } from '../../state/world.ts';
import type { Transfer } from '../../topics/bank/accounts.ts';
import type { RequestsChoice } from '../../topics/requests/requests.ts';

/** One-click actions that set up an event that would be hard to time by hand, such as a tied election. */
export const STAGED_ACTIONS = ['tie', 'cut', 'abandon', 'reader', 'snapshot'] as const;

/** A value of this form, such as `+10`, is added to the value that the transaction last saw. */
export const RELATIVE_VALUE = /^[+-]\d{1,12}$/;

export type ManualStep = Readonly<
  | { does: 'read' | 'lock' | 'delete'; key: Bytes }
  | { does: 'write' | 'insert'; key: Bytes; value: Bytes }
  | { does: 'write'; key: Bytes; by: number }
  | { does: 'scan'; from: Bytes; to: Bytes }
  | { does: 'commit'; stepwise: boolean }
  | { does: 'rollback' }
>;

export interface StepRequest {
  readonly type: 'step';
  readonly client: NodeId;
  readonly step: ManualStep;
  /** The transaction's options. They apply only if this step begins a transaction. */
  readonly way: { readonly mode?: Mode } & Pick<TxnMode, 'asyncCommit' | 'onePc'>;
  /** The transaction's name, in place of the next free letter. */
  readonly name?: string;
  /** An expression, such as `100*2`, that the steps table shows in place of the written value. */
  readonly formula?: string;
}

/** A change of the Requests control. A rate of 0 turns the requests off. */
export interface RequestsChange {
  readonly type: 'requests';
  readonly choice: RequestsChoice;
  readonly rate: number;
  readonly duration?: Micros;
}

/** A request for a one-click action. Loom fills in omitted arguments. `prepare` only converts the sample keys. */
export type TryRequest =
  | {
      readonly type:
        | 'conflict'
        | 'kill'
        | 'store'
        | 'prepare'
        | 'load'
        | 'divide'
        | 'scatter'
        | 'grow'
        | 'repair'
        | 'restart'
        | (typeof STAGED_ACTIONS)[number];
    }
  | { readonly type: 'request'; readonly client: NodeId; readonly request: ClientRequest }
  | StepRequest
  | RequestsChange
  | { readonly type: 'zone'; readonly node: NodeId; readonly zone: string }
  | ({ readonly type: 'tune' } & Tuning)
  | { readonly type: 'write'; readonly restartsStores?: boolean }
  | { readonly type: 'split'; readonly key?: Bytes; readonly region?: RegionId }
  | { readonly type: 'move'; readonly payment?: Transfer; readonly client?: NodeId };

export type SuggestedStep = { readonly label: string } & (
  | { readonly request: TryRequest }
  | { readonly command: Command }
);

/** Hidden preparation that a client performs before the action's own commands. */
export interface ActionSetup {
  readonly client: NodeId;
  readonly convert: readonly Bytes[];
  /** The keys to create, each with the value `BALANCE`. */
  readonly create: readonly Bytes[];
  readonly space: KeySpace;
  /** The keys to read first, so that the action does not begin with a search for their leaders. */
  readonly locate: readonly Bytes[];
}

export const BALANCE = '100';

export const switchStaleReads = (value: boolean): Command => ({
  type: 'config-set',
  name: 'resolved-ts.enable',
  value,
});

export const requestCommands = (client: NodeId, requests: readonly ClientRequest[]): Command[] =>
  requests.map((request) => ({ type: 'request', client, request }));

/** Wraps a request in a transaction of its own. */
export const inTransaction = (name: string, request: ClientRequest): ClientRequest[] => [
  { type: 'begin', name },
  request,
  { type: 'commit', name: null },
];

export interface ActionPlan {
  readonly ok: true;
  readonly hint: string;
  /** The clients involved. The action starts any that are not running. */
  readonly clients: readonly NodeId[];
  readonly setup: ActionSetup | null;
  readonly commands: readonly Command[];
  /** Before each command of this type, the simulation skips ahead until the condition holds. */
  readonly waits?: { readonly before: Command['type']; readonly until: (world: World) => boolean };
  /** Whether the action's raw write adds a sample key. */
  readonly isSample?: boolean;
  /** Set if the transaction exists only to give a read a timestamp, so that its `begin` and `commit` count as setup. */
  readonly hidesTransaction?: boolean;
  /** Set if the commands form one step of a transaction. Time then advances until the clients are idle or blocked. */
  readonly step?: StepMark;
  /** Set to advance time until the clients are idle or blocked, even though the commands are not a new transaction step. */
  readonly settles?: true;
  /** Set if this step is only the read that must precede a relative write such as `+10`. */
  readonly isReadFirst?: true;
  /** If set, the setup also splits the Region between these two keys. */
  readonly border?: readonly [Bytes, Bytes] | undefined;
}

/** A plan, or the reason the action cannot run. `isBrief` means that the obstacle will clear on its own. */
export type ActionOffer =
  | ActionPlan
  | { readonly ok: false; readonly reason: string; readonly isBrief: boolean };

/** A plan that needs no setup. */
export const simplePlan = (
  hint: string,
  commands: readonly Command[],
  clients: readonly NodeId[] = [],
): ActionPlan => ({ ok: true, hint, clients, setup: null, commands });

export const unavailable = (reason: string, { isBrief = false } = {}): ActionOffer => ({
  ok: false,
  reason,
  isBrief,
});
