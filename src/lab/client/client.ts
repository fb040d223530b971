// A client for programs, in the shape of TiKV's own: raw keys, transactions, snapshots. In the page it is `lab.client`.

import { bytesOf } from '../../base/bytes.ts';
import type { ClientRequest, TxnMode } from '../../tikv/client/request.ts';
import type { NodeId } from '../../tikv/ids.ts';
import { answerOf, type Answer, type Asked } from './answer.ts';
import { refusal } from './options.ts';
import { RawClient } from './raw-client.ts';
import { Snapshot, Transaction } from './transaction.ts';

/** Asks this client of the cluster, or (null) one that has no transaction open. */
type Ask = (request: ClientRequest, client: NodeId | null) => Promise<Asked>;

const BEGIN_OPTIONS = {
  pessimistic: 'boolean',
  asyncCommit: 'boolean',
  onePc: 'boolean',
  at: 'number',
  name: 'string',
} as const;

export class Client {
  readonly #ask: Ask;
  readonly raw: RawClient;

  constructor(ask: Ask) {
    this.#ask = ask;
    this.raw = new RawClient((request) => ask(request, null));
  }

  /** Each transaction has a client of the cluster to itself until it ends, so only four can be open at a time. */
  async begin(mode: Omit<TxnMode, 'at'> = {}): Promise<Answer<Transaction>> {
    return refusal('begin', mode ?? {}, BEGIN_OPTIONS) ?? this.#begin(mode);
  }

  async #begin(mode: TxnMode): Promise<Answer<Transaction>> {
    const asked = await this.#ask({ type: 'begin', name: null, ...mode }, null);
    const client = asked.ok ? asked.client : null;
    return answerOf(
      asked,
      'begin',
      ({ startTs }) => new Transaction((request) => this.#ask(request, client), startTs),
    );
  }

  /** As of a timestamp that PD has issued. */
  snapshot(at: number): Snapshot {
    return new Snapshot(
      (keys) => this.#ask({ type: 'read', keys: keys.map(bytesOf), at }, null),
      () => this.#begin({ at }),
    );
  }

  /** A new timestamp of PD. */
  async currentTimestamp(): Promise<Answer<number>> {
    const begun = await this.begin();
    if (!begun.ok) return begun;
    await begun.value.rollback();
    return { ok: true, value: begun.value.startTs };
  }
}
