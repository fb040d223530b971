// The client API for programs, modeled on TiKV's: raw keys, transactions and snapshots. The page exposes it as
// `lab.client`.
// Untranslated file: Programs get their errors in English, whatever language the page shows.

import { bytesOf } from '../../base/bytes.ts';
import type { ClientRequest, TxnMode } from '../../tikv/client/request.ts';
import type { NodeId } from '../../tikv/ids.ts';
import { answerOf, errorAnswer, type Answer, type RequestResult } from './answer.ts';
import { argumentRefusal, optionsRefusal } from './options.ts';
import { pairsOf, RawClient, type Pair } from './raw-client.ts';
import { stalePathOf, type StaleOptions } from './stale-read.ts';
import { Snapshot, Transaction } from './transaction.ts';

/** Sends a request through the given client node or, if that is null, through one with no open transaction. */
export type SendRequest = (
  request: ClientRequest,
  client: NodeId | null,
  isPart?: boolean,
) => Promise<RequestResult>;

export interface BeginOptions {
  /** Acquires pessimistic locks on keys before writing them. */
  readonly pessimistic?: boolean;
  /** Each read gets a fresh timestamp, and so sees the newest commits. This implies `pessimistic`. */
  readonly readCommitted?: boolean;
  /** Uses async commit: a small enough transaction counts as committed once all of its keys are prewritten. */
  readonly asyncCommit?: boolean;
  /** Commits with a single request, if all keys are in one Region. */
  readonly onePc?: boolean;
}

const BEGIN_OPTIONS = {
  pessimistic: 'boolean',
  readCommitted: 'boolean',
  asyncCommit: 'boolean',
  onePc: 'boolean',
  at: 'number',
  name: 'string',
} as const;

export class Client {
  readonly #send: SendRequest;
  readonly raw: RawClient;

  constructor(send: SendRequest, sendsPartsSingly = false) {
    this.#send = send;
    this.raw = new RawClient((request, isPart) => send(request, null, isPart), sendsPartsSingly);
  }

  /** Begins a transaction. It occupies one of the cluster's client nodes until it ends, so at most four can be open. */
  async begin(options: BeginOptions = {}): Promise<Answer<Transaction>> {
    const problem = optionsRefusal('begin', options ?? {}, BEGIN_OPTIONS);
    if (problem !== null) return problem;
    const enabled = Object.entries(options ?? {}).filter(([, value]) => (value ?? false) !== false);
    const impliesPessimistic = options?.readCommitted && options.pessimistic !== false;
    return this.#begin({
      ...(impliesPessimistic && { pessimistic: true }),
      ...Object.fromEntries(enabled),
    });
  }

  async #begin(mode: TxnMode): Promise<Answer<Transaction>> {
    const response = await this.#send({ type: 'begin', name: null, ...mode }, null);
    const client = response.ok ? response.client : null;
    return answerOf(
      response,
      'begin',
      ({ startTs }) => new Transaction((request) => this.#send(request, client), startTs),
    );
  }

  /** Returns a snapshot at a timestamp that PD has issued. */
  snapshot(at: number): Snapshot {
    if (typeof at !== 'number') {
      const reason = 'The timestamp of a snapshot must be a number.';
      return new Snapshot(
        async () => ({ ok: false, reason }),
        async () => errorAnswer('misuse', reason),
      );
    }
    return new Snapshot(
      (keys) => this.#send({ type: 'read', keys: keys.map(bytesOf), at }, null),
      () => this.#begin({ at }),
    );
  }

  /** Reads slightly stale data from a nearby replica. Returns the pairs that existed and the read timestamp. */
  async staleRead(
    keys: readonly string[],
    options: StaleOptions,
  ): Promise<Answer<{ readonly pairs: Pair[]; readonly timestamp: number }>> {
    const path = argumentRefusal('staleRead', ['keys'], [keys]) ?? stalePathOf(options ?? {});
    if (!path.ok) return path;
    const request = { type: 'read', keys: keys.map(bytesOf), at: null, read: path.value } as const;
    const response = await this.#send(request, options.client ?? null);
    return answerOf(response, 'read', ({ pairs, readTs = 0 }) => ({
      pairs: pairsOf(pairs),
      timestamp: readTs,
    }));
  }

  /** Gets a new timestamp from PD. The recording shows this as an empty transaction that is rolled back. */
  async currentTimestamp(): Promise<Answer<number>> {
    const begun = await this.begin();
    if (!begun.ok) return begun;
    await begun.value.rollback();
    return { ok: true, value: begun.value.startTs };
  }
}
