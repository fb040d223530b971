// Builds the steps table's rows for plain writes. They belong to no transaction, but they change what transactions read.

import type { Bytes } from '../../../base/bytes.ts';
import { t } from '../../../language/translate.ts';
import { shown } from '../../state/format.ts';
import type { KeyHistory } from '../../topics/attempts/key-histories.ts';
import type { WorkUnit } from '../../topics/attempts/units.ts';
import { newRow, type StepsRow } from './row.ts';

/** The number of plain writes that get a row, so that a workload cannot bury the transactions' steps. */
const WRITES_SHOWN = 12;

/** Lists the newest plain writes of these keys since the first of the transactions began. */
export function plainWriteRows(
  units: readonly WorkUnit[],
  histories: ReadonlyMap<Bytes, KeyHistory>,
): StepsRow[] {
  const from = Math.min(...units.map(({ n }) => n));
  const rows = [...histories].flatMap(([key, { versions }]) =>
    versions.flatMap(({ n, value, writer: client }): StepsRow | [] => {
      if (client === undefined || n < from) return [];
      const label =
        value === null
          ? t('{client} deleted {keys}', { client, keys: shown(key) })
          : t('{client} wrote {key} = {value}', { client, key: shown(key), value: shown(value) });
      return newRow({
        type: 'incident',
        n,
        client,
        label,
        note: t('outside a transaction'),
        tone: 'commit',
        links: [{ key, type: 'commit' }],
        changes: [n],
      });
    }),
  );
  return rows.toSorted((a, b) => a.n - b.n).slice(-WRITES_SHOWN);
}
