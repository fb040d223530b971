// Keeps the stores busy during a storm (a randomized fault test) by changing the traffic and its CPU cost every few
// seconds, then checks that light traffic gets through.
// Untranslated file: its findings report bugs in Loom.

import { between, chance, newRng, pick, type Rng } from '../../base/rng.ts';
import { measureTraffic } from '../../projections/topics/traffic/measure.ts';
import { TRAFFIC_KEYS, TRAFFIC_PATHS, type Load } from '../../tikv/client/load.ts';
import { SECOND, type Micros, type NodeId } from '../../tikv/ids.ts';
import type { StormViolation, Storm } from '../run/storm-run.ts';

const CHANGES = [
  ['cpu.request-time', [0, 15, 30, 30, 60, 100]],
  ['cpu.queue-limit', [2, 8, 40]],
] as const;

/** A load that a single store can handle even at the highest request cost. */
const LIGHT: Load = { kind: 'traffic', rate: 5, duration: 3 * SECOND + 1000, reads: 50 };
/** The number of requests that `LIGHT` sends in all. */
const LIGHT_COUNT = 15;

export class BusyStores {
  readonly #rng: Rng;
  readonly #client: NodeId;
  #changesAt: Micros = 0;

  constructor(seed: number, client: NodeId) {
    this.#rng = newRng(seed, 'busy stores');
    this.#client = client;
  }

  async act({ conductor, world }: Storm): Promise<void> {
    const rng = this.#rng;
    if (conductor.now < this.#changesAt) return;
    this.#changesAt = conductor.now + between(rng, SECOND, 5 * SECOND);
    const load: Load = {
      kind: 'traffic',
      rate: pick(rng, [25, 50, 100]),
      duration: null,
      // Favor reads when load-based splitting is on, because a split needs ten consecutive seconds of reads.
      reads: pick(rng, [world.settings['split.qps-threshold'] > 0 ? 90 : 0, 50, 100]),
      keys: pick(rng, ['all', 'all', ...TRAFFIC_KEYS] as const),
      path: pick(rng, TRAFFIC_PATHS),
    };
    await conductor.give({ type: 'load', client: this.#client, load });
    for (const [name, values] of CHANGES)
      if (chance(rng, 300_000))
        await conductor.give({ type: 'config-set', name, value: pick<number>(rng, values) });
  }

  async afterwards(storm: Storm): Promise<readonly StormViolation[]> {
    const { conductor, world } = storm;
    const isEmpty = (): boolean => Object.keys(world.traffic.queues).length === 0;
    const stuck = await storm.settle('a queue is not empty', isEmpty);
    if (stuck !== null) return [stuck];
    const seconds = 6;
    await conductor.advance((Math.floor(conductor.now / SECOND) + 1) * SECOND);
    await conductor.give({ type: 'load', client: this.#client, load: LIGHT });
    await conductor.advance(conductor.now + (seconds + 0.9) * SECOND);
    const done = Math.round(measureTraffic(world, seconds).done * seconds);
    return done === LIGHT_COUNT
      ? []
      : [`light traffic got ${done} of ${LIGHT_COUNT} requests done`];
  }
}
