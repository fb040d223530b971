// Formats traffic measurements for the console.

import { lengthInLetters } from '../../../language/text-width.ts';
import { paragraph, t } from '../../../language/translate.ts';
import { duration, nodeName } from '../../state/format.ts';
import type { StableWorld } from '../../state/world.ts';
import { storesOf } from '../cluster/selectors.ts';
import type { StoreMeasure, TrafficMeasure } from './measure.ts';
import { breakdownOf, breakdownSentence } from './wait-breakdown.ts';
import { waitShares } from './wait-shares.ts';
import { advice } from '../wording/advice.ts';

/** Keeps enough decimals that one request per minute does not show as zero. */
const rounded = (value: number): string => String(Number(value.toFixed(value < 1 ? 2 : 1)));

export function trafficText(
  world: StableWorld,
  measure: TrafficMeasure,
  diagnosis: string | null,
): string {
  const { seconds, wanted, done, failed, skipped, median, p99, stores } = measure;
  const parts = breakdownOf(waitShares(world, measure));
  const hasLoad = wanted + done + failed > 0;
  if (!hasLoad && Object.keys(stores).length === 0)
    return world.traffic.demand.rate > 0
      ? t('The load has only just started. Ask again in a second.')
      : paragraph([
          t('There was no traffic in that time.'),
          advice('load', t('To start some: load traffic 30/s')),
        ]);
  const slowest =
    world.traffic.recent.slice(-seconds).findLast((each) => each.slowest !== null)?.slowest ?? null;
  const table = (
    heads: readonly string[],
    cellsOf: (store: Partial<StoreMeasure>) => string[],
  ): string[] =>
    aligned([
      [t('Store'), ...heads],
      ...storesOf(world).map((store) => [nodeName(store), ...cellsOf(stores[store] ?? {})]),
    ]);
  const lines = [
    paragraph([
      t('{seconds, plural, =1 {The last second:} other {The last # seconds:}}', { seconds }),
      hasLoad
        ? t('{wanted} wanted, {done} done and {failed} failed per second.', {
            wanted: rounded(wanted),
            done: rounded(done),
            failed: rounded(failed),
          })
        : t('no load of raw keys ran.'),
      skipped >= 1
        ? t('Clients skipped {skipped} per second, because too many were under way.', {
            skipped: rounded(skipped),
          })
        : null,
    ]),
    median === null || p99 === null
      ? null
      : t('The median time was {median}, and the 99th percentile {p99}.', {
          median: duration(median),
          p99: duration(p99),
        }),
    parts.length === 0 ? null : breakdownSentence(parts),
    // Use two tables, because a single one would be too wide for the command palette.
    ...table([t('busy'), t('copying'), t('served/s'), t('copied/s')], processorCells),
    ...table([t('queue'), t('mean wait'), t('refused/s')], queueCells),
    diagnosis,
    slowest === null
      ? null
      : t('To see where a slow request’s time went: trace op {op}', { op: String(slowest) }),
    world.settings['cpu.request-time'] === 0
      ? paragraph([
          t('Work costs nothing here.'),
          advice('config', t('To give it a cost: config set cpu.request-time 20')),
        ])
      : null,
  ];
  return lines.filter((line) => line !== null).join('\n');
}

const processorCells = ({
  busy = 0,
  copying = 0,
  served = 0,
  copied = 0,
}: Partial<StoreMeasure>): string[] => [
  ...[busy, copying].map((share) => `${Math.round(100 * share)}%`),
  rounded(served),
  rounded(copied),
];

const queueCells = ({ queue = 0, waited = null, refused = 0 }: Partial<StoreMeasure>): string[] => [
  rounded(queue),
  waited === null ? '–' : duration(waited),
  rounded(refused),
];

function aligned(rows: readonly (readonly string[])[]): string[] {
  const padded = (cell: string, column: number): string => {
    const width = Math.max(...rows.map((row) => lengthInLetters(row[column] ?? '')));
    const gap = ' '.repeat(width - lengthInLetters(cell));
    return column === 0 ? cell + gap : gap + cell;
  };
  return rows.map((row) => row.map(padded).join('  '));
}
