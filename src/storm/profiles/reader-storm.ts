// A storm (randomized fault test) that tests GC with long-running readers. Transactions stay open through outages so long
// that PD forgets them and the client times out. GC runs as soon as the client has had time to report them to PD again,
// and the transactions must still be able to read.
// Untranslated file: its findings report bugs in Loom, and `loom storm` prints them.

import { between, chance, newRng, pick, type Rng } from '../../base/rng.ts';
import type { Command } from '../../sim/command.ts';
import type { ClientRequest } from '../../tikv/client/request.ts';
import { PD_NODE, SECOND, type Micros, type NodeId } from '../../tikv/ids.ts';
import type { StormViolation, Storm, StormKind } from '../run/storm-run.ts';

const READER = 'c1';
const COLLECTOR = 'c2';
/** The time that a client needs to time out and resend a lost report of its open transactions to PD. */
const REPORTED_WITHIN: Micros = 3 * SECOND;

/** Picks an outage. Also returns how long afterward PD may still be unaware of the reader's open transaction. */
function outageOf(rng: Rng, pd: NodeId): readonly [Command, Micros] {
  const offset = between(rng, -60, 600) * SECOND;
  return pick<readonly [Command, Micros]>(rng, [
    [{ type: 'kill', node: pd }, 0],
    [{ type: 'pause', node: pd }, 0],
    [{ type: 'isolate', node: pd }, 0],
    [{ type: 'skew', node: pd, offset, ppm: 0 }, 0],
    [{ type: 'cut', from: pd, to: READER }, 0],
    [{ type: 'cut', from: READER, to: pd }, REPORTED_WITHIN],
    [{ type: 'pause', node: READER }, REPORTED_WITHIN],
  ]);
}

export function readerStorm(
  seed: number,
  seconds: number,
  broken: readonly string[] = [],
): StormKind {
  const rng = newRng(seed, 'reader storm');
  const settings = {
    'pd.members': pick(rng, [1, 1, 3]),
    'client.max-backoff': pick(rng, [8000, 20_000]),
    'raftstore.hibernate-regions': true,
  };
  let startTs: number | null = null;
  let reads = 0;

  /** Rolls back the open transaction and begins another, often at the old start_ts + 1, before PD learns of the rollback. */
  async function begin(storm: Storm): Promise<void> {
    const at = startTs !== null && chance(rng, 600_000) && { at: startTs + 1 };
    const ending: ClientRequest[] = startTs === null ? [] : [{ type: 'rollback', name: null }];
    const begun = await storm.ask(READER, [...ending, { type: 'begin', name: null, ...at }]);
    startTs = begun?.status === 'ok' && begun.result.type === 'begin' ? begun.result.startTs : null;
  }

  async function collect(storm: Storm): Promise<StormViolation[]> {
    const collected = await storm.ask(COLLECTOR, [{ type: 'gc', safePoint: null }]);
    // Read a new key each time, because a transaction serves repeated reads from its cache.
    const read = await storm.ask(READER, [{ type: 'get', key: `key${++reads}` }]);
    return [collected, read]
      .filter((outcome) => outcome?.status !== 'ok')
      .map((outcome) => `gc:reader: an operation ends with ${JSON.stringify(outcome)}`);
  }

  return {
    cluster: { stores: 3, clients: 2, settings, ...(broken.length > 0 && { broken }) },
    isOver: ({ conductor }) => conductor.now >= seconds * SECOND,
    async act(storm) {
      const { conductor, world } = storm;
      const wait = (micros: Micros) => conductor.advance(conductor.now + micros);
      if (startTs === null || chance(rng, 600_000)) await begin(storm);
      await wait(between(rng, 100_000, 6 * SECOND));
      if (chance(rng, 500_000)) {
        const [fault, grace] = outageOf(rng, world.pd.group.leader ?? PD_NODE);
        await conductor.give(fault);
        if (fault.type !== 'skew') await wait(between(rng, 1, 40) * SECOND);
        await storm.mend();
        await wait(grace + pick(rng, [0, between(rng, 0, 25) * SECOND]));
      }
      storm.breaches.push(...(await collect(storm)));
    },
    afterwards: collect,
  };
}
