// The client workload for a lost-majority storm (a randomized recovery test). Every value is written only once, as are
// most raw keys, so the disks show afterward which writes survived.

import { between, chance, newRng, pick, type Rng } from '../../base/rng.ts';
import type { ClientRequest, TxnMode } from '../../tikv/client/request.ts';
import type { NodeId } from '../../tikv/ids.ts';
import type { Storm } from '../run/storm-run.ts';

/** The transactional keys, which double as the raw keys that get overwritten. Every other raw key starts with one of them. */
export const KEYS = ['a', 'b', 'c', 'd', 'e', 'f'];

export const TXN_CLIENTS: readonly NodeId[] = ['c1', 'c2'];
export const RAW_CLIENT: NodeId = 'c3';

export class LossClients {
  readonly #rng: Rng;
  readonly #modes: readonly TxnMode[];
  /** The requests remaining in each client's transaction, and the incarnation of the client that began it. */
  readonly #scripts = new Map<
    NodeId,
    { requests: ClientRequest[]; readonly incarnation: number }
  >();
  #values = 0;
  /** Whether clients may begin new work. While false, they only finish their open transactions. */
  mayBegin = true;
  /** While true, no client commits, so that transactions stay open with their pessimistic locks. */
  holdsCommits = false;

  constructor(seed: number, modes: readonly TxnMode[]) {
    this.#rng = newRng(seed, 'lost majority clients');
    this.#modes = modes;
  }

  get isDone(): boolean {
    return [...this.#scripts.values()].every(({ requests }) => requests.length === 0);
  }

  /** Sends each idle client's next request. */
  async work({ conductor, world }: Storm): Promise<void> {
    const rng = this.#rng;
    const isIdle = (client: NodeId, maxOpen = 0): boolean =>
      world.nodes[client]?.status === 'up' && (world.clients[client]?.open.length ?? 0) <= maxOpen;
    if (this.mayBegin && isIdle(RAW_CLIENT, 2) && chance(rng, 250_000))
      await conductor.give({ type: 'request', client: RAW_CLIENT, request: this.#rawWrite() });
    for (const client of this.#modes.length === 0 ? [] : TXN_CLIENTS) {
      const incarnation = world.nodes[client]?.incarnation ?? 0;
      const known = this.#scripts.get(client);
      const script = known?.incarnation === incarnation ? known : { requests: [], incarnation };
      this.#scripts.set(client, script);
      if (script.requests.length === 0 && this.mayBegin && isIdle(client))
        script.requests = this.#transaction();
      // Loop, because a buffered write completes immediately and leaves the client free for its next request.
      while (isIdle(client) && !(this.holdsCommits && script.requests[0]?.type === 'commit')) {
        const request = script.requests.shift();
        if (request === undefined) break;
        const last = world.clients[client]?.ended.at(-1);
        // A pessimistic transaction must not write a key that it failed to lock.
        if (request.type === 'txn-put' && last?.outcome?.status !== 'ok')
          script.requests = [{ type: 'rollback', name: null }];
        else await conductor.give({ type: 'request', client, request });
      }
    }
  }

  #nextValue(): string {
    this.#values += 1;
    return `v${this.#values}`;
  }

  #rawWrite(): ClientRequest {
    const rng = this.#rng;
    const key = pick(rng, KEYS);
    const value = this.#nextValue();
    if (chance(rng, 80_000)) return { type: 'delete', key };
    if (chance(rng, 850_000))
      return { type: 'put', key: chance(rng, 400_000) ? key : key + value, value };
    const pairs = this.#someKeys().map((each) => [each + value, value] as const);
    return { type: 'batch-put', pairs };
  }

  #someKeys(): string[] {
    const count = between(this.#rng, 2, 3);
    return [...new Set(Array.from({ length: count }, () => pick(this.#rng, KEYS)))];
  }

  #transaction(): ClientRequest[] {
    const rng = this.#rng;
    const keys = this.#someKeys();
    if (chance(rng, 150_000)) return [{ type: 'read', keys, at: null }];
    const mode = pick(rng, this.#modes);
    const locks: ClientRequest[] = mode.pessimistic ? [{ type: 'lock', keys, wait: 500 }] : [];
    // Occasionally lock the first key without writing it, so that the primary has no value.
    const skipsPrimary = locks.length > 0 && keys.length > 1 && chance(rng, 150_000);
    const written = skipsPrimary ? keys.slice(1) : keys;
    const name = `t${this.#nextValue()}`;
    return [
      { type: 'begin', name, ...mode },
      ...locks,
      ...written.map((key): ClientRequest => ({ type: 'txn-put', key, value: this.#nextValue() })),
      { type: 'commit', name: null },
    ];
  }
}
