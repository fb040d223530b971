// Implements `traffic()` and `cpu()` for conditions. They return the same measurements as the Traffic view, with times in
// milliseconds.

import { BadArgument, type CallArgument, type Value } from '../../base/expression.ts';
import { t } from '../../language/translate.ts';
import { RECENT_KEPT } from '../../projections/state/traffic.ts';
import type { World } from '../../projections/state/world.ts';
import { measureTraffic } from '../../projections/topics/traffic/measure.ts';
import type { Micros, NodeId } from '../../tikv/ids.ts';

/** The default measurement window. Queues fluctuate randomly, so a single second would be too noisy. */
const DEFAULT_SECONDS = 5;

function secondsArgument(arg: CallArgument | undefined, example: string): number {
  if (arg === undefined) return DEFAULT_SECONDS;
  if (typeof arg === 'number' && Number.isInteger(arg) && arg >= 1 && arg <= RECENT_KEPT)
    return arg;
  throw new BadArgument(
    t('Give the seconds to measure as a whole number from 1 to {most}, as in {example}.', {
      most: RECENT_KEPT,
      example,
    }),
  );
}

const inMillis = (time: Micros | null): number | null => (time === null ? null : time / 1000);

export function trafficView(world: World, arg: CallArgument | undefined): Value {
  const seconds = secondsArgument(arg, 'traffic(10)');
  const { wanted, done, failed, skipped, median, p99 } = measureTraffic(world, seconds);
  return { wanted, done, failed, skipped, median: inMillis(median), p99: inMillis(p99) };
}

export function cpuView(world: World, store: NodeId, arg: CallArgument | undefined): Value {
  // Untranslated: this is an expression.
  const seconds = secondsArgument(arg, `cpu('${store}', 10)`);
  const measure = measureTraffic(world, seconds).stores[store];
  const { busy = 0, serving = 0, copying = 0, queue = 0, waited = null } = measure ?? {};
  const { served = 0, copied = 0, refused = 0 } = measure ?? {};
  return { busy, serving, copying, queue, waited: inMillis(waited), served, copied, refused };
}
