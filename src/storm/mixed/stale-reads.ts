// Issues the stale reads of a mixed storm with resolved-ts enabled, and checks that every safe-ts catches up once the
// faults end.
// Untranslated file: its findings report bugs in Loom, and `loom storm` prints them.

import { switchStaleReads } from '../../projections/explanations/actions/offer.ts';
import { between, chance, newRng, pick, type Rng } from '../../base/rng.ts';
import { openOperations, storesOf } from '../../projections/topics/cluster/selectors.ts';
import type { World } from '../../projections/state/world.ts';
import type { JournalRecord } from '../../sim/record.ts';
import type { ClientRequest } from '../../tikv/client/request.ts';
import { storeNode } from '../../tikv/ids.ts';
import type { Ts } from '../../tikv/mvcc/timestamp.ts';
import { StaleReadAvailability } from './stale-read-availability.ts';
import { StaleReadOracle } from './stale-read-oracle.ts';
import type { StormViolation, Storm } from '../run/storm-run.ts';
import { requireProgress } from './recovery-phase.ts';

const OPEN_READS_MAX = 6;
/** How far in the past to read, from too recent for any replica to old enough for GC to have removed the data. */
const AGES_MS = [0, 500, 2000, 3000, 5000, 8000, 30_000];

export class StaleReads {
  readonly #rng: Rng;
  readonly #keys: readonly string[];
  readonly #oracle = new StaleReadOracle();
  readonly #availability = new StaleReadAvailability();
  #latestTs: Ts = 0;

  constructor(seed: number, keys: readonly string[]) {
    this.#rng = newRng(seed, 'stale reads');
    this.#keys = keys;
  }

  note(record: JournalRecord): void {
    this.#oracle.note(record);
    this.#availability.note(record);
    if (record.event.type === 'pd/tso-given') this.#latestTs = record.event.timestamp;
  }

  async act({ conductor, world }: Storm): Promise<void> {
    const open = openOperations(world).filter(({ request }) => request.type === 'read');
    if (open.length >= OPEN_READS_MAX || !chance(this.#rng, 200_000)) return;
    const client = pick(this.#rng, Object.keys(world.clients));
    await conductor.give({ type: 'request', client, request: this.#request(world) });
  }

  #request(world: World): ClientRequest {
    const rng = this.#rng;
    const first = pick(rng, this.#keys);
    const share = pick(rng, [0, 300_000, 1_000_000]);
    const keys = this.#keys.filter((key) => key === first || chance(rng, share));
    const store = between(rng, 1, storesOf(world).length);
    // Read at or just above a replica's safe-ts, where bugs are most likely.
    const edges = Object.values(world.replicas[storeNode(store)] ?? {}).map(
      ({ safeTs }) => safeTs + between(rng, 0, 1),
    );
    const at = chance(rng, 250_000) ? Math.max(1, pick(rng, [this.#latestTs, ...edges])) : null;
    const read = {
      type: 'stale',
      store: chance(rng, 600_000) ? store : null,
      agoMs: at === null ? pick(rng, AGES_MS) : 0,
      isBound: at === null && chance(rng, 500_000),
    } as const;
    return { type: 'read', keys, at, read };
  }

  /**
   * Checks that every safe-ts catches up, and reports wrong reads. Call it once no locks are left, since a lock holds
   * safe-ts back.
   */
  async afterwards(storm: Storm): Promise<readonly StormViolation[]> {
    Object.assign(storm.counts, this.#oracle.counts, this.#availability.counts);
    await storm.conductor.give(switchStaleReads(true));
    const target = this.#latestTs;
    await requireProgress(storm, () => laggingSafeTs(storm.world, target));
    return [...this.#oracle.wrongReads(), ...this.#availability.breaches];
  }
}

function laggingSafeTs({ regions, replicas, pd }: World, target: Ts): StormViolation[] {
  const names = Object.values(regions).flatMap(({ region: { id, peers } }) =>
    peers
      .filter(({ storeId }) => (replicas[storeNode(storeId)]?.[id]?.safeTs ?? 0) < target)
      .map(({ storeId }) => `Region ${id} on S${storeId}`),
  );
  if (pd.minResolvedTs < target) names.push('PD’s minimum');
  return names.map((name) => `progress:safe-ts: ${name} has not reached ${target}`);
}
