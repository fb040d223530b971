// One state of the model check: the store, the clients and the history so far. States are immutable, and two are equal if
// `keyOfState` gives the same key.
//
// Each key is one letter, so a string such as `ab` stands for a set of keys.

import { KvEngine } from '../../tikv/kv/engine.ts';
import { executeCommand } from '../../tikv/txn/execute-command.ts';
import type { TxnRequest } from '../../tikv/txn/request.ts';
import type { TxnResponse } from '../../tikv/txn/response.ts';
import { newNaive, type Naive } from './naive.ts';
import type { ModelProfile } from './plan.ts';

export const KEYS = 'ab';

/** A lock that blocks a client, and the progress of resolving it. */
export interface ModelBlocker {
  readonly key: string;
  readonly primary: string;
  readonly startTs: number;
  readonly isPessimistic: boolean;
  /** The secondary keys of an async commit that must be checked, or null if the primary alone decides. */
  readonly secondaries: readonly string[] | null;
  readonly primaryMinCommitTs: number;
  /** The outcome, or null while it is unknown. `unlock` means that only the pessimistic lock is removed. */
  readonly decided: { readonly commitTs: number; readonly unlock: boolean } | null;
  readonly toResolve: string;
}

export interface ModelClient {
  readonly startTs: number;
  readonly forUpdateTs: number;
  /** The values that the client read, by key. */
  readonly reads: Readonly<Record<string, string | null>>;
  readonly locked: string;
  readonly prewritten: string;
  /** The prewrites that were sent, regardless of their outcome. */
  readonly sent: string;
  readonly minCommitTs: number;
  readonly commitTs: number;
  readonly committed: string;
  readonly met: ModelBlocker | null;
  /** The locks that the client may bypass. */
  readonly bypass: readonly number[];
  /** A `failed` client has to roll back. */
  readonly phase: 'active' | 'failed' | 'over' | 'dead';
  /** Whether the client has reported the commit to the application. */
  readonly told: boolean;
}

/** The full history, including whatever garbage collection has removed. */
export interface ModelHistory {
  readonly commits: readonly {
    readonly key: string;
    readonly commitTs: number;
    readonly startTs: number;
    readonly type: string;
    readonly value: string | null;
  }[];
  readonly rollbacks: readonly { readonly key: string; readonly startTs: number }[];
  readonly reads: readonly {
    readonly client: number;
    readonly key: string;
    readonly ts: number;
    readonly value: string | null;
  }[];
  /** min_commit_ts of async-commit locks, by transaction and key. */
  readonly asyncMin: Readonly<Record<string, Readonly<Record<string, number>>>>;
  readonly safePoint: number;
}

export interface ModelState {
  readonly engine: KvEngine;
  readonly maxTs: number;
  /** The last timestamp issued. */
  readonly tso: number;
  readonly clients: readonly ModelClient[];
  readonly gc: { readonly safePoint: number; readonly done: boolean } | null;
  readonly past: ModelHistory;
  /** The state of the Percolator paper's model, or null if the profile does not compare with it. */
  readonly naive: Naive | null;
  /** Describes where the engine and the paper's model disagreed. */
  readonly mismatch: string | null;
}

export const NEW_CLIENT: ModelClient = {
  startTs: 0,
  forUpdateTs: 0,
  reads: {},
  locked: '',
  prewritten: '',
  sent: '',
  minCommitTs: 0,
  commitTs: 0,
  committed: '',
  met: null,
  bypass: [],
  phase: 'active',
  told: false,
};

export function initialState(profile: ModelProfile): ModelState {
  return {
    engine: new KvEngine(),
    maxTs: 0,
    tso: 0,
    clients: profile.plans.map(() => NEW_CLIENT),
    gc: null,
    past: { commits: [], rollbacks: [], reads: [], asyncMin: {}, safePoint: 0 },
    naive: profile.naive === true ? newNaive(KEYS) : null,
    mismatch: null,
  };
}

/** Executes a command, and returns the new state and the response. */
export function runRequest(
  state: ModelState,
  profile: ModelProfile,
  request: TxnRequest,
): { readonly state: ModelState; readonly response: TxnResponse } {
  const result = executeCommand(state.engine, request, {
    concurrency: { maxTs: state.maxTs, lockTable: new Map() },
    range: { from: '', to: null },
    isMaxTsSynced: true,
    now: 0,
    broken: profile.broken ?? [],
  });
  let { engine } = state;
  if (result.batch.length > 0) {
    engine = engine.snapshot();
    engine.write(result.batch);
  }
  return { state: { ...state, engine, maxTs: result.maxTs }, response: result.response };
}

/** Memoizes a derived value, because a state shares most of its parts with its predecessor. */
export function oncePerPart<Part extends object, T>(derive: (part: Part) => T): (part: Part) => T {
  const known = new WeakMap<Part, T>();
  return (part) => {
    const value = known.get(part) ?? derive(part);
    known.set(part, value);
    return value;
  };
}

/** Returns a short hash that identifies a state. The chance of a collision is negligible. */
export function keyOfState(state: ModelState): string {
  const { engine, naive, maxTs, tso, clients, gc, past } = state;
  const parts = [keyOfEngine(engine), keyOfPart(past), ...clients.map(keyOfPart)];
  return fingerprint(JSON.stringify([parts, maxTs, tso, gc, naive]));
}

const keyOfPart = oncePerPart((part: object) => fingerprint(JSON.stringify(part)));

const keyOfEngine = oncePerPart((engine: KvEngine) =>
  keyOfPart([engine.entries('default'), engine.entries('lock'), engine.entries('write')]),
);

function fingerprint(text: string): string {
  let a = 0x811c9dc5;
  let b = 0x2f0b4a27;
  for (let i = 0; i < text.length; i++) {
    const code = text.charCodeAt(i);
    a = Math.imul(a ^ code, 0x01000193);
    b = Math.imul(b + code, 0x27d4eb2f);
    b ^= b >>> 15;
  }
  return `${(a >>> 0).toString(36)}.${(b >>> 0).toString(36)}`;
}
