// The keys that a chosen log entry of a transaction touches; each opens its versions.

import { t } from '../../../language/translate.ts';
import { newestEntry } from '../../../projections/raft/entry.ts';
import { shown } from '../../../projections/state/format.ts';
import { Button } from '../../components/button.tsx';
import { useModel } from '../../state/cluster/live.ts';
import { select } from '../../state/selection/viewer-store.ts';

export function EntryKeys({ index }: { index: number }) {
  const keys = useModel(
    (world, _now, region) => {
      const content = newestEntry(world, region, index)?.content;
      return content?.type === 'txn' ? content.keys : [];
    },
    [index],
  );
  if (keys.length === 0) return null;
  return (
    <ul className="data-pairs" aria-label={t('Its keys')}>
      {keys.map((key) => (
        <li key={key}>
          <Button
            look="text"
            className="txn-key"
            aria-label={t('Versions of {key}', { key: shown(key) })}
            data-key={key}
            onClick={() => select({ type: 'key', key })}
          >
            <code>{shown(key)}</code>
          </Button>
        </li>
      ))}
    </ul>
  );
}
